import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import type { ArbiterStatus, ClusterStatus } from '@proxpanel/contracts/health/status';
import { ActRow } from '../../../ui/act-row.tsx';
import { Badge, type Tone } from '../../../ui/badge.tsx';
import { Fact } from '../../../ui/card.tsx';
import { durationText } from '../../../ui/format.ts';
import { TimeText } from '../../../ui/server-time.tsx';
import { Said } from '../said.tsx';
import { serverText } from '../words.ts';

const states = (): Record<ArbiterStatus['state'], { tone: Tone; word: string }> => ({
  ok: { tone: 'good', word: t`online` },
  away: { tone: 'bad', word: t`unreachable` },
  forgetful: { tone: 'bad', word: t`has lost its data` },
});

/** Shown in a cluster without an arbiter: what an arbiter would change, and how to add one (docs/arbiter.md). */
function NoArbiter() {
  return (
    <ActRow
      title={t`Arbiter`}
      anchor="arbiter"
      details={
        <p className="max-w-prose text-muted">
          {t`A third machine lets only one server write. A main that is cut off stops writing, and a failover takes about 10 s.`}{' '}
          <Trans>
            The commands are in <bdi dir="ltr">docs/arbiter.md</bdi> of the documentation.
          </Trans>
        </p>
      }
    >{t`None`}</ActRow>
  );
}

/**
 * Shows the arbiter's state: which server holds main's lease (docs/safety.md#lease). On main, also shows how long main may
 * take writes without a renewal.
 */
export function ArbiterRow({ status }: { status: ClusterStatus }) {
  const { arbiter } = status;
  if (arbiter === null) return <NoArbiter />;
  const holder = status.nodes.find((node) => node.id === arbiter.lease_node_id);
  const { tone, word } = states()[arbiter.state];
  const facts = (
    <dl className="grid grid-cols-2 gap-x-6 gap-y-3 md:grid-cols-4">
      <Fact label={t`Lease holder`}>
        {arbiter.lease_node_id === null ? t`nobody` : (holder?.display_name ?? serverText(arbiter.lease_node_id))}
      </Fact>
      <Fact label={t`Lease length`}>{durationText(arbiter.lease_ttl_ms)}</Fact>
      {arbiter.deadline_in_ms === null ? null : (
        <Fact label={t`Write deadline`}>
          <Deadline inMs={arbiter.deadline_in_ms} asOf={status.as_of} />
        </Fact>
      )}
      {arbiter.guard_alive === null ? null : (
        <Fact label={t`Guard (watchdog)`}>
          <Badge tone={arbiter.guard_alive ? 'good' : 'bad'}>{arbiter.guard_alive ? t`running` : t`not running`}</Badge>
        </Fact>
      )}
    </dl>
  );
  return (
    <ActRow title={t`Arbiter`} anchor="arbiter" details={facts}>
      <Badge tone={tone}>{word}</Badge> {arbiter.state === 'ok' ? null : <Said of={arbiter} />}
    </ActRow>
  );
}

/** Shows how long main may still take writes, as of the last poll. Main may have renewed its lease since then. */
function Deadline({ inMs, asOf }: { inMs: number; asOf: string }) {
  const textAt = (nowMs: number): string => {
    const leftMs = inMs - Math.max(0, nowMs - Date.parse(asOf));
    if (leftMs <= 0) return t`passed, unless renewed`;
    return t`in about ${{ duration: durationText(Math.ceil(leftMs / 1_000) * 1_000) }}`;
  };
  return <TimeText read={textAt} />;
}
