import { t } from '@lingui/core/macro';
import { quoted } from '@proxpanel/contracts/messages/host-commands';
import { isReadyCommand, listSlotsCommand, lookUpCommand } from '@proxpanel/contracts/messages/page-commands';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { ReceiverError } from '@proxpanel/contracts/cluster/own-replication';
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

type Failure = NonNullable<Extract<ReceiverError, { kind: 'no_connection' }>['step']> | 'slot' | 'unknown';

/** Returns what the secondary's own attempt has shown. */
function failureOf({ receiver_error: error }: StatusNode): Failure {
  if (error === undefined) return 'unknown';
  return error.kind === 'no_connection' ? (error.step ?? 'unknown') : 'slot';
}

interface Cause {
  /** The failures that it can explain. */
  fits: readonly Failure[];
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
  const commands = node.commands ?? status.server.commands;
  const causes: Cause[] = [
    {
      fits: ['lookup'],
      title: t`The name of the main server is not resolved`,
      where,
      remedy: t`If this prints no address, repair DNS, or add the name to /etc/hosts.`,
      command: lookUpCommand(commands, main.address),
    },
    {
      fits: ['handshake'],
      title: t`The link loses large packets`,
      where,
      remedy: t`If only an ordinary ping is answered, correct the MTU of the link.`,
      // With the headers of IPv6 or IPv4, these are 1 500 bytes.
      command: `ping -c 3 -M do -s ${main.address.includes(':') ? '1452' : '1472'} ${quoted(main.address)}`,
    },
    {
      fits: ['reply'],
      title: t`PostgreSQL on the main server does not answer new connections`,
      where: main.display_name,
      remedy: t`Check its load and its log.`,
      command: (main.commands ?? status.server.commands).postgres_log,
    },
    {
      fits: ['connect', 'unknown'],
      title: t`The connection is blocked`,
      where,
      remedy: t`If nothing answers, open the port in the firewall of the main server.`,
      command: isReadyCommand(commands, main.address, main.postgres_port),
    },
    {
      fits: ['login', 'unknown'],
      title: t`The main server refuses the login`,
      where,
      remedy: t`Its log then says “no pg_hba.conf entry” or “password authentication failed”.`,
      command: commands.postgres_log,
    },
    {
      fits: ['slot', 'unknown'],
      title: t`The replication slot is missing, or its WAL is gone`,
      where: main.display_name,
      remedy: t`If the slot is not in the list, the panel makes it again in a moment. If its WAL is gone, press Rejoin on the secondary.`,
      command: listSlotsCommand(main.commands ?? status.server.commands),
    },
    {
      fits: ['unknown'],
      title: t`The process that receives WAL hangs`,
      where,
      remedy: t`End it. PostgreSQL starts a new one by itself.`,
      // With the brackets, the pattern does not match the shell that runs this command. It also finds a process in a container.
      command: 'pkill -f "[p]ostgres: .*walreceiver"',
    },
  ];
  return causes.filter(({ fits }) => fits.includes(failureOf(node)));
}

/**
 * If a secondary gets no WAL, shows the cause that this server has found. Below it are the causes that fit, the most frequent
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
