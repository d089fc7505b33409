/** Decides which subscribers of a backup come back (docs/backup.md#after-a-mistake). */
import type { Candidate } from '@proxpanel/adapters/postgres/undelete/compare-export';
import type { ExportHeader } from '@proxpanel/adapters/postgres/undelete/read-export';
import { tryToOpen, type ColumnSeal } from '@proxpanel/panel/seal-column';

export interface Returning extends Candidate {
  /** Neither this server's key nor the backup's opens the password. */
  readonly is_password_lost: boolean;
  /** Selected by time, although the audit log does not say when the subscriber was deleted. */
  readonly is_time_unknown: boolean;
}

export interface Plan {
  readonly returning: readonly Returning[];
  /** Those who were never deleted, or are back already. */
  readonly present: readonly Candidate[];
  /** One sentence for each subscriber who was asked for, and stays missing. */
  readonly leftOut: readonly string[];
}

export interface Seals {
  readonly own: ColumnSeal;
  readonly ofBackup: ColumnSeal;
}

export const quoted = (name: string): string => JSON.stringify(name);

export function planUndelete(header: ExportHeader, candidates: readonly Candidate[], seals: Seals): Plan {
  const logged = new Set(header.removals.map(({ id }) => id));
  // Whoever is in the backup was deleted after its newest audit entry.
  const { selection, audited_until: auditedUntil } = header;
  const needsLog =
    'after' in selection && (auditedUntil === null || Date.parse(auditedUntil) < Date.parse(selection.after));
  const returning: Returning[] = [];
  const leftOut: string[] = [];
  // Two subscribers who were deleted one after the other may have had the same name or address.
  const [names, addresses] = [new Set<string>(), new Map<string | null, string>()];
  for (const candidate of candidates.filter((each) => !each.is_present)) {
    const { username, fixed_ip: address } = candidate;
    const conflicts = conflictsOf({
      ...candidate,
      is_name_taken: candidate.is_name_taken || names.has(username),
      address_holder: candidate.address_holder ?? addresses.get(address) ?? null,
    });
    if (conflicts.length > 0) {
      leftOut.push(`${quoted(username)}: ${conflicts.join('; ')}.`);
      continue;
    }
    names.add(username);
    if (address !== null) addresses.set(address, username);
    const isTimeUnknown = needsLog && !logged.has(candidate.id);
    returning.push({ ...candidate, ...passwordOf(candidate, seals), is_time_unknown: isTimeUnknown });
  }
  const absent = absentNames(header, candidates).map((name) => `${name}: not in this backup.`);
  return { returning, present: candidates.filter((each) => each.is_present), leftOut: [...leftOut, ...absent] };
}

function conflictsOf(saved: Candidate): string[] {
  const { id_holder: idHolder, address_holder: addressHolder, service, reseller } = saved;
  return [
    idHolder !== null && `${quoted(idHolder)} has its id ${String(saved.id)}`,
    saved.is_name_taken && 'another subscriber has this name',
    addressHolder !== null && `${quoted(addressHolder)} has its address ${String(saved.fixed_ip)}`,
    service !== null && saved.service_id === null && `its service ${quoted(service)} is gone`,
    reseller !== null && saved.reseller_id === null && `its reseller ${quoted(reseller)} is gone`,
  ].filter((conflict) => conflict !== false);
}

function absentNames({ selection, removals }: ExportHeader, candidates: readonly Candidate[]): string[] {
  const ids = new Set(candidates.map(({ id }) => id));
  if ('after' in selection) {
    const absent = removals.filter(({ id }) => !ids.has(id));
    return absent.map(({ id, name }) => (name === null ? `id ${String(id)}` : quoted(name)));
  }
  const lastNames = removals.filter(({ id }) => ids.has(id)).map(({ name }) => name);
  const found = new Set([...candidates.flatMap((each) => [each.username, each.name_in_backup]), ...lastNames]);
  return selection.names.filter((name) => !found.has(name)).map(quoted);
}

/** The sealed bytes stay as they are, unless the key has changed since the backup. */
function passwordOf(
  { password_sealed: sealed }: Candidate,
  { own, ofBackup }: Seals,
): Pick<Returning, 'password_sealed' | 'is_password_lost'> {
  if (sealed === null || tryToOpen(own, sealed) !== null) return { password_sealed: sealed, is_password_lost: false };
  const clear = tryToOpen(ofBackup, sealed);
  return { password_sealed: clear === null ? sealed : own.seal(clear), is_password_lost: clear === null };
}
