/** Mutants of the room `shutting` that no test can notice. */
import type { EqualMutant } from './equal-mutant.ts';

const ROOM = 'apps/bff/src/postgres/shutting/';

export const EQUAL_IN_SHUTTING: readonly EqualMutant[] = [
  {
    file: `${ROOM}guard.ts`,
    line: 'if (guard === null || stat === null) return false;',
    replacement: 'false',
    why: 'Without the guard’s file, the query also gives no state of a process.',
  },
  {
    file: `${ROOM}promotion.ts`,
    line: 'return row?.text == null ? null : (JSON.parse(row.text) as SavedDelays);',
    replacement: 'false',
    why: 'JSON.parse makes null of null.',
  },
  {
    file: 'postgres/shutting/promotion.ts',
    // eslint-disable-next-line no-template-curly-in-string -- This is a line of the program.
    line: 'if (saved !== null) await runOnServer(session, `rm -f ${SAVED_FILE}`);',
    replacement: 'true',
    why: '`rm -f` does nothing if the file is not there.',
  },
];
