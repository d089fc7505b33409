/** Decides whether this server makes its backup now (docs/backup.md#on-a-secondary). */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { OpenPanel } from './panel.ts';

/** Longer than a failover takes by default. */
const WAIT_MS = 180_000;
/** A member's new version is known after the next probe, by default within 30 s. */
const WAIT_FOR_VERSION_MS = 45_000;
const PAUSE_MS = 1_000;
// The limits of the verdict's "far behind" and of a switchover. This layer may not import them, so the test compares them.
const MAX_LAG_SECONDS = 30;
const MAX_LAG_BYTES = 64 * 2 ** 20;

export type BackupTurn =
  | { readonly as: 'main' | 'secondary' }
  | { readonly as: 'nobody'; readonly why: string; readonly waitMs: number };

type Known = Pick<ClusterStatus, 'server' | 'database' | 'nodes' | 'operation' | 'divergence' | 'join'>;

export function findBackupTurn({ server, database, nodes, operation, divergence, join }: Known): BackupTurn {
  const later = (why: string, waitMs = WAIT_MS): BackupTurn => ({ as: 'nobody', why, waitMs });
  const notToday = (why: string): BackupTurn => later(why, 0);
  if (operation?.state === 'running') return later('the roles are changing');
  if (database.state === 'writable') return { as: 'main' };
  if (divergence !== null) return notToday('this server has diverged from main');
  if (join?.finished === false) return notToday("this server is still getting its copy of main's database");
  const self = nodes.find(({ is_self: isSelf }) => isSelf);
  // Its backup then fails, and says so.
  if (database.state === 'down' && self?.is_main !== false) return { as: 'main' };
  if (self === undefined || self.is_main || self.status !== 'online')
    return later('this server does not follow a main');
  // Main's migrations would end the dump, and the other version might not read the file.
  if (nodes.some(({ status, version }) => status !== 'removed' && version !== server.version))
    return later('the servers have different versions', WAIT_FOR_VERSION_MS);
  const { replication_lag_bytes: bytes, replication_lag_seconds: seconds } = self;
  if (bytes === null || bytes > MAX_LAG_BYTES || (seconds ?? 0) > MAX_LAG_SECONDS)
    return later('this server is far behind main');
  return { as: 'secondary' };
}

/** Waits for a start or a role change to end. `onWait` is called once, if there is something to wait for. */
export async function awaitBackupTurn(panel: OpenPanel, onWait: (why: string) => void): Promise<BackupTurn> {
  const look = async (): Promise<BackupTurn> => findBackupTurn(await panel.api.call('clusterStatus'));
  let turn = await look();
  if (turn.as !== 'nobody' || turn.waitMs === 0) return turn;
  // This process would hold the panel's lock while it waits.
  if (!panel.runs) return { ...turn, why: 'the panel is stopped' };
  onWait(turn.why);
  const sinceMs = panel.clock.steadyMs();
  const hasPassed = async (): Promise<boolean> => {
    turn = await look();
    return turn.as !== 'nobody' || panel.clock.steadyMs() - sinceMs >= turn.waitMs;
  };
  await panel.pollUntil(hasPassed, { limitMs: WAIT_MS, pauseMs: PAUSE_MS });
  return turn;
}
