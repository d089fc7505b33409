/**
 * Lets a command that writes to the database wait for a secondary (docs/safety.md#confirmed-writes). The running panel knows
 * more: its lease, a switchover, and whether it is cut off. So the command looks itself only if the panel is stopped or hangs.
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
import { configuredRole, otherPeers } from '@proxpanel/cluster/state/membership';
import { BRIEF_WAIT_MS, outcomeUnknown } from '@proxpanel/contracts/api/copy-wait';
import { cutOffFault } from '@proxpanel/contracts/api/writes';
import { Fault, nullOnFault } from '@proxpanel/contracts/fault';
import type { AwaitCopy } from '@proxpanel/panel/import-ports';
import { actorOfHost } from './cli-environment.ts';
import { clock } from './clock.ts';
import type { PanelApi } from './cluster/panel.ts';
import { createPanelApi } from './panel-api.ts';

/** While the panel's wait lasts, it is asked this often whether it still runs. */
const PANEL_CHECK_MS = 1_000;
const ANSWER_LIMIT_MS = 3_000;

export interface CommandsCopyWait {
  /** Call it before the write. Fault: READ_ONLY for a sale on a main that is cut off. */
  requireSelling(): Promise<void>;
  readonly awaitCopy: AwaitCopy;
  /** Call it before you say that a write is saved. Fault: OUTCOME_UNKNOWN. */
  requireCopy(): Promise<void>;
  /** For a write whose secret is shown once. */
  awaitCopyBriefly(): Promise<void>;
  close(): Promise<void>;
}

export function openCopyWait(
  environment: Environment,
  nodeFile: NodeFilePort,
  pool: DatabasePool,
  isSale: boolean,
): CommandsCopyWait {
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
  const http =
    membership !== null && configuredRole(membership) === 'main' && otherPeers(membership).length > 0
      ? createPeerHttp(clock)
      : null;
  const { stateDir } = environment;
  const api = http && createPanelApi({ http, baseUrl: localApiUrl(environment), stateDir, actor: actorOfHost() });
  // Outlasts one wait, or each batch of an import would wait for the panel again.
  let isPanelHanging = false;
  const awaitCopy: AwaitCopy = async (slackBytes) => {
    if (api === null || !needsCopy(membership)) return true;
    const byPanel = askPanel(api, slackBytes, isSale).finally(() => (isPanelHanging = false));
    while (!isPanelHanging && !ending.signal.aborted) {
      const answer = await Promise.race([byPanel, clock.sleep(PANEL_CHECK_MS, ending.signal)]);
      if (typeof answer === 'boolean') return answer;
      if (answer === null) break;
      isPanelHanging = (await api.call('health', { timeoutMs: ANSWER_LIMIT_MS }).catch(nullOnFault)) === null;
    }
    const byItself = waitForCopy(waits, surroundings, slackBytes);
    return (await Promise.race([byPanel, byItself])) ?? byItself;
  };
  return {
    async requireSelling() {
      if (api === null || !isSale) return;
      const status = await api.call('clusterStatus', { timeoutMs: ANSWER_LIMIT_MS }).catch(nullOnFault);
      if (status?.writes.is_cut_off === true) throw cutOffFault();
    },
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

/** Resolves with null if the panel gives no answer to this question. */
async function askPanel(api: PanelApi, slackBytes: number, isSale: boolean): Promise<boolean | null> {
  try {
    await api.call('awaitCopy', { body: { slack_bytes: slackBytes, is_sale: isSale } });
    return true;
  } catch (error) {
    return error instanceof Fault && error.code === 'OUTCOME_UNKNOWN' ? false : nullOnFault(error);
  }
}
