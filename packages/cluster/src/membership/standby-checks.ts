/** Checks that both servers can run as a standby of main's data. Each function returns the failed checks. */
import { addLocalesCommand } from '@proxpanel/contracts/messages/add-locales';
import type { HostCommands } from '@proxpanel/contracts/messages/host-commands';
import type { ConnectionCheck } from '@proxpanel/contracts/cluster/membership';
import type { RecoverySetting } from '@proxpanel/contracts/cluster/own-replication';
import type { CloneNeeds } from '@proxpanel/contracts/cluster/peer';
import { isHarmful, sayEffect, sayRemedy } from '@proxpanel/failover/replication/recovery-settings';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { failed } from './connection-checks.ts';

/** The names of the checks are a closed list of the API, so these checks share the line of the limits. */
const NAME = 'database_limits';

/** @param where says which server has these settings. */
export function checkRecoverySettings(where: Sentence, settings: readonly RecoverySetting[]): ConnectionCheck[] {
  const harmful = settings.filter(isHarmful);
  if (harmful.length === 0) return [];
  return [failed(NAME, inTurn(where, ...harmful.map(sayEffect)), inTurn(...harmful.map(sayRemedy)))];
}

/** Takes what this machine lacks of main's needs. */
export function checkCloneNeeds({ locales, icu, programs }: CloneNeeds, commands: HostCommands): ConnectionCheck[] {
  const checks = programs.map((needed) =>
    failed(
      NAME,
      say("A clone inherits main's {setting}, and this server lacks its program {program}.", needed),
      say('Install {program} on this server, or remove {setting} on main.', needed),
    ),
  );
  if (icu) {
    const detail = say("Main sorts text with ICU, and this server's PostgreSQL was built without it.");
    checks.push(failed(NAME, detail, say('Install a PostgreSQL with ICU on this server.')));
  }
  if (locales.length > 0) {
    const detail = say("This server lacks locales that main's PostgreSQL uses: {locales}.", {
      locales: locales.join(', '),
    });
    const fix = say(
      commands.installed_by === 'docker'
        ? "Add this step to the image of this server's PostgreSQL: {command}"
        : 'Run this as root on this server: {command}',
      { command: addLocalesCommand(locales) },
    );
    checks.push(failed(NAME, detail, fix));
  }
  return checks;
}
