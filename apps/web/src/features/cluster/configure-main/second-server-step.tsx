import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Check, Circle, CircleHelp, Info } from 'lucide-react';
import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { joinAddress } from '../../../api/members.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { CLUSTER_TAB, useOpenDialog } from '../../../stores/cluster-address.ts';
import { buttonClass, ReasonedButton } from '../../../ui/button.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { fingerprintText } from '../../../ui/format.ts';
import { RunningIcon, type Icon } from '../../../ui/running-icon.tsx';
import { StepFoot } from '../../../ui/wizard.tsx';
import { saidText } from '../said.tsx';

/**
 * The last step of main's set-up: a list of what still has to be done. When a thing is done, the next poll ticks its line.
 */
export function SecondServerStep({ status }: { status: ClusterStatus }) {
  const { database, reachable, server } = status;
  const restart = database.pending_restart;
  // While PostgreSQL restarts, it cannot say which settings need a restart.
  const isKnown = database.state === 'writable';
  const ports = [portOf(server.api_url), server.postgres_port, server.redis_port].join(', ');
  return (
    <>
      <ul aria-label={t`Still to be done`} className="flex flex-col divide-y divide-line border-t border-line">
        <Line
          state={stateOf(isKnown ? restart.length === 0 : null)}
          title={isKnown && restart.length === 0 ? t`No setting waits for a restart` : t`Restart PostgreSQL once`}
        >
          {isKnown ? restartText(restart) : saidText(database)}
          {database.restart_command === null ? null : <CommandLine command={database.restart_command} />}
        </Line>
        <Line state={stateOf(reachable?.postgres)} title={t`PostgreSQL listens to other servers`}>
          {reachable?.postgres === false
            ? t`It listens on this machine alone. Set listen_addresses = '*' in postgresql.conf and restart it.`
            : null}
        </Line>
        <Line state={stateOf(reachable?.redis)} title={t`Redis listens to other servers`}>
          {reachable?.redis === false
            ? t`Give it a password (requirepass) and "bind * -::*" in redis.conf, and restart it.`
            : null}
        </Line>
        <TlsLine status={status} />
        <Line state="note" title={t`The firewall lets the other server in`}>
          {t`Ports ${ports}. The other server tests them before it joins.`}
        </Line>
        <Line state="waiting" title={t`Waiting for the other server…`}>
          <HowToJoin status={status} />
        </Line>
      </ul>
      <StepFoot>
        <Link to={CLUSTER_TAB} className={buttonClass('plain')}>
          {t`Open the Overview`}
        </Link>
      </StepFoot>
    </>
  );
}

/** An admin should decide about TLS now, because the first clone has all rows. */
function TlsLine({ status: { cluster, actions } }: { status: ClusterStatus }) {
  const open = useOpenDialog();
  const title = t`TLS between the servers`;
  const tls = cluster?.settings.tls;
  if (tls === 'on' || tls === 'starting') return <Line state={tls === 'on' ? 'done' : 'waiting'} title={title} />;
  return (
    <Line state="todo" title={title}>
      <p>{t`Every row that main writes crosses the network in clear. Passwords in it are hashed or encrypted.`}</p>
      {cluster?.tls_off_reason === undefined ? null : <p className="break-words">{saidText(cluster.tls_off_reason)}</p>}
      <div>
        <ReasonedButton
          compact
          reasons={blockedBy(actions.change_settings)}
          onClick={() => {
            open({ kind: 'settings', to: 'tls_on' });
          }}
        >
          {t`Switch it on…`}
        </ReasonedButton>
      </div>
    </Line>
  );
}

function restartText(settings: readonly string[]): string | null {
  return settings.length === 0 ? null : t`These settings wait for it: ${{ names: settings.join(', ') }}.`;
}

function HowToJoin({ status }: { status: ClusterStatus }) {
  const open = useOpenDialog();
  const { server, cluster, actions } = status;
  const fingerprint = fingerprintText(cluster?.secret_fingerprint ?? '');
  return (
    <div className="flex flex-col gap-3">
      <p>
        {t`There, open Settings → Cluster and choose “Join as Secondary”. Give it this address and the cluster secret.`}
      </p>
      <CommandLine command={joinAddress(server)} what={t`the address`} />
      <div className="flex flex-wrap items-center justify-between gap-3">
        <p>
          <Trans>
            The secret’s fingerprint is{' '}
            <bdi dir="ltr" className="font-medium text-ink">
              {fingerprint}
            </bdi>
            . Did you not save it?
          </Trans>
        </p>
        <ReasonedButton
          compact
          reasons={blockedBy(actions.rotate_secret)}
          onClick={() => {
            open({ kind: 'rotate_secret' });
          }}
        >
          {t`Make a new secret…`}
        </ReasonedButton>
      </div>
    </div>
  );
}

type LineState = 'done' | 'todo' | 'unknown' | 'note' | 'waiting';

const marks = (): Record<LineState, { icon: Icon; colour: string; word: string }> => ({
  done: { icon: Check, colour: 'text-good', word: t`done` },
  todo: { icon: Circle, colour: 'text-warn', word: t`to do` },
  unknown: { icon: CircleHelp, colour: 'text-muted', word: t`not known now` },
  note: { icon: Info, colour: 'text-muted', word: t`to check` },
  waiting: { icon: RunningIcon, colour: 'text-accent', word: t`waiting` },
});

function stateOf(isDone: boolean | null | undefined): LineState {
  if (isDone === true) return 'done';
  return isDone === false ? 'todo' : 'unknown';
}

function Line({ state, title, children }: { state: LineState; title: string; children?: ReactNode }) {
  const { icon: Icon, colour, word } = marks()[state];
  return (
    <li className="flex gap-2.5 py-3">
      <Icon aria-hidden="true" className={`mt-0.5 size-4 shrink-0 ${colour}`} />
      <div className="min-w-0 flex-1">
        <p className="font-medium">
          <span className="sr-only">{word}: </span>
          {title}
        </p>
        <div className="flex flex-col gap-2 text-sm text-muted">{children}</div>
      </div>
    </li>
  );
}

/** Returns the port of the panel. If the URL has no port, returns the standard port of http or https. */
function portOf(url: string): string {
  const { port, protocol } = new URL(url);
  if (port !== '') return port;
  return protocol === 'https:' ? '443' : '80';
}
