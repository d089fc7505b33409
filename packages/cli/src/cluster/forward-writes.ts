/** `proxpanel-cluster forward-writes`: switches write forwarding on or off, or says what it is. */
import { Fault } from '@proxpanel/contracts/fault';
import { confirmYes, type Terminal } from '../terminal.ts';
import type { OpenPanel } from './panel.ts';
import { runTls } from './tls.ts';

export interface ForwardWritesOptions {
  readonly yes?: boolean;
}

/**
 * Asks before it switches on TLS, which forwarding needs. Throws NOT_CONFIGURED if this server is in no cluster, and the
 * refusals of the panel.
 */
export async function runForwardWrites(
  panel: OpenPanel,
  terminal: Terminal,
  wanted: 'on' | 'off' | undefined,
  { yes = false }: ForwardWritesOptions,
): Promise<void> {
  const { cluster } = await panel.api.call('clusterStatus');
  if (cluster === null) throw new Fault('NOT_CONFIGURED', 'This server belongs to no cluster.');
  let { settings } = cluster;
  if (wanted === 'on' && settings.tls !== 'on') {
    const isAgreed = yes || settings.tls === 'starting';
    await confirmYes(terminal, 'Writes are forwarded only encrypted. Switch on TLS between the servers?', isAgreed);
    await runTls(panel, terminal, 'on');
  }
  if (wanted !== undefined) {
    ({ settings } = await panel.api.call('changeSettings', { body: { forward_writes: wanted === 'on' } }));
  }
  if (!settings.forward_writes) terminal.say('Write forwarding is off: a secondary refuses writes.');
  else if (settings.tls !== 'starting') terminal.say('Write forwarding is on: every server accepts writes.');
  else terminal.say('Write forwarding begins when every server uses TLS.');
}
