/** `proxpanel-cluster prefer`, `schedule` and `auto-promote` (docs/failover.md#planning-the-main-role). */
import { Option, type Command } from 'commander';
import { addDays } from 'date-fns/addDays';
import { parse } from 'date-fns/parse';
import { parseISO } from 'date-fns/parseISO';
import type { PlacementPatch } from '@proxpanel/contracts/cluster/placement';
import { Fault } from '@proxpanel/contracts/fault';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Terminal } from '../terminal.ts';
import { durationMs } from './hold.ts';
import type { OpenPanel } from './panel.ts';
import { placementLines } from './placement-lines.ts';
import { serverCalled } from './rename.ts';
import { parseDate } from '@proxpanel/contracts/values/date';
import { normalizeTyped } from '@proxpanel/contracts/values/text';
import { switchArgument } from './switch-argument.ts';

type WithPanel = (name: string, work: (panel: OpenPanel) => Promise<void>) => Promise<void>;

interface PreferOptions {
  readonly none?: boolean;
  readonly window?: string;
  readonly timeZone?: string;
  readonly healthyFor?: string;
  readonly dismiss?: boolean;
}

interface ScheduleOptions {
  readonly to?: string;
  readonly cancel?: boolean;
}

export function addPlacementCommands(program: Command, withPanel: WithPanel, terminal: Terminal): void {
  const run = (name: string, patchFor: (status: ClusterStatus) => PlacementPatch): Promise<void> =>
    withPanel(name, async ({ api }) => {
      const status = await api.call('clusterStatus');
      if (status.cluster === null) throw new Fault('NOT_CONFIGURED', 'This server belongs to no cluster.');
      const body = patchFor(status);
      const isChange = Object.values(body).some((value) => value !== undefined);
      const { placement } = isChange ? await api.call('changePlacement', { body }) : status;
      const lines = placementLines({ placement, nodes: status.nodes });
      terminal.say(lines.join('\n') || 'No main is preferred, nothing is scheduled, and any member may take over.');
    });
  program
    .command('prefer')
    .argument('[server]', 'its name or number')
    .description('show or set the server to which the main role returns')
    .option('--none', 'prefer no server, and cancel a pending return')
    .option('--window <times>', 'such as 02:00-04:00, or any')
    .option('--time-zone <zone>', "of the window; default: the present one, or this host's")
    .option('--healthy-for <time>', 'how long the server must be healthy first, such as 10m')
    .option('--dismiss', 'dismiss the report of a failed or missed switchover')
    .action((server: string | undefined, options: PreferOptions) =>
      run('prefer', (status) => preferPatch(status, server, options)),
    );
  program
    .command('schedule')
    .argument('[time...]', "such as 03:00 or 2030-01-31 03:00, by this host's clock unless it has an offset")
    .description('show or set the time of a switchover')
    .option('--to <server>', 'default: the server that `promote` would choose')
    .addOption(new Option('--cancel', 'cancel it').conflicts('to'))
    .action((time: string[], options: ScheduleOptions) =>
      run('schedule', (status) => schedulePatch(status, time.join(' ').trim(), options)),
    );
  program
    .command('auto-promote')
    .addArgument(switchArgument('<state>', 'off: only an admin may promote it'))
    .option('--server <server>', 'its name or number; default: this server')
    .description('whether a member may become main without an admin')
    .action((state: 'on' | 'off', { server }: { server?: string }) =>
      run('auto-promote', (status) => ({
        auto_promote: { node_id: serverCalled(status, server).id, allowed: state === 'on' },
      })),
    );
}

export function preferPatch(status: ClusterStatus, server: string | undefined, options: PreferOptions): PlacementPatch {
  const patch: PlacementPatch = { window: windowOf(status, options) };
  if (server !== undefined && options.none === true) {
    throw new Fault('INVALID_REQUEST', 'Name a server or say --none, not both.');
  }
  if (server !== undefined) patch.preferred_node_id = serverCalled(status, server).id;
  if (options.none === true) patch.preferred_node_id = null;
  if (options.healthyFor !== undefined) patch.healthy_for_ms = durationMs(options.healthyFor);
  if (options.dismiss === true) patch.failure = null;
  return patch;
}

function windowOf({ placement }: ClusterStatus, { window: text, timeZone }: PreferOptions): PlacementPatch['window'] {
  const present = placement?.window ?? null;
  if (text === undefined) {
    if (timeZone === undefined) return undefined;
    if (present === null) throw new Fault('INVALID_REQUEST', '--time-zone needs a --window.');
    return { ...present, time_zone: timeZone };
  }
  if (text.trim().toLowerCase() === 'any') return null;
  const [, from, to] = /^(\d\d?:\d\d)\s*[-\u2013]\s*(\d\d?:\d\d)$/.exec(normalizeTyped(text)) ?? [];
  if (from === undefined || to === undefined) {
    throw new Fault('INVALID_REQUEST', `"${text}" is no window; write 02:00-04:00, or any.`);
  }
  const zone = timeZone ?? present?.time_zone ?? new Intl.DateTimeFormat().resolvedOptions().timeZone;
  return { from: from.padStart(5, '0'), to: to === '24:00' ? '00:00' : to.padStart(5, '0'), time_zone: zone };
}

/** A date needs a time of day. A time of day alone is the next one. */
function timeOf(text: string, now: Date): Date {
  const parsed = parseDate(text);
  if ('time' in parsed && text.includes(':')) return new Date(parsed.time);
  // ISO 8601 also has week dates and 24:00.
  if (/^\d{4}-.*:/.test(text)) return parseISO(text);
  const today = parse(text, 'H:mm', now);
  return addDays(today, today > now ? 0 : 1);
}

export function schedulePatch(status: ClusterStatus, time: string, { to, cancel }: ScheduleOptions): PlacementPatch {
  if (time === '' && to === undefined) return cancel === true ? { scheduled: null } : {};
  if (cancel === true) throw new Fault('INVALID_REQUEST', 'Name a time or say --cancel, not both.');
  const at = timeOf(normalizeTyped(time), new Date(status.as_of));
  if (Number.isNaN(at.getTime())) {
    throw new Fault('INVALID_REQUEST', `"${time}" is no time; write 03:00 or 2030-01-31 03:00.`);
  }
  const nodeId = to === undefined ? status.promote.node_id : serverCalled(status, to).id;
  if (nodeId === null) throw new Fault('BLOCKED', 'There is no other server that could become main.');
  return { scheduled: { at: at.toISOString(), node_id: nodeId } };
}
