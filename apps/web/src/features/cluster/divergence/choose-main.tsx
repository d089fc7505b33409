import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { isSameName } from '@proxpanel/contracts/messages/names';
import { useState } from 'react';
import { shownFault } from '../../../api/faults.ts';
import { useGoBackPreview } from '../../../api/lost-rows.ts';
import { haveVersionsThatDiffer } from '../../../api/members.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { Banner } from '../../../ui/banner.tsx';
import { buttonClass, ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { NameField } from '../../../ui/confirm-fields.tsx';
import { Said } from '../said.tsx';
import { recommendedOf, repairPageOf, type Side } from './sides.ts';

interface ChooseMainProps {
  title: string;
  status: ClusterStatus;
  sides: readonly Side[];
  /** The server that has diverged. undefined: both were main in one term, and neither is now. */
  old: Side | undefined;
}

/**
 * Either server may stay main. A present main stays unless the admin goes back. Without one, a server must claim the role itself, so
 * the other choice is a link.
 */
export function ChooseMain({ title, status, sides, old }: ChooseMainProps) {
  const [isAsked, setAsked] = useState(false);
  const close = (): void => {
    setAsked(false);
  };
  const [claim, goBack] = [useApiAction('claimMain', close), useApiAction('goBack', close)];
  const [typed, setTyped] = useState('');
  const [accepted, setAccepted] = useState('');
  // An older main does not know the question.
  const isMixed = haveVersionsThatDiffer(status);
  const { reasons: asked, gap } = useGoBackPreview(isMixed ? null : (old?.list ?? null));
  const goBackReasons = isMixed ? [t`Going back needs the same version on all servers.`] : asked;
  const reasons = old === undefined ? blockedBy(status.actions.claim_main) : goBackReasons;
  const name = old?.node.display_name ?? status.server.display_name ?? '';
  const main = old === undefined ? undefined : sides.find((side) => side !== old)?.node.display_name;
  const isChosen = status.operation?.goes_back === true && status.operation.state === 'completed';
  const best = isChosen ? null : recommendedOf(sides, old);
  const isPossible = best !== null && (best !== old || reasons.length === 0);
  return (
    <Card title={title}>
      <div className="flex flex-col gap-3">
        {isPossible ? <p className="font-medium">{adviceOf(best, old)}</p> : null}
        <p className="max-w-prose text-muted">
          {main === undefined
            ? t`Nothing is deleted. Next, you add the other server’s rows and rejoin it.`
            : t`${main} is main. To keep it, go on with the next step. After that, you cannot go back.`}
        </p>
        <div className="flex flex-wrap items-start gap-2">
          {(old === undefined ? sides : [old]).map((side) => {
            const { id, display_name: each, is_self: isSelf } = side.node;
            const kind = side === best ? 'primary' : 'plain';
            return isSelf || old !== undefined ? (
              <ReasonedButton
                key={id}
                kind={kind}
                reasons={reasons}
                onClick={() => {
                  setTyped('');
                  setAccepted('');
                  setAsked(true);
                }}
              >
                {old === undefined ? t`Keep ${{ name: each }}…` : t`Go back to ${{ name: each }}…`}
              </ReasonedButton>
            ) : (
              <a key={id} href={repairPageOf(side.node)} className={buttonClass(kind)}>
                {t`Keep ${{ name: each }}, on its page`}
              </a>
            );
          })}
        </div>
      </div>
      {isAsked ? (
        <ConfirmDialog
          title={main === undefined ? t`I am the only main` : t`Go back to ${name}`}
          description={
            main === undefined
              ? t`This server takes writes again at once, on your word that no other server is main.`
              : t`${name} becomes main again, with its own rows. Writes pause during the switchover. Next, you add the rows that only ${main} has. If you have changed DNS or routers, change them back.`
          }
          kind="danger"
          busy={claim.isPending || goBack.isPending}
          reasons={[
            ...reasons,
            ...(isSameName(typed, name) && (gap === undefined || isSameName(accepted, gap.name))
              ? []
              : [t`Type the display name first.`]),
          ]}
          fault={shownFault(claim.error ?? goBack.error)}
          onConfirm={() => {
            if (old === undefined) claim.mutate({ body: { confirm: name } });
            else if (old.list !== null)
              goBack.mutate({ params: { id: old.list.id }, body: { confirm: name, accept_gap: gap?.name } });
          }}
          onClose={close}
        >
          <NameField name={name} value={typed} onChange={setTyped} />
          {gap === undefined ? null : (
            <>
              <Banner tone="warn">
                <Said of={gap} />
              </Banner>
              <NameField name={gap.name} value={accepted} onChange={setAccepted} />
            </>
          )}
        </ConfirmDialog>
      ) : null}
    </Card>
  );
}

function adviceOf(best: Side, old: Side | undefined): string {
  const name = best.node.display_name;
  if (best === old) return t`Recommended: go back to ${name}. It has more business changes.`;
  return old === undefined
    ? t`Recommended: keep ${name}. It has more business changes.`
    : t`Recommended: keep ${name}. It has at least as many business changes.`;
}
