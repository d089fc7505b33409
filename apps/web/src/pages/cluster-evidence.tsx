import { t } from '@lingui/core/macro';
import type { VerdictLevel } from '@proxpanel/contracts/health/verdict-levels';
import { isRunning, useStatus } from '../api/cluster-status.ts';
import { FormerMainQuestion } from '../features/cluster/after/former-main-question.tsx';
import { LastChange } from '../features/cluster/change/change-card.tsx';
import { WaitingCard } from '../features/cluster/divergence/waiting-card.tsx';
import { DurabilityCard } from '../features/cluster/durability/durability-card.tsx';
import { JoinedWizard } from '../features/cluster/join/joined-wizard.tsx';
import { RejoinCard } from '../features/cluster/join/rejoin-card.tsx';
import { isRejoin } from '../features/cluster/join/script-steps.tsx';
import { ServerFacts } from '../features/cluster/nodes/server-facts.tsx';
import { Figures } from '../features/cluster/overview/figures.tsx';
import { Indicators } from '../features/cluster/overview/indicators.tsx';
import { LostMain } from '../features/cluster/overview/lost-main.tsx';
import { Notices } from '../features/cluster/overview/notices.tsx';
import { Topology } from '../features/cluster/overview/topology.tsx';
import { ScheduledSwitchover } from '../features/cluster/overview/scheduled-switchover.tsx';
import { SetupCard } from '../features/cluster/setup-card.tsx';
import { useShownFinding } from '../features/cluster/verdict/shown-verdict.ts';
import { ErrorBoundary } from '../ui/error-boundary.tsx';
import { useClusterView } from './cluster-view.ts';
import { SetUpWays } from './set-up-ways.tsx';

/** In these states the page does not show the figures of the last hour. What happens now is more important. */
const withoutFigures: ReadonlySet<VerdictLevel> = new Set<VerdictLevel>(['act_now', 'changing']);

/** Findings that follow from the figures. The page then always shows the figures. */
const fromFigures: ReadonlySet<string> = new Set(['wal_fills_disk', 'catching_up']);

const reportCodes: ReadonlySet<string> = new Set(['change_taken_back', 'change_failed']);

/**
 * Everything below the verdict: the topology, then what explains the present state. The charts and the set-up list come
 * last, and only if nothing is urgent. Each part reads what it shows by itself, so a poll renders only what has changed.
 */
export function ClusterEvidence() {
  const { code, level, rank } = useShownFinding();
  const isAlone = useStatus(({ server }) => server.role === 'standalone');
  if (isAlone) return <Alone />;
  const isUrgent = withoutFigures.has(level);
  // Paperwork, such as an overdue backup, is no incident, and the set-up list may have its remedy.
  const isCalm = !isUrgent && level !== 'no_news' && (level !== 'at_risk' || rank === 'paperwork');
  return (
    <>
      <ErrorBoundary part={t`The diagram`}>
        <Topology />
      </ErrorBoundary>
      <ErrorBoundary part={t`The list of notices`}>
        <Notices />
        <FormerMainQuestion />
        {isUrgent ? null : <ScheduledSwitchover />}
      </ErrorBoundary>
      <ErrorBoundary part={t`The last role change`}>
        <Change />
      </ErrorBoundary>
      <ErrorBoundary part={t`What this server waits for`}>
        <Joining />
        <WaitingCard />
        <Stalled />
      </ErrorBoundary>
      {code.startsWith('main_lost') ? <Lost /> : null}
      {/* A join or a role change fails some of them for a moment. */}
      {level === 'changing' ? null : (
        <ErrorBoundary part={t`The list of checks`}>
          <Indicators />
        </ErrorBoundary>
      )}
      {isUrgent && !fromFigures.has(code) ? null : (
        <ErrorBoundary part={t`The last hour`}>
          <Figures />
        </ErrorBoundary>
      )}
      {isCalm ? (
        <ErrorBoundary part={t`Set-up list`}>
          <SetupCard shownFor="open" />
        </ErrorBoundary>
      ) : null}
    </>
  );
}

/** A server that is in no cluster. */
function Alone() {
  const { status } = useClusterView();
  return (
    <>
      <SetUpWays status={status} />
      <Notices />
      <Change />
      <ServerFacts status={status} />
    </>
  );
}

/** The running role change, or the report of the last one. */
function Change() {
  const { code, level } = useShownFinding();
  const { operation, nodes } = useStatus((status) => ({
    operation: status.operation,
    nodes: status.nodes.map(({ id, display_name, is_self }) => ({ id, display_name, is_self })),
  }));
  if (operation === null) return null;
  const runs = isRunning(operation);
  // That headline has the time and the outage.
  if (code === 'took_over' && !runs && operation.state === 'completed') return null;
  // True if the verdict above already reports the change.
  const isTold = runs ? level === 'changing' : reportCodes.has(code);
  // Do not show the report of an earlier change during a new emergency.
  const isOld = !isTold && !runs && (code.startsWith('main_lost') || level === 'act_now');
  return isOld ? null : <LastChange operation={operation} nodes={nodes} isTold={isTold} />;
}

/** Shows the script that copies main's data or repairs this server, until the script has ended. */
function Joining() {
  const status = useStatus((newest) => (newest.join?.finished === false ? newest : null));
  const join = status?.join ?? null;
  if (status === null || join === null) return null;
  if (isRejoin(join)) return <RejoinCard join={join} runsAgain={status.database.state === 'writable'} />;
  return <JoinedWizard status={status} join={join} />;
}

/** Shown while the writes wait for a standby that does not answer, unless the headline says so. */
function Stalled() {
  const status = useStatus((newest) =>
    newest.durability?.state === 'stalled' && newest.verdict.act?.code !== 'allow_async' ? newest : null,
  );
  return status === null ? null : <DurabilityCard status={status} />;
}

function Lost() {
  const { status, verdict } = useClusterView();
  return <LostMain status={status} verdict={verdict} />;
}
