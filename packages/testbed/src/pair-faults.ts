/** Finds what keeps a pair from counting as settled. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { StatusView } from './ha/status-view.ts';
import type { PanelClient } from './panel-client.ts';
import type { TestServer } from './server.ts';

/** The fields of node.json that matter here. An older release may lack the optional ones. */
interface MembershipView {
  node_id: number;
  main_node_id: number;
  handover?: { state: string } | null;
  fence?: object | null;
  divergence?: { reason: string } | null;
  proved_line?: { timeline: number } | null;
}

/** Asks the panels last, because a status costs the most. Throws if a program does not answer. */
export async function findPairFaults(
  main: TestServer,
  secondary: TestServer,
  panelOf: (server: TestServer) => PanelClient,
): Promise<string[]> {
  if (await main.postgres.isInRecovery()) return ['both are in recovery'];
  if (!(await secondary.postgres.isInRecovery())) return ['both take writes'];
  const faults = await findReplicationFaults(main, secondary);
  if (faults.length > 0) return faults;
  const found = await Promise.all([
    findPanelFaults(panelOf(main), 'main'),
    findPanelFaults(panelOf(secondary), 'secondary'),
  ]);
  return found.flat();
}

async function findReplicationFaults(main: TestServer, secondary: TestServer): Promise<string[]> {
  const [mains, own] = await Promise.all([readMembership(main), readMembership(secondary)]);
  const faults = [...findFileFaults(main, mains, mains.node_id), ...findFileFaults(secondary, own, mains.node_id)];
  const [sender] = await main.postgres.query<{ file: string }>(
    `SELECT pg_walfile_name(pg_current_wal_lsn()) AS file FROM pg_stat_replication
     WHERE state = 'streaming' AND application_name = $1`,
    [`node_${String(own.node_id)}`],
  );
  if (sender === undefined) return [...faults, `${secondary.name} does not stream`];
  // A new timeline arrives before the row of its promotion. In between, the secondary refuses to become main.
  const timeline = Number.parseInt(sender.file.slice(0, 8), 16);
  if (own.proved_line !== undefined && own.proved_line?.timeline !== timeline)
    faults.push(`${secondary.name} has not compared timeline ${String(timeline)}`);
  return faults;
}

function findFileFaults({ name }: TestServer, membership: MembershipView, mainId: number): string[] {
  const { handover, fence, divergence } = membership;
  const faults: string[] = [];
  if (handover != null && handover.state !== 'discarded') faults.push(`${name}: ${handover.state}`);
  if (fence != null) faults.push(`${name} is fenced`);
  if (divergence != null) faults.push(`${name} has diverged: ${divergence.reason}`);
  if (membership.main_node_id !== mainId) faults.push(`${name} names another main`);
  return faults;
}

async function findPanelFaults(panel: PanelClient, role: 'main' | 'secondary'): Promise<string[]> {
  const { operation, writes, server, promote } = await panel.expectOk(panel.get<StatusView>('/api/cluster/status'));
  const faults: string[] = [];
  if (operation?.state === 'running') faults.push(`${operation.kind} runs`);
  if (writes.allowed !== (role === 'main')) faults.push(writes.sentence);
  if (server.effective_role !== role) faults.push(`its panel says ${server.effective_role}`);
  // Main's reasons quote its last probe of the secondary, which may be old.
  const reasons = role === 'secondary' ? (promote.reasons ?? []) : [];
  for (const { code, sentence } of reasons) if (['unproved', 'operation_running'].includes(code)) faults.push(sentence);
  return faults.map((fault) => `${role}: ${fault}`);
}

async function readMembership({ name, stateDirectory }: TestServer): Promise<MembershipView> {
  const text = await readFile(join(stateDirectory, 'node.json'), 'utf8');
  const { membership } = JSON.parse(text) as { membership: MembershipView | null };
  if (membership === null) throw new Error(`${name} belongs to no cluster`);
  return membership;
}
