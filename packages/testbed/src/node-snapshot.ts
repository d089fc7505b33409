/**
 * Node's own builds start from a snapshot, with their modules already compiled. conda-forge's build has none, which costs each
 * process 0.1 to 0.3 s of CPU time. A test run starts a thousand of them, so it makes that snapshot itself.
 */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { runChecked } from './command.ts';

/** Environment variable with the snapshot's path. `npm test` sets it. */
const SNAPSHOT_VARIABLE = 'TESTBED_NODE_SNAPSHOT';

const snapshot = process.env[SNAPSHOT_VARIABLE];

/** The command that starts this Node. NODE_OPTIONS would also reach other versions of Node, which refuse the snapshot. */
export const nodeCommand: readonly [string, ...string[]] =
  snapshot === undefined ? [process.execPath] : [process.execPath, `--snapshot-blob=${snapshot}`];

/** Makes the snapshot in `directory`, unless this Node has its own. Returns the variables for the tests. */
export async function makeNodeSnapshot(directory: string): Promise<Record<string, string>> {
  if (Reflect.get(process.config.variables, 'node_use_node_snapshot') !== false) return {};
  const [program, path] = [join(directory, 'empty.cjs'), join(directory, 'node-snapshot')];
  await writeFile(program, '');
  await runChecked([process.execPath, `--snapshot-blob=${path}`, '--build-snapshot', program]);
  return { [SNAPSHOT_VARIABLE]: path };
}
