/** Switchovers between two machines with the Debian package, where root's agent and systemd stop PostgreSQL. */
import { join } from 'node:path';
import { runChecked } from '../../command.ts';
import { openHostNetwork } from '../../hosts.ts';
import { PanelClient } from '../../panel-client.ts';
import { bootMachines, type SystemdMachine } from '../../systemd-machine.ts';
import { waitFor } from '../../wait-for.ts';
import { openWorkspace, type Workspace } from '../../workspace.ts';
import { describePhases, waitForCompletion } from '../change-main.ts';
import { WRITER_DEFAULTS, WRITER_ROLE, WRITER_TABLE } from '../ha-cluster.ts';
import { findLostRows, findWriteGap } from '../judge.ts';
import { describeMedianRound, type Round } from '../median-round.ts';
import { monotonicMs } from '../monotonic.ts';
import { none, printed, type Scenario } from '../scenario.ts';
import { standingBlockers, type StatusView } from '../status-view.ts';
import { startWriters, type Writers } from '../writers.ts';

const LIMIT = { timeoutMs: 240_000 };
const PSQL = '/usr/lib/postgresql/15/bin/psql';

interface Member {
  machine: SystemdMachine;
  panel: PanelClient;
}

export const switchoverOfPackage: Scenario = {
  name: 'switchover-package',
  measures: {
    gap: { what: 'switchover on the Debian package: write gap', unit: 's', ...printed },
    lost: { what: 'switchover on the Debian package: acknowledged rows lost', unit: 'rows', ...none },
  },
  run: async (run) => {
    await using workspace = await openWorkspace();
    let [main, secondary] = await installPair(workspace);
    const targets = [main, secondary].map(({ machine: { host } }) => ({
      name: host.name,
      host: host.address,
      port: 5432,
    }));
    const config = { ...WRITER_DEFAULTS, targets, clients: 1, prefix: 'w' };
    const writers = startWriters({ workspace, psql: PSQL, config });
    const rounds: Round[] = [];
    for (let number = 1; number <= run.rounds; number += 1) {
      run.signal.throwIfAborted();
      const round = await switchOnce(main, secondary, writers);
      run.say(`round ${number}: gap ${Math.round(round.seconds * 1_000)} ms; ${round.phases}`);
      run.record('gap', round.seconds);
      rounds.push(round);
      [main, secondary] = [secondary, main];
      const acks = [...writers.acks];
      const kept = await sql(main.machine, `SELECT id FROM ${WRITER_TABLE}`);
      run.record('lost', findLostRows(acks, new Set(kept.split('\n'))).length);
    }
    await writers.stop();
    run.say(describeMedianRound(rounds));
  },
};

async function switchOnce(from: Member, { machine, panel }: Member, writers: Writers): Promise<Round> {
  const { promote } = await waitFor(() => panel.expectOk(panel.get<StatusView>('/api/cluster/status')), {
    describe: `${machine.host.name} to be ready`,
    intervalMs: 500,
    until: (status) => !standingBlockers(status).includes('unproved'),
  });
  await writers.waitForAcks(300);
  const atMs = monotonicMs();
  const body = { mode: 'switchover', confirm: promote.confirm_name ?? undefined };
  const { operation_id: id } = await panel.expectOk(panel.post<{ operation_id: string }>('/api/cluster/promote', body));
  await writers.waitForAck(atMs, { server: machine.host.name });
  const operations = [await waitForCompletion(from.panel, id), await waitForCompletion(panel, id)];
  return {
    seconds: findWriteGap(writers.acks, atMs).gapMs / 1_000,
    phases: operations.map(describePhases).join(' | '),
  };
}

function sql(machine: SystemdMachine, statement: string): Promise<string> {
  return machine.check(['runuser', '-u', 'postgres', '--', PSQL, '-XAtq', '-d', 'proxpanel', '-c', statement]);
}

async function buildPackage(workspace: Workspace): Promise<string> {
  const script = join(import.meta.dirname, '../../../../../packaging/debian/build.sh');
  const environment = { ...process.env, COMPRESSION: 'zstd' };
  const { stdout } = await runChecked(['sh', script, workspace.makeDirectory('package')], { ...LIMIT, environment });
  return stdout.trim();
}

async function installPair(workspace: Workspace): Promise<[Member, Member]> {
  const file = process.env['PROXPANEL_PACKAGE'] ?? (await buildPackage(workspace));
  const machines = await bootMachines(workspace, await openHostNetwork(workspace), ['first', 'second']);
  const install = `DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends /opt/proxpanel.deb &&
    sed -i '1i host proxpanel ${WRITER_ROLE} all trust' /etc/postgresql/15/main/pg_hba.conf`;
  await Promise.all(
    machines.map(async (machine) => {
      await machine.put(file, 'opt/proxpanel.deb');
      await machine.check(['sh', '-c', install], LIMIT);
    }),
  );
  const [first, second] = machines;
  const setup = ({ host }: SystemdMachine): string[] => ['proxpanel-setup', host.address, '--no-radius'];
  const said = await first.check(setup(first), LIMIT);
  const input = `${said.trim().split('\n').at(-1)?.trim() ?? ''}\n`;
  await second.check([...setup(second), '--join', first.host.address], { ...LIMIT, input });
  await sql(
    first,
    `CREATE ROLE ${WRITER_ROLE} LOGIN; GRANT CONNECT ON DATABASE proxpanel TO ${WRITER_ROLE};
     CREATE SCHEMA bench AUTHORIZATION ${WRITER_ROLE} CREATE TABLE ${WRITER_TABLE} (id text PRIMARY KEY)`,
  );
  const password = /as admin with the password (\w+)/.exec(said)?.[1] ?? '';
  const signIn = async (machine: SystemdMachine): Promise<Member> => ({
    machine,
    panel: await new PanelClient(`http://${machine.host.managementAddress}`, password).signIn(),
  });
  return Promise.all([signIn(first), signIn(second)]);
}
