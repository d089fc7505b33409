/** Encodes and decodes the keys of one cluster in the arbiter, and their values. */
import { z } from 'zod';
import { lsnSchema } from '@proxpanel/contracts/primitives';
import { databaseStateSchema } from '@proxpanel/contracts/roles';
import { formatLsn, parseLsn } from '@proxpanel/failover/replication/lsn';
import type { ArbiterView, DurabilityRecord, EndRecord, LeaseView } from '@proxpanel/cluster/ports/arbiter-ports';
import { Fault } from '@proxpanel/contracts/fault';
import { parseJson } from '@proxpanel/cluster/ports/shared/parse-json';
import type { KeyValue } from './etcd-replies.ts';

/** Raise it only if older panels would misread a record: they ignore unknown fields. A record without a version has 1. */
const FORMAT_VERSION = 1;
const newerRecord = z.object({ format_version: z.number().gt(FORMAT_VERSION) });

const whole = z.int().nonnegative();

/**
 * `granted_ttl_ms` exists only if this lease is longer than the cluster's usual lease. Main takes such a lease for a planned
 * restart.
 */
const mainValue = z.object({
  node_id: whole,
  term: whole,
  lease_ttl_ms: z.int().positive(),
  granted_ttl_ms: z.int().positive().optional(),
});
export type MainValue = z.infer<typeof mainValue>;

const durabilityValue = z.object({
  state: z.enum(['sync', 'async']),
  node_ids: z.array(whole),
  since: z.string(),
});

const lsn = lsnSchema.transform((text) => parseLsn(text));

const endValue = z.object({
  node_id: whole,
  timeline: z.int().nullable(),
  lsn: lsn.nullable(),
  lsn_age_ms: z.number().nonnegative(),
  database_state: databaseStateSchema,
  renewal: z.number(),
  acknowledged: z.record(z.string().regex(/^\d+$/), lsn),
});

const termValue = z.string().regex(/^\d{1,15}$/);

const prefixOf = (clusterId: string) => `/proxpanel/${clusterId}/`;

/** Returns the keys in base64, as etcd's JSON API expects them. */
export const keysOf = (clusterId: string) => {
  const prefix = prefixOf(clusterId);
  return {
    main: base64(`${prefix}main`),
    term: base64(`${prefix}term`),
    durability: base64(`${prefix}durability`),
    end: base64(`${prefix}lsn`),
    member: (nodeId: number) => base64(`${prefix}members/${String(nodeId)}`),
    /** The range that contains all keys above. It ends before `0`, the character that follows the slash in ASCII. */
    everything: { key: base64(prefix), range_end: base64(`${prefix.slice(0, -1)}0`) },
  };
};

const encodeRecord = (value: object): string => base64(JSON.stringify({ format_version: FORMAT_VERSION, ...value }));

export const encodeMain = (value: MainValue) => encodeRecord(value);
export const encodeTerm = (term: number) => base64(String(term));
export const encodeDurability = ({ state, nodeIds, since }: DurabilityRecord) =>
  encodeRecord({ state, node_ids: nodeIds, since });

export const encodeEnd = (record: EndRecord) => {
  const { nodeId, timeline, lsn: end, lsnAgeMs, databaseState, renewal, acknowledged } = record;
  const value: z.input<typeof endValue> = {
    node_id: nodeId,
    timeline,
    lsn: end === null ? null : formatLsn(end),
    lsn_age_ms: lsnAgeMs,
    database_state: databaseState,
    renewal,
    acknowledged: Object.fromEntries(acknowledged.map((each) => [String(each.nodeId), formatLsn(each.lsn)])),
  };
  return encodeRecord(value);
};

/** The contents of the keys, and the revision at which the key `main` last changed. */
export interface KeysView extends Omit<ArbiterView, 'arbiterId' | 'revision'> {
  /** 0: there is no key `main`. */
  readonly mainModRevision: number;
}

/**
 * Decodes the keys.
 *
 * @throws Fault ARBITER_AWAY when a value has an unknown form or a newer version: no server may decide anything from it.
 */
export function readKeys(clusterId: string, kvs: readonly KeyValue[]): KeysView {
  kvs.forEach(refuseNewerRecord);
  const prefix = prefixOf(clusterId);
  const find = (name: string) => kvs.find(({ key }) => key === `${prefix}${name}`);
  const main = find('main');
  const term = find('term');
  const durability = find('durability');
  const members = kvs.filter(({ key }) => key.startsWith(`${prefix}members/`));
  return {
    main: main === undefined ? null : leaseView(main),
    mainModRevision: main?.mod_revision ?? 0,
    term: term === undefined ? null : Number(parse(term, termValue, term.value)),
    memberNodeIds: members
      .map((member) => Number(parse(member, termValue, member.key.slice(`${prefix}members/`.length))))
      .sort((one, other) => one - other),
    durability: {
      record: durability === undefined ? null : durabilityRecord(durability),
      modRevision: durability?.mod_revision ?? 0,
    },
    end: endRecord(find('lsn')),
  };
}

function refuseNewerRecord({ key, value }: KeyValue): void {
  const { data } = newerRecord.safeParse(parseJson(value));
  if (data === undefined) return;
  throw new Fault(
    'ARBITER_AWAY',
    `A newer panel wrote the arbiter's key ${JSON.stringify(key)} (format ${String(data.format_version)}; this panel reads ` +
      `up to ${String(FORMAT_VERSION)}). Update this server, and leave the key as it is.`,
  );
}

function leaseView(kv: KeyValue): LeaseView {
  const value = parse(kv, mainValue, parseJson(kv.value));
  return {
    nodeId: value.node_id,
    term: value.term,
    ttlMs: value.lease_ttl_ms,
    grantedTtlMs: value.granted_ttl_ms ?? value.lease_ttl_ms,
    leaseId: kv.lease,
  };
}

function durabilityRecord(kv: KeyValue): DurabilityRecord {
  const { state, node_ids, since } = parse(kv, durabilityValue, parseJson(kv.value));
  return { state, nodeIds: node_ids, since };
}

/**
 * Returns null for a record that cannot be read. For the other keys, this would be a fault. But main's lease does not depend
 * on this record.
 */
function endRecord(kv: KeyValue | undefined): EndRecord | null {
  const result = endValue.safeParse(kv === undefined ? undefined : parseJson(kv.value));
  if (!result.success) return null;
  const { data } = result;
  return {
    nodeId: data.node_id,
    timeline: data.timeline,
    lsn: data.lsn,
    lsnAgeMs: data.lsn_age_ms,
    databaseState: data.database_state,
    renewal: data.renewal,
    acknowledged: Object.entries(data.acknowledged).map(([nodeId, flushed]) => ({
      nodeId: Number(nodeId),
      lsn: flushed,
    })),
  };
}

function parse<T>(kv: KeyValue, schema: z.ZodType<T>, value: unknown): T {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  const sentence = `The arbiter's key ${JSON.stringify(kv.key)} holds what no server of this cluster wrote.`;
  // Only for the list of members, which main writes again. Without the lease or the term, two servers could write for a moment.
  // The command is pasted into a shell, and a foreign client may have chosen the name of the key.
  const remedy = /^[\w/-]+\/members\/[\w.-]+$/.test(kv.key) ? ` Remove it: etcdctl del ${kv.key}` : '';
  throw new Fault('ARBITER_AWAY', `${sentence}${remedy}`, { cause: result.error });
}

function base64(text: string): string {
  return Buffer.from(text).toString('base64');
}
