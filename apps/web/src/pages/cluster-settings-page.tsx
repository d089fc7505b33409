import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { ReactNode } from 'react';
import { useNotificationSettings } from '../api/notifications.ts';
import { blockedOnAnyMember } from '../api/reasons.ts';
import { Advanced } from '../features/cluster/cluster-settings/advanced.tsx';
import { ForwardingRow } from '../features/cluster/cluster-settings/forwarding-row.tsx';
import { NumbersForm } from '../features/cluster/cluster-settings/numbers-form.tsx';
import { TlsRow } from '../features/cluster/cluster-settings/tls-row.tsx';
import { DurabilityRow } from '../features/cluster/durability/durability-card.tsx';
import { ReportsRow } from '../features/cluster/durability/reports-row.tsx';
import { ArbiterRow } from '../features/cluster/failover/arbiter-row.tsx';
import { FailoverRows } from '../features/cluster/failover/failover-rows.tsx';
import { InvoiceNumbersRow } from '../features/cluster/failover/invoice-numbers-row.tsx';
import { IsolationRows } from '../features/cluster/failover/isolation-rows.tsx';
import { OldDataRow, OldMainRow } from '../features/cluster/failover/old-main-row.tsx';
import { RebootsRow } from '../features/cluster/failover/reboots-row.tsx';
import { RehearsalsRow } from '../features/cluster/failover/rehearsals-row.tsx';
import { WhatHolds } from '../features/cluster/failover/what-holds.tsx';
import { MembershipRows } from '../features/cluster/membership/membership-rows.tsx';
import { BrowserRows } from '../features/cluster/notifications/browser-rows.tsx';
import { MessageRows } from '../features/cluster/notifications/message-rows.tsx';
import { ParityRow } from '../features/cluster/parity/parity-row.tsx';
import { AutoPromotionRows, PlacementRows } from '../features/cluster/placement/placement-rows.tsx';
import { SetupCard } from '../features/cluster/setup-card.tsx';
import { ActRows } from '../ui/act-row.tsx';
import { Card } from '../ui/card.tsx';
import { ErrorBoundary } from '../ui/error-boundary.tsx';
import { SamePageLink } from '../ui/same-page-link.tsx';
import { ClusterContent } from './cluster-content.tsx';
import { useClusterView } from './cluster-view.ts';

/** All settings of the cluster, one row each. A standalone server has only its notifications. */
export function ClusterSettingsPage() {
  const { status } = useClusterView();
  const notifications = useNotificationSettings();
  const isMember = status.cluster !== null;
  return (
    <ClusterContent isLoading={!notifications.isFetched}>
      <WhyLocked status={status} />
      {isMember ? (
        <>
          <Section title={t`Failover`} anchor="failover">
            <FailoverRows status={status} />
            <DurabilityRow status={status} />
            <ArbiterRow status={status} />
            <IsolationRows status={status} />
            <RehearsalsRow status={status} />
            <WhatHolds status={status} />
          </Section>
          <Section title={t`Servers`} anchor="placement">
            <PlacementRows status={status} />
            <RebootsRow status={status} />
            <ForwardingRow status={status} />
            <TlsRow status={status} />
          </Section>
        </>
      ) : null}
      <Section title={t`Notifications`} anchor="notifications">
        <MessageRows settings={notifications} />
        {isMember ? <BrowserRows /> : null}
      </Section>
      <SetupCard shownFor="declined" />
      {isMember ? (
        <Advanced>
          <ActRows>
            <OldMainRow status={status} />
            <OldDataRow status={status} />
            <InvoiceNumbersRow status={status} />
            <AutoPromotionRows status={status} />
            <ParityRow status={status} />
            <ReportsRow />
          </ActRows>
          <NumbersForm status={status} />
        </Advanced>
      ) : null}
      {isMember || status.actions.leave.allowed ? (
        <Section title={t`Danger zone`} anchor="danger-zone">
          <MembershipRows status={status} />
        </Section>
      ) : null}
    </ClusterContent>
  );
}

function Section({ title, anchor, children }: { title: string; anchor: string; children: ReactNode }) {
  return (
    <ErrorBoundary part={title}>
      <Card title={title} anchor={anchor}>
        <ActRows>{children}</ActRows>
      </Card>
    </ErrorBoundary>
  );
}

/** Says once why buttons are disabled, instead of below each. */
function WhyLocked({ status: { actions, cluster, nodes } }: { status: ClusterStatus }) {
  if (cluster === null)
    return <p className="text-muted">{t`The other settings appear when this server is in a cluster.`}</p>;
  if (actions.change_settings.allowed) return null;
  const reasons = blockedOnAnyMember(actions.change_settings);
  if (reasons.length > 0) return <p className="text-muted">{reasons.join(' ')}</p>;
  const main = nodes.find((node) => node.is_main && !node.is_self);
  return (
    <p className="break-words text-muted">
      {t`Change the greyed-out settings on the main server.`}{' '}
      {main === undefined ? null : <SamePageLink server={main.api_url} />}
    </p>
  );
}
