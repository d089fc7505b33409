import { t } from '@lingui/core/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import { shownFault } from '../../../api/faults.ts';
import { isDatabaseAway } from '../../../api/members.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { serverAddress, useOpenDialog } from '../../../stores/cluster-address.ts';
import { Banner } from '../../../ui/banner.tsx';
import { buttonClass, ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { dateTimeText } from '../../../ui/format.ts';

interface DataCardProps {
  node: StatusNode;
  status: ClusterStatus;
}

/** Shows what is wrong with a server's data, and offers a secondary a new clone (docs/troubleshooting.md#damaged-data). */
export function DataCard({ node, status }: DataCardProps) {
  const { damage, display_name: name } = node;
  const isAway = !node.is_main && isDatabaseAway(node);
  const commands = node.commands ?? status.server.commands;
  const isOwnCopy = node.is_self && !node.is_main;
  const isCloning = node.status === 'joining' || node.clone !== null;
  if (isCloning || (damage === undefined && !isAway && !isOwnCopy)) return null;
  return (
    <Card title={t`Data on ${name}`}>
      <div className="flex flex-col gap-3">
        {damage === undefined ? null : (
          <Banner tone="bad">
            <p>{t`PostgreSQL reported damage at ${{ time: dateTimeText(damage.at) }}:`}</p>
            <p>
              <bdi dir="ltr" className="inline-block font-mono text-sm wrap-anywhere">
                {damage.message}
              </bdi>
            </p>
          </Banner>
        )}
        {isAway ? (
          <>
            <p>{t`PostgreSQL takes no connections. Its log says why:`}</p>
            <CommandLine command={commands.postgres_log} />
          </>
        ) : null}
        {node.is_main ? null : (
          <p className="text-sm text-muted">{t`A new clone of main replaces damaged or missing files.`}</p>
        )}
        {node.is_self ? (
          <OwnActs node={node} status={status} />
        ) : isAway ? (
          // Nobody can sign in there without its database.
          <>
            <p>{t`Run this on ${name}:`}</p>
            <CommandLine command={panelCommand(commands, 'clone-again')} />
          </>
        ) : (
          <div>
            <a href={`${node.api_url}${serverAddress(node.id)}`} className={buttonClass('plain')}>{t`Open ${name}`}</a>
          </div>
        )}
      </div>
    </Card>
  );
}

function OwnActs({ node, status: { clone_again: offer } }: DataCardProps) {
  const open = useOpenDialog();
  const dismiss = useApiAction('dismissDamage');
  return (
    <>
      <div className="flex flex-wrap items-start gap-2">
        {node.is_main || offer === undefined ? null : (
          <ReasonedButton
            kind={node.damage === undefined ? 'plain' : 'primary'}
            reasons={blockedBy(offer)}
            onClick={() => {
              open({ kind: 'clone_again' });
            }}
          >
            {t`Clone again…`}
          </ReasonedButton>
        )}
        {node.damage === undefined ? null : (
          <ReasonedButton
            reasons={[]}
            busy={dismiss.isPending}
            onClick={() => {
              dismiss.mutate(undefined);
            }}
          >
            {t`Dismiss as repaired`}
          </ReasonedButton>
        )}
      </div>
      <FormFault fault={shownFault(dismiss.error)} />
    </>
  );
}
