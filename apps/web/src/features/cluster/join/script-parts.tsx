import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import type { JoinProgress } from '@proxpanel/contracts/health/status';
import { useScript } from '../../../api/cluster-history.ts';
import { shownFault } from '../../../api/faults.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import type { ApiAction } from '../../../api/use-api-action.ts';
import { Button, buttonClass } from '../../../ui/button.tsx';
import { CommandLine, CopyButton } from '../../../ui/copy.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { spanText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { useServerTime } from '../../../ui/server-time.tsx';
import { isRejoin } from './script-steps.tsx';

interface ScriptTokenProps {
  join: JoinProgress;
  /** Creates the script again, with a new token. */
  onRenew: () => void;
  renew: ApiAction<'renewScript'> | ApiAction<'rejoin'>;
}

/**
 * Says how long the script can still fetch its password. Its button creates the script again, with a new token
 * (docs/joining.md#the-script).
 */
export function ScriptToken({ join, onRenew, renew }: ScriptTokenProps) {
  const untilMs = join.credential_expires_at === null ? 0 : Date.parse(join.credential_expires_at);
  const left = useServerTime((nowMs) => (untilMs > nowMs ? minutesText(untilMs - nowMs) : null));
  return (
    <div className="flex flex-col gap-3">
      <div className="flex flex-wrap items-center justify-between gap-3">
        <p className="min-w-0 text-sm text-muted">
          {left === null
            ? t`The script’s one-time token is spent or has run out. A running script does not need it any more.`
            : t`The script fetches its password with a one-time token, good for another ${left}.`}
        </p>
        <Button busy={renew.isPending} onClick={onRenew}>
          {t`Make a new script`}
        </Button>
      </div>
      <FormFault fault={shownFault(renew.error)} />
    </div>
  );
}

/** Leaves out the seconds, except in the last minute. */
function minutesText(ms: number): string {
  return spanText(ms < 60_000 ? ms - (ms % 1_000) : ms - (ms % 60_000));
}

/** The script's text, to be read or downloaded. */
export function ScriptText({ join }: { join: JoinProgress }) {
  // Each new script has a new token. So read the text again: the token in the old text is no longer valid.
  const file = isRejoin(join) ? 'rejoin.sh' : 'setup_replica.sh';
  const script = useScript(file, `${String(join.node_id)} ${join.credential_expires_at ?? 'spent'}`);
  return (
    <details>
      <summary className="w-fit font-medium text-accent">{t`Read the script first`}</summary>
      <div className="mt-3 flex flex-col gap-3">
        <p className="text-sm text-muted">
          <Trans>
            It lies at{' '}
            <code dir="ltr" className="font-mono">
              {join.script_path}
            </code>
            . If it is not there, fetch it with:
          </Trans>
        </p>
        <CommandLine command={join.download_command} what={t`the download command`} />
        <div className="flex flex-wrap gap-2">
          <CopyButton text={script.data ?? ''} what={t`the script`} />
          <a className={buttonClass('plain')} href={`/api/cluster/${file}`} download={file}>
            {t`Download`}
          </a>
        </div>
        {script.data === undefined ? (
          <NotLoaded {...notLoaded(script)} />
        ) : (
          <pre
            dir="ltr"
            tabIndex={0}
            aria-label={file}
            className="max-h-96 overflow-auto rounded-md border border-line bg-sunken p-3 font-mono text-xs"
          >
            {script.data}
          </pre>
        )}
      </div>
    </details>
  );
}
