/** Starts and stops the FreeRADIUS that runs our configuration. Any other FreeRADIUS is left alone. */
import { existsSync } from 'node:fs';
import { readFile, realpath, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Fault } from '@proxpanel/contracts/fault';
import type { Account } from '../../host/account-files.ts';
import { endOf, runChecked, runProgram } from '../../host/run-program.ts';
import { orNull } from '../../host/state/state-directory.ts';
import { readUnitDirectories } from './installation.ts';

export const CONTAINER_DIRECTORY = '/var/lib/proxpanel-radius/configuration';
const PROGRAM = '/usr/sbin/freeradius';
const LIMITS = { timeoutMs: 120_000, signal: new AbortController().signal };
const POLL_MS = 200;

export interface RadiusService {
  isOn(): Promise<boolean>;
  /** Lasts beyond a reboot. null: the admin starts FreeRADIUS in a way of their own. */
  readonly turn: ((on: boolean) => Promise<void>) | null;
  /**
   * Checks the files, and restarts FreeRADIUS if it runs. Returns why that failed, or null.
   *
   * @param rollBack restores the former files. After a failure it is called, and FreeRADIUS runs with them.
   */
  reload(rollBack: () => Promise<void>): Promise<string | null>;
}

export async function findRadiusService(directory: string, owner: Account | null): Promise<RadiusService> {
  if (directory === CONTAINER_DIRECTORY) return containerService(directory);
  if (owner !== null && existsSync('/run/systemd/system') && existsSync(PROGRAM)) {
    const used = (await readUnitDirectories()).configuration ?? '/etc/freeradius/3.0';
    if ((await orNull(realpath(used), 'ENOENT')) === (await realpath(directory)))
      return systemdService(directory, owner);
  }
  return {
    isOn: () => Promise.resolve(true),
    turn: null,
    async reload(rollBack) {
      const refusal = existsSync(PROGRAM) ? await check(directory, owner) : null;
      if (refusal !== null) await rollBack();
      return refusal;
    },
  };
}

/** Never as root: FreeRADIUS' user can edit the files, and they name libraries to load. */
async function check(directory: string, owner: Account | null): Promise<string | null> {
  const asOwner = owner === null ? [] : ['setpriv', `--reuid=${owner.uid}`, `--regid=${owner.gid}`, '--init-groups'];
  const { exitCode, output } = await runProgram([...asOwner, PROGRAM, '-C', '-l', 'stdout', '-d', directory], LIMITS);
  return exitCode === 0 ? null : endOf(output);
}

function systemdService(directory: string, owner: Account): RadiusService {
  const unit = (...words: readonly string[]): string[] => ['systemctl', ...words, 'freeradius.service'];
  const succeeds = async (verb: string): Promise<boolean> => (await runProgram(unit(verb), LIMITS)).exitCode === 0;
  return {
    isOn: async () => (await succeeds('is-enabled')) || succeeds('is-active'),
    async turn(on) {
      // In this order, an interruption leaves a state in which the step is repeated.
      await runChecked(unit(on ? 'enable' : 'stop'), LIMITS);
      await runChecked(unit(on ? 'start' : 'disable'), LIMITS);
    },
    async reload(rollBack) {
      const refusal = await check(directory, owner);
      if (refusal !== null) {
        await rollBack();
        return refusal;
      }
      // The unit is of the type "notify", so this waits until FreeRADIUS listens.
      if (await succeeds('try-restart')) return null;
      await rollBack();
      await succeeds('reset-failed');
      await runChecked(unit('restart'), LIMITS);
      return 'It did not start: see /var/log/freeradius/radius.log';
    },
  };
}

/** FreeRADIUS is in another container. packaging/docker/start-radius.sh obeys the files `off` and `reload`. */
export function containerService(directory: string): RadiusService {
  const off = join(directory, 'off');
  const request = join(directory, 'reload');
  return {
    isOn: () => Promise.resolve(!existsSync(off)),
    turn: (on) => (on ? rm(off, { force: true }) : writeFile(off, '')),
    async reload(rollBack) {
      await writeFile(request, '');
      for (let waitedMs = 0; existsSync(request); waitedMs += POLL_MS) {
        if (waitedMs > LIMITS.timeoutMs) throw new Fault('HOST_FAULT', 'The container proxpanel-radius does not run.');
        await sleep(POLL_MS);
      }
      const refusal = await orNull(readFile(join(directory, 'refusal'), 'utf8'), 'ENOENT');
      if (refusal === null) return null;
      await rollBack();
      return endOf(refusal);
    },
  };
}
