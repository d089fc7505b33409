/** Mutants of the room `replication` that no test can notice. */

const ROOM = 'packages/cluster/src/replication/';

export const EQUAL_IN_REPLICATION = [
  {
    file: `${ROOM}allow-async.ts`,
    line: "if (membership === null || configuredRole(membership) !== 'main') {",
    replacement: 'false',
    why: 'Without a membership, the configured role is standalone.',
  },
  {
    file: `${ROOM}mend-replay.ts`,
    line: "if (membership === null || configuredRole(membership) !== 'secondary') return false;",
    replacement: 'false',
    why: 'Without a membership, the configured role is standalone.',
  },
  {
    file: `${ROOM}rejoin-node.ts`,
    line: 'let isFirst = false;',
    replacement: 'true',
    why: 'node.json always calls the change, which sets it.',
  },
  {
    file: `${ROOM}attach-to-main.ts`,
    line: 'const source = after === null || after === before ? null : standbySourceOf(after);',
    replacement: 'false',
    why: 'Without a membership afterwards, there was none before. So the second condition is true.',
  },
  {
    file: `${ROOM}change-durability.ts`,
    line: 'const isHeard = heardMs !== null && (failedMs === null || failedMs < heardMs);',
    replacement: 'false',
    why: 'In a comparison null counts as 0, and the boot clock is above 0.',
  },
  {
    file: `${ROOM}mend-replay.ts`,
    line: 'if (target === null || (replayLsn !== null && replayLsn >= target) || context.clock.steadyMs() > deadlineMs) return;',
    replacement: 'true',
    why: 'In a comparison null counts as 0, and an LSN that was received is above 0.',
  },
  {
    file: `${ROOM}lost-rows/write-sql.ts`,
    line: "return isComment || statement.startsWith('--') ? inComment(statement.replace(/^(-- )?/, '-- ')) : statement;",
    replacement: '/(-- )?/',
    why: 'It may match nothing, so it always matches at the beginning.',
  },
  {
    file: 'replication/mend-replay.ts',
    line: "if (state === 'down' && refused) return startStandby(context);",
    original: "state === 'down'",
    replacement: 'true',
    why: 'Only a database that is down refuses connections.',
  },
  {
    file: 'replication/lost-rows/find-parting.ts',
    line: 'if (membership === null || fork === null) return null;',
    original: 'membership === null',
    replacement: 'false',
    why: 'Without a membership, there is no fork either.',
  },
  {
    file: 'replication/lost-rows/add-lost-row.ts',
    line: "if (row.old !== null && row.act === 'created') return create(work, row.old, withNewKey);",
    original: 'row.old !== null',
    replacement: 'true',
    why: 'A row that was created always has its values. The condition is there for the compiler.',
  },
] as const;
