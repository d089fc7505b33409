import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { isSameName } from '@proxpanel/contracts/messages/names';
import type { Reason } from '@proxpanel/contracts/primitives';
import { useState } from 'react';
import { Navigate } from 'react-router';
import { ApiError } from '../../../api/errors.ts';
import { shownFault } from '../../../api/faults.ts';
import { blockedBy, names } from '../../../api/reasons.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { CLUSTER_TAB, dialogPaths, useCloseDialog } from '../../../stores/cluster-address.ts';
import { Banner } from '../../../ui/banner.tsx';
import { buttonClass } from '../../../ui/button.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { NameField } from '../../../ui/confirm-fields.tsx';
import { CheckField } from '../../../ui/field.tsx';
import { Said } from '../said.tsx';

/** Replaces this secondary's data by a new clone of main (docs/safety.md#clone-again). */
export function CloneAgainDialog({ status }: { status: ClusterStatus }) {
  const close = useCloseDialog();
  const clone = useApiAction('cloneAgain');
  const [typed, setTyped] = useState('');
  const [ticks, setTicks] = useState<Readonly<Record<string, boolean>>>({});
  const { clone_again: offer } = status;
  // The overview shows the script and its progress.
  if (offer === undefined || clone.isSuccess) return <Navigate to={CLUSTER_TAB} replace />;
  const name = status.server.display_name ?? '';
  // Only the request compares both servers, so it may find a warning that the status lacks.
  const asked =
    clone.error instanceof ApiError && clone.error.code === 'CONFIRMATION_NEEDED' ? clone.error.reasons : [];
  const warnings = [...offer.warnings, ...asked.filter(({ code }) => !names(code, offer.warnings))];
  const accepts = (code: string): boolean => ticks[code] === true;
  return (
    <ConfirmDialog
      title={t`Clone again`}
      description={t`A new clone of main replaces the data on ${name}. It cannot take over until the clone has ended.`}
      kind="danger"
      busy={clone.isPending}
      reasons={[
        ...blockedBy(offer),
        ...(warnings.every(({ code }) => accepts(code)) ? [] : [t`Confirm each warning first.`]),
        ...(isSameName(typed, name) ? [] : [t`Type the display name first.`]),
      ]}
      fault={asked.length > 0 ? null : shownFault(clone.error)}
      onConfirm={() => {
        const consents = { without_list: accepts('no_list'), let_commits_wait: accepts('commits_wait') };
        clone.mutate({ body: { confirm: typed.trim(), ...consents } });
      }}
      onClose={close}
    >
      <p>{t`Its present data directory is kept. If a step fails, it is put back.`}</p>
      {status.divergence === null ? null : (
        <p>{t`Afterwards you cannot go back to ${name}. Look at its rows on the page Recovery first.`}</p>
      )}
      {warnings.map((warning) => (
        <Consent
          key={warning.code}
          status={status}
          warning={warning}
          isTicked={accepts(warning.code)}
          onTick={(isTicked) => {
            setTicks({ ...ticks, [warning.code]: isTicked });
          }}
        />
      ))}
      <NameField name={name} value={typed} onChange={setTyped} />
    </ConfirmDialog>
  );
}

interface ConsentProps {
  status: ClusterStatus;
  warning: Reason;
  isTicked: boolean;
  onTick: (isTicked: boolean) => void;
}

function Consent({ status, warning, isTicked, onTick }: ConsentProps) {
  const isAboutCommits = warning.code === 'commits_wait';
  return (
    <Banner tone="warn">
      <p>
        <Said of={warning} />
      </p>
      {isAboutCommits ? (
        <div>
          <a href={allowAsyncAddress(status)} className={buttonClass('primary')}>{t`Allow async…`}</a>
        </div>
      ) : null}
      <CheckField
        label={isAboutCommits ? t`Clone although nobody can save meanwhile` : t`Clone even without a list`}
        checked={isTicked}
        onChange={(event) => {
          onTick(event.currentTarget.checked);
        }}
      />
    </Banner>
  );
}

/** While this server streams, main would return to sync at once. So the setting itself has to change. */
function allowAsyncAddress({ nodes }: ClusterStatus): string {
  const streams = nodes.some((node) => node.is_self && node.wal.state === 'streaming');
  const dialog = streams ? `${dialogPaths.settings}?to=async` : dialogPaths.allow_async;
  // Main may be older, and then has these dialogs only at this address.
  return `${nodes.find((node) => node.is_main)?.api_url ?? ''}${CLUSTER_TAB}/protection/${dialog}`;
}
