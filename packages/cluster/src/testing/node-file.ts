/** Parts for the tests of all folders: a node.json in memory, a membership to put into it, and a log that prints nothing. */
import { randomBytes, randomUUID } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { newSecrets } from '../ports/cluster-secrets.ts';
import type { WrittenNodeFile } from '../ports/file-form.ts';
import { nodeFileSchema, type JoinScript, type Membership } from '../ports/node-file.ts';
import type { LogPort, NodeFilePort } from '../ports/ports.ts';
import { firstFile, freeze, shareNodeFile } from '../ports/shared-node-file.ts';
import { initialChangeState } from '../state/membership.ts';

export interface RecordedLine {
  readonly level: 'info' | 'warn' | 'error';
  readonly fields: object;
  readonly sentence: string;
}

/** Returns a log that keeps its lines for the test. */
export function recordingLog(): LogPort & { readonly lines: RecordedLine[] } {
  const lines: RecordedLine[] = [];
  const at = (level: RecordedLine['level']) => (fields: object, sentence: string) => {
    lines.push({ level, fields, sentence });
  };
  return { lines, info: at('info'), warn: at('warn'), error: at('error') };
}

/** Returns the faults that the code has caught and written into this `recordingLog`. */
export function reasonsInLog({ log }: { readonly log: LogPort }): unknown[] {
  const { lines } = log as ReturnType<typeof recordingLog>;
  return lines.flatMap(({ fields }) => ('reason' in fields ? [fields.reason] : []));
}

export interface TemporaryDirectory extends AsyncDisposable {
  readonly path: string;
}

export async function temporaryDirectory(): Promise<TemporaryDirectory> {
  const path = await mkdtemp(join(tmpdir(), 'proxpanel-bff-'));
  return { path, [Symbol.asyncDispose]: () => rm(path, { recursive: true, force: true }) };
}

export interface TemporaryNodeFile extends AsyncDisposable {
  readonly file: NodeFilePort;
  /** Reads the file again, as a restarted panel would. */
  reopen(): Promise<NodeFilePort>;
}

/** Returns the panel's real node.json, but in memory instead of on a disk. */
export async function temporaryNodeFile(membership: Membership | null = null): Promise<TemporaryNodeFile> {
  let written = JSON.stringify(firstFile(randomUUID()));
  const write = async (next: WrittenNodeFile): Promise<void> => {
    written = JSON.stringify(next);
  };
  const reopen = async (): Promise<NodeFilePort> =>
    shareNodeFile({ log: recordingLog(), write }, freeze(nodeFileSchema.parse(JSON.parse(written))));
  const file = await reopen();
  if (membership !== null) await file.update((current) => ({ ...current, membership }));
  // Memory needs no clean-up. But a test disposes of all its parts in the same way.
  return { file, reopen, [Symbol.asyncDispose]: () => Promise.resolve() };
}

export function newSecret(): string {
  return randomBytes(32).toString('hex');
}

/** Returns the membership of node 1, main of a new cluster without other servers. */
export function membershipOf(changes: Partial<Membership> = {}): Membership {
  return {
    cluster_id: randomUUID(),
    node_id: 1,
    display_name: 'DC1 Primary',
    is_active: true,
    ...newSecrets(newSecret()),
    term: 1,
    main_node_id: 1,
    peers: [],
    slot_name: null,
    settings: defaultClusterSettings,
    replication: { user: 'replicator', password: 'of-replicator' },
    redis_replication: { user: 'proxpanel_replica', password: 'of-redis' },
    promotions: [],
    ...initialChangeState,
    ...changes,
  };
}

export function peerOf(nodeId: number, changes: Partial<Peer> = {}): Peer {
  return {
    node_id: nodeId,
    server_id: randomUUID(),
    display_name: `Node ${nodeId}`,
    role: nodeId === 1 ? 'main' : 'secondary',
    status: 'online',
    address: '127.0.0.1',
    api_url: 'http://127.0.0.1',
    postgres_port: 5432,
    redis_port: 6379,
    ...changes,
  };
}

/** Returns rejoin.sh, which nobody has started yet. */
export function rejoinScriptOf(changes: Partial<JoinScript> = {}): JoinScript {
  return {
    credential_expires_at: '2026-01-01T00:00:00.000Z',
    credential_sha256: null,
    phase_token_sha256: '',
    database_bytes: 0,
    main_address: '127.0.0.1',
    script_path: '/scripts/rejoin.sh',
    finished: false,
    phases: [],
    ...changes,
  };
}
