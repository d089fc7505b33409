import { t } from '@lingui/core/macro';
import type { HostCommands } from '@proxpanel/contracts/messages/host-commands';
import { holdForUpdateCommand } from '@proxpanel/contracts/messages/page-commands';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useWrites } from '../../../api/writes.ts';
import { Button, ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';

interface UpdatesProps {
  versions: readonly string[];
  commands: HostCommands;
}

/**
 * Looks for a new version of the panel, and installs it on all servers (docs/updating.md#from-the-page).
 *
 * @param versions the version of each server, or `unknown`.
 */
export function Updates({ versions, commands }: UpdatesProps) {
  const check = useApiAction('checkForUpdates');
  return (
    <Card title={t`Updates`}>
      <div className="flex flex-col items-start gap-3">
        <Button
          busy={check.isPending}
          onClick={() => {
            check.mutate(undefined);
          }}
        >
          {t`Check for Updates`}
        </Button>
        <FormFault fault={shownFault(check.error)} />
        {check.data === undefined ? null : <Found newest={check.data.newest} versions={versions} commands={commands} />}
      </div>
    </Card>
  );
}

function Found({ newest, versions, commands }: UpdatesProps & { newest: string | null }) {
  const isAlone = versions.length === 1;
  if (newest === null) return <WithoutIndex commands={commands} isAlone={isAlone} />;
  if (versions.every((version) => version === newest)) {
    return (
      <p role="status">{isAlone ? t`This server has the newest version.` : t`All servers have the newest version.`}</p>
    );
  }
  return <Install version={newest} isAlone={isAlone} />;
}

/** How an admin updates servers that cannot find new versions by themselves. */
function WithoutIndex({ commands, isAlone }: { commands: HostCommands; isAlone: boolean }) {
  if (isAlone) {
    return (
      <>
        <p>{t`This server has no index of versions. Get the new version onto this server, and run this there:`}</p>
        <CommandLine command={commands.update} />
      </>
    );
  }
  const words = {
    debian: t`This server has no index of versions. Copy the new package to each server, and run this there, on main last:`,
    docker: t`Then copy the new file to each server, beside the directory “proxpanel”, and run this there, on main last:`,
    hand: t`Then build the new version on each server, and run this there, on main last:`,
  };
  return (
    <>
      {/* The Debian package does this itself. */}
      {commands.installed_by === 'debian' ? null : (
        <>
          <p>{t`First run this on the main server, so that no other server takes over meanwhile:`}</p>
          <CommandLine command={holdForUpdateCommand(commands)} />
        </>
      )}
      <p>{words[commands.installed_by]}</p>
      <CommandLine command={commands.update} />
    </>
  );
}

function Install({ version, isAlone }: { version: string; isAlone: boolean }) {
  const install = useApiAction('installUpdate');
  // An update can begin only on main. On other servers, the reasons say so.
  const { reasons } = useWrites();
  if (install.isSuccess) {
    return <p role="status">{t`The update has begun. The list of versions shows each server that has finished it.`}</p>;
  }
  return (
    <>
      <p role="status">{t`Version ${version} can be installed.`}</p>
      <p className="text-muted">
        {isAlone
          ? t`The panel is away for some seconds while it is updated.`
          : t`The servers are updated in turn, with a switchover before main’s update. Writes pause for about a second.`}
      </p>
      <ReasonedButton
        kind="primary"
        reasons={reasons}
        busy={install.isPending}
        onClick={() => {
          install.mutate({ body: { version } });
        }}
      >
        {t`Install`}
      </ReasonedButton>
      <FormFault fault={shownFault(install.error)} />
    </>
  );
}
