/** `proxpanel-cluster`: commands for the admin on the host, with the panel running or stopped. */
import { Argument, Command, CommanderError } from 'commander';
import { EnvironmentFault, type Environment } from '@proxpanel/adapters/environment/environment';
import { commandsOfHost } from '@proxpanel/adapters/environment/own-server';
import { runHandOver } from './cluster/hand-over.ts';
import type { OpenPanel } from './cluster/panel.ts';
import {
  runBackupDone,
  runBackupFailed,
  type BackupDoneOptions,
  type BackupFailedOptions,
} from './cluster/backup-done.ts';
import { runClaimMain, type ClaimOptions } from './cluster/claim-main.ts';
import { runDemote, type DemoteOptions } from './cluster/demote.ts';
import { runForwardWrites, type ForwardWritesOptions } from './cluster/forward-writes.ts';
import { runSellAnyway } from './cluster/sell-anyway.ts';
import { runResume } from './cluster/resume.ts';
import { runHold, type HoldOptions } from './cluster/hold.ts';
import { runJoin, type JoinOptions } from './cluster/join.ts';
import { runLeave, type LeaveOptions } from './cluster/leave.ts';
import { runPromote, type PromoteOptions } from './cluster/promote.ts';
import { runRejoin, type RejoinOptions } from './cluster/rejoin.ts';
import { runRename, type RenameOptions } from './cluster/rename.ts';
import { runSetupMain, type SetupMainOptions } from './cluster/setup-main.ts';
import { addSetupListCommand } from './cluster/setup-list.ts';
import { runStatus } from './cluster/status.ts';
import { runTls } from './cluster/tls.ts';
import { createTerminal } from './terminal.ts';
import { Fault } from '@proxpanel/contracts/fault';
import { actorOfHost, ownerOf, switchToOwnerOf, readCliEnvironment } from './cli-environment.ts';
import { openPanel, type HostPanel } from './open-panel.ts';
import { runArbiterCheck } from './commands/arbiter-check.ts';
import { runBackup } from './commands/backup.ts';
import { addBackupSteps } from './commands/backup-steps.ts';
import { runDoctor, type DoctorOptions } from './commands/doctor.ts';
import { addHttpsCommand } from './commands/https.ts';
import { addImportCommand, runImport, type ImportFlags } from './commands/import.ts';
import { runOldData, type OldDataOptions } from './commands/old-data.ts';
import { findRadiusMisuse, runRadius, type RadiusOptions } from './commands/radius.ts';
import { findSpool, runRadiusReplay } from './commands/radius-replay.ts';
import { runAcceptRedis } from './commands/accept-redis.ts';
import { parseInvoiceNumber, runNextInvoice } from './commands/next-invoice.ts';
import { runRestoreNotes } from './commands/restore-notes.ts';
import { runRestore } from './commands/restore.ts';
import { parseSeedNumber, runSeed, type SeedOptions } from './commands/seed.ts';
import { addUndeleteCommands } from './commands/undelete.ts';
import { addUndoCommand } from './commands/undo.ts';
import { addUser, changeRole, changeUser, listUsers, turnOffSecondFactor } from './commands/users.ts';
import { addTokenCommands } from './commands/tokens.ts';
import { addPlacementCommands } from './cluster/placement.ts';
import { switchArgument } from './cluster/switch-argument.ts';
import { runCloneAgain, type CloneOptions } from './cluster/clone-again.ts';

/** Exit code when a command was refused or failed. `status` and `doctor` have their own codes: 0, 1 and 2. */
const REFUSED = 1;
/**
 * Exit code for wrong usage, for missing or wrong variables, for a `status` or a `doctor` that could not look, and for a
 * defect of this program.
 */
const UNUSABLE = 3;

const terminal = createTerminal();
let loadPanel: () => Promise<HostPanel>;
const hostPanel: HostPanel = async (...given) => (await loadPanel())(...given);
let exitCode = 0;
/** True for a command that only looks: its exit codes 1 and 2 say what it has found. */
let onlyLooks = false;

export const program = new Command('proxpanel-cluster')
  .description('ProxPanel HA Cluster on this server, with its panel running or stopped.')
  .option('--env-file <file>', "the panel's variables; default: the shell's, else /etc/proxpanel/env or panel.env")
  .option('--verbose', 'with the panel stopped: what it would log, on standard error', false)
  .exitOverride();

const givenEnvFile = () => program.opts<{ envFile?: string }>().envFile;

/** Opens the panel, does the work with it, and closes it again, also after an error. */
async function withPanel<Result>(
  name: string,
  work: (panel: OpenPanel, environment: Environment) => Promise<Result>,
): Promise<Result> {
  const { envFile, verbose } = program.opts<{ envFile?: string; verbose: boolean }>();
  const actor = actorOfHost();
  const environment = readCliEnvironment(envFile);
  // The other account may not be allowed to read the program.
  if (ownerOf(environment.stateDir).uid !== process.getuid?.()) await loadPanel();
  switchToOwnerOf(environment.stateDir);
  const panel = await openPanel({ environment, actor, program: `proxpanel-cluster ${name}`, verbose, hostPanel });
  let done = false;
  try {
    const result = await work(panel, environment);
    done = true;
    return result;
  } finally {
    const { leaseExtended } = await panel.close();
    const { restart_panel: start } = commandsOfHost(environment);
    if (leaseExtended)
      terminal.say(`The lease lasts for another 120 s. Start the panel before that, or writes are shut: ${start}`);
    else if (done && !panel.runs && !onlyLooks) terminal.say(`The panel is stopped on this server. Start it: ${start}`);
  }
}

program
  .command('status')
  .description('exit code 0: well; 1: at risk, or changing; 2: act now, or no main that takes writes is known')
  .option('--json', "the API's status")
  .action(async (options: { json?: boolean }) => {
    onlyLooks = true;
    exitCode = await withPanel('status', (panel) => runStatus(panel, terminal, options));
  });

program
  .command('promote')
  .description('on a secondary: make it main; on a main: hand over to the secondary, or go on where it waits read-only')
  .option('--emergency', 'main is lost: promote this secondary')
  .option('--switchover', 'planned, main alive, nothing lost')
  .option('--go-back', 'after a split brain: make the diverged old main the main server again')
  .option('--accept-gap <name>', 'go back although the present main, of this name, lacks a part of its WAL')
  .option('--without-arbiter', 'emergency: although the arbiter does not answer')
  .option('--confirm <name>', 'the name that would have to be typed')
  .option('--reason <text>', 'kept with the event')
  .option('--yes', 'ask no question but the name')
  .action((options: PromoteOptions) => withPanel('promote', (panel) => runPromote(panel, terminal, options)));

program
  .command('demote')
  .description('shut the writes of this main without promoting anybody, until `promote`')
  .option('--confirm <name>', 'the name of this server, which would have to be typed')
  .option('--reason <text>', 'kept with the event')
  .option('--yes', 'do not ask')
  .action((options: DemoteOptions) => withPanel('demote', (panel) => runDemote(panel, terminal, options)));

program
  .command('hold')
  .description('pause automatic failover on all servers for a while')
  .option('--for <time>', 'such as 30m, 2h, 1d; at most 7 days')
  .option('--reason <text>', 'why; optional')
  .option('--end', 'end the pause')
  .option('--before-restart', "pause for a restart of main's PostgreSQL, for 15 minutes")
  .option('--after-restart', 'wait until PostgreSQL is back, then end that pause')
  .action((options: HoldOptions) => withPanel('hold', (panel) => runHold(panel, terminal, options)));

program
  .command('resume')
  .description("end a pause of automatic failover: an admin's, or the hour after a failover")
  .action(() => withPanel('resume', (panel) => runResume(panel, terminal)));

program
  .command('confirm-off')
  .description(
    'after a failover: confirm that the former main is off, so that this server resumes after its own restarts',
  )
  .action(async () => {
    await withPanel('confirm-off', (panel) => panel.api.call('confirmMainOff', { body: {} }));
    terminal.say('Until the former main is back, this server resumes by itself after a restart.');
  });

program
  .command('sell-anyway')
  .description('let a main that has lost its network sell, although a secondary may take over')
  .option('--yes', 'do not ask')
  .action(({ yes = false }: { yes?: boolean }) =>
    withPanel('sell-anyway', (panel) => runSellAnyway(panel, terminal, yes)),
  );

program
  .command('claim-main')
  .description('"I am the only main": a main that waits read-only goes on by your word')
  .option('--confirm <name>', 'the name of this server, which would have to be typed')
  .option('--reason <text>', 'kept with the event')
  .action((options: ClaimOptions) => withPanel('claim-main', (panel) => runClaimMain(panel, terminal, options)));

program
  .command('rename')
  .argument('<name>', 'the new name')
  .option('--server <server>', 'the present name or the number of another server; default: this server')
  .description('give a server another name, on every page and in new events')
  .action((name: string, options: RenameOptions) =>
    withPanel('rename', (panel) => runRename(panel, terminal, name, options)),
  );

program
  .command('tls')
  .addArgument(switchArgument('[state]', 'without it: say what it is'))
  .description('encrypt what the servers of the cluster send each other')
  .action((state?: 'on' | 'off') => withPanel('tls', (panel) => runTls(panel, terminal, state)));

program
  .command('forward-writes')
  .addArgument(switchArgument('[state]', 'without it: say what it is'))
  .description("let secondaries pass the panel's writes to main")
  .option('--yes', 'switch on TLS between the servers without asking')
  .action((state: 'on' | 'off' | undefined, options: ForwardWritesOptions) =>
    withPanel('forward-writes', (panel) => runForwardWrites(panel, terminal, state, options)),
  );

program
  .command('hand-over')
  .addArgument(switchArgument('[state]', 'without it: say what it is'))
  .description('let main switch over before its machine reboots or powers off')
  .action((state: 'on' | 'off' | undefined) => withPanel('hand-over', (panel) => runHandOver(panel, terminal, state)));

program
  .command('setup-main')
  .description('make this server the main server of a new cluster, and print the secret for the others')
  .option('--name <name>', 'how the page calls this server')
  .option('--no-tls', 'do not encrypt what the servers send each other')
  .action((options: SetupMainOptions) => withPanel('setup-main', (panel) => runSetupMain(panel, terminal, options)));

program
  .command('join')
  .argument('<main>', "main's address")
  .description("copy main's database and follow it; the cluster's secret is read from standard input")
  .option('--no-setup-list', 'do not print what is still to be set up')
  .action((main: string, options: JoinOptions) =>
    withPanel('join', (panel) => runJoin(panel, terminal, main, options)),
  );

program
  .command('leave')
  .description('take this secondary out of its cluster; it then takes writes on its own')
  .option('--read-only', 'its database stays as it is, and takes no writes')
  .option('--yes', 'do not ask')
  .action((options: LeaveOptions) => withPanel('leave', (panel) => runLeave(panel, terminal, options)));

program
  .command('rejoin')
  .description(
    'make a diverged old main a copy of main again; with RUN_SCRIPTS, as in the package, that begins at once',
  )
  .option('--run', 'also without RUN_SCRIPTS, run rejoin.sh instead of only writing it; wait until it has ended')
  .option('--yes', 'do not ask, even if main lacks rows of this server')
  .option('--no-list', 'also if the rows that only this server has cannot be kept in a list')
  .action((options: RejoinOptions) =>
    withPanel('rejoin', (panel, environment) => runRejoin(panel, terminal, environment, options)),
  );

program
  .command('clone-again')
  .description("replace this secondary's data by a new clone of main; with RUN_SCRIPTS, that begins at once")
  .option('--confirm <name>', 'the name of this server')
  .option('--run', 'also without RUN_SCRIPTS, run rejoin.sh instead of only writing it; wait until it has ended')
  .option('--no-list', 'also if this server cannot be compared with main')
  .option('--let-commits-wait', 'also if nobody can save until the clone has ended')
  .action((options: CloneOptions) =>
    withPanel('clone-again', (panel, environment) => runCloneAgain(panel, terminal, environment, options)),
  );

program
  .command('dismiss-damage')
  .description("dismiss the report that this server's data are damaged; the next error raises it again")
  .action(async () => {
    await withPanel('dismiss-damage', (panel) => panel.api.call('dismissDamage'));
  });

program
  .command('set-address <address>')
  .description('set the address at which other servers reach this one; it overrides NODE_ADDRESS')
  .action(async (address: string) => {
    await withPanel('set-address', (panel) => panel.api.call('changeAddress', { body: { address } }));
  });

// The Debian package's `proxpanel-cluster update` calls this (packaging/debian/update.sh).
program
  .command('install-on-all', { hidden: true })
  .argument('<version>')
  .action(async (version: string) => {
    await withPanel('install-on-all', (panel) => panel.api.call('installUpdate', { body: { version } }));
  });
program.addHelpText('after', '\nWith the Debian package also: update, os-update. Each explains itself with --help.');

program
  .command('radius')
  .description("write FreeRADIUS' configuration for this server, update it, or turn RADIUS on or off")
  .option('--directory <dir>', 'where it is written, and where `freeradius -d` finds it')
  .option('--spool <dir>', 'where accounting waits until main has it', '/var/spool/proxpanel-radius')
  .option('--port <port>', 'for authentication (UDP)', '1812')
  .option('--accounting-port <port>', 'for accounting (UDP); default: the next one')
  .option('--refresh', 'update the present configuration; keeps its ports, spool and hand edits')
  .option('--force', 'with --refresh: set hand edits aside that conflict')
  .option('--members', "only follow the cluster's members, as the panel does by itself")
  .option('--on', 'start FreeRADIUS, for example after this server has left its cluster')
  .option('--off', 'stop FreeRADIUS; its spool is kept')
  .action((options: RadiusOptions, command: Command) => {
    const misuse = findRadiusMisuse((name) => command.getOptionValueSource(name) === 'cli');
    if (misuse !== null) command.error(`error: ${misuse}`);
    return runRadius(readCliEnvironment(givenEnvFile()), terminal, options);
  });

program
  .command('radius-replay')
  .description('try again to store the accounting records that the database has refused')
  .option('--spool <dir>', "default: the spool of this server's FreeRADIUS")
  .action(async ({ spool }: { spool?: string }) =>
    runRadiusReplay(terminal, spool ?? (await findSpool(readCliEnvironment(givenEnvFile()).stateDir))),
  );

program
  .command('doctor')
  .description('examine this server, and say how to repair what is wrong; exit code 0: well; 1: warnings; 2: a fault')
  .option('--json', 'for programs')
  .option('--bundle <file>', 'also write an archive for somebody who helps you; it contains no password')
  .action(async (options: DoctorOptions) => {
    onlyLooks = true;
    const askPanel = () =>
      withPanel('doctor', async ({ api, runs }) => ({ status: await api.call('clusterStatus'), runs }));
    exitCode = await runDoctor(askPanel, terminal, { ...options, envFile: givenEnvFile() });
  });

program
  .command('arbiter-check')
  .description(
    'whether this server can use the arbiter, and whether unauthenticated clients can; exit codes as for `doctor`',
  )
  .action(async () => {
    onlyLooks = true;
    exitCode = await runArbiterCheck(readCliEnvironment(givenEnvFile()), terminal);
  });

program
  .command('backup')
  .argument('<file>', 'a new .tar.gz file')
  .description('save what this server has beside its database: variables, node.json, images')
  .action((file: string) => runBackup(terminal, file, givenEnvFile()));

program
  .command('backup-done')
  .requiredOption('--tool <name>', 'what has made the backup, such as pg_dump')
  .option('--size <bytes>', 'how large it is')
  .option('--server <name>', 'where it was made; default: this machine')
  .option('--verified', 'it was also restored and checked; the next one is then due in a day')
  .description('for the script of a backup tool: remember that the database was saved now')
  .action((options: BackupDoneOptions) => withPanel('backup-done', (panel) => runBackupDone(panel, options)));

program
  .command('backup-failed')
  .argument('[reason]', 'what went wrong')
  .option('--server <name>', 'where it ran; default: this host')
  .option('--clear', 'end the warning, and expect no further nightly backup')
  .description('for the script of a backup tool: warn until the next verified backup')
  .action((reason: string | undefined, options: BackupFailedOptions) =>
    withPanel('backup-failed', (panel) => runBackupFailed(panel, reason, options)),
  );

program
  .command('restore')
  .argument('<file>', 'a file that `backup` has written')
  .option('--apart', 'restore even if the old cluster still runs; this server stays separate from it')
  .description('make a new server out of a backup; it is in no cluster')
  .action((file: string, options: { apart?: boolean }) =>
    runRestore(terminal, file, { ...options, envFile: givenEnvFile() }),
  );

program
  .command('restore-notes')
  .description('on a restored main: say again what to check')
  .action(() => runRestoreNotes(readCliEnvironment(givenEnvFile()), terminal));

program
  .command('next-invoice')
  .argument('[number]', 'raise it to this number; it can never be lowered', parseInvoiceNumber)
  .description('on main: show or raise the number of the next invoice')
  .action((number: number | undefined) => runNextInvoice(readCliEnvironment(givenEnvFile()), terminal, number));

program
  .command('accept-redis')
  .argument('<id>', 'the id in the alert')
  .description('on main: let the other servers copy a Redis that has lost its data; theirs is then gone')
  .action((id: string) => runAcceptRedis(readCliEnvironment(givenEnvFile()), terminal, id));

program
  .command('old-data')
  .description('list the old databases that joins have kept')
  .option('--delete', 'delete them')
  .option('--yes', 'do not ask')
  .action((options: OldDataOptions) => runOldData(readCliEnvironment(givenEnvFile()), terminal, options));

program
  .command('seed')
  .description('fill the panel with made-up services, resellers and subscribers, to try it at any size')
  .requiredOption('--subscribers <count>', 'how many made-up ones there are afterwards', parseSeedNumber)
  .option('--seed <number>', 'another seed gives other subscribers', parseSeedNumber, 1)
  .option('--beside-real-ones', 'although the panel has subscribers that were not made up', false)
  .action((options: SeedOptions) => runSeed(readCliEnvironment(givenEnvFile()), terminal, options));

addBackupSteps(program, {
  readEnvironment: () => readCliEnvironment(givenEnvFile()),
  withPanel,
  say: (line) => terminal.say(line),
});
addUndeleteCommands(program, {
  readEnvironment: () => readCliEnvironment(givenEnvFile()),
  setExitCode: (code) => void (exitCode = code),
});
addImportCommand(program).action(async (file: string, flags: ImportFlags) => {
  exitCode = await runImport(readCliEnvironment(givenEnvFile()), terminal, file, flags);
});
addUndoCommand(program, () => readCliEnvironment(givenEnvFile()), terminal);
addHttpsCommand(program, () => readCliEnvironment(givenEnvFile()), terminal);
addPlacementCommands(program, withPanel, terminal);
addSetupListCommand(program, withPanel, terminal);
addTokenCommands(program, withPanel, () => readCliEnvironment(givenEnvFile()));

const user = program.command('user').description('users of the panel');
user
  .command('list')
  .description('names, roles, and who may not sign in')
  .action(() => listUsers(readCliEnvironment(givenEnvFile())));
for (const [change, description] of [
  ['password', 'sets a new password, read from standard input, or made and printed once'],
  ['disable', 'the user can no longer sign in'],
  ['enable', 'the user can sign in again'],
  ['sign-out', "ends the user's sessions on all servers; the commands above do this, too"],
] as const) {
  user
    .command(change)
    .argument('<name>', 'user name')
    .description(description)
    .action((name: string) => changeUser(readCliEnvironment(givenEnvFile()), name, change));
}
user
  .command('second-factor')
  .addArgument(new Argument('<off>', 'the only change that is possible here').choices(['off']))
  .argument('<name>', 'user name')
  .description('for a user who has lost the phone and the recovery codes: the password alone is enough again')
  .action((_off: string, name: string) => turnOffSecondFactor(readCliEnvironment(givenEnvFile()), name));
user
  .command('role')
  .argument('<name>', 'user name')
  .argument('<role>', 'admin, staff or viewer')
  .description("changes the role, and ends the user's sessions")
  .action((name: string, role: string) => changeRole(readCliEnvironment(givenEnvFile()), name, role));
user
  .command('add')
  .argument('<name>', 'user name')
  .requiredOption(
    '--role <role>',
    'admin, staff (single subscribers and invoices), viewer (can look, but changes nothing) or reseller',
  )
  .description('adds a user; the password is read from standard input, or made and printed once')
  .action(async (name: string, options: { role: string }) => {
    await addUser(readCliEnvironment(givenEnvFile()), name, options.role);
  });

/**
 * Prints an error. An expected fault is one sentence. For a defect of the program only the error's name is printed,
 * because its message could contain a secret. With --verbose the message and the stack are printed too.
 */
function explain(error: unknown): void {
  if (error instanceof CommanderError) {
    exitCode = error.exitCode === 0 ? 0 : UNUSABLE;
    return;
  }
  exitCode = onlyLooks || error instanceof EnvironmentFault ? UNUSABLE : REFUSED;
  if (error instanceof EnvironmentFault || error instanceof Fault) {
    process.stderr.write(`${error.message}\n`);
    const reasons = error instanceof Fault ? (error.details.reasons ?? []) : [];
    for (const { sentence } of reasons) if (sentence !== error.message) process.stderr.write(`  - ${sentence}\n`);
    return;
  }
  exitCode = UNUSABLE;
  process.stderr.write(
    `A defect of this program: ${error instanceof Error ? error.name : 'unknown'}. --verbose says more.\n`,
  );
  if (program.opts<{ verbose: boolean }>().verbose)
    process.stderr.write(`${String(error instanceof Error && error.stack)}\n`);
}

/** Runs the command that this process was started with, and returns its exit code. */
export async function runCommandLine(load: typeof loadPanel): Promise<number> {
  loadPanel = load;
  await program.parseAsync().catch(explain);
  return exitCode;
}
