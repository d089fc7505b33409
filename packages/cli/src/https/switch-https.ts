/** Stores the setting of `proxpanel-cluster https`, and waits until the running panel has followed it. */
import { createServer } from 'node:net';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { isFileError } from '@proxpanel/adapters/host/state/state-directory';
import { takeStateLock } from '@proxpanel/adapters/host/state/state-lock';
import {
  httpsFiles,
  readStateOf,
  type HttpsSetting,
  type HttpsState,
} from '@proxpanel/adapters/host/https/https-files';
import { sayPortProblem } from '@proxpanel/adapters/host/https/port-problem';
import { pollUntil } from '@proxpanel/adapters/poll-until';
import { Fault } from '@proxpanel/contracts/fault';
import { clock } from '../clock.ts';
import { PANEL_PROGRAM } from '../open-panel.ts';

const WAIT = { limitMs: 30_000, pauseMs: 100 };

export interface StoredHttps {
  readonly setting: HttpsSetting;
  readonly state: HttpsState;
}

/** null: https is off. Faults: HOST_FAULT. */
export async function readHttps(stateDir: string): Promise<StoredHttps | null> {
  const files = httpsFiles(stateDir);
  const setting = await files.setting.read();
  return setting === null ? null : { setting, state: await readStateOf(files, setting) };
}

export async function isPanelRunning(stateDir: string): Promise<boolean> {
  const lock = await takeStateLock(stateDir, 'proxpanel-cluster https');
  if (lock.taken) lock.release();
  return !lock.taken && lock.holder?.program === PANEL_PROGRAM;
}

/**
 * Returns the panel's answer; null if the panel is stopped.
 *
 * @throws Fault HOST_FAULT if the port cannot be opened, or the panel does not answer. All is as `before` then.
 */
export async function switchOn(
  { stateDir, host }: Pick<Environment, 'stateDir' | 'host'>,
  setting: HttpsSetting,
  before: StoredHttps | null,
): Promise<HttpsState | null> {
  const files = httpsFiles(stateDir);
  const runs = await isPanelRunning(stateDir);
  if (!runs || before?.setting.port !== setting.port) await refuseUsedPort(host, setting.port);
  await files.setting.write(setting);
  if (!runs) return null;
  // The panel replaces a damaged state.
  const hasAnswered = async (): Promise<boolean> => (await files.state.read().catch(() => null))?.id === setting.id;
  const state = (await pollUntil(clock, hasAnswered, WAIT)) ? await readStateOf(files, setting) : null;
  if (state?.port_problem === null) return state;
  await files.setting.write(before === null ? null : { ...before.setting, pem: before.state.pem });
  throw new Fault('HOST_FAULT', state?.port_problem ?? silence('Nothing was changed.'));
}

/** @throws Fault HOST_FAULT if the panel does not answer. */
export async function switchOff(stateDir: string): Promise<void> {
  const files = httpsFiles(stateDir);
  await files.setting.write(null);
  // The state has a copy of the key.
  if (!(await isPanelRunning(stateDir))) return files.state.write(null);
  // A damaged state is no sign of an open port.
  const isClosed = async (): Promise<boolean> => (await files.state.read().catch(() => null)) === null;
  if (!(await pollUntil(clock, isClosed, WAIT)))
    throw new Fault('HOST_FAULT', silence('https is off after a restart.'));
}

function silence(result: string): string {
  return `The panel runs, but has not followed within ${String(WAIT.limitMs / 1_000)} s. Read its log. ${result}`;
}

/** Only the panel knows whether it may open the port, so other errors are left to it. */
async function refuseUsedPort(host: string, port: number): Promise<void> {
  const server = createServer((socket) => socket.destroy());
  const error = await new Promise<unknown>((resolve) => {
    server.once('error', resolve).listen({ host, port }, () => server.close(resolve));
  });
  if (isFileError(error, 'EADDRINUSE')) throw new Fault('HOST_FAULT', sayPortProblem(error, port));
}
