import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Finding } from '@proxpanel/contracts/health/verdict';
import { Link } from 'react-router';
import { useStatus } from '../../../api/cluster-status.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useViewerReasons } from '../../../api/viewer.ts';
import { CLUSTER_TAB, useOpenDialog, type ClusterDialog } from '../../../stores/cluster-address.ts';
import { buttonClass, ReasonedButton } from '../../../ui/button.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { ResumeButton } from '../resume-button.tsx';
import { PauseButton } from './pause-button.tsx';
import { commandOf, isShutByAdmin } from '../shown-findings.ts';
import { pageOfFinding } from './page-of-finding.ts';

/**
 * Shows the next action that the verdict recommends. "Promote to Main" is not one of them, because it has its own button.
 */
export function VerdictAct({ finding }: { finding: Finding }) {
  const { actions, isShut, server } = useStatus((status) => ({
    actions: status.actions,
    isShut: isShutByAdmin(status),
    server: serverName(status, finding),
  }));
  const viewerReasons = useViewerReasons();
  const page = pageOfFinding(finding) ?? CLUSTER_TAB;
  switch (finding.act?.code) {
    case 'claim_main':
      return (
        <DialogButton
          dialog={{ kind: 'claim_main' }}
          label={isShut ? t`Open writes again…` : t`I am the only main…`}
          reasons={blockedBy(actions.claim_main)}
        />
      );
    case 'allow_async':
      return (
        <DialogButton
          dialog={{ kind: 'allow_async' }}
          label={t`Allow async…`}
          reasons={blockedBy(actions.allow_async)}
        />
      );
    case 'sell_anyway':
      return <DialogButton dialog={{ kind: 'sell_anyway' }} label={t`Sell anyway…`} reasons={viewerReasons} />;
    case 'switch_on':
      return (
        <DialogButton
          dialog={{ kind: 'settings', to: 'automatic' }}
          label={t`Switch it on…`}
          reasons={blockedBy(actions.change_settings)}
        />
      );
    case 'acknowledge_failover':
      return <ResumeButton ends={{ failover: true }} />;
    case 'go_on_with_list':
      return (
        <Link to={page} className={buttonClass('primary')}>
          {t`Open Recovery`}
        </Link>
      );
    case 'pause':
      return <PauseButton reasons={blockedBy(actions.hold)} />;
    case 'end_hold':
      return <ResumeButton ends={{ hold: true }} />;
    case 'compare':
      return <PageLink to={page} label={t`Repair`} kind="primary" />;
    case 'look_at_arbiter':
      return <PageLink to={page} label={t`View arbiter`} />;
    case 'look_at_server':
      return <LookAtServer actions={actions} server={server} page={page} code={finding.code} />;
    case 'look_at_updates':
      return <PageLink to={page} label={t`View updates`} />;
    case 'show_join':
      return <PageLink to={page} label={t`Add a secondary`} />;
    case 'leave':
      return <DialogButton dialog={{ kind: 'leave' }} label={t`Leave Cluster`} reasons={blockedBy(actions.leave)} />;
    case 'copy_command': {
      const command = commandOf(finding);
      return command === null ? null : (
        // On a narrow screen the command has a line of its own, and its button the next one.
        <div className="min-w-0 max-md:basis-full! max-md:*:flex-wrap max-md:[&_code]:basis-full">
          <CommandLine command={command} named />
        </div>
      );
    }
    default:
      return null;
  }
}

interface LookAtServerProps extends Pick<ClusterStatus, 'actions'> {
  code: string;
  page: string;
  server: string;
}

function LookAtServer({ actions, code, page, server }: LookAtServerProps) {
  const labels: Readonly<Record<string, string>> = { no_wal: t`Show the likely causes`, behind: t`See the last hour` };
  const label = labels[code] ?? t`View ${{ name: server }}`;
  return (
    <>
      <PageLink to={page} label={label} />
      {/* If only the link is cut, this main has to stop before the other server takes over. */}
      {code === 'main_alone_cut_off' ? (
        <DialogButton dialog={{ kind: 'demote' }} label={t`Shut writes here…`} reasons={blockedBy(actions.demote)} />
      ) : null}
    </>
  );
}

function serverName({ nodes }: ClusterStatus, { params }: Finding): string {
  return nodes.find((node) => node.id === params['node_id'])?.display_name ?? t`the server`;
}

function DialogButton({
  dialog,
  label,
  reasons,
}: {
  dialog: ClusterDialog;
  label: string;
  reasons: readonly string[];
}) {
  const open = useOpenDialog();
  return (
    <ReasonedButton
      reasons={reasons}
      onClick={() => {
        open(dialog);
      }}
    >
      {label}
    </ReasonedButton>
  );
}

/** A link to the page that has the details. */
function PageLink({ to, label, kind = 'plain' }: { to: string; label: string; kind?: 'plain' | 'primary' }) {
  return (
    <Link to={to} className={buttonClass(kind)}>
      {label}
    </Link>
  );
}
