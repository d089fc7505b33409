/**
 * Writes events to the database. If the database takes no writes, writes them to the journal in node.json, with their true
 * time (docs/architecture.md#events).
 */
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { EventType, Severity } from '@proxpanel/contracts/roles';
import { Fault } from '@proxpanel/contracts/fault';
import { withoutCommand, type Phrase } from '@proxpanel/contracts/messages/say';
import type { NodeFile } from '../ports/node-file.ts';
import type { Ports } from '../ports/ports.ts';
import { RENAMED_IN_JOURNAL, toJournalEvent } from '../ports/shared/journal-event.ts';

/**
 * Maximum number of events in the journal. If there are more, the oldest are dropped, so that node.json stays small. 500
 * events are enough for months with a bad connection.
 */
const JOURNAL_LIMIT = 500;

/**
 * Events of these types are never in a journal. Older versions of the panel do not know the types: they would read neither
 * node.json nor a heartbeat with such an event (docs/decisions.md#one-form-of-nodejson).
 */
export const ONLY_IN_DATABASE: ReadonlySet<EventType> = new Set([
  'checklist_changed',
  'rehearsed',
  ...RENAMED_IN_JOURNAL,
  'backup_done',
  'nightly_backup',
  'secondary_backup',
  'node_renamed',
  'main_went_on_alone',
  'main_no_longer_alone',
  'sales_stopped',
  'sales_resumed',
]);

export interface EventInput {
  readonly type: EventType;
  readonly message: Phrase;
  readonly actor: string;
  readonly nodeId?: number | null;
  readonly severity?: Severity;
  readonly rule?: number | null;
  readonly details?: Record<string, unknown>;
}

export function makeEvent({ clock, random }: Pick<Ports, 'clock' | 'random'>, input: EventInput): ClusterEvent {
  // An event says what happened. A command in it would soon be out of date. The verdict shows it as long as it helps.
  const { sentence, said } = withoutCommand(input.message).rest;
  return {
    id: random.uuid(),
    at: new Date(clock.nowMs()).toISOString(),
    type: input.type,
    node_id: input.nodeId ?? null,
    actor: input.actor,
    severity: input.severity ?? 'info',
    message: sentence,
    rule: input.rule ?? null,
    // Older panels keep `details` as they are, and drop fields of an event that they do not know.
    details: said === undefined ? (input.details ?? {}) : { ...input.details, said },
  };
}

type EventPorts = Pick<Ports, 'log' | 'clock' | 'random' | 'nodeFile' | 'rows' | 'database'>;

/**
 * Records an event in the database, or in the journal if the database cannot take it. If the disk cannot be written either,
 * the event is kept in memory: no step may fail because its event cannot be stored. An event that only the database may have
 * is then only in the log.
 */
export async function recordEvent(ports: EventPorts, input: EventInput): Promise<ClusterEvent> {
  const event = makeEvent(ports, input);
  const level = event.severity === 'info' ? 'info' : 'warn';
  ports.log[level]({ event: event.type, node_id: event.node_id, actor: event.actor }, event.message);
  if (ports.database.view().state === 'writable') {
    try {
      await ports.rows.appendEvents([event]);
      return event;
    } catch (error) {
      if (!(error instanceof Fault)) throw error;
      ports.log.warn({ code: error.code }, 'writing an event to the database failed');
    }
  }
  const entry = toJournalEvent(event);
  if (ONLY_IN_DATABASE.has(entry.type)) return event;
  await ports.nodeFile.updateOrRemember((file) => ({
    ...file,
    journal: [...file.journal, entry].slice(-JOURNAL_LIMIT),
  }));
  return event;
}

/**
 * Copies the journal into the database. May be repeated: each event has its own id, and the database stores it only once.
 */
export async function flushJournal(ports: EventPorts): Promise<void> {
  const { journal } = ports.nodeFile.get();
  if (journal.length === 0 || ports.database.view().state !== 'writable') return;
  await ports.rows.appendEvents(journal);
  const written = new Set(journal.map((event) => event.id));
  await ports.nodeFile.update((file) => withoutEvents(file, written));
}

/** Removes these events from the journal: the database has them already. */
export function withoutEvents(file: NodeFile, ids: ReadonlySet<string>): NodeFile {
  return { ...file, journal: file.journal.filter((event) => !ids.has(event.id)) };
}
