/** `proxpanel-cluster clone-again`: replaces this secondary's data by a new clone of main. */
import { Fault } from '@proxpanel/contracts/fault';
import { typedName, type Terminal } from '../terminal.ts';
import { recoveryPageOf } from './evaluate-status.ts';
import type { OpenPanel } from './panel.ts';
import { followScript, sayOwnRows, serveScript, type RejoinOptions } from './rejoin.ts';

export interface CloneOptions extends Omit<RejoinOptions, 'yes'> {
  readonly confirm?: string;
  readonly letCommitsWait?: boolean;
}

const CONSENT_FLAGS: Readonly<Record<string, string>> = { no_list: '--no-list', commits_wait: '--let-commits-wait' };

/** Resolves as `runRejoin` does. Throws BLOCKED, or CONFIRMATION_NEEDED with the flag that is missing. */
export async function runCloneAgain(
  panel: OpenPanel,
  terminal: Terminal,
  { runScripts }: { readonly runScripts: boolean },
  options: CloneOptions,
): Promise<void> {
  const status = await panel.api.call('clusterStatus');
  if (status.server.role !== 'secondary') throw new Fault('BLOCKED', 'Run this on the secondary that needs the clone.');
  if (status.divergence !== null) {
    await sayOwnRows(panel, terminal, status);
    terminal.say(`After the clone you cannot go back to this server. Decide first: ${recoveryPageOf(status)}`);
  }
  const name = status.server.display_name ?? '';
  const question = `A new clone of main replaces this server's data; the old directory is kept. Type its name, "${name}".`;
  const body = {
    confirm: await typedName(terminal, question, options.confirm),
    without_list: options.list === false,
    let_commits_wait: options.letCommitsWait === true,
  };
  if (options.run === true) await serveScript(panel);
  const reply = await panel.api.call('cloneAgain', { body }).catch((error: unknown) => {
    if (!(error instanceof Fault)) throw error;
    const flag = CONSENT_FLAGS[error.details.reasons?.[0]?.code ?? ''];
    throw flag === undefined ? error : new Fault(error.code, `${error.message} To go on anyway, add ${flag}.`);
  });
  await followScript(panel, terminal, { status, reply, runScripts }, options);
}
