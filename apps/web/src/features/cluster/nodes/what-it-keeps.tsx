import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import { useStatus } from '../../../api/cluster-status.ts';

/** Works on a machine that was set up as in docs/arbiter.md. */
const DELETE_LOGIN_COMMAND = `ETCDCTL_API=3 ETCDCTL_USER="root:$(cat ~/arbiter-root.password)" etcdctl --endpoints https://127.0.0.1:2379 --cacert /var/lib/etcd/arbiter.crt user delete proxpanel-NAME`;

/** Lists the secrets that a removed server still has, because it has a copy of the data (docs/safety.md#leavers). */
export function WhatItKeeps({ hasArbiter }: { hasArbiter: boolean }) {
  const commands = useStatus((status) => status.server.commands);
  return (
    <>
      {hasArbiter ? (
        <p className="mt-3 font-medium text-bad">
          {t`It can still shut the main server, until you delete its login at the arbiter:`}{' '}
          <CommandText command={DELETE_LOGIN_COMMAND} />
        </p>
      ) : null}
      <p className="mt-3">{t`It keeps what it has copied. Renew it if you do not trust who has that server:`}</p>
      <ul className="list-disc ps-5">
        <li>
          {t`Password hashes of admins and resellers`}:{' '}
          <CommandText command={panelCommand(commands, 'user password NAME')} />
        </li>
        <li>{t`Secrets of routers, passwords of subscribers: enter new ones on their pages`}</li>
        <li>
          <Trans>
            The key that seals them (<bdi dir="ltr">PANEL_ENCRYPTION_KEY</bdi>)
          </Trans>
          : <CommandText command="openssl rand -hex 32" />
        </li>
      </ul>
    </>
  );
}

function CommandText({ command }: { command: string }) {
  return (
    <code dir="ltr" className="font-mono break-words">
      {command}
    </code>
  );
}
