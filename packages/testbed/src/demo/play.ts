/** The interactive part of the demo: a writer, and keys that kill main, bring it back and switch over. */
import type { Testbed } from '../testbed.ts';
import { bringBack, killMain, switchOver, waitUntilProtected, type Demo } from './controls.ts';
import { readKeys } from './keys.ts';
import { SUBSCRIBERS } from './sample-data.ts';
import { FAILOVER_AFTER_S, HEARTBEAT_S, PLACES } from './servers.ts';
import { Writer } from './writer.ts';

const ACTIONS: Readonly<Record<string, (demo: Demo) => Promise<void>>> = { k: killMain, b: bringBack, s: switchOver };

const HELP = `
The panel has ${SUBSCRIBERS} sample subscribers, and a writer keeps saving their usage.
Short timers: a heartbeat every ${HEARTBEAT_S} s (default 30 s), failover after ${FAILOVER_AFTER_S} s of silence (default 2 min).
There is no arbiter, and replication is asynchronous: a failover can lose the last acknowledged writes.

Keys:  k  kill main    b  bring it back    s  switch over    q  quit
`;

interface PlayOptions extends Pick<Demo, 'say' | 'signal'> {
  /** Must abort `signal`. */
  quit: () => void;
}

/** Runs until the signal aborts. */
export async function playDemo(testbed: Testbed, { say, signal, quit }: PlayOptions): Promise<void> {
  const nodes = await Promise.all(
    Object.entries(PLACES).map(async ([name, place]) => {
      const server = testbed.server(name);
      return { place, server, postgres: server.postgres, panel: await server.panel().signIn() };
    }),
  );
  const writer = new Writer(nodes, ({ server, gapMs, lost, acknowledged }) => {
    const gap = `Write gap: ${(gapMs / 1_000).toFixed(2)} s.`;
    say(`${server.place} takes writes. ${gap} Acknowledged rows lost: ${lost} of ${acknowledged}.`);
  });
  await Promise.all([writer.run(signal), obeyKeys({ nodes, main: () => writer.server, say, signal }, quit)]);
}

async function obeyKeys(demo: Demo, quit: () => void): Promise<void> {
  for (const secondary of demo.nodes.slice(1)) await waitUntilProtected(demo, secondary);
  demo.say(HELP);
  for await (const key of readKeys(quit, demo.signal)) {
    if (demo.signal.aborted) return;
    await ACTIONS[key]?.(demo).catch((error: unknown) => {
      if (!demo.signal.aborted) demo.say(error instanceof Error ? error.message : String(error));
    });
  }
}
