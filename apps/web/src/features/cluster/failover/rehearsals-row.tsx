import { t } from '@lingui/core/macro';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useRehearsals } from '../../../api/cluster-history.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { dateTimeText, measuredText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Ago, useServerTime } from '../../../ui/server-time.tsx';
import { Table } from '../../../ui/table.tsx';
import { RowButton } from '../row-button.tsx';
import { actorText } from '../words.ts';

/** After this time, the servers and the network have probably changed. */
const REMIND_MS = 90 * 86_400_000;

/** The last rehearsals of a switchover, and a reminder if the last one is long ago. */
export function RehearsalsRow({ status: { rehearsal, actions } }: { status: ClusterStatus }) {
  const isOld = useServerTime((nowMs) => rehearsal !== null && nowMs - Date.parse(rehearsal.at) > REMIND_MS);
  return (
    <ActRow
      title={t`Last rehearsal`}
      anchor="rehearsals"
      help={t`A dry run of a switchover on both servers. It changes nothing.`}
      details={rehearsal === null ? undefined : <Past at={rehearsal.at} />}
      act={<RowButton opens={{ kind: 'rehearse' }} reasons={blockedBy(actions.rehearse)}>{t`Rehearse`}</RowButton>}
    >
      {rehearsal === null ? t`Never` : <Ago at={rehearsal.at} />}
      {rehearsal?.ok === false ? <span className="block text-warn">{t`It would have been refused`}</span> : null}
      {isOld ? (
        <span className="block text-warn">{t`The last rehearsal is more than 90 days old. Rehearse again before you need it.`}</span>
      ) : null}
    </ActRow>
  );
}

/** `at`: the time of the last rehearsal. */
function Past({ at }: { at: string }) {
  const query = useRehearsals(at);
  if (query.data === undefined) return <NotLoaded {...notLoaded(query)} />;
  return query.data.events.length === 0 ? null : (
    <Table
      label={t`Rehearsals`}
      rows={query.data.events}
      rowKey={({ id }) => id}
      columns={[
        { key: 'at', title: t`Time`, cell: (event) => dateTimeText(event.at) },
        { key: 'by', title: t`By`, cell: ({ actor }) => <bdi>{actorText(actor)}</bdi> },
        { key: 'result', title: t`Result`, cell: resultText },
      ]}
    />
  );
}

function resultText({ details }: ClusterEvent): string {
  const { ok, gap_ms: gapMs } = details;
  if (ok !== true) return t`It would have been refused`;
  return typeof gapMs === 'number'
    ? t`Writes would pause for about ${{ pause: measuredText(gapMs) }}`
    : t`Both servers were ready`;
}
