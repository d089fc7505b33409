/** Compares the idempotency keys of a lost row with main's, and stores them with the row (docs/safety.md#duplicates). */
import { forkTimeOf, type RequestKey } from '@proxpanel/contracts/cluster/lost-rows';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import { referringColumns, withMainsKeys } from './mains-keys.ts';
import type { RowResult } from './record-row.ts';
import type { RowTask } from './row-task.ts';

/** How long a key lasts. After that, a client may use it for a new request. */
const LIFETIME_MS = 86_400_000;

export interface KeyMatch {
  /** `repeated`: main has committed each request that wrote the row. `suspected`: it has one of the keys in another way. */
  readonly verdict: 'none' | 'repeated' | 'suspected';
  /** The id that main has given to the row when the request that created it was repeated. */
  readonly mainsId: string | null;
  /** The ids of main's own keys. */
  readonly taken: ReadonlySet<string>;
  /** For each of the row's requests: whether main has committed it too, for the same row. */
  readonly repeats: readonly boolean[];
}

/** A key that came with an added row has kept its expiry. It stands for the same transaction, and not for a second one. */
export function isMainsOwn(mains: RequestKey, lost: RequestKey): boolean {
  return mains.id === lost.id && (mains.expires_at !== lost.expires_at || mains.fingerprint !== lost.fingerprint);
}

/** @throws Fault NOT_AVAILABLE if the row refers to a new row that is not on main yet. */
export async function matchKeys(task: RowTask): Promise<KeyMatch> {
  const { requests = [], act, old } = task.row;
  const ids = requests.flatMap((key) => key?.id ?? []);
  const stored = ids.length === 0 ? [] : await task.adding.lockKeys(ids);
  const mains = requests.map((lost) => stored.find((each) => lost !== null && isMainsOwn(each, lost)));
  const taken = new Set(mains.flatMap((key) => key?.id ?? []));
  if (taken.size === 0) return { verdict: 'none', mainsId: null, taken, repeats: [] };
  const isSameRequest = mains[0]?.fingerprint === requests[0]?.fingerprint && idIn(requests[0]) === old?.['id'];
  const mainsId = act === 'created' && isSameRequest ? idIn(mains[0]) : null;
  // A repeated change of a new row names its old id, which may be another row's on main.
  const isSameRow = (key: RequestKey | undefined): boolean =>
    act !== 'created' || (mainsId !== null && idIn(key) === mainsId);
  const repeats = requests.map((lost, index) => isRepeat(task, lost, mains[index]) && isSameRow(mains[index]));
  const isRepeated = repeats.every(Boolean) && (await hasSameParents(task, replyIn(mains.at(-1))));
  return { verdict: isRepeated ? 'repeated' : 'suspected', mainsId, taken, repeats };
}

/** A key from before the fork is on both servers, and the old main took it anew only once it had expired. So it never passes. */
function isRepeat({ list }: RowTask, lost: RequestKey | null, mains: RequestKey | undefined): boolean {
  if (lost === null || mains?.fingerprint !== lost.fingerprint) return false;
  const expiresMs = Date.parse(mains.expires_at);
  const sinceForkMs = expiresMs - LIFETIME_MS - Date.parse(forkTimeOf(list));
  return sinceForkMs <= LIFETIME_MS && Math.abs(expiresMs - Date.parse(lost.expires_at)) < LIFETIME_MS;
}

/** The same request names the same ids, but on main they may belong to other people. */
async function hasSameParents(task: RowTask, reply: Readonly<Record<string, unknown>>): Promise<boolean> {
  if (task.row.old === null) return true;
  const names = referringColumns(task.table).filter((name) => typeof reply[name] === 'number');
  const values = await withMainsKeys(task, task.row.old, names);
  return names.every((name) => values[name] === String(reply[name]));
}

/**
 * Stores the row's keys, so that a client which repeats its request later gets the reply, and writes no second row. A row that was
 * already there lacks the later changes, so their keys are left out.
 */
export async function storeKeys({ context, adding, table, row }: RowTask, { taken }: KeyMatch, result: RowResult) {
  const { requests = [] } = row;
  const applied = result.was_there === true ? requests.slice(0, Number(row.act === 'created')) : requests;
  const [old, onMain] = [row.old ?? {}, { ...result.written, ...result.new_key }];
  const moved = ['id', ...referringColumns(table)].filter((name) => onMain[name] != null && onMain[name] !== old[name]);
  for (const key of applied) {
    if (key === null || taken.has(key.id) || Date.parse(key.expires_at) <= context.clock.nowMs()) continue;
    const reply = replyIn(key);
    const names = idIn(key) === old['id'] ? moved.filter((name) => String(reply[name]) === old[name]) : [];
    const ids = Object.fromEntries(names.map((name) => [name, Number(onMain[name])]));
    const number = row.table === 'invoices' && ids['id'] !== undefined ? { number: invoiceNumberOf(ids['id']) } : {};
    await adding.storeKey(
      names.length === 0 ? key : { ...key, reply: JSON.stringify({ ...reply, ...ids, ...number }) },
    );
  }
}

function replyIn(key: RequestKey | null | undefined): Readonly<Record<string, unknown>> {
  return (JSON.parse(key?.reply ?? 'null') as Record<string, unknown> | null) ?? {};
}

/** The reply to a write is the written row. */
function idIn(key: RequestKey | null | undefined): string | null {
  const { id } = replyIn(key);
  return typeof id === 'number' ? String(id) : null;
}
