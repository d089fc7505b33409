/** Examples in which a cluster begins, changes or ends, and in which main goes on alone. */
import { at, cut, MINUTE_MS, SECOND_MS, two, twoAlone, type Example } from './example.ts';

export const LIFECYCLE: readonly Example[] = [
  {
    ...two,
    name: 'configured-again',
    title: 'A cluster is disbanded, and the same panels make a new one',
    about: 'The new cluster begins at term 1. Nothing that server 2 heard in the old one supersedes it.',
    script: [
      at(25, { kind: 'switchover', to: 2 }),
      at(40, { kind: 'disbanded' }),
      at(45, { kind: 'configured', node: 2 }),
      at(50, { kind: 'joined', node: 1 }),
    ],
    lengthMs: 70 * SECOND_MS,
  },
  {
    ...twoAlone,
    name: 'arbiter-added',
    title: 'A running cluster gets an arbiter',
    about: 'Main waits one lease before it trusts the empty arbiter. Meanwhile it writes by the promise of server 2.',
    script: [
      at(20, { kind: 'arbiter_added', node: 2, forMs: 2_000 }),
      at(30, { kind: 'arbiter_added', node: 1, forMs: 2_000 }),
    ],
    lengthMs: 60 * SECOND_MS,
  },
  {
    ...two,
    name: 'arbiter-starts-last',
    title: 'After a power cut, the arbiter is back later than the servers',
    about: 'Main resumes by a promise, and goes on asking for promises until it has the lease.',
    script: [
      at(25, { kind: 'power_cut', node: 1, forMs: 15 * SECOND_MS }),
      at(25, { kind: 'power_cut', node: 2, forMs: 15 * SECOND_MS }),
      at(38, { kind: 'arbiter_down', forMs: 20 * SECOND_MS }),
    ],
    lengthMs: 80 * SECOND_MS,
  },
  {
    ...twoAlone,
    name: 'backend-crash-without-secondary',
    title: 'One process of PostgreSQL crashes while the secondary is off',
    about: 'Main goes on by itself. After the end of the whole PostgreSQL it waits.',
    script: [
      at(20, { kind: 'power_cut', node: 2, forMs: 5 * MINUTE_MS }),
      at(30, { kind: 'backend_killed', node: 1 }),
      at(60, { kind: 'database_killed', node: 1, forMs: SECOND_MS }),
    ],
    lengthMs: 100 * SECOND_MS,
  },
  {
    ...twoAlone,
    name: 'backend-crash-in-a-partition',
    title: 'Main resumes after a crash of one process, while an admin has promoted the other server',
    about:
      'Both wrote before the crash, too. Now both are on timeline 2. Server 1 is shut when the link is back, keeps its rows, and does not follow.',
    script: [at(20, cut(1, 2, 70)), at(35, { kind: 'chosen', node: 2 }), at(75, { kind: 'backend_killed', node: 1 })],
    lengthMs: 110 * SECOND_MS,
  },
  {
    ...twoAlone,
    nodes: 3,
    name: 'removal-lost-with-main',
    title: 'Main dies while it removes a secondary, which is then promoted',
    about: 'Only server 1 knows of the removal. It comes back read-only, and its page tells the admin to let it leave.',
    settings: { auto_failover: false },
    script: [
      at(20, cut(1, 2, 10)),
      at(20, cut(1, 3, 10)),
      at(21, { kind: 'removed', node: 2 }),
      at(21.1, { kind: 'power_cut', node: 1, forMs: MINUTE_MS }),
      at(35, { kind: 'chosen', node: 2 }),
    ],
    lengthMs: 110 * SECOND_MS,
  },
  {
    ...two,
    name: 'promoted-by-hand-then-power-cut',
    title: 'Somebody promotes the secondary by hand, and it loses its power at once',
    about:
      'Without standby.signal it comes up writable. Its panel shuts it, and it does not follow main with its own rows.',
    script: [
      at(25, { kind: 'promoted_by_hand', node: 2 }),
      at(25.35, { kind: 'power_cut', node: 2, forMs: 10 * SECOND_MS }),
    ],
    lengthMs: 65 * SECOND_MS,
  },
];
