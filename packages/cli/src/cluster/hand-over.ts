/** `proxpanel-cluster hand-over`: switches the hand-over at a shutdown on or off, or says what it is. */
import { Fault } from '@proxpanel/contracts/fault';
import type { Terminal } from '../terminal.ts';
import type { OpenPanel } from './panel.ts';

/** Throws NOT_CONFIGURED if this server is in no cluster, and the refusals of the panel. */
export async function runHandOver(
  { api }: OpenPanel,
  terminal: Terminal,
  wanted: 'on' | 'off' | undefined,
): Promise<void> {
  const { cluster } = await api.call('clusterStatus');
  if (cluster === null) throw new Fault('NOT_CONFIGURED', 'This server belongs to no cluster.');
  const { settings } =
    wanted === undefined
      ? cluster
      : await api.call('changeSettings', { body: { hand_over_on_shutdown: wanted === 'on' } });
  terminal.say(
    settings.hand_over_on_shutdown
      ? 'The hand-over is on: with the Debian package, main switches over before it shuts down.'
      : 'The hand-over is off: writes stop while main reboots.',
  );
}
