/** The wait for "Protected". */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Member } from '@proxpanel/testbed/ha/package-cluster';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { readStatus, readStatusOn, summarise } from './panel-status.ts';

type Both<Server> = readonly [Server, Server];
type Page = PanelClient | { readonly panel: PanelClient };

interface Options<Server> {
  /** Default: from the server's panel. */
  read?: (server: Server) => Promise<ClusterStatus>;
  /** The kind of protection. Default: any. */
  code?: 'protected' | 'protected_arbiter' | 'protected_sync';
  /** The headline may be a warning, as long as the secondary would take over. */
  despiteWarnings?: boolean;
  /** What else must be true of each status. */
  also?: (status: ClusterStatus) => boolean;
  /** The default allows for a machine that boots. */
  deadlineMs?: number;
}

/** Waits until one server takes writes, and both say that the other would take over. Returns main, then the secondary. */
export function waitUntilProtected<Server extends Page>(
  both: Both<Server>,
  options?: Options<Server>,
): Promise<[Server, Server]>;
export function waitUntilProtected<Server>(
  both: Both<Server>,
  options: Options<Server> & { read: object },
): Promise<[Server, Server]>;
export async function waitUntilProtected(
  [one, other]: Both<Page>,
  { read = readPage, code, despiteWarnings = false, also = () => true, deadlineMs = 240_000 }: Options<Page> = {},
): Promise<[Page, Page]> {
  const isMain = ({ server, writes }: ClusterStatus): boolean => server.effective_role === 'main' && writes.allowed;
  const isProtected = (status: ClusterStatus): boolean =>
    (despiteWarnings || status.verdict.level === 'protected') &&
    (status.conditions ?? []).some((each) => (code ? each.code === code : each.code.startsWith('protected'))) &&
    also(status);
  const [first] = await waitFor(() => Promise.all([read(one), read(other)]), {
    describe: 'one main, and protection',
    until: (both) => both.filter(isMain).length === 1 && both.every(isProtected),
    summarise: (both) => both.map(summarise),
    intervalMs: 500,
    deadlineMs,
  });
  return isMain(first) ? [one, other] : [other, one];
}

const readPage = (page: Page): Promise<ClusterStatus> => readStatus(page instanceof PanelClient ? page : page.panel);

/** For booted machines with an arbiter and one fault after the other. A failover would block the next one for an hour. */
export const ACKNOWLEDGING: Options<Member> = {
  despiteWarnings: true,
  deadlineMs: 180_000,
  async read({ machine, panel }) {
    const status = await readStatusOn(machine);
    if (status.server.effective_role !== 'main' && status.failover?.blockers.some(({ code }) => code === 'flapping')) {
      await panel.signIn();
      await panel.expectOk(panel.post('/api/cluster/failover/acknowledge', {}));
    }
    return status;
  },
};
