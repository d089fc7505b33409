import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { isSameName } from '@proxpanel/contracts/messages/names';
import { useState } from 'react';
import { Navigate } from 'react-router';
import { ApiError } from '../../../api/errors.ts';
import { shownFault } from '../../../api/faults.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useApiAction, type ApiAction } from '../../../api/use-api-action.ts';
import { useViewerReasons } from '../../../api/viewer.ts';
import { changeAddress, useCloseDialog } from '../../../stores/cluster-address.ts';
import { Badge } from '../../../ui/badge.tsx';
import { Banner } from '../../../ui/banner.tsx';
import { Button, ReasonedButton } from '../../../ui/button.tsx';
import { NameField, ReasonField } from '../../../ui/confirm-fields.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { LossForecast } from './loss-forecast.tsx';
import { bodyOf, candidateName, firmBlockers, mainName, ticksFor, type Tick } from '../promote-facts.ts';
import { PromoteReadiness } from './promote-readiness.tsx';
import { RehearsalResult } from './rehearsal.tsx';
import { Ticks } from './ticks.tsx';
import { WhatHappens } from './what-happens.tsx';

interface DrawerProps {
  status: ClusterStatus;
  /** This server does not answer: the status is only what was last known. */
  isStale: boolean;
}

/**
 * Confirms and starts a role change, planned or in an emergency (docs/api.md#one-button-one-confirmation). If there are
 * no warnings, one click is enough. After the start, the page of the change opens. If another change already runs, its page
 * opens.
 */
export function PromoteDrawer({ status, isStale }: DrawerProps) {
  const promote = useApiAction('promote');
  // Keep the mode from when the drawer was opened. A poll must not change a planned change into an emergency while the admin
  // still reads the old text.
  const [mode, setMode] = useState(status.promote.mode);
  const [oldMain] = useState(status.cluster?.main_node_id);
  const running = promote.data?.operation_id ?? (promote.error instanceof ApiError ? promote.error.operationId : null);
  if (running !== null) return <Navigate to={changeAddress(running)} replace />;
  const newMain = status.cluster?.main_node_id;
  if (oldMain !== undefined && newMain !== undefined && oldMain !== newMain) return <AlreadyChanged status={status} />;
  if (mode !== status.promote.mode) {
    return (
      <Changed
        mode={status.promote.mode}
        onGoOn={() => {
          promote.reset();
          setMode(status.promote.mode);
        }}
      />
    );
  }
  return <Confirm status={status} isStale={isStale} promote={promote} />;
}

/** Another server has become main while the drawer was open, mostly by automatic failover. */
function AlreadyChanged({ status }: { status: ClusterStatus }) {
  const close = useCloseDialog();
  return (
    <Dialog
      isDrawer
      title={t`${{ name: mainName(status) }} is the main server now`}
      description={t`Main has changed while this was open. Nothing is left to do here.`}
      onClose={close}
      footer={<Button onClick={close}>{t`Close`}</Button>}
    />
  );
}

function Changed({ mode, onGoOn }: { mode: ClusterStatus['promote']['mode']; onGoOn: () => void }) {
  const close = useCloseDialog();
  const planned = mode === 'switchover';
  return (
    <Dialog
      isDrawer
      title={t`Promote to Main`}
      description={t`The situation has changed while this was open. Nothing has been done.`}
      onClose={close}
      footer={
        <>
          <Button onClick={close}>{t`Cancel`}</Button>
          <Button onClick={onGoOn}>{planned ? t`Show the planned switchover` : t`Show the emergency promotion`}</Button>
        </>
      }
    >
      <Banner tone={planned ? 'info' : 'warn'} role="alert">
        <p>
          {planned
            ? t`The main server answers again: a switchover without loss is possible now.`
            : t`The main server no longer takes part: this would now be an emergency promotion, which may lose writes.`}
        </p>
      </Banner>
    </Dialog>
  );
}

/** While the server does not answer, nothing can be started. */
const noAnswer = () => [t`This server does not answer now.`];

interface ConfirmProps extends DrawerProps {
  promote: ApiAction<'promote'>;
}

function Confirm({ status, isStale, promote }: ConfirmProps) {
  const close = useCloseDialog();
  const [name, setName] = useState('');
  const [reason, setReason] = useState('');
  const [ticked, setTicked] = useState<readonly Tick[]>([]);
  const rehearse = useApiAction('rehearse');
  const { promote: facts, actions } = status;
  const isPlanned = facts.mode === 'switchover';
  const ticks = ticksFor(status, promote.error);
  const missing = [
    ...useViewerReasons(),
    ...(isStale ? noAnswer() : []),
    ...firmBlockers(facts),
    ...(ticks.every((tick) => ticked.includes(tick)) ? [] : [t`Tick each box first.`]),
    ...(facts.confirm_name === null || isSameName(name, facts.confirm_name) ? [] : [t`Type the name first.`]),
  ];
  return (
    <Dialog
      isDrawer
      title={t`Make ${{ name: candidateName(status) }} the main server`}
      beside={<Badge tone={isPlanned ? 'info' : 'bad'}>{isPlanned ? t`Planned` : t`Emergency`}</Badge>}
      description={<WhatHappens status={status} gapMs={rehearse.data?.estimated_gap_ms ?? null} />}
      onClose={close}
      footer={
        <Footer
          missing={missing}
          isPlanned={isPlanned}
          promote={promote}
          rehearse={rehearse}
          whyNotRehearse={isStale ? noAnswer() : blockedBy(actions.rehearse)}
          onPromote={() => {
            const withoutArbiter = ticked.includes('no_arbiter') && ticks.includes('no_arbiter');
            promote.mutate({ body: bodyOf(facts, { reason, withoutArbiter }) });
          }}
        />
      }
    >
      <PromoteReadiness status={status} isStale={isStale} />
      <RehearsalResult rehearse={rehearse} />
      <LossForecast promote={facts} />
      <Ticks status={status} ticks={ticks} ticked={ticked} onChange={setTicked} />
      {facts.confirm_name === null ? null : <NameField name={facts.confirm_name} value={name} onChange={setName} />}
      <ReasonField value={reason} onChange={setReason} />
      <FormFault fault={shownFault(promote.error)} />
    </Dialog>
  );
}

interface FooterProps {
  /** Why the change cannot start now. */
  missing: readonly string[];
  isPlanned: boolean;
  promote: ApiAction<'promote'>;
  rehearse: ApiAction<'rehearse'>;
  whyNotRehearse: readonly string[];
  onPromote: () => void;
}

function Footer({ missing, isPlanned, promote, rehearse, whyNotRehearse, onPromote }: FooterProps) {
  const close = useCloseDialog();
  return (
    <>
      <div className="me-auto">
        <Button onClick={close}>{t`Cancel`}</Button>
      </div>
      {isPlanned ? (
        <Button
          busy={rehearse.isPending}
          disabled={whyNotRehearse.length > 0}
          title={whyNotRehearse.join(' ')}
          onClick={() => {
            rehearse.mutate(undefined);
          }}
        >
          {t`Rehearse`}
        </Button>
      ) : null}
      <ReasonedButton
        align="end"
        kind={isPlanned ? 'primary' : 'danger'}
        busy={promote.isPending}
        reasons={missing.slice(0, 1)}
        onClick={onPromote}
      >
        {t`Promote to Main`}
      </ReasonedButton>
    </>
  );
}
