/** Says what an admin must check after a restore (docs/backup.md#what-a-restore-brings-back). Pure functions. */
import { SKIPPED_BY_RESTORE } from '@proxpanel/cluster/ports/restored-server';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { panelCommand, type HostCommands } from '@proxpanel/contracts/messages/host-commands';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';

export interface RestoredFacts {
  readonly settings: ClusterSettings;
  readonly nextInvoiceId: number;
  readonly routers: readonly string[];
  readonly hasArbiter: boolean;
  readonly commands: Pick<HostCommands, 'in_panel'>;
}

const SHOWN_ROUTERS = 7;

export function restoreNotes(facts: RestoredFacts): string[] {
  const notes = [
    settingsNote(facts),
    witnessesNote(facts),
    invoicesNote(facts),
    [
      'Passwords, disabled accounts and API tokens are as old as the backup. Change again each password that was',
      'changed since, disable those accounts again, and revoke those tokens again.',
    ],
  ];
  return [
    'Check these after the restore:',
    ...notes.flatMap((lines) => lines.map((line, index) => `${index === 0 ? '*' : ' '} ${line}`)),
  ];
}

function settingsNote({ settings, hasArbiter }: RestoredFacts): string[] {
  const { durability, auto_failover: isAutomatic } = settings;
  const lines = [
    `The cluster has the backup's settings: durability is ${durability}, automatic failover is ${isAutomatic ? 'on' : 'off'}.`,
    'Choices for single servers (prefer, auto-promote) and pauses are gone.',
  ];
  if (durability !== 'sync') return lines;
  lines.push('sync takes effect when a second server has joined.');
  if (!hasArbiter) lines.push('Without an arbiter, nobody can then save while that server is away.');
  return lines;
}

function witnessesNote({ settings, routers }: RestoredFacts): string[] {
  const { witness_addresses: chosen, isolation_checks: isChecked } = settings;
  const shown = [...routers.slice(0, SHOWN_ROUTERS), ...(routers.length > SHOWN_ROUTERS ? ['…'] : [])];
  const usual = `each server's gateway and the routers (${shown.join(', ') || 'none'})`;
  return [
    `The witnesses are ${chosen.length === 0 ? usual : chosen.join(', ')}${isChecked ? '' : ', but the isolation checks are off'}.`,
    "Check that they suit this server's network: Settings → Cluster → Settings → Witnesses.",
  ];
}

function invoicesNote({ settings, nextInvoiceId, commands }: RestoredFacts): string[] {
  const next = `The next invoice is ${invoiceNumberOf(nextInvoiceId)}.`;
  const count = SKIPPED_BY_RESTORE.toLocaleString('en').replaceAll(',', ' ');
  return [
    settings.skip_invoice_numbers
      ? `${next} The restore has skipped ${count} numbers.`
      : `${next} skip_invoice_numbers is off, so the numbers issued since the backup will REPEAT.`,
    'Restoring this backup again gives the same numbers.',
    `If a customer may have this number or a higher one, raise it: ${panelCommand(commands, 'next-invoice NUMBER')}`,
  ];
}
