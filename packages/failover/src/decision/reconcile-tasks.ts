/**
 * The regular tasks of each server that do not come from `decide`: pg_hba.conf, logins, slots, Redis. The panel does them
 * every few seconds. They need no decision, so their rows are not in the tables of `decide`.
 */
import type { DatabaseFacts } from './observation.ts';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

export interface ServerFacts {
  /** The role in node.json. `disbanded`: the cluster does not exist any more. */
  readonly role: 'main' | 'secondary' | 'disbanded';
  readonly state: DatabaseFacts['state'];
  /** No other server is left in the cluster. */
  readonly isAlone: boolean;
  /** This server was fenced or has diverged, and waits for its repair (docs/safety.md#rejoin). */
  readonly needsRepair: boolean;
  /** Main has accepted this server, but its panel died or failed before it wrote the join script. */
  readonly lacksJoinScript: boolean;
}

export type ServerTask =
  | 'keep_tls'
  | 'write_hba'
  | 'read_member_keys'
  | 'record_promotion'
  | 'ensure_own_logins'
  | 'renew_own_logins'
  | 'remove_standby_signal'
  | 'clear_source'
  | 'ensure_slots'
  | 'detach_redis'
  | 'open_redis'
  | 'attach_redis'
  | 'make_join_script'
  | 'complete_rejoin'
  | 'ensure_source'
  | 'drop_idle_slots'
  | 'end_long_reports'
  | 'lock_copies'
  | 'advance_tls';

export interface ServerUpkeep {
  /** The number of this row. It is never used again for another row or transition. */
  readonly rule: number;
  readonly task: ServerTask;
  /** The code of the notice that the page shows while the task fails. */
  readonly notice: string;
  readonly when: (facts: ServerFacts) => boolean;
  /** The beginning of the sentence for the log and the page if the task fails. The error follows it. */
  readonly otherwise: Sentence;
}

const isMain = ({ role }: ServerFacts): boolean => role === 'main';
const isSecondary = ({ role }: ServerFacts): boolean => role === 'secondary';
const isWritableMain = ({ role, state }: ServerFacts): boolean => role === 'main' && state === 'writable';
const isStandby = ({ role, state }: ServerFacts): boolean => role === 'secondary' && state === 'recovery';

/** Also done by a server that has left its cluster: it removes the certificates. */
export const KEEP_TLS: ServerUpkeep = {
  // Before rule 67: PostgreSQL accepts lines for TLS in pg_hba.conf only if it offers TLS.
  rule: 84,
  task: 'keep_tls',
  notice: 'tls',
  when: ({ state }) => state === 'writable' || state === 'recovery',
  otherwise: say('TLS between the servers could not be kept as it is set:'),
};

/** The server does every task whose `when` returns true, in this order. */
export const SERVER_UPKEEP: readonly ServerUpkeep[] = [
  KEEP_TLS,
  {
    rule: 67,
    task: 'write_hba',
    notice: 'pg_hba',
    when: (facts) => isWritableMain(facts) || (facts.role !== 'disbanded' && facts.state === 'recovery'),
    otherwise: say('pg_hba.conf could not be kept:'),
  },
  {
    rule: 68,
    task: 'read_member_keys',
    notice: 'members',
    when: ({ role }) => role !== 'disbanded',
    otherwise: say('The keys of the other members could not be read:'),
  },
  {
    rule: 69,
    task: 'record_promotion',
    notice: 'promotion_record',
    when: isWritableMain,
    otherwise: say('The promotion is not recorded yet:'),
  },
  {
    rule: 70,
    task: 'ensure_own_logins',
    notice: 'replicator',
    when: isWritableMain,
    otherwise: say("This server's own logins could not be kept:"),
  },
  {
    rule: 71,
    task: 'renew_own_logins',
    notice: 'logins',
    when: isWritableMain,
    otherwise: say("This server's own logins could not be renewed yet:"),
  },
  {
    rule: 72,
    task: 'remove_standby_signal',
    notice: 'alone',
    when: (facts) => isWritableMain(facts) && facts.isAlone,
    otherwise: say('standby.signal could not be taken away:'),
  },
  {
    rule: 82,
    task: 'clear_source',
    notice: 'clear_source',
    when: (facts) => isWritableMain(facts) && !facts.isAlone,
    otherwise: say('The address of another main could not be taken out of the settings of PostgreSQL:'),
  },
  {
    rule: 73,
    task: 'ensure_slots',
    notice: 'slots',
    when: isWritableMain,
    otherwise: say('The slots of the other servers could not be kept:'),
  },
  {
    rule: 74,
    task: 'detach_redis',
    notice: 'redis_promote',
    when: isMain,
    otherwise: say('Redis still follows another server:'),
  },
  {
    rule: 75,
    task: 'open_redis',
    notice: 'redis_replication',
    when: isMain,
    otherwise: say('The login of Redis replication could not be kept:'),
  },
  {
    rule: 76,
    task: 'attach_redis',
    notice: 'redis_follow',
    when: isSecondary,
    otherwise: say('Redis does not follow main:'),
  },
  {
    rule: 87,
    task: 'make_join_script',
    notice: 'join_script',
    when: (facts) => isSecondary(facts) && facts.lacksJoinScript,
    otherwise: say('The join script could not be written:'),
  },
  {
    rule: 77,
    task: 'renew_own_logins',
    notice: 'logins',
    when: isStandby,
    otherwise: say("This server's own logins could not be renewed yet:"),
  },
  {
    rule: 78,
    task: 'complete_rejoin',
    notice: 'rejoin',
    when: (facts) => isStandby(facts) && facts.needsRepair,
    otherwise: say('The repair is not complete:'),
  },
  {
    rule: 79,
    task: 'ensure_source',
    notice: 'standby_source',
    when: (facts) => isStandby(facts) && !facts.needsRepair,
    otherwise: say('The way to main could not be kept:'),
  },
  {
    rule: 80,
    task: 'drop_idle_slots',
    notice: 'slots',
    when: (facts) => isStandby(facts) && !facts.needsRepair,
    otherwise: say('Slots that nobody uses could not be dropped:'),
  },
  {
    rule: 83,
    task: 'end_long_reports',
    notice: 'reports',
    when: isStandby,
    otherwise: say('Reports that run too long could not be ended:'),
  },
  {
    rule: 81,
    task: 'lock_copies',
    notice: 'copies',
    when: ({ role }) => role === 'disbanded',
    otherwise: say('The logins of a server that has left could not be locked:'),
  },
  {
    rule: 85,
    task: 'advance_tls',
    notice: 'tls_change',
    when: isWritableMain,
    otherwise: say('TLS between the servers could not be changed further:'),
  },
];
