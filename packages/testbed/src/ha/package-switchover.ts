/** A switchover between two machines with the Debian package, where root's agent and systemd stop PostgreSQL. */
import { waitFor } from '../wait-for.ts';
import { describePhases, waitForCompletion } from './change-main.ts';
import { findWriteGap } from './evaluate.ts';
import type { Round } from './median-round.ts';
import { monotonicMs } from './monotonic.ts';
import type { Member } from './package-cluster.ts';
import { standingBlockers, type StatusView } from './status-view.ts';
import type { Writers } from './writers.ts';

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
