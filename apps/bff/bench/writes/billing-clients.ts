/** Clients that record payments, which no constraint keeps from being stored twice. They never repeat a request. */
import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import type { HaCluster } from '@proxpanel/testbed/ha/ha-cluster';
import type { PanelClient } from '@proxpanel/testbed/panel-client';

const PATH = '/api/reseller-transactions';
const PAUSE_MS = 200;

export interface Tally {
  /** The notes of the acknowledged payments. */
  readonly notes: string[];
  readonly waitsMs: number[];
  readonly errors: string[];
  staleReads: number;
}

/**
 * Every second client sends keys. Returns the function that stops them.
 *
 * @param target `own`: each client keeps to one address. `main`: it asks who is main before each write, like an ideal load balancer.
 */
export function startClients(
  cluster: HaCluster,
  resellerId: number,
  perServer: number,
  target: 'own' | 'main',
): () => Promise<Tally> {
  const tally: Tally = { notes: [], waitsMs: [], errors: [], staleReads: 0 };
  const stop = new AbortController();
  const pay = async (panel: PanelClient, hasKey: boolean): Promise<void> => {
    const note = randomUUID();
    const headers = hasKey ? { 'idempotency-key': note } : {};
    const beganMs = performance.now();
    const written = await panel.post<{ id: number }>(
      PATH,
      { reseller_id: resellerId, amount_minor: 1, note },
      { headers },
    );
    tally.waitsMs.push(performance.now() - beganMs);
    if (written.status !== 201) throw new Error(`write: ${String(written.status)} ${JSON.stringify(written.body)}`);
    tally.notes.push(note);
    if (!(await isListed(panel, written.body.id))) tally.staleReads += 1;
  };
  const running = cluster.nodes.flatMap(({ panel }) =>
    Array.from({ length: perServer }, async (_, index) => {
      while (!stop.signal.aborted) {
        await delay(2 * PAUSE_MS * Math.random());
        const chosen = target === 'own' ? Promise.resolve(panel) : findMain(cluster);
        await chosen
          .then((server) => pay(server, index % 2 === 0))
          .catch((error: unknown) => tally.errors.push(String(error)));
      }
    }),
  );
  return async () => {
    stop.abort();
    await Promise.all(running);
    return tally;
  };
}

async function findMain({ nodes }: HaCluster): Promise<PanelClient> {
  for (const { panel } of nodes) if ((await panel.get('/primary')).status === 200) return panel;
  throw new Error('write: no server is main');
}

/** The list is newest first, so others' payments can push this one to a later page. */
async function isListed(panel: PanelClient, id: number, query = ''): Promise<boolean> {
  const { status, body } = await panel.get<{ rows: { id: number }[]; next: string | null }>(PATH + query);
  if (status !== 200) throw new Error(`read: ${String(status)} ${JSON.stringify(body)}`);
  const found = body.rows.find((row) => row.id <= id);
  if (found !== undefined || body.next === null) return found?.id === id;
  return isListed(panel, id, `?cursor=${encodeURIComponent(body.next)}`);
}
