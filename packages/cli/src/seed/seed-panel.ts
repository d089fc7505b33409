/** Fills a panel with made-up services, resellers and subscribers, to try it at the size of a large provider. */
import { randomBytes } from 'node:crypto';
import { addHours } from 'date-fns';
import { Fault } from '@proxpanel/contracts/fault';
import { createBusinessCalendar } from '@proxpanel/adapters/postgres/panel-store/business-calendar';
import { hashPassword } from '@proxpanel/panel/accounts/password';
import type { ColumnSeal } from '@proxpanel/panel/seal-column';
import type { Connections } from '@proxpanel/adapters/postgres/connections/connection';
import { createSeedStore, type SeedIds, type StoredSeedRow } from './seed-store.ts';
import { SEED_RESELLERS, SEED_SERVICES, seedRow, type SeedRow } from './seed-rows.ts';

/** Each batch is one transaction. A run that is interrupted loses only its last batch. */
const BATCH_ROWS = 10_000;

export interface SeedDeps {
  readonly connections: Pick<Connections, 'panel' | 'cluster'>;
  readonly seal: ColumnSeal;
}

export interface SeedWish {
  readonly subscribers: number;
  readonly seed: number;
  readonly besideRealOnes: boolean;
  readonly actor: string;
  /** Called after each batch, with the number of subscribers that exist now. */
  readonly onProgress?: (rows: number) => void;
}

export interface Seeded {
  readonly before: number;
  readonly added: number;
  /** The password of the new resellers. The panel stores only its hash. null: no reseller is new. */
  readonly madePassword: string | null;
}

/**
 * Makes sure that the panel has the first N made-up subscribers of `seed`, and adds the missing ones. N is
 * `wish.subscribers`. To continue an interrupted run, repeat the call. Faults: BLOCKED when the panel has subscribers that
 * were not made up, READ_ONLY, DATABASE_DOWN.
 */
export async function seedPanel(deps: SeedDeps, wish: SeedWish): Promise<Seeded> {
  const store = createSeedStore(deps.connections);
  if (!wish.besideRealOnes && (await store.hasRealOnes())) {
    throw new Fault(
      'BLOCKED',
      'This panel has subscribers that were not made up. Say --beside-real-ones to put made-up ones beside them.',
    );
  }
  const made = await store.countMade(wish.seed, BATCH_ROWS);
  const batches = [...missingBatches(wish.subscribers, made)];
  const before = Math.min(
    wish.subscribers,
    [...made.values()].reduce((sum, count) => sum + count, 0),
  );
  if (batches.length === 0) return { before, added: 0, madePassword: null };
  const password = randomBytes(18).toString('base64url');
  const ids = await store.prepare({
    services: SEED_SERVICES,
    resellers: SEED_RESELLERS,
    actor: wish.actor,
    passwordHash: await hashPassword(password),
    audit: { seed: wish.seed, subscribers: [before, wish.subscribers] },
  });
  const { panel } = deps.connections;
  const today = new Date(await createBusinessCalendar(panel).startOfDay(panel.clock.nowMs()));
  let added = 0;
  for (const { from, to } of batches) {
    added += await store.add(storedRows(deps.seal, { seed: wish.seed, from, to, ids, today }));
    wish.onProgress?.(to);
  }
  await store.settle();
  return { before, added, madePassword: ids.newResellers ? password : null };
}

function* missingBatches(subscribers: number, made: ReadonlyMap<number, number>) {
  for (let from = 0; from < subscribers; from += BATCH_ROWS) {
    const to = Math.min(subscribers, from + BATCH_ROWS);
    if ((made.get(from / BATCH_ROWS) ?? 0) < to - from) yield { from, to };
  }
}

interface Batch {
  readonly seed: number;
  readonly from: number;
  readonly to: number;
  readonly ids: SeedIds;
  readonly today: Date;
}

function* storedRows(seal: ColumnSeal, { seed, from, to, ids, today }: Batch): Generator<StoredSeedRow> {
  const of = (list: readonly number[], place: number | null): number | null =>
    place === null ? null : (list[place] ?? null);
  for (let number = from; number < to; number += 1) {
    const row: SeedRow = seedRow(seed, number);
    yield {
      username: row.username,
      password_sealed: seal.available ? seal.seal(row.password).toString('hex') : null,
      service_id: of(ids.services, row.service),
      reseller_id: of(ids.resellers, row.reseller),
      expires_at: row.expiresInHours === null ? null : addHours(today, row.expiresInHours),
      is_active: row.isActive,
      open_sessions: row.isOnline ? 1 : 0,
      note: row.note,
    };
  }
}
