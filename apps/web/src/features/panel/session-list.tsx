import { t } from '@lingui/core/macro';
import type { OpenSession } from '@proxpanel/contracts/accounts/sessions';
import { toast } from 'sonner';
import { shownFault } from '../../api/faults.ts';
import { notLoaded } from '../../api/not-loaded.ts';
import { endSessionOf, useOpenSessions } from '../../api/open-sessions.ts';
import { queryKeys } from '../../api/query-keys.ts';
import { useChange } from '../../api/use-api-action.ts';
import { Badge } from '../../ui/badge.tsx';
import { FormFault } from '../../ui/form-fault.tsx';
import { dateTimeText } from '../../ui/format.ts';
import { NotLoaded } from '../../ui/loaded.tsx';
import { WriteButton } from '../../ui/write-button.tsx';

interface SessionListProps {
  /** Whose sessions. null: those of the person who is signed in. */
  username: string | null;
  /** Why no session can be ended now. Empty: each can. */
  reasons: readonly string[];
}

/** Lists the browsers and programs in which a person is signed in. Each session can be ended. */
export function SessionList({ username, reasons }: SessionListProps) {
  const list = useOpenSessions(username);
  const end = useChange(queryKeys.panel, endSessionOf(username), () => {
    toast.success(t`The session has ended.`);
  });
  if (list.data === undefined) return <NotLoaded {...notLoaded(list)} />;
  const { sessions, has_more: hasMore } = list.data;
  return (
    <>
      {sessions.length === 0 ? <p className="text-muted">{t`There is no open session.`}</p> : null}
      <ul aria-label={t`Open sessions`} className="flex flex-col divide-y divide-line">
        {sessions.map((session) => (
          <li key={session.id} className="flex flex-wrap items-center justify-between gap-x-4 gap-y-2 py-2.5">
            <SessionText session={session} />
            {session.is_current ? null : (
              <WriteButton
                compact
                busy={end.isPending && end.variables === session.id}
                reasons={reasons}
                onClick={() => {
                  end.mutate(session.id);
                }}
              >
                {t`End`} <span className="sr-only">{placeText(session)}</span>
              </WriteButton>
            )}
          </li>
        ))}
      </ul>
      {hasMore ? (
        <p className="mt-2 text-muted">{t`There may be older sessions. A new password ends them, too.`}</p>
      ) : null}
      <FormFault fault={shownFault(end.error)} />
    </>
  );
}

function SessionText({ session }: { session: OpenSession }) {
  const { address, began_at: beganAt, is_current: isCurrent } = session;
  const time = dateTimeText(beganAt);
  return (
    <div className="min-w-0">
      <p className="flex flex-wrap items-center gap-1.5 font-medium">
        {placeText(session)} {isCurrent ? <Badge tone="info">{t`this session`}</Badge> : null}
      </p>
      <p className="text-sm text-muted">
        {address === null ? t`Since ${{ time }}` : t`Since ${{ time }}, from ${{ address }}`}
      </p>
    </div>
  );
}

function placeText({ browser, system }: OpenSession): string {
  if (browser === null) return t`Unknown program`;
  return system === null ? browser : t`${{ browser }} on ${{ system }}`;
}
