/** Switchovers between two machines with the Debian package, where root's agent and systemd stop PostgreSQL. */
import { openHostNetwork } from '../../hosts.ts';
import { waitFor } from '../../wait-for.ts';
import { openWorkspace } from '../../workspace.ts';
import { describePhases, waitForCompletion } from '../change-main.ts';
import { findLostRows, findWriteGap } from '../evaluate.ts';
import { describeMedianRound, type Round } from '../median-round.ts';
import { monotonicMs } from '../monotonic.ts';
import { installPair, readWrittenIds, startWriter, type Member } from '../package-cluster.ts';
import { none, printed, type Scenario } from '../scenario.ts';
import { standingBlockers, type StatusView } from '../status-view.ts';
import type { Writers } from '../writers.ts';

export const switchoverOfPackage: Scenario = {
  name: 'switchover-package',
  measures: {
    gap: { what: 'switchover on the Debian package: write gap', unit: 's', ...printed },
    lost: { what: 'switchover on the Debian package: acknowledged rows lost', unit: 'rows', ...none },
  },
  run: async (run) => {
    await using workspace = await openWorkspace();
    let [main, secondary] = await installPair(workspace, await openHostNetwork(workspace));
    const writers = startWriter(workspace, [main, secondary]);
    const rounds: Round[] = [];
    for (let number = 1; number <= run.rounds; number += 1) {
      run.signal.throwIfAborted();
      const round = await switchOnce(main, secondary, writers);
      run.say(`round ${number}: gap ${Math.round(round.seconds * 1_000)} ms; ${round.phases}`);
      run.record('gap', round.seconds);
      rounds.push(round);
      [main, secondary] = [secondary, main];
      const acks = [...writers.acks];
      run.record('lost', findLostRows(acks, await readWrittenIds(main.machine)).length);
    }
    await writers.stop();
    run.say(describeMedianRound(rounds));
  },
};

/** Makes the second member main, as a click on its page does. */
export async function switchOnce(from: Member, { machine, panel }: Member, writers: Writers): Promise<Round> {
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
