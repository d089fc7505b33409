/** Hooks on this machine, and their progress in STATE_DIR/hooks.json. A damaged file or a full disk stops no hook. */
import { join } from 'node:path';
import { hookStateSchema, type HookPort } from '@proxpanel/cluster/ports/hook-ports';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { errorFields } from '@proxpanel/contracts/defect';
import { writeFileAtomically } from '../state/atomic-file.ts';
import { readPlainFile } from '../state/plain-file.ts';
import { cannotStart, findHooks, inspectHook } from './find-hooks.ts';
import { spawnHook } from './spawn-hook.ts';

const MAX_STATE_BYTES = 1_000_000;

export function createHookPort(
  { hooksDir, hookTimeoutMs, stateDir }: { hooksDir: string; hookTimeoutMs: number; stateDir: string },
  log: LogPort,
): HookPort {
  const path = join(stateDir, 'hooks.json');
  const warn = (error: unknown): null => {
    log.warn({ path, ...errorFields(error) }, 'reading or saving the hook state failed; hooks may run again');
    return null;
  };
  return {
    list: () => findHooks(hooksDir),
    async run(name, variables, signal) {
      const { refusal } = await inspectHook(hooksDir, name);
      if (refusal !== null) return { failure: refusal, output: '' };
      return spawnHook(join(hooksDir, name), variables, hookTimeoutMs, signal).catch((error: unknown) => ({
        failure: cannotStart(name, error),
        output: '',
      }));
    },
    load: () =>
      readPlainFile(path, MAX_STATE_BYTES)
        .then((bytes) => (bytes === null ? null : hookStateSchema.parse(JSON.parse(bytes.toString()))))
        .catch(warn),
    async save(state) {
      await writeFileAtomically(path, JSON.stringify(state), 0o600).catch(warn);
    },
  };
}
