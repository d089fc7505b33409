/** `proxpanel-cluster hold`: suspends automatic failover for a while, or ends the hold. */
import { Fault } from '@proxpanel/contracts/fault';
import { endHoldAfterRestart, holdBeforeRestart } from './hold-for-restart.ts';
import type { OpenPanel } from './panel.ts';
import type { Terminal } from '../terminal.ts';

export interface HoldOptions {
  readonly for?: string;
  readonly reason?: string;
  readonly end?: boolean;
  readonly beforeRestart?: boolean;
  readonly afterRestart?: boolean;
}

/**
 * Sets or ends the hold. Faults: INVALID_REQUEST when the time is missing, and the fault of a panel that
 * refuses.
 */
export async function runHold(panel: OpenPanel, terminal: Terminal, options: HoldOptions): Promise<void> {
  if (options.beforeRestart === true || options.afterRestart === true) {
    if (Object.keys(options).length > 1) {
      throw new Fault('INVALID_REQUEST', '--before-restart and --after-restart take no other option.');
    }
    await (options.beforeRestart === true ? holdBeforeRestart : endHoldAfterRestart)(panel, terminal);
    return;
  }
  if (options.end === true) {
    const { hold } = await panel.api.call('endHold');
    terminal.say(
      hold === null ? 'There was no pause.' : 'The pause has ended. The setting for automatic failover applies again.',
    );
    return;
  }
  const { reason = '' } = options;
  if (options.for === undefined) {
    throw new Fault('INVALID_REQUEST', 'Say for how long: hold --for 2h; or hold --end.');
  }
  const until = new Date(panel.clock.nowMs() + durationMs(options.for)).toISOString();
  const { hold } = await panel.api.call('hold', { body: { until, reason } });
  terminal.say(`No server fails over by itself until ${hold?.until ?? until}.`);
}

const unitMs = { s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 } as const;

/** Returns the milliseconds of a text like `2h`, `1h30m`, `90s` or `3d`. Throws INVALID_REQUEST for any other text. */
export function durationMs(text: string): number {
  const parts = [...text.matchAll(/(\d{1,6})([smhd])/g)];
  if (parts.length === 0 || parts.map(([part]) => part).join('') !== text) {
    throw new Fault('INVALID_REQUEST', `"${text}" is no length of time; write 30m, 2h, 1h30m or 1d.`);
  }
  return parts.reduce((sum, [, count, unit]) => sum + Number(count) * unitMs[unit as keyof typeof unitMs], 0);
}
