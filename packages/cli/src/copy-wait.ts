/**
 * Lets a command that writes to the database wait for a secondary (docs/safety.md#confirmed-writes). The running panel knows
 * more: its lease, a switchover, and that it is alone already. But it may be stopped or hang, so the command also looks itself.
 */
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { localApiUrl } from '@proxpanel/adapters/environment/own-server';
import { createPeerHttp } from '@proxpanel/adapters/peer/peer-http';
import type { DatabasePool } from '@proxpanel/adapters/postgres/connections/pool';
import { readFlushPositions } from '@proxpanel/adapters/postgres/server/visible-position';
import { createCopyWaits } from '@proxpanel/cluster/copy-wait/context';
import { needsCopy } from '@proxpanel/cluster/copy-wait/copied-lsn';
import { waitForCopy, type Surroundings } from '@proxpanel/cluster/copy-wait/wait-for-copy';
import type { NodeFilePort } from '@proxpanel/cluster/ports/ports';
import { waitAtMost } from '@proxpanel/cluster/ports/shared/wait-at-most';
import { configuredRole } from '@proxpanel/cluster/state/membership';
import { BRIEF_WAIT_MS, outcomeUnknown } from '@proxpanel/contracts/api/copy-wait';
import { Fault } from '@proxpanel/contracts/fault';
import type { AwaitCopy } from '@proxpanel/panel/import-ports';
import { actorOfHost } from './cli-environment.ts';
import { clock } from './clock.ts';
import { createPanelApi } from './panel-api.ts';

export interface CommandsCopyWait {
  readonly awaitCopy: AwaitCopy;
  /** Call it before you say that a write is saved. Fault: OUTCOME_UNKNOWN. */
  requireCopy(): Promise<void>;
  /** For a write whose secret is shown once. */
  awaitCopyBriefly(): Promise<void>;
  close(): Promise<void>;
}

export function openCopyWait(environment: Environment, nodeFile: NodeFilePort, pool: DatabasePool): CommandsCopyWait {
  const { membership } = nodeFile.get();
  const ending = new AbortController();
  const waits = createCopyWaits();
  const surroundings: Surroundings = {
    clock,
    ending: ending.signal,
    membership: () => membership,
    read: async () => (await readFlushPositions(pool).catch(nullOnFault)) ?? 'stopped',
    roleAfter: (reading) => (reading === 'stopped' ? 'gone' : 'main'),
    // Only the panel renews the lease.
    mayAnswerAlone: () => environment.arbiter === null,
    withdraw: () => undefined,
  };
  // A server that has joined and waits for its clone writes only to its own database.
  const http = configuredRole(membership) === 'main' && needsCopy(membership) ? createPeerHttp(clock) : null;
  const awaitCopy: AwaitCopy = async (slackBytes) => {
    if (http === null) return true;
    const { stateDir } = environment;
    const api = createPanelApi({ http, baseUrl: localApiUrl(environment), stateDir, actor: actorOfHost() });
    const byPanel = api.call('awaitCopy', { body: { slack_bytes: slackBytes } }).then(() => true, nullOnFault);
    const byItself = waitForCopy(waits, surroundings, slackBytes);
    const first = await Promise.race([byPanel, byItself]);
    return first === true || (await (first === null ? byItself : byPanel)) === true;
  };
  return {
    awaitCopy,
    async requireCopy() {
      if (!(await awaitCopy(0))) throw outcomeUnknown();
    },
    awaitCopyBriefly: () => waitAtMost(clock, BRIEF_WAIT_MS, awaitCopy(0)),
    async close() {
      ending.abort();
      await http?.close();
    },
  };
}

function nullOnFault(error: unknown): null {
  if (error instanceof Fault) return null;
  throw error;
}
