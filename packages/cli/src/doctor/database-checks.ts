/** Evaluates what only a superuser of the local PostgreSQL can see. */
import type { DiskUsage } from '@proxpanel/cluster/ports/disk-usage';
import { remakeIndexesCommand } from '@proxpanel/contracts/messages/reindex';
import {
  dropSlotCommand,
  panelCommand,
  sqlCommand,
  type HostCommands,
} from '@proxpanel/contracts/messages/host-commands';
import { FULL_PERCENT, WARN_PERCENT } from '@proxpanel/failover/health/disk-space';
import { bytesInWords } from '@proxpanel/contracts/messages/say';
import type { DatabaseFacts } from '@proxpanel/cluster/ports/diagnostics-ports';
import { fault, note, ok, warning, type Finding } from './finding.ts';

/** So much WAL is normal after a short break of the reader. */
const MUCH_WAL_BYTES = 1_000_000_000;

export function evaluateDatabaseFacts(facts: DatabaseFacts, commands: HostCommands): Finding[] {
  return [
    evaluateDisk('the data', facts.dataDisk),
    evaluateDisk('WAL', facts.walDisk),
    ...evaluateSlots(facts, commands),
    facts.hbaErrors.length === 0
      ? ok('pg_hba', 'PostgreSQL understands every line of pg_hba.conf.')
      : fault(
          'pg_hba',
          facts.hbaErrors.join('; '),
          `Correct the line, then: ${sqlCommand(commands, 'SELECT pg_reload_conf()')}`,
        ),
    evaluateCollations(facts, commands),
    evaluateChecksums(facts),
    evaluateOldData(facts.oldData, commands),
  ];
}

export function evaluateDisk(what: string, usage: DiskUsage | null): Finding {
  if (usage === null) return warning('disk', `The disk of ${what} could not be measured.`, null);
  const { usedPercent: bytesPercent, freeBytes, inodes } = usage;
  const usedPercent = Math.max(bytesPercent, inodes?.usedPercent ?? 0);
  const percent = String(Math.floor(usedPercent));
  const isOfInodes = inodes !== undefined && usedPercent > bytesPercent && usedPercent >= WARN_PERCENT;
  const sentence = isOfInodes
    ? `The disk of ${what} has used ${percent} % of its inodes; ${String(inodes.free)} are free.`
    : `The disk of ${what} is ${String(Math.floor(bytesPercent))} % full; ${bytesInWords(freeBytes)} are free.`;
  if (usedPercent < WARN_PERCENT) return ok('disk', sentence);
  const fix = `${isOfInodes ? 'Delete small files' : 'Free some space'}, or make the disk larger. A full disk ends PostgreSQL.`;
  return usedPercent < FULL_PERCENT ? warning('disk', sentence, fix) : fault('disk', sentence, fix);
}

function evaluateSlots({ slots, inRecovery }: DatabaseFacts, commands: HostCommands): Finding[] {
  const bad = slots.flatMap(({ name, active, lost, keptBytes }): Finding[] => {
    const isOurs = /^replica_\d+$/.test(name);
    const drop = `If nothing needs it: ${dropSlotCommand(commands, name)}`;
    if (lost) {
      const fix = isOurs ? 'Copy main again: Settings → Cluster, on the page of that server.' : drop;
      return [fault('slots', `The reader of "${name}" was away for too long, and WAL is missing for it.`, fix)];
    }
    // On a secondary, our slots wait for a role change. Any other slot was most probably left behind by such a change.
    const isHarmless = inRecovery ? isOurs || keptBytes === 0 : keptBytes < MUCH_WAL_BYTES;
    if (active || isHarmless) return [];
    const fix = isOurs ? 'Start that server, or remove it in Settings → Cluster.' : drop;
    return [warning('slots', `Nobody reads "${name}", which keeps ${bytesInWords(keptBytes)} of WAL.`, fix)];
  });
  if (bad.length > 0) return bad;
  return [ok('slots', `${String(slots.length)} replication slots, and none keeps too much WAL.`)];
}

function evaluateCollations({ foreignCollations: orders, inRecovery }: DatabaseFacts, commands: HostCommands): Finding {
  const names = orders.map(({ database }) => database);
  if (names.length === 0) return ok('libraries', 'The C library sorts text as it did when the indexes were made.');
  const sentence = `Another version of the C library has made the indexes of ${names.join(', ')}: a search may miss rows.`;
  const fix = inRecovery
    ? 'Install the same version of Debian on both servers.'
    : remakeIndexesCommand(commands, orders);
  return fault('libraries', sentence, fix);
}

function evaluateChecksums({ hasChecksums }: DatabaseFacts): Finding {
  if (hasChecksums) return ok('checksums', 'Data checksums are on.');
  const sentence = 'Data checksums are off, so PostgreSQL may serve damaged rows without an error.';
  return note('checksums', sentence, 'Turn them on: docs/troubleshooting.md#turning-on-data-checksums');
}

function evaluateOldData(oldData: DatabaseFacts['oldData'], commands: HostCommands): Finding {
  if (oldData === null) return warning('old data', 'What earlier joins have kept could not be measured.', null);
  if (oldData.length === 0) return ok('old data', 'No join has left old data.');
  const bytes = oldData.reduce((sum, directory) => sum + directory.bytes, 0);
  const sentence = `The data from before a join take ${bytesInWords(bytes)}.`;
  const fix = `If you do not need them any more: ${panelCommand(commands, 'old-data --delete')}`;
  return warning('old data', sentence, fix);
}
