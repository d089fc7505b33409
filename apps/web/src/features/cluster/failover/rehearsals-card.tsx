import { t } from '@lingui/core/macro';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useRehearsals } from '../../../api/cluster-history.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useOpenDialog } from '../../../stores/cluster-address.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { dateTimeText, measuredText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Ago, useServerTime } from '../../../ui/server-time.tsx';
import { Table } from '../../../ui/table.tsx';
import { actorText } from '../words.ts';

/** After this time, the servers and the network have probably changed. */
const REMIND_MS = 90 * 86_400_000;

/** The last rehearsals of a switchover, and a reminder if the last one is long ago. */
export function RehearsalsCard({ status }: { status: ClusterStatus }) {
  const open = useOpenDialog();
  const { rehearsal, actions, cluster } = status;
  if (cluster === null) return null;
  return (
    <Card title={t`Rehearsals`} anchor="rehearsals">
      <div className="flex flex-col gap-3">
        <ActRow
          title={t`Last rehearsal`}
          help={t`A dry run of a switchover on both servers. It changes nothing.`}
          act={
            <ReasonedButton
              align="end"
              reasons={blockedBy(actions.rehearse)}
              onClick={() => {
                open({ kind: 'rehearse' });
              }}
            >{t`Rehearse`}</ReasonedButton>
          }
        >
          {rehearsal === null ? t`Never` : <Ago at={rehearsal.at} />}
        </ActRow>
        {rehearsal === null ? null : <Past at={rehearsal.at} />}
      </div>
    </Card>
  );
}

/** `at`: the time of the last rehearsal. */
function Past({ at }: { at: string }) {
  const isOld = useServerTime((nowMs) => nowMs - Date.parse(at) > REMIND_MS);
  const query = useRehearsals(at);
  return (
    <>
      {isOld ? (
        <p className="text-warn">{t`The last rehearsal is more than 90 days old. Rehearse again before you need it.`}</p>
      ) : null}
      {query.data === undefined ? (
        <NotLoaded {...notLoaded(query)} />
      ) : query.data.events.length === 0 ? null : (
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
      )}
    </>
  );
}

function resultText({ details }: ClusterEvent): string {
  const { ok, gap_ms: gapMs } = details;
  if (ok !== true) return t`It would have been refused`;
  return typeof gapMs === 'number'
    ? t`Writes would pause for about ${{ pause: measuredText(gapMs) }}`
    : t`Both servers were ready`;
}
