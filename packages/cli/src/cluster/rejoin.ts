/** `proxpanel-cluster rejoin`: repairs an old main that has diverged from the new one. */
import { spawn } from 'node:child_process';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { isListOf, type LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { countMissingRows, totalOf } from '@proxpanel/contracts/cluster/missing-rows';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { recoveryPageOf } from './evaluate-status.ts';
import { askPatiently } from './retry.ts';
import type { OpenPanel } from './panel.ts';
import { followsMain } from './join.ts';
import { confirmYes, type Terminal } from '../terminal.ts';
import type { SetupSecondaryReply } from '@proxpanel/contracts/cluster/membership';

/** A new base backup over a slow link takes hours. */
const SCRIPT_LIMIT_MS = 24 * 3_600_000;
const FOLLOWS_WITHIN_MS = 120_000;
const PAUSE_MS = 500;

export interface RejoinOptions {
  readonly run?: boolean;
  readonly yes?: boolean;
  /** False: repair it also if the rows that only this server has cannot be kept in a list. */
  readonly list?: boolean;
}

/**
 * Resolves once the script is written. With --run, resolves only when this server follows main again. Throws BLOCKED,
 * with the reasons, when this server cannot be repaired.
 */
export async function runRejoin(
  panel: OpenPanel,
  terminal: Terminal,
  { runScripts }: { readonly runScripts: boolean },
  options: RejoinOptions,
): Promise<void> {
  const status = await panel.api.call('clusterStatus');
  const { allowed, reasons } = status.actions.rejoin;
  if (!allowed) throw new Fault('BLOCKED', reasons[0]?.sentence ?? 'There is nothing to repair.', { reasons });
  if (status.divergence !== null) terminal.say(status.divergence.reason);
  const list = await sayOwnRows(panel, terminal, status);
  // A script that has called this command without --run was never asked, and must go on working.
  const mayAsk = options.yes !== true && terminal.interactive && status.divergence !== null;
  const warning = mayAsk ? await warnOfMissingRows(panel, list, status) : null;
  if (warning !== null)
    terminal.say(
      `${warning} After a rejoin you cannot go back to this server. Decide first: ${recoveryPageOf(status)}`,
    );
  if (options.run === true || warning !== null)
    await confirmYes(terminal, 'Repair this server now? A copy of its data directory is kept.', options.yes === true);
  if (options.run === true) await serveScript(panel);
  const reply = await panel.api.call('rejoin', { body: { without_list: options.list === false } });
  if (list === undefined) await sayOwnRows(panel, terminal, status);
  await followScript(panel, terminal, { status, reply, runScripts }, options);
}

/** The script calls the panel's own address: it fetches its login there and reports its progress. */
export async function serveScript(panel: OpenPanel): Promise<void> {
  await panel.serveToOthers();
  panel.act();
}

interface WrittenScript {
  readonly status: ClusterStatus;
  readonly reply: SetupSecondaryReply;
  readonly runScripts: boolean;
}

/** Says who runs rejoin.sh. With --run, resolves when this server follows main again. */
export async function followScript(
  panel: OpenPanel,
  terminal: Terminal,
  { status, reply, runScripts }: WrittenScript,
  options: Pick<RejoinOptions, 'run'>,
): Promise<void> {
  terminal.say(`The script is ${reply.script_path}.`);
  if (runScripts && panel.runs && options.run !== true) {
    terminal.say('The panel runs it now (RUN_SCRIPTS); its page and the status say how far it is.');
    return;
  }
  if (options.run !== true) {
    if (!panel.runs) {
      terminal.say(
        `First start the panel, because the script gets its login from it: ${status.server.commands.restart_panel}`,
      );
    }
    terminal.say(`Run it within 15 minutes, as root: ${reply.script_command}`);
    return;
  }
  if (!runScripts) await runScript(reply.script_path);
  await waitUntilFollowing(panel, runScripts ? SCRIPT_LIMIT_MS : FOLLOWS_WITHIN_MS);
  terminal.say('This server follows main again.');
}

/** Says how many rows only this server has, by table. Returns their list, if there is one yet. */
export async function sayOwnRows(
  panel: OpenPanel,
  terminal: Terminal,
  { divergence }: ClusterStatus,
): Promise<LostRowList | undefined> {
  const { lists } = await panel.api.call('lostRowLists');
  const list = lists.find((each) => isListOf(each, divergence));
  if (list === undefined) return undefined;
  for (const { name, created, changed, deleted } of list.tables) {
    const counts = [`${String(created)} created`, `${String(changed)} changed`, `${String(deleted)} deleted`];
    terminal.say(`Only on this server: ${name}: ${counts.join(', ')}`);
  }
  for (const { sentence } of list.gaps) terminal.say(sentence);
  terminal.say('Both servers keep these rows in a list. The page Recovery shows it.');
  return list;
}

/** Returns null if each row is on main or given up. */
async function warnOfMissingRows(
  panel: OpenPanel,
  list: LostRowList | undefined,
  { verdict }: ClusterStatus,
): Promise<string | null> {
  if (list === undefined || list.gaps.length > 0) return 'Main may lack rows of this server that are in no list.';
  if (totalOf(countMissingRows(list)) === 0) return null;
  try {
    const { counts, given_up_counts: givenUp } = await panel.api.call('addedRows', { params: { id: list.id } });
    const count = totalOf(countMissingRows(list, counts, givenUp));
    if (count === 0) return null;
    // The headline has the provider's words, but may be a few seconds behind.
    return verdict.params['missing_rows'] === count
      ? verdict.sentence
      : `Main still lacks ${String(count)} of these rows.`;
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return `Main does not say which of these rows it has: ${error.message}`;
  }
}

/**
 * Runs the script in this terminal and shows its output. Throws BLOCKED when the script fails; the script then restores the
 * data directory.
 */
async function runScript(path: string): Promise<void> {
  const child = spawn('bash', [path], {
    cwd: '/',
    env: { PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', LANG: 'C.UTF-8' },
    stdio: 'inherit',
    timeout: SCRIPT_LIMIT_MS,
  });
  const { promise, resolve, reject } = Promise.withResolvers<number | null>();
  child.once('exit', resolve);
  child.once('error', (error) => reject(new Fault('HOST_FAULT', `bash cannot be run: ${messageOf(error)}.`)));
  const code = await promise;
  if (code !== 0) throw new Fault('BLOCKED', `${path} ended with ${String(code)}; what it printed says why.`);
}

async function waitUntilFollowing(panel: OpenPanel, limitMs: number): Promise<void> {
  const ask = askPatiently(panel.clock, () => panel.api.call('clusterStatus'));
  const follows = async (): Promise<boolean> => {
    const status = await ask();
    // A running script also rolls back what an interrupted one has left.
    const last = status?.join?.runs === 'running' ? undefined : status?.join?.phases.at(-1);
    if (last?.phase === 'failed' || last?.phase === 'rolled_back') throw new Fault('BLOCKED', last.detail);
    // Before a new clone, the old data may stream too.
    return status !== null && status.join?.finished !== false && followsMain(status);
  };
  if (await panel.pollUntil(follows, { limitMs, pauseMs: PAUSE_MS })) return;
  throw new Fault('BLOCKED', 'The script is done, and this server does not follow main yet; the status says why.');
}
