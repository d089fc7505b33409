/** Says in words what somebody has done. */
import { t } from '@lingui/core/macro';
import { LOST_ROW, recordOfEntry } from '@proxpanel/contracts/panel/audit-search';
import { invoiceNumberOf, type AuditEntry } from '@proxpanel/contracts/panel/records';
import { dateText, dateTimeText, wordText } from '../../../ui/format.ts';
import { actorText } from '../actor-text.ts';

type Entry = Pick<AuditEntry, 'action' | 'entity' | 'entity_id' | 'entity_name' | 'changes'>;

const deeds = (record: string): Readonly<Record<string, string>> => ({
  create: t`Created ${record}`,
  change: t`Changed ${record}`,
  remove: t`Removed ${record}`,
  undelete: t`Undeleted ${record}`,
  import: t`Imported subscribers`,
  seed: t`Added sample subscribers`,
  upload: t`Uploaded ${record}`,
  test: t`Tested ${record}`,
  disconnect: t`Disconnected ${record}`,
  send: t`Sent ${record}`,
  discard: t`Discarded ${record}`,
  give_up: t`Gave up ${record}`,
  match: t`Found ${record} on both servers`,
  resolve: t`Resolved a conflict in ${record}`,
  skip: t`Skipped ${record}`,
});

export const thingWords = (): Readonly<Record<string, string>> => ({
  subscriber: t`subscriber`,
  service: t`service`,
  bandwidth_rule: t`bandwidth rule`,
  nas: t`router`,
  reseller: t`reseller`,
  user: t`user`,
  api_token: t`API token`,
  notification_target: t`notification channel`,
  invoice: t`invoice`,
  transaction: t`transaction`,
  settings: t`settings`,
  picture: t`image`,
  held_disconnects: t`waiting disconnects`,
  invoice_numbers: t`invoice numbers`,
  lost_row: t`row of an old main`,
});

/** Ids that are words of the program. */
const partWords = (): Readonly<Record<string, string>> => ({
  'settings panel': t`the company’s settings`,
  'settings radius': t`the settings of RADIUS`,
  'settings retention': t`the retention periods`,
  'settings backup': t`the settings of backups`,
  'picture logo': t`the logo`,
  'picture login_background': t`the sign-in background`,
});

/** Returns for example "subscriber c1043" or "invoice INV-000023 of c1043". Without a name, it has the id. */
export function recordText(entry: Pick<Entry, 'entity' | 'entity_id' | 'entity_name'>): string {
  const { entity, entity_id: id } = recordOfEntry(entry);
  const name = entry.entity_name ?? null;
  const thing = thingWords()[entity] ?? entity.replaceAll('_', ' ');
  if (entity === 'invoice') {
    const number = invoiceNumberOf(id);
    return name === null ? t`${thing} ${{ name: number }}` : t`invoice ${number} of ${name}`;
  }
  if (name !== null && entity === 'transaction') return t`a transaction of ${name}`;
  if (name !== null && entity === LOST_ROW && !id.includes(' ')) return t`the remaining rows of ${name}`;
  if (entity === 'invoice_numbers' || entity === 'held_disconnects') return thing;
  return partWords()[`${entity} ${id}`] ?? t`${thing} ${{ name: name ?? id }}`;
}

/** The everyday changes of one field, in the help desk's words. null: it is another change. */
function usualChangeText(entry: Entry): string | null {
  const [[field, change] = [], ...others] = Object.entries(splitOrigin(entry).changes);
  if (entry.action !== 'change' || others.length > 0 || !Array.isArray(change)) return null;
  const [before, after] = change as unknown[];
  const record = recordText(entry);
  if (field === 'is_active') return after === true ? t`Enabled ${record}` : t`Disabled ${record}`;
  if (field === 'status' && after === 'paid') return t`Marked ${record} as paid`;
  if (field === 'status') return after === 'open' ? t`Reopened ${record}` : t`Cancelled ${record}`;
  if (field !== 'expires_at' || typeof before !== 'string' || typeof after !== 'string') return null;
  const name = entry.entity_name ?? record;
  return Date.parse(after) > Date.parse(before) ? t`Renewed ${name} until ${{ day: dateText(after) }}` : null;
}

/** `isComplete`: the text says what the fields say. A newer server may know more actions: they are shown as it names them. */
export function deedOf(entry: Entry): { text: string; isComplete: boolean } {
  const usual = usualChangeText(entry);
  const record = recordText(entry);
  return {
    text: usual ?? deeds(record)[entry.action] ?? `${wordText(entry.action)} ${record}`,
    isComplete: usual !== null,
  };
}

/** Separates a row of an old main from who made its last change there. `origin` is null for any other entry. */
export function splitOrigin({ entity, changes: all }: Pick<AuditEntry, 'entity' | 'changes'>): {
  origin: string | null;
  changes: AuditEntry['changes'];
} {
  const { done_by: by, done_at: at, done_on: server, ...changes } = all;
  if (entity !== LOST_ROW) return { origin: null, changes: all };
  if (typeof server !== 'string') return { origin: t`From an old main`, changes: all };
  const time = typeof at === 'string' ? dateTimeText(at) : '';
  if (typeof by === 'string')
    return { origin: t`Originally by ${{ actor: actorText(by) }}, ${time}, on ${server}`, changes };
  return { origin: typeof at === 'string' ? t`Originally ${time}, on ${server}` : t`Originally on ${server}`, changes };
}
