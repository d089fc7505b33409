import { t } from '@lingui/core/macro';
import type { ShownOperation } from '@proxpanel/contracts/cluster/operations';
import { Lock } from 'lucide-react';
import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { changeAddress } from '../../../stores/cluster-address.ts';
import { useClusterPage } from '../../../stores/cluster-page.ts';
import { Badge, type Tone } from '../../../ui/badge.tsx';
import { Banner } from '../../../ui/banner.tsx';
import { Button, buttonClass } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { useServerTime } from '../../../ui/server-time.tsx';
import { localTime, Said, sentenceIn } from '../said.tsx';
import { ChangeSteps, headlineOf } from './change-steps.tsx';
import { begunText, howLongText, operationName, operationStateText, placesOf, type NamedNode } from './change-words.ts';

const tones: Record<ShownOperation['state'], Tone> = {
  running: 'info',
  completed: 'good',
  failed: 'bad',
  rolled_back: 'warn',
};

/** The report of an ended change stays on the Overview for a day. The history keeps it. */
const REPORT_MS = 86_400_000;

interface ChangeCardProps {
  operation: ShownOperation;
  nodes: readonly NamedNode[];
}

/** On the Overview: the running change, or the report of the last one until the admin closes it. */
export function LastChange({ operation, nodes, isTold }: ChangeCardProps & { isTold: boolean }) {
  const dismissed = useClusterPage((state) => state.dismissedOperationId);
  const dismiss = useClusterPage((state) => state.dismissOperation);
  const endedMs = operation.finished_at === null ? null : Date.parse(operation.finished_at);
  const isOld = useServerTime((nowMs) => endedMs !== null && nowMs - endedMs > REPORT_MS);
  const isRunning = stateOf(operation) === 'running';
  // After each restart main becomes main again. That is no news, and the list of events has it.
  const isUsual = operation.kind === 'resume_main' && stateOf(operation) === 'completed';
  if (!isRunning && (isOld || isUsual || dismissed === operation.id)) return null;
  return (
    <ChangeCard operation={operation} nodes={nodes} isTold={isTold}>
      {isRunning ? null : (
        <div className="flex flex-wrap gap-2">
          {stateOf(operation) === 'completed' ? (
            <Link to={changeAddress(operation.id)} className={buttonClass('quiet', true)}>
              {t`Show its steps`}
            </Link>
          ) : null}
          <Button
            compact
            kind={stateOf(operation) === 'completed' ? 'quiet' : 'plain'}
            onClick={() => {
              dismiss(operation.id);
            }}
          >
            {t`Dismiss`}
          </Button>
        </div>
      )}
    </ChangeCard>
  );
}

function stateOf({ state, change }: ShownOperation): ShownOperation['state'] {
  return change?.state ?? state;
}

interface ReportProps extends ChangeCardProps {
  /** Shows the steps also if all went well. */
  isWhole?: boolean;
  /** True if the verdict above already says who began the change, or how it ended. */
  isTold?: boolean;
  children?: ReactNode;
}

/** A role change: who began it, how it ended, and its steps. */
export function ChangeCard({ operation, nodes, isWhole = false, isTold = false, children }: ReportProps) {
  const state = stateOf(operation);
  const places = placesOf(operation, nodes);
  const headline = headlineOf(operation, places);
  if (headline !== null) {
    return (
      <>
        <Card title={headline.title} beside={<span className="text-muted">{headline.note}</span>}>
          <div className="flex flex-col gap-2">
            {isTold ? null : <p className="text-sm text-muted">{begunText(operation)}</p>}
            <ChangeSteps operation={operation} places={places} />
          </div>
        </Card>
        <p className="flex items-start gap-2 px-1 text-sm text-muted">
          <Lock aria-hidden="true" className="mt-0.5 size-3.5 shrink-0" />
          {t`Settings, Pause and Remove wait until this has ended. Closing this page does not stop it.`}
        </p>
      </>
    );
  }
  const { outcome, kind } = operation;
  if (state === 'completed' && !isWhole) {
    return (
      <section
        aria-label={operationName(kind)}
        className="flex flex-wrap items-center gap-x-3 rounded-lg border border-line bg-surface py-1 ps-5 pe-2.5 max-md:ps-3.5 max-md:pt-2.5"
      >
        <h2 className="font-semibold">{operationName(kind)}</h2>
        <time dateTime={operation.started_at} className="text-muted">
          {localTime(operation.started_at)}
        </time>
        <p className="text-ink-2">{howLongText(operation, places)}</p>
        <div className="ms-auto">{children}</div>
      </section>
    );
  }
  return (
    <Card title={operationName(kind)} beside={<Badge tone={tones[state]}>{operationStateText(state)}</Badge>}>
      <div className="flex flex-col gap-4">
        <p className="text-sm text-muted">{begunText(operation)}</p>
        {outcome === null || isTold ? null : (
          <Banner tone={tones[state]} role="status">
            <p>
              <Said of={sentenceIn(operation, 'outcome')} />
            </p>
          </Banner>
        )}
        <ChangeSteps operation={operation} places={places} />
        {children}
      </div>
    </Card>
  );
}
