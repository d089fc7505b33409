import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { isSameName } from '@proxpanel/contracts/messages/names';
import { useState } from 'react';
import { useClaimMain } from '../../../api/cluster-actions.ts';
import { shownFault } from '../../../api/faults.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { Button, buttonClass } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { NameField } from '../../../ui/confirm-fields.tsx';
import { repairPageOf, type Side } from './sides.ts';

/** After two mains of one term, either may stay main. A server must claim that itself, so the other choice is a link. */
export function ChooseMain({ status, sides }: { status: ClusterStatus; sides: readonly Side[] }) {
  const [isAsked, setAsked] = useState(false);
  return (
    <Card title={t`Which server stays main?`}>
      <p className="max-w-prose text-muted">{t`Nothing is deleted. Next, you add the other server’s rows and rejoin it.`}</p>
      <div className="mt-3 flex flex-wrap gap-2">
        {sides.map(({ node }) =>
          node.is_self ? (
            <Button
              key={node.id}
              onClick={() => {
                setAsked(true);
              }}
            >
              {t`Choose ${{ name: node.display_name }}`}
            </Button>
          ) : (
            <a key={node.id} href={repairPageOf(node)} className={buttonClass('plain')}>
              {t`Choose ${{ name: node.display_name }} on its page`}
            </a>
          ),
        )}
      </div>
      {isAsked ? (
        <Confirmation
          status={status}
          onClose={() => {
            setAsked(false);
          }}
        />
      ) : null}
    </Card>
  );
}

function Confirmation({ status, onClose }: { status: ClusterStatus; onClose: () => void }) {
  const [typed, setTyped] = useState('');
  const claim = useClaimMain(onClose);
  const name = status.server.display_name ?? '';
  return (
    <ConfirmDialog
      title={t`I am the only main`}
      description={t`This server takes writes again at once, on your word that no other server is main.`}
      kind="danger"
      busy={claim.isPending}
      reasons={[
        ...blockedBy(status.actions.claim_main),
        ...(isSameName(typed, name) ? [] : [t`Type the display name first.`]),
      ]}
      fault={shownFault(claim.error)}
      onConfirm={() => {
        claim.mutate({ confirm: name });
      }}
      onClose={onClose}
    >
      <NameField name={name} value={typed} onChange={setTyped} />
    </ConfirmDialog>
  );
}
