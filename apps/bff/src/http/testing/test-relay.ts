/** For tests: the ports of write forwarding, which is off by default. */
import { createClock, random } from '@proxpanel/adapters/host/clock';
import type { RelayDeps } from '../forwarding/writes/relay.ts';

export function relayDeps(changes: Partial<RelayDeps> = {}): RelayDeps {
  return {
    clock: createClock(),
    nowMs: Date.now,
    makeKey: () => random.uuid(),
    route: () => 'off',
    mainUrl: () => null,
    isSwitching: () => false,
    onRoleChange: () => () => undefined,
    send: () => Promise.reject(new Error('This test has no main.')),
    openCaller: async () => null,
    flushPosition: async () => null,
    replayPosition: async () => null,
    refresh: async () => undefined,
    ...changes,
  };
}
