import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import { useStatus } from '../../../api/cluster-status.ts';
import { Disclosure } from '../../../ui/disclosure.tsx';

/** Works on a machine that was set up as in docs/arbiter.md. */
const DELETE_LOGIN_COMMAND = `ETCDCTL_API=3 ETCDCTL_USER="root:$(cat ~/arbiter-root.password)" etcdctl --endpoints https://127.0.0.1:2379 --cacert /var/lib/etcd/arbiter.crt user delete proxpanel-NAME`;

/** Lists the secrets that a removed server still has, because it has a copy of the data (docs/safety.md#leavers). */
export function WhatItKeeps({ hasArbiter }: { hasArbiter: boolean }) {
  const commands = useStatus((status) => status.server.commands);
  return (
    <>
      {hasArbiter ? (
        <p className="font-medium text-bad">
          {t`It can still shut the main server, until you delete its login at the arbiter:`}{' '}
          <CommandText command={DELETE_LOGIN_COMMAND} />
        </p>
      ) : null}
      <Disclosure
        title={t`It keeps its copy of all passwords and secrets. Renew them if you do not trust whoever has that server.`}
      >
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
      </Disclosure>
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
