import { t } from '@lingui/core/macro';
import { quoted, sqlCommand } from '@proxpanel/contracts/messages/host-commands';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { runningChange } from '../../../api/cluster-status.ts';
import { isDatabaseAway } from '../../../api/members.ts';
import { useOpenDialog } from '../../../stores/cluster-address.ts';
import { Banner } from '../../../ui/banner.tsx';
import { Button } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { Said } from '../said.tsx';
import { isJoining, isSilent, shownServers } from './node-words.ts';

/** Says whether this secondary runs, but gets none of main's WAL. */
function isWithoutWal(node: StatusNode, status: ClusterStatus): boolean {
  if (node.is_main || isSilent(node, status) || isJoining(node, status) || node.wal.measured_at === null) return false;
  // `DataCard` shows these causes.
  if (isDatabaseAway(node) || node.damage !== undefined) return false;
  // A secondary itself does not know what main sends. It knows only that nothing arrives.
  return node.wal.state === 'none' || (node.is_self && node.wal.state === 'unknown');
}

interface Cause {
  title: string;
  /** What to do if the command shows that this is the cause. */
  remedy: string;
  /** The server on which the command runs. */
  where: string;
  command: string;
}

function causesOf(node: StatusNode, main: StatusNode, status: ClusterStatus): Cause[] {
  const { display_name: where } = node;
  // A server that does not say how it is installed is most probably installed like this one.
  const { in_postgres: inPostgres, postgres_log: log } = node.commands ?? status.server.commands;
  return [
    {
      title: t`The connection is blocked`,
      where,
      remedy: t`If nothing answers, open the port in the firewall of the main server.`,
      command: `${inPostgres}pg_isready -h ${quoted(main.address)} -p ${String(main.postgres_port)}`,
    },
    {
      title: t`The main server refuses the login`,
      where,
      remedy: t`Its log then says “no pg_hba.conf entry” or “password authentication failed”.`,
      command: log,
    },
    {
      title: t`The replication slot is missing, or its WAL is gone`,
      where: main.display_name,
      remedy: t`If the slot is not in the list, the panel makes it again in a moment. If its WAL is gone, press Rejoin on the secondary.`,
      command: sqlCommand(
        main.commands ?? status.server.commands,
        'SELECT slot_name, active, wal_status FROM pg_replication_slots',
      ),
    },
    {
      title: t`The process that receives WAL hangs`,
      where,
      remedy: t`End it. PostgreSQL starts a new one by itself.`,
      // With the brackets, the pattern does not match the shell that runs this command. It also finds a process in a container.
      command: 'pkill -f "[p]ostgres: .*walreceiver"',
    },
  ];
}

/**
 * If a secondary gets no WAL, shows the cause that this server has found. Below it are the likely causes, the most frequent
 * first. Each has a command that checks or fixes it.
 */
export function WhyNoWal({ node, status }: { node: StatusNode; status: ClusterStatus }) {
  const open = useOpenDialog();
  const { main } = shownServers(status);
  if (main === null || !isWithoutWal(node, status)) return null;
  // If main is lost or changes now, no WAL can arrive, and none of these causes is the right one. One call without an answer
  // (`unreachable`) does not hide them.
  const isLost = main.status === 'offline' || status.verdict.code.startsWith('main_lost');
  if (isLost || runningChange(status) !== null) return null;
  const found = status.notices.find(({ code, node_id: id }) => code === 'receiver_error' && id === node.id);
  return (
    <Card title={t`Why no WAL may arrive`}>
      {found === undefined ? null : (
        <div className="mb-4">
          <Banner tone="warn">
            <p>
              <Said of={found} />
            </p>
            {node.is_self && status.actions.rejoin.allowed ? (
              <div>
                <Button
                  onClick={() => {
                    open({ kind: 'rejoin' });
                  }}
                >{t`Rejoin…`}</Button>
              </div>
            ) : null}
          </Banner>
        </div>
      )}
      <ol className="flex flex-col divide-y divide-line">
        {causesOf(node, main, status).map(({ title, remedy, where, command }) => (
          <li key={command} className="flex flex-col gap-2 py-3 first:pt-0 last:pb-0">
            <p className="font-medium">{title}</p>
            <p className="text-sm text-muted">{remedy}</p>
            <p className="text-sm text-muted">{t`On ${{ name: where }}:`}</p>
            <CommandLine command={command} />
          </li>
        ))}
      </ol>
    </Card>
  );
}
