/** Examples without an arbiter, in which the isolation checks decide (docs/safety.md#isolation). */
import type { Fault } from './fault.ts';
import { at, cut, MINUTE_MS, SECOND_MS, twoAlone, type Example } from './example.ts';

const withOtherPath = { ...twoAlone, isolation: { hasOtherPath: true } } as const;
const unplugged = (forMs: number): Fault => ({ kind: 'unplugged', node: 2, keepsOtherPath: false, forMs });

export const ISOLATION: readonly Example[] = [
  {
    ...withOtherPath,
    name: 'secondary-unplugged',
    title: "The secondary's cable is out for five minutes, and it reboots meanwhile",
    about: 'Server 2 reaches no witness, also after its reboot. Main never stops, and server 2 catches up.',
    script: [at(30, unplugged(5 * MINUTE_MS)), at(170, { kind: 'power_cut', node: 2, forMs: 20 * SECOND_MS })],
    lengthMs: 350 * SECOND_MS,
  },
  {
    ...withOtherPath,
    name: 'main-dies-while-secondary-unplugged',
    title: 'Main dies while the secondary has no network',
    about: "When its network is back, server 2 counts main's silence anew, and takes over.",
    script: [at(30, unplugged(3 * MINUTE_MS)), at(60, { kind: 'power_cut', node: 1, forMs: 10 * MINUTE_MS })],
    lengthMs: 345 * SECOND_MS,
  },
  {
    ...withOtherPath,
    name: 'only-the-link-is-cut',
    title: "The members' link is cut, and their other addresses work",
    about: 'Server 2 hears how far main writes. When main dies too, it lacks too much to take over by itself.',
    script: [at(30, cut(1, 2, 600)), at(200, { kind: 'power_cut', node: 1, forMs: 10 * MINUTE_MS })],
    lengthMs: 335 * SECOND_MS,
  },
];
