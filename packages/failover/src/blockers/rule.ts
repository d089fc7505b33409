import type { FailoverBlockerCode } from '../decision/decision.ts';
import type { Memory, Observation, Policy } from '../decision/observation.ts';
import type { Sentence } from '@proxpanel/contracts/messages/say';

/**
 * Who wants to make this server main.
 *
 * - `automatic`: this server itself, because main is lost.
 * - `hand_over`: main's panel, because main's PostgreSQL is dead or has lost WAL.
 * - `planned`: a switchover, while main is alive.
 * - `emergency`: an admin, who says that main is lost.
 */
export type Asker = 'automatic' | 'hand_over' | 'planned' | 'emergency';

/**
 * What the candidate (the server that would become main) knows. The table in `find-blockers.ts` is always evaluated on the
 * candidate, because only the candidate knows how much of main's data it has.
 */
export interface CandidateView extends Observation {
  readonly memory: Memory;
  readonly policy: Policy;
}

/**
 * One possible reason why a server may not become main. docs/safety.md#becoming-main explains the table of these reasons.
 */
export interface BlockRow {
  readonly code: FailoverBlockerCode;
  readonly blocks: readonly Asker[];
  /** True: this row does not block an admin's emergency promotion, but the admin has to read it and type the server's name. */
  readonly warnsAdmin?: boolean;
  /** Returns one sentence for each problem that exists now. An empty list means that this row blocks nothing. */
  readonly why: (view: CandidateView) => readonly Sentence[];
}

/** The askers that need no admin: automatic failover, and a hand-over that main's panel decides. */
export const WITHOUT_ADMIN: readonly Asker[] = ['automatic', 'hand_over'];
/**
 * All askers except `emergency`. In an emergency, an admin may promote a server in spite of such a problem, for example
 * different versions.
 */
export const UNLESS_EMERGENCY: readonly Asker[] = ['automatic', 'hand_over', 'planned'];
export const ALL_ASKERS: readonly Asker[] = ['automatic', 'hand_over', 'planned', 'emergency'];

/** Returns the sentence if `holds` is true, otherwise an empty list. */
export function when(holds: boolean, sentence: () => Sentence): readonly Sentence[] {
  return holds ? [sentence()] : [];
}
