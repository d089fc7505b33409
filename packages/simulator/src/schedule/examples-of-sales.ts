/** Examples in which clerks sell through the panel (docs/safety.md#confirmed-writes). */
import { at, cut, SECOND_MS, two, twoAlone, type Example } from './example.ts';

const selling = { ...two, sellsEveryMs: 1_700 } as const;

export const SALES: readonly Example[] = [
  {
    ...selling,
    name: 'sales-without-secondary',
    title: 'The secondary loses its power, and later its PostgreSQL ends',
    about:
      'Main waits 5 s for a silent secondary, once, and is then alone. It does not wait for one that has closed its connection.',
    script: [
      at(20, { kind: 'power_cut', node: 2, forMs: 20 * SECOND_MS }),
      at(60, { kind: 'database_killed', node: 2, forMs: 10 * SECOND_MS }),
    ],
    lengthMs: 80 * SECOND_MS,
  },
  {
    ...selling,
    name: 'sales-in-a-partition',
    title: 'Main is cut off from everybody while clerks sell',
    about:
      'Its lease is still valid when the wait ends, but it cannot renew it. So it confirms no sale that server 2 lacks.',
    script: [at(20, cut(1, 0, 60)), at(20, cut(1, 2, 60))],
    lengthMs: 40 * SECOND_MS,
  },
  {
    ...selling,
    ...twoAlone,
    isolation: { hasOtherPath: false },
    name: 'sales-without-uplink',
    title: 'Main has no arbiter, and loses its uplink while clerks sell',
    about:
      'No witness answers, so main does not go on alone, and stops selling. When its uplink is back, it hears of its successor before it sells again.',
    script: [at(30, { kind: 'unplugged', node: 1, keepsOtherPath: false, forMs: 150 * SECOND_MS })],
    lengthMs: 190 * SECOND_MS,
  },
];
