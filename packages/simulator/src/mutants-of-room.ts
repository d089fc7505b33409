/** Mutants of what a main does whose disk is full. */
import { cluster, failover, type Mutant } from './mutant.ts';

export const MUTANTS_OF_ROOM: Readonly<Record<string, Mutant>> = {
  full_candidate: {
    what: 'safety.md#cannot-save: main shuts its database for a secondary that has no room either',
    scenario: 'nobodyHasRoom',
    edits: [failover('decision/no-room.ts', 'peer.isReadyForSwitchover === true', 'peer !== null')],
  },
  checkpoint_without_room: {
    what: "safety.md#cannot-save: an admin's switchover runs a checkpoint on a full disk",
    scenario: 'promotedWithoutRoom',
    edits: [cluster('switchover/switchover-main.ts', 'if (context.memory.noRoom !== null) {', 'if (false) {')],
  },
  wal_left_behind: {
    what: "safety.md#cannot-save: the candidate takes over without main's last WAL",
    scenario: 'mainHasNoRoom',
    edits: [
      cluster('promotion/deliver-wal.ts', 'sender?.flushLsn != null && sender.flushLsn >= end', 'sender != null'),
      cluster('promotion/shut-database.ts', 'const lastLsn = formatLsn(shut.lsn);', "const lastLsn = '0/0';"),
    ],
  },
};
