/** Runs an example and writes down everything that was done in it, for people. The text is the same every time. */
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { describeWorld } from './invariants.ts';
import { runFaults } from './simulate.ts';
import type { Example } from './schedule/example.ts';
import type { Trace, WorldConfig } from './world/world.ts';

const WIDTH = 118;
/** Before that, the panels start and main takes its lease. That is the same in every example. */
const BEGINS_MS = 12_000;
/** Of these lines there are many, and they tell only that something is tried again. */
const REPEATED =
  /^(?!DEFECT).*(cluster action|background task|a tick|its promise not to be promoted|heartbeat to main|WAL position to the arbiter) failed/;

export async function writeTranscript(example: Example): Promise<string> {
  const { title, about, script, lengthMs } = example;
  const { lines, trace } = createTranscript(BEGINS_MS);
  const config = configOf(example);
  const world = await runFaults(1, { config, faults: script, peaceMs: lengthMs }, trace);
  const broken = world.violation === null ? [] : [wrap('', `BROKEN: ${world.violation}`)];
  const end = describeWorld(world).map((sentence) => wrap('  ', sentence));
  return [...[title, '', wrap('', about), '', wrap('', sayConfig(config)), 'Seconds, who, what.', ''], ...lines]
    .concat('', 'In the end:', ...end, ...broken, '')
    .join('\n');
}

/** Writes down what happens from `beginsMs` on. Leaves out what is only tried again. */
export function createTranscript(beginsMs: number): { readonly lines: readonly string[]; readonly trace: Trace } {
  const lines: string[] = [];
  const told = new Map<string, string>();
  const trace: Trace = (atMs, who, what) => {
    if (atMs < beginsMs || REPEATED.test(what) || told.get(who) === what) return;
    told.set(who, what);
    lines.push(wrap(`${(atMs / 1_000).toFixed(2).padStart(7)}  ${who.padEnd(8)}  `, what));
  };
  return { lines, trace };
}

export function configOf({
  nodes,
  hasArbiter,
  isolation,
  settings,
  sellsEveryMs,
}: Pick<Example, 'nodes' | 'hasArbiter' | 'isolation' | 'settings' | 'sellsEveryMs'>): WorldConfig {
  const own = {
    probe_interval_ms: 5_000,
    heartbeat_interval_ms: 5_000,
    late_after_ms: 15_000,
    offline_after_ms: 30_000,
  };
  return {
    nodes,
    hasArbiter,
    isolation,
    sellsEveryMs,
    leaseTtlMs: 10_000,
    canStart: false,
    isSupervised: false,
    isAdminCareful: false,
    isNew: true,
    runsScripts: false,
    wakesLateMs: 0,
    isCalm: true,
    settings: { ...defaultClusterSettings, ...own, ...settings },
  };
}

export function sayConfig(config: WorldConfig): string {
  const { nodes, hasArbiter, leaseTtlMs, settings, isSupervised, isolation, sellsEveryMs } = config;
  const parts = [
    `${String(nodes)} servers, Beirut is main`,
    hasArbiter ? `an arbiter, lease ${String(leaseTtlMs / 1_000)} s` : 'no arbiter',
    ...(isSupervised ? ['PostgreSQL is supervised'] : []),
    ...(isolation === undefined ? [] : [isolation.hasOtherPath ? 'witnesses and another path' : 'witnesses']),
    ...(sellsEveryMs === undefined ? [] : ['clerks sell']),
    `durability ${settings.durability}`,
    `max_failover_lag_bytes ${String(settings.max_failover_lag_bytes)}`,
  ];
  return `Settings: ${parts.join('; ')}.`;
}

/** Wraps long lines, so that people can read the transcript beside the code. */
function wrap(start: string, text: string): string {
  const indent = ' '.repeat(start.length);
  let out = '';
  let current = start;
  for (const word of text.split(' ')) {
    if (current.length + word.length > WIDTH && current.trim() !== '') {
      out += `${current.trimEnd()}\n`;
      current = indent;
    }
    current += `${word} `;
  }
  return out + current.trimEnd();
}
