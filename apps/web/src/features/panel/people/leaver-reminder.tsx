import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import type { ApiToken } from '@proxpanel/contracts/accounts/api-tokens';
import type { Person } from '@proxpanel/contracts/accounts/people';
import { useState } from 'react';
import { Link } from 'react-router';
import { call } from '../../../api/client.ts';
import { usePolledStatus } from '../../../api/cluster-status.ts';
import { shownFault } from '../../../api/faults.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import { queryKeys } from '../../../api/query-keys.ts';
import { useChange } from '../../../api/use-api-action.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { useViewerReasons } from '../../../api/viewer.ts';
import { CLUSTER_SETTINGS } from '../../../stores/cluster-address.ts';
import { Button } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { NotLoaded } from '../../../ui/loaded.tsx';

interface LeaverReminderProps {
  /** Somebody who is no active admin, but may have been one. */
  person: Person;
  /** False: the reminder appears only if this person has left tokens behind. */
  isJustChanged: boolean;
}

/** Says what disabling or demoting an admin leaves open, and offers to revoke that admin's API tokens (docs/guide/admin-leaves.md). */
export function LeaverReminder({ person, isJustChanged }: LeaverReminderProps) {
  const { username: name, is_active: isDemoted } = person;
  const [isClosed, setClosed] = useState(false);
  const isViewer = useViewerReasons().length > 0;
  const list = useApiQuery('listTokens');
  const revoke = useChange(queryKeys.panel, revokeAll);
  // A token of the command line has no owner, and its `created_by` has spaces, which no account's name has.
  const tokens = list.data?.tokens.filter((token) => token.created_by === name && token.state !== 'expired') ?? [];
  if (isClosed || (!isJustChanged && tokens.length === 0 && revoke.isIdle)) return null;
  const close = (): void => {
    setClosed(true);
  };
  return (
    <div ref={isJustChanged ? takeFocus : null} tabIndex={-1} className="outline-none">
      <Card
        title={isDemoted ? t`${name} is no longer an admin` : t`Has ${name} left?`}
        aside={isViewer ? null : <Button compact onClick={close}>{t`Close`}</Button>}
      >
        <div className="flex max-w-prose flex-col gap-3">
          <p>
            {isDemoted
              ? t`The new role does not end every kind of access that an admin has.`
              : t`The account is disabled, but that does not end every kind of access.`}
          </p>
          {list.data === undefined ? <NotLoaded {...notLoaded(list)} /> : null}
          {list.data !== undefined && tokens.length === 0 ? (
            <p role="status">{revoke.isIdle ? t`This account has no API tokens.` : t`Its API tokens are revoked.`}</p>
          ) : null}
          {tokens.length === 0 ? null : <SuspendedTokens tokens={tokens} />}
          {tokens.length === 0 || isViewer ? null : (
            <div className="flex flex-col items-start gap-3">
              <FormFault fault={shownFault(revoke.error)} />
              <Button
                kind="danger"
                busy={revoke.isPending}
                onClick={() => {
                  revoke.mutate(tokens);
                }}
              >{t`Revoke these tokens`}</Button>
            </div>
          )}
          <OtherSteps />
        </div>
      </Card>
    </div>
  );
}

/** In a long list, the reminder would appear out of view. */
function takeFocus(element: HTMLElement | null): void {
  element?.focus();
}

/** Stops at the first failure. The refreshed list then shows which tokens are left. */
async function revokeAll(tokens: readonly ApiToken[]): Promise<void> {
  for (const { id } of tokens) await call('revokeToken', { params: { id } });
}

function SuspendedTokens({ tokens }: { tokens: readonly ApiToken[] }) {
  return (
    <>
      <p>{t`Its API tokens are only suspended. They work wherever the account is still an active admin, or becomes one again:`}</p>
      <ul className="list-disc ps-5 font-medium wrap-anywhere">
        {tokens.map(({ id, name }) => (
          <li key={id}>
            <bdi>{name}</bdi>
          </li>
        ))}
      </ul>
      <p>{t`Revoking them cannot be undone. A program that uses one, such as your monitoring, needs a new token.`}</p>
    </>
  );
}

function OtherSteps() {
  const { data: role } = usePolledStatus((status) => status.server.role);
  return (
    <>
      <h3 className="font-semibold">{t`Other steps`}</h3>
      <ol className="flex list-decimal flex-col gap-1 ps-5">
        <li>
          <Trans>
            Replace other{' '}
            <Link className="text-accent underline" to="/settings/tokens">
              API tokens
            </Link>{' '}
            that this person knows. Those from the command line still work.
          </Trans>
        </li>
        <li>{t`Take away this person’s access by SSH, and to the backups.`}</li>
        {role === 'standalone' ? null : (
          <li>
            <Trans>
              In the{' '}
              <Link className="text-accent underline" to={CLUSTER_SETTINGS}>
                cluster’s settings
              </Link>{' '}
              on main, remove any server that you do not know. Then rotate the secret, which makes the old join token
              invalid.
            </Trans>
          </li>
        )}
        <li>{t`Check the audit log for accounts, routers and notification channels that this person added or changed.`}</li>
      </ol>
      <p className="text-muted">
        <Trans>
          The details are in <bdi dir="ltr">docs/guide/admin-leaves.md</bdi> of the documentation.
        </Trans>
      </p>
    </>
  );
}
