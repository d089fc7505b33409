/** `proxpanel-cluster tls`: switches TLS between the servers on or off, or says what it is. */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Fault } from '@proxpanel/contracts/fault';
import type { Sentence } from '@proxpanel/contracts/primitives';
import type { OpenPanel } from './panel.ts';
import type { Terminal } from '../terminal.ts';

/** Each server connects to main anew, which takes some seconds. A server that is away may take days. */
const WAIT_MS = 60_000;
const PAUSE_MS = 500;

const sentences = {
  off: 'TLS between the servers is off: every row that main writes crosses the network in clear.',
  starting: 'TLS between the servers is being switched on.',
  on: 'TLS between the servers is on.',
  ending: 'TLS between the servers is being switched off.',
} as const;

/**
 * Waits up to a minute until all servers have followed. If one has not, says which; the change then goes on by itself. Throws
 * NOT_CONFIGURED if this server is in no cluster, and the refusals of the panel.
 */
export async function runTls(panel: OpenPanel, terminal: Terminal, wanted: 'on' | 'off' | undefined): Promise<void> {
  let status = await panel.api.call('clusterStatus');
  if (wanted !== undefined && settingOf(status) !== wanted) {
    panel.act();
    await panel.api.call('changeSettings', { body: { tls: wanted } });
    const isDone = async (): Promise<boolean> => {
      status = await panel.api.call('clusterStatus');
      return settingOf(status) === wanted;
    };
    await panel.pollUntil(isDone, { limitMs: WAIT_MS, pauseMs: PAUSE_MS });
  }
  const waiting = status.notices.find(({ code }) => code === 'tls_waiting');
  terminal.say(waiting?.sentence ?? describeTls(settingOf(status), status.cluster?.tls_off_reason));
}

export function describeTls(tls: keyof typeof sentences, offReason: Sentence | undefined): string {
  return offReason === undefined ? sentences[tls] : `${sentences[tls]}\n${offReason.sentence}`;
}

function settingOf({ cluster }: ClusterStatus): keyof typeof sentences {
  if (cluster === null) throw new Fault('NOT_CONFIGURED', 'This server belongs to no cluster.');
  return cluster.settings.tls;
}
