import { t } from '@lingui/core/macro';
import type { Parting } from '@proxpanel/contracts/cluster/lost-rows';
import type { ShownOperation } from '@proxpanel/contracts/cluster/operations';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { isSameName } from '@proxpanel/contracts/messages/names';
import { Fragment, useState } from 'react';
import { Link } from 'react-router';
import { shownFault } from '../../../api/faults.ts';
import { useGoBackPreview, useRowOutcomes } from '../../../api/lost-rows.ts';
import { haveVersionsThatDiffer } from '../../../api/members.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { changeAddress } from '../../../stores/cluster-address.ts';
import { Banner } from '../../../ui/banner.tsx';
import { Button, buttonClass, ReasonedButton } from '../../../ui/button.tsx';
import { ClickGuard } from '../../../ui/click-guard.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { NameField } from '../../../ui/confirm-fields.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { StepHeading, StepText } from '../../../ui/step.tsx';
import { Said, sentenceIn } from '../said.tsx';
import { useSidesComparison } from './both-sides.tsx';
import { Gaps, OnlyOn } from './list-notes.tsx';
import { recommendedOf, repairPageOf, type Side } from './sides.ts';

interface ChooseMainProps {
  status: ClusterStatus;
  parting: Parting | null;
  sides: readonly Side[];
  /** The server that has diverged. undefined: both were main in one term, and neither is now. */
  old: Side | undefined;
  /** The admin has chosen the present main, and may still think again. */
  isChosen: boolean;
  /** The last attempt to go back, if it has failed. */
  failed: ShownOperation | null;
  onGoingBack: (operationId: string) => void;
  onKeep: () => void;
  onClaimed: () => void;
}

/**
 * Either server may stay main. A present main stays unless the admin goes back. Without one, a server must claim the role itself, so
 * the other choice is a link.
 */
export function ChooseMain({
  status,
  parting,
  sides,
  old,
  isChosen,
  failed,
  onGoingBack,
  onKeep,
  onClaimed,
}: ChooseMainProps) {
  const [isAsked, setAsked] = useState(false);
  const close = (): void => {
    setAsked(false);
  };
  const claim = useApiAction('claimMain', () => {
    close();
    onClaimed();
  });
  const goBack = useApiAction('goBack', ({ operation_id: id }) => {
    close();
    onGoingBack(id);
  });
  const comparison = useSidesComparison(status, parting);
  const [typed, setTyped] = useState('');
  const [accepted, setAccepted] = useState('');
  // An older main does not know the question.
  const isMixed = haveVersionsThatDiffer(status);
  const { reasons: asked, gap } = useGoBackPreview(isMixed ? null : (old?.list ?? null));
  const goBackReasons = isMixed ? [t`Going back needs the same version on all servers.`] : asked;
  const reasons = old === undefined ? blockedBy(status.actions.claim_main) : goBackReasons;
  const name = old?.node.display_name ?? status.server.display_name ?? '';
  const main = old === undefined ? undefined : sides.find((side) => side !== old)?.node.display_name;
  const outcomes = [useRowOutcomes(sides[0]?.list ?? null), useRowOutcomes(sides[1]?.list ?? null)];
  const isCounting = outcomes.some(({ isLoading }) => isLoading);
  const recommended =
    isChosen || isCounting
      ? null
      : recommendedOf(
          sides,
          old,
          outcomes.map(({ open }) => open),
        );
  const isComparing = comparison?.isFetching === true || isCounting;
  const best = recommended === old && reasons.length > 0 ? null : recommended;
  return (
    <>
      <StepHeading>{t`Which server stays main?`}</StepHeading>
      {sides.map(({ node, list }) => {
        const shown = list ?? (parting?.preview?.node_id === node.id ? parting.preview : null);
        return (
          <Fragment key={node.id}>
            <OnlyOn name={node.display_name} list={shown} />
            <Gaps list={shown} />
          </Fragment>
        );
      })}
      {best === null ? null : <p className="font-medium">{adviceOf(best, old)}</p>}
      {best === null && isComparing ? <StepText>{t`Comparing…`}</StepText> : null}
      <StepText>{t`Nothing is deleted. Next, you add the other server’s rows and rejoin it.`}</StepText>
      <ClickGuard subject={`${name} ${String(best?.node.id)}`}>
        {main === undefined || isChosen ? null : (
          <Button
            kind={best === old || (best === null && isComparing) ? 'plain' : 'primary'}
            onClick={onKeep}
          >{t`Keep ${{ name: main }}`}</Button>
        )}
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
      </ClickGuard>
      <FormFault fault={shownFault(comparison?.error ?? null)} />
      {failed === null ? null : <FailedGoingBack operation={failed} />}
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
    </>
  );
}

export function GoingBack({ id }: { id: string }) {
  return (
    <>
      <StepHeading>{t`Going back…`}</StepHeading>
      <StepText>
        {t`The next step appears by itself.`} <StepsLink id={id} />
      </StepText>
    </>
  );
}

function FailedGoingBack({ operation }: { operation: ShownOperation }) {
  return (
    <Banner tone="warn" role="status">
      <p>
        {t`Going back has failed.`} <Said of={sentenceIn(operation, 'outcome')} /> <StepsLink id={operation.id} />
      </p>
    </Banner>
  );
}

function StepsLink({ id }: { id: string }) {
  return <Link to={changeAddress(id)} className="underline">{t`Show its steps`}</Link>;
}

function adviceOf(best: Side, old: Side | undefined): string {
  const name = best.node.display_name;
  if (best === old) return t`Recommended: go back to ${name}. It has more business changes.`;
  return old === undefined
    ? t`Recommended: keep ${name}. It has more business changes.`
    : t`Recommended: keep ${name}. It has at least as many business changes.`;
}
