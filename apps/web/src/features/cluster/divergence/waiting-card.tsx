import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useStatus } from '../../../api/cluster-status.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useOpenDialog } from '../../../stores/cluster-address.ts';
import { Badge } from '../../../ui/badge.tsx';
import { ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { Said, sentenceIn } from '../said.tsx';
import { differenceOf } from './sides.ts';

type Waiting = 'main' | 'fenced' | 'shut';

const titles = (): Record<Waiting, string> => ({
  main: t`This server is main, waiting, read-only`,
  fenced: t`This server is fenced: its writes are shut`,
  shut: t`This server’s writes are shut`,
});

/**
 * With these findings the card would say something wrong. A main that an admin has shut waits for nothing. A database that
 * somebody has promoted by hand still takes writes.
 */
const toldByVerdict: ReadonlySet<string> = new Set(['demoted_by_admin', 'promoted_outside']);

/** Returns why the card is shown: this server is or was main, but takes no writes. null: do not show the card. */
function waitingState(status: ClusterStatus): Waiting | null {
  const { server, operation, writes, database, nodes, actions } = status;
  // If the servers hold different rows, the recovery page says so and asks whose rows stay.
  if (differenceOf(status) !== null) return null;
  if (toldByVerdict.has(status.verdict.code) || database.state === 'writable') return null;
  // This server waits for nothing: it can never follow its main.
  if (status.verdict.act?.code === 'leave') return null;
  // During a role change a server has the same states for a short time. The operation's own card explains them.
  if (server.role === 'standalone' || operation?.state === 'running') return null;
  if (server.role === 'main' && !writes.allowed && database.state === 'recovery') return 'main';
  if (nodes.find((node) => node.is_self)?.status === 'fenced') return 'fenced';
  return actions.claim_main.allowed ? 'shut' : null;
}

/**
 * Shown on a main that waits read-only, or that is fenced (read-only, because another server is or may be main). Says what
 * it waits for, and what an admin can do (docs/safety.md#terms).
 */
export function WaitingCard() {
  const open = useOpenDialog();
  const shown = useStatus((status) => {
    const state = waitingState(status);
    return state === null ? null : { waiting: state, status };
  });
  if (shown === null) return null;
  const { waiting, status } = shown;
  const { actions } = status;
  const self = status.nodes.find((node) => node.is_self);
  const isActTold = status.verdict.act?.code === 'claim_main';
  return (
    <Card title={titles()[waiting]} aside={<Badge tone="bad">{waiting === 'main' ? t`waiting` : t`read-only`}</Badge>}>
      <div className="flex flex-col gap-3">
        {/* The banner at the top of the page says why this server takes no writes. Do not repeat the same sentence here. */}
        {self === undefined || self.status_reason === status.writes.sentence ? null : (
          <p>
            <Said of={sentenceIn(self, 'status_reason')} />
          </p>
        )}
        <p className="text-muted">{whatFor(waiting)}</p>
        <div className="flex flex-wrap items-start gap-2">
          {!isActTold && (waiting === 'main' || actions.claim_main.allowed) ? (
            <ReasonedButton
              kind="danger"
              reasons={blockedBy(actions.claim_main)}
              onClick={() => {
                open({ kind: 'claim_main' });
              }}
            >
              {t`I am the only main…`}
            </ReasonedButton>
          ) : null}
          {actions.rejoin.allowed ? (
            <ReasonedButton
              reasons={[]}
              onClick={() => {
                open({ kind: 'rejoin' });
              }}
            >
              {t`Rejoin…`}
            </ReasonedButton>
          ) : null}
        </div>
      </div>
    </Card>
  );
}

function whatFor(waiting: Waiting): string {
  switch (waiting) {
    case 'main':
      return t`It takes writes when another server confirms that it is still main. If you know that it is, say so.`;
    case 'fenced':
      return t`It waits until it can follow the main server. If its history allows this, it happens by itself.`;
    case 'shut':
      return t`It waits for an admin who knows which server is the main one.`;
  }
}
