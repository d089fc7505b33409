/** Faults of PostgreSQL's files and processes with the Debian package, whose panel can see neither. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { installPair } from '@proxpanel/testbed/ha/package-cluster';
import { openHostNetwork } from '@proxpanel/testbed/hosts';
import type { SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';

const PRELUDE =
  'cd /; DATA=/var/lib/postgresql/15/main; sql() { runuser -u postgres -- psql -XAtq proxpanel -c "$1"; }';

let workspace: Workspace;
let main: SystemdMachine;
let secondary: SystemdMachine;

beforeAll(async () => {
  workspace = await openWorkspace();
  [{ machine: main }, { machine: secondary }] = await installPair(workspace, await openHostNetwork(workspace));
});

afterAll(() => workspace.dispose());

const bash = async (machine: SystemdMachine, script: string): Promise<string> =>
  (await machine.check(['bash', '-ec', `${PRELUDE}\n${script}`], { timeoutMs: 180_000 })).trim();

function waitForText(machine: SystemdMachine, text: string, isShown = true): Promise<string> {
  return waitFor(() => bash(machine, 'proxpanel-cluster status --json || true'), {
    describe: text,
    until: (status) => status.includes('"verdict"') && status.includes(text) === isShown,
    intervalMs: 1_000,
  });
}

test('a secondary whose PostgreSQL cannot start is cloned again', async () => {
  await bash(secondary, 'systemctl stop postgresql@15-main; truncate --size=0 $DATA/global/pg_control $DATA/pg_wal/0*');
  await waitForText(main, 'has not come up');
  await bash(main, `sql "INSERT INTO subscribers (username) VALUES ('meanwhile')"`);
  await bash(secondary, 'proxpanel-cluster clone-again --confirm second --no-list --run; ls -d $DATA.before-rejoin-*');
  expect(await bash(secondary, 'sql "SELECT username FROM subscribers"')).toBe('meanwhile');
});

test('a program that was replaced by the same version needs a restart', async () => {
  await bash(secondary, 'cd /usr/lib/postgresql/15/bin; cp -p postgres new; mv new postgres');
  await waitForText(secondary, 'its old program still runs');
  await bash(secondary, 'systemctl restart postgresql@15-main');
  await waitForText(secondary, 'its old program still runs', false);
});

test("main writes again although an orphan ignores systemd's signal", async () => {
  expect(await bash(main, '/usr/lib/proxpanel/ask-agent orphans 15 main')).toBe('');
  // This search takes many minutes, and checks for no signal.
  await bash(
    main,
    `systemd-run --quiet --uid=postgres psql -c "SELECT strpos(repeat('a', 9000000), 'b' || repeat('a', 900000))"
     until sql "SELECT query FROM pg_stat_activity WHERE query_start < now() - '2 s'::interval AND state = 'active'" | grep strpos; do sleep 0.1; done
     kill -KILL $(head -n 1 $DATA/postmaster.pid)`,
  );
  await waitFor(() => bash(main, `sql "INSERT INTO subscribers (username) VALUES ('afterwards') RETURNING id"`), {
    describe: 'main to take writes',
    deadlineMs: 40_000,
    intervalMs: 500,
  });
});

test("only a backup on the database's disk gets a remark", async () => {
  expect(await bash(secondary, 'proxpanel-backup on /var/backups/proxpanel')).toContain('same disk as the database');
  const elsewhere = 'mount -t tmpfs -o mode=700 none /mnt; proxpanel-backup on /mnt';
  expect(await bash(secondary, elsewhere)).not.toContain('same disk');
});
