/**
 * The gate: the panel's own switch for writes. Writes pass only when it is open *and* the database accepts them. A code says
 * which part of the panel shut the gate, because only that part may open it again. The sentence is only for people.
 */
import { inTurn, say, type Phrase, type Sentence } from '@proxpanel/contracts/messages/say';

const SENTENCES = {
  /**
   * Shut until this server has asked the other servers once: another server may have become main while this server was away
   * (docs/safety.md#terms).
   */
  asking: say('This server has just started, and takes no writes until it knows that it is still main.'),
  lease: say('This server has no lease as main: another one may be main, so writes are shut.'),
  handover: say('The main server is being changed; writes go on in a moment, on another server.'),
  promotion: say('This server is being promoted; writes are taken in a moment.'),
  /** Another server has replaced this main, or an admin has stopped its writes: the fence in node.json says which. */
  fence: say('This server may not take writes: another one is main.'),
} as const;

export type GateShutBy = keyof typeof SENTENCES;

export interface ShutGate extends Sentence {
  readonly by: GateShutBy;
}

/** @param sentence replaces the usual sentence, if the caller knows more. */
export function shutGateOf(by: GateShutBy, sentence: Phrase = SENTENCES[by]): ShutGate {
  return { by, ...inTurn(sentence) };
}

/**
 * The codes with which the tick (one round of the decision loop) shuts the gate. The tick may open the gate only if one of
 * these codes shut it. Operations open the gate that they have shut themselves.
 */
export const gateCodesOfTick: readonly GateShutBy[] = ['asking', 'lease'];
export const allGateCodes = Object.keys(SENTENCES) as readonly GateShutBy[];
