import { t } from '@lingui/core/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import { Badge, type Tone } from '../../ui/badge.tsx';
import { statusText } from './words.ts';

const statusTones: Record<StatusNode['status'], Tone> = {
  joining: 'info',
  syncing: 'info',
  online: 'good',
  late: 'warn',
  offline: 'bad',
  unreachable: 'warn',
  fenced: 'bad',
  diverged: 'bad',
  removed: 'neutral',
};

/** Returns the word and the colour of a server's status badge. */
export function statusBadgeOf({ status, clone, wal, is_self: isSelf }: StatusNode): { word: string; tone: Tone } {
  const tone = statusTones[status];
  if (status === 'joining') return { word: t`Has joined`, tone };
  if (status === 'diverged') return { word: t`Must rejoin`, tone };
  if (status === 'syncing' && clone !== null) return { word: t`Being copied`, tone };
  // The status `syncing` also means that no WAL arrives.
  if (status === 'syncing' && wal.state === 'none') return { word: t`Not streaming`, tone: 'neutral' };
  // The server that serves this page is not late: main's WAL is.
  if (status === 'late' && isSelf) return { word: t`Not streaming`, tone };
  return { word: statusText(status), tone };
}

export function StatusBadge({ word, tone }: ReturnType<typeof statusBadgeOf>) {
  return (
    <Badge tone={tone}>
      <span className="first-letter:uppercase">{word}</span>
    </Badge>
  );
}

export function VersionBadge({ version, differs }: { version: string; differs: boolean }) {
  // A long build name would take a row of its own. Its end matters only if the versions differ.
  const className = differs ? undefined : 'max-w-40 truncate';
  return (
    <Badge tone={differs ? 'warn' : 'neutral'} title={differs ? t`The versions differ` : t`Panel version`}>
      {version === 'unknown' ? (
        t`version unknown`
      ) : (
        <bdi dir="ltr" className={className}>
          {version}
        </bdi>
      )}
      {differs ? <span>{t`differs`}</span> : null}
    </Badge>
  );
}
