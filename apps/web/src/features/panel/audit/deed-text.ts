/** Says in words what somebody has done. */
import { t } from '@lingui/core/macro';
import type { AuditEntry } from '@proxpanel/contracts/panel/records';
import { dateTimeText, wordText } from '../../../ui/format.ts';

const actions = (): Readonly<Record<string, string>> => ({
  create: t`Create`,
  change: t`Change`,
  remove: t`Remove`,
  undelete: t`Undelete`,
  import: t`Import`,
  upload: t`Upload`,
  test: t`Test`,
  disconnect: t`Disconnect`,
  send: t`Send`,
  discard: t`Discard`,
  give_up: t`Give up`,
  match: t`Match`,
  resolve: t`Resolve`,
  skip: t`Skip`,
});

const things = (): Readonly<Record<string, string>> => ({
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

/** Returns who did it. The server itself is named if no person was signed in: for the first user, and on the command line. */
export function actorText(actor: string): string {
  return actor === 'this server' ? t`this server` : actor;
}

/** Returns for example "Change subscriber". A newer server may know more actions: they are shown as it names them. */
export function deedText({ action, entity }: Pick<AuditEntry, 'action' | 'entity'>): string {
  const deed = actions()[action] ?? wordText(action);
  return `${deed} ${things()[entity] ?? entity.replaceAll('_', ' ')}`;
}

/** Separates a row of an old main from who made its last change there. `origin` is null for any other entry. */
export function splitOrigin({ entity, changes: all }: Pick<AuditEntry, 'entity' | 'changes'>): {
  origin: string | null;
  changes: AuditEntry['changes'];
} {
  const { done_by: by, done_at: at, done_on: server, ...changes } = all;
  if (entity !== 'lost_row' || typeof server !== 'string') return { origin: null, changes: all };
  const time = typeof at === 'string' ? dateTimeText(at) : '';
  if (typeof by === 'string')
    return { origin: t`Originally by ${{ actor: actorText(by) }}, ${time}, on ${server}`, changes };
  return { origin: typeof at === 'string' ? t`Originally ${time}, on ${server}` : t`Originally on ${server}`, changes };
}

/** Returns the name of the record, if the entry has it, and otherwise its id. */
export function subjectText({ entity_id: id, changes }: Pick<AuditEntry, 'entity_id' | 'changes'>): string {
  const names = [changes['username'] ?? changes['name'] ?? changes['number']].flat();
  return names.findLast((name) => typeof name === 'string') ?? id;
}
