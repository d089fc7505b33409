/** A mutant: a small change of the product's source (mutants.ts). */
import type { ScenarioName } from './schedule/scenarios.ts';

export interface Mutant {
  /** What the product does wrong then. */
  readonly what: string;
  /** The situation in which it matters. null: any. */
  readonly scenario: ScenarioName | null;
  readonly edits: readonly Edit[];
}

/** `text` is in this file exactly once. */
interface Edit {
  readonly file: string;
  readonly text: string;
  readonly becomes: string;
}

export const cluster = (file: string, text: string, becomes: string): Edit => ({
  file: `cluster/src/${file}`,
  text,
  becomes,
});
/** For rules that the programs beside the panel keep, too: the simulator has models of these programs. */
export const model = (file: string, text: string, becomes: string): Edit => ({
  file: `simulator/src/${file}`,
  text,
  becomes,
});
export const failover = (file: string, text: string, becomes: string): Edit => ({
  file: `failover/src/${file}`,
  text,
  becomes,
});
