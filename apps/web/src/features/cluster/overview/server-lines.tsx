/** The values of a server's card that change often. Each reads the status by itself, so a poll does not render the card. */
import { t } from '@lingui/core/macro';
import type { RadiusState } from '@proxpanel/contracts/radius/status';
import { Check, TriangleAlert } from 'lucide-react';
import { useLastReply, useStatus } from '../../../api/cluster-status.ts';
import { agoText, bytesText } from '../../../ui/format.ts';
import { TimeText } from '../../../ui/server-time.tsx';
import { radiusWords } from '../../radius-words.ts';

export function LastSeen({ nodeId }: { nodeId: number }) {
  const readReply = useLastReply();
  const textAt = (nowMs: number): string => {
    const at = readReply()?.status.nodes.find(({ id }) => id === nodeId)?.last_seen_at ?? null;
    return at === null ? t`Never seen` : t`Last seen ${{ ago: agoText(at, nowMs) }}`;
  };
  return <TimeText className="truncate" read={textAt} />;
}

export function Lag({ nodeId }: { nodeId: number }) {
  const size = useStatus(({ nodes }) =>
    bytesText(nodes.find(({ id }) => id === nodeId)?.replication_lag_bytes ?? null),
  );
  return <span className="w-22 shrink-0 truncate text-end">{t`Lag ${size}`}</span>;
}

export function Radius({ nodeId }: { nodeId: number }) {
  const state = useStatus(({ radius }): RadiusState => {
    if (radius?.length === 0) return 'not_set_up';
    return radius?.find(({ node_id: id }) => id === nodeId)?.state ?? 'unknown';
  });
  const [tone, word] = radiusWords()[state];
  return (
    <p className="flex items-center gap-1">
      {t`RADIUS: ${{ state: word }}`}
      {tone === 'good' ? <Check aria-hidden="true" className="size-3.5 text-good" /> : null}
      {tone === 'bad' || tone === 'warn' ? (
        <TriangleAlert aria-hidden="true" className={`size-3.5 ${tone === 'bad' ? 'text-bad' : 'text-warn'}`} />
      ) : null}
    </p>
  );
}
