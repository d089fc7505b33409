/** Finding entries of the audit log (docs/panel.md#the-audit-log). */
import { z } from 'zod';
import { normalizeTyped } from '../values/text.ts';
import { dayRangeFields } from './day-range.ts';
import { textSchema } from './primitives.ts';
import { pageQuerySchema, type AuditEntry } from './records.ts';

export const auditFiltersSchema = z.object({
  actor: textSchema('The person', 200).optional().describe('Who did it, here or on an old main.'),
  entity: textSchema('The kind of record', 64).optional().describe('The kind of record, such as `subscriber`.'),
  entity_id: textSchema('The id', 100).optional(),
  name: textSchema('The name', 100)
    .overwrite(normalizeTyped)
    .optional()
    .describe("A record's present or former name, or an invoice number."),
  ...dayRangeFields,
});
export type AuditFilters = z.infer<typeof auditFiltersSchema>;

export const listAuditQuerySchema = pageQuerySchema.extend(auditFiltersSchema.shape);
export type ListAuditQuery = z.infer<typeof listAuditQuerySchema>;

export const auditActorsReplySchema = z.object({ actors: z.array(z.string()) });

/** The entity of an entry about a row of an old main. Its `entity_id` is the table and the key: `invoices 23`. */
export const LOST_ROW = 'lost_row';

const ENTITY_OF_TABLE: ReadonlyMap<string, string> = new Map([
  ['subscribers', 'subscriber'],
  ['services', 'service'],
  ['bandwidth_rules', 'bandwidth_rule'],
  ['nas_devices', 'nas'],
  ['users', 'user'],
  ['invoices', 'invoice'],
  ['reseller_transactions', 'transaction'],
  ['api_tokens', 'api_token'],
  ['notification_targets', 'notification_target'],
]);

/** Returns the table under which rows of an old main name this entity. */
export function tableOfEntity(entity: string): string | undefined {
  return entity === 'reseller' ? 'users' : [...ENTITY_OF_TABLE].find(([, each]) => each === entity)?.[0];
}

export type AuditedRecord = Pick<AuditEntry, 'entity' | 'entity_id'>;

/** Returns the record that an entry is about. For a row of an old main, that is the subscriber or invoice itself. */
export function recordOfEntry({ entity, entity_id: id }: AuditedRecord): AuditedRecord {
  const [table = '', ...key] = id.split(' ');
  const own = entity === LOST_ROW ? ENTITY_OF_TABLE.get(table) : undefined;
  return own === undefined ? { entity, entity_id: id } : { entity: own, entity_id: key.join(' ') };
}
