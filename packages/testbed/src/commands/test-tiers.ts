/** Which steps a test command runs, and in which order (CONTRIBUTING.md#test-tiers). */
import type { StepName } from './test-steps.ts';

/** The groups run one after the other, the steps of one group two at a time. No group runs more than two clusters. */
export type Plan = readonly (readonly StepName[])[];

export const tiers = {
  quick: [['check', 'journey', 'unit']],
  integration: [['servers'], ['browser']],
  system: [['system', 'hosts', 'browser-hosts']],
  long: [
    ['long-servers'],
    ['long-browser'],
    ['long-system', 'long-hosts'],
    ['releases'],
    ['seeds'],
    ['kill-rounds'],
    ['incidents'],
    ['latent-faults'],
    ['mutants'],
  ],
} satisfies Record<string, Plan>;

/** Names for `--only` that reach across the tiers. */
const ALIASES: ReadonlyMap<string, readonly StepName[]> = new Map([
  ['real', ['servers', 'system']],
  ['e2e', ['journey', 'browser', 'browser-hosts']],
]);

const everything: Plan = Object.values<Plan>(tiers).flat();

export const stepNames: readonly string[] = [...everything.flat(), ...ALIASES.keys()];

/** Returns the plan for these steps, whatever their tiers. */
export function planOnly(names: readonly string[]): Plan {
  const chosen = names.flatMap<string>((name) => ALIASES.get(name) ?? name);
  return everything.map((group) => group.filter((name) => chosen.includes(name))).filter(({ length }) => length > 0);
}
