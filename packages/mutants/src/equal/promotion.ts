import type { EqualMutant } from './equal-mutant.ts';

const STEP = 'promotion/take-lease-step.ts';

export const EQUAL_IN_PROMOTION: readonly EqualMutant[] = [
  {
    file: STEP,
    line: 'if (arbiter === null) return 0;',
    replacement: 'false',
    why: 'Without an arbiter, the step has ended before. The line is there for the compiler.',
  },
  {
    file: STEP,
    line: 'if (lease !== null) await extendGuardDeadline(context, lease.renewedMs + lease.ttlMs - leaseMarginMs(lease.ttlMs));',
    replacement: 'true',
    why: 'The lease was taken directly before. The condition is there for the compiler.',
  },
  {
    file: 'promotion/claim-main.ts',
    line: "if (role === 'main' && effective === 'main' && state === 'writable') {",
    original: "effective === 'main'",
    replacement: 'true',
    why: 'A main whose database takes writes always has the effective role main.',
  },
  {
    file: 'promotion/claim-main.ts',
    // eslint-disable-next-line no-template-curly-in-string -- This is a line of the program.
    line: 'if (operation !== null && giveUpWaiting(context, `${actor} says that this is the only main.`)) {',
    original: 'operation !== null',
    replacement: 'true',
    why: 'Only an operation that runs can wait for a candidate. The condition is there for the compiler.',
  },
  {
    file: 'promotion/claim-main.ts',
    line: 'if (!arbiter.configured) return false;',
    replacement: 'true',
    why: 'Without an arbiter, there is no lease to give back.',
  },
  {
    file: 'promotion/fence-main.ts',
    line: 'if (main === null) return false;',
    replacement: 'false',
    why: 'Only a server that knows another main comes here, and it has a source.',
  },
  {
    file: 'promotion/fence-main.ts',
    line: 'if (main === null) return false;',
    original: 'false',
    replacement: 'true',
    why: 'Only a server that knows another main comes here, so this line never returns.',
  },
  {
    file: 'promotion/resume-main.ts',
    line: 'if (deadlineMs === null || deadlineMs <= bootMs(context)) {',
    original: 'deadlineMs === null',
    replacement: 'false',
    why: 'In a comparison null counts as 0, and the boot clock is above 0.',
  },
  {
    file: 'promotion/set-hold.ts',
    line: "if (hold === null) throw new Error('The hold that was just written is gone.');",
    replacement: ';',
    why: '`withHold` always writes a hold. The line is there for the compiler.',
  },
  {
    file: 'promotion/set-hold.ts',
    line: "if (hold === null) throw new Error('The hold that was just written is gone.');",
    replacement: 'false',
    why: '`withHold` always writes a hold. The line is there for the compiler.',
  },
  {
    file: 'promotion/shut-database.ts',
    line: 'if (oldestMs === null || oldestMs <= ARCHIVED_WITHIN_MS) return none;',
    original: 'oldestMs === null',
    replacement: 'false',
    why: 'In a comparison null counts as 0, which is below the limit.',
  },
  {
    file: 'promotion/shut-database.ts',
    line: 'if (behindBytes === null || behindBytes <= MOST_LAG_BYTES) return [];',
    original: 'behindBytes === null',
    replacement: 'false',
    why: 'In a comparison null counts as 0, which is below the limit.',
  },
  {
    file: 'promotion/take-lease-step.ts',
    line: 'return arbiter === null ? 0 : absenceWaitMs(nowMs, arbiter, { ...memory, leaseAbsentMs: null }, policy);',
    original: 'arbiter === null',
    replacement: 'false',
    why: 'Only a server with an arbiter calls this. The condition is there for the compiler.',
  },
];
