/** Conditions of the disks, and of the replication slots that fill them. */
import type { Severity } from '@proxpanel/contracts/roles';
import { seeDetails } from './briefs.ts';
import { FULL_PERCENT, isSameDisk, evaluateDisk, sayHowFull, sayNoRoom } from './disk-space.ts';
import { keepsMuchWal } from '../replication/release-slots.ts';
import { headlineAndRest, inTurn, say } from '@proxpanel/contracts/messages/say';
import { check, eachNode, type Hit } from './check.ts';
import type { ComponentFacts, ForeignSlot, NodeFacts } from './component-facts.ts';
import { row, type VerdictRow } from './rule.ts';

/** So much WAL is normal after a short break of the reader. */
const MUCH_WAL_BYTES = 1_000_000_000;
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

export const ROW_OF_FULL_MAIN: VerdictRow = row({
  code: 'cannot_save',
  rank: 'no_writer',
  incident: 'availability',
  doctorTopic: 'postgresql',
  node: 'main',
  level: 'act_now',
  topic: 'main',
  act: null,
  when: ({ readiness, loss, operation, main }) => {
    const full = readiness?.mainFullDisk;
    // Main's last report outlives main by some seconds.
    if (full === undefined || loss !== null || operation?.state === 'running') return null;
    return { main, disk: full.name, why: inTurn(full.why) };
  },
  words: (params) => [
    say("Nobody can save: {main}'s disk is full.", params),
    inTurn(sayNoRoom(params.disk), params.why),
  ],
  brief: () => ({ action: say('Free some space.') }),
});

export const ROWS_OF_DISKS: readonly VerdictRow[] = [
  check({
    code: 'disk_full',
    suppressedBy: ['cannot_save'],
    ignoresPause: true,
    isRisk: true,
    when: ({ disks, nodes }) => [...ownDisks(disks), ...nodes.map(diskOfPeer)],
    brief: () => ({ action: say('Free some space.') }),
  }),
  check({
    code: 'slot_released',
    incident: 'kept_wal',
    ignoresPause: true,
    suppressedBy: ['cloning'],
    when: eachNode(({ idleSlot: slot }) => slot?.released != null && { message: slot.released }),
    brief: seeDetails,
  }),
  check({
    code: 'slot_keeps_wal',
    incident: 'kept_wal',
    ignoresPause: true,
    suppressedBy: ['wal_fills_disk'],
    when: eachNode(({ idleSlot: slot, name }, { components }) => {
      const freeBytes = components?.freeForWalBytes ?? null;
      if (slot?.released !== null || freeBytes === null || !keepsMuchWal(slot.keptBytes, freeBytes)) return null;
      const message = say(
        'Main keeps {kept_bytes} of WAL for "{name}", and has {free_bytes} free. Before its disk is full, main gives this WAL up, and "{name}" needs a new copy.',
        { name, kept_bytes: slot.keptBytes, free_bytes: freeBytes },
      );
      return { message };
    }),
    brief: seeDetails,
  }),
  check({
    code: 'foreign_slot',
    ignoresPause: true,
    isRisk: true,
    when: eachNode((node) => node.foreignSlots.map((slot) => foreignSlot(node, slot))),
    brief: seeDetails,
  }),
];

function ownDisks(disks: ComponentFacts['disks']): Hit[] {
  return disks.flatMap((disk, index) => {
    const severity = evaluateDisk(disk);
    const isRepeated = disks.slice(0, index).some((other) => evaluateDisk(other) !== null && isSameDisk(disk, other));
    if (severity === null || isRepeated) return [];
    const [message, remedy] = headlineAndRest(sayHowFull(disk));
    return [{ subject: disk.name, severity, message, remedy }];
  });
}

function diskOfPeer({ id, name, disk_percent: percent, is_self: isSelf }: NodeFacts): Hit | null {
  if (isSelf || percent === null || percent < FULL_PERCENT) return null;
  const message = say('The disk of PostgreSQL on "{name}" is {percent} % full.', {
    name,
    percent: Math.floor(percent),
  });
  return { nodeId: id, subject: 'data', message, remedy: say('Free some space there, or make the disk larger.') };
}

/** A slot whose program keeps up is no problem. The page of its server lists it. */
function foreignSlot(node: NodeFacts, slot: ForeignSlot): Hit | null {
  const { active, kept_bytes: keptBytes, full_in_ms: fullInMs } = slot;
  if (active ? keptBytes < MUCH_WAL_BYTES : keptBytes === 0) return null;
  const values = { slot: slot.name, name: node.name, kept_bytes: keptBytes };
  const hit = { subject: slot.name, severity: severityOf(slot) };
  if (active) {
    const message = say('The program that reads the slot {slot} on "{name}" is {kept_bytes} of WAL behind.', values);
    return { ...hit, message };
  }
  const message = say(
    'Nobody reads the slot {slot} on "{name}". It belongs to another program, and keeps {kept_bytes} of WAL.',
    values,
  );
  const remedy = inTurn(
    fullInMs === null ? null : say('At the present rate, the disk is full in {left_ms}.', { left_ms: fullInMs }),
    node.is_main || slot.is_logical
      ? null
      : say('A slot does not move with main. The page of "{name}" says how to make it on main.', values),
    say('If no program needs it, run this on "{name}":', values),
  );
  return { ...hit, message, remedy, command: slot.dropCommand };
}

function severityOf({ kept_bytes: keptBytes, full_in_ms: fullInMs }: ForeignSlot): Severity {
  const leftMs = fullInMs ?? Number.POSITIVE_INFINITY;
  if (leftMs < HOUR_MS) return 'critical';
  return leftMs < DAY_MS || keptBytes >= MUCH_WAL_BYTES ? 'warning' : 'info';
}
