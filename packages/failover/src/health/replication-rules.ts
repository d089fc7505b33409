/** Conditions of the links between the servers: heartbeats, WAL and its replay. */
import type { ClusterPath } from '@proxpanel/contracts/health/paths';
import { inTurn, quoteServer, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { atRisk, effectOnly, ownRemedy, seeDetails, twoWriters } from './briefs.ts';
import { check, eachNode } from './check.ts';
import type { ReceiverError } from '@proxpanel/contracts/cluster/own-replication';
import type { VerdictRow } from './rule.ts';
import { sayOpenPostgres, sayStepRemedy } from './step-remedy.ts';
import { explainClosedWayBack } from './way-back.ts';

const JOINING = ['cloning', 'script_waits', 'catching_up'] as const;
const AWAY = ['nobody_can_take_over', 'no_candidate_diverged', 'copy_away', 'copy_down'] as const;

export const ROWS_OF_REPLICATION: readonly VerdictRow[] = [
  check({
    code: 'fence',
    rank: 'two_writers',
    incident: 'availability',
    severity: 'critical',
    suppressedBy: ['promoted_outside', 'fenced'],
    when: ({ fenceFault }) => fenceFault !== null && { message: fenceFault },
    brief: twoWriters,
  }),
  check({
    code: 'promote_offered',
    rank: 'no_writer',
    incident: 'availability',
    severity: 'critical',
    when: ({ promoteCommand: command }) => {
      const message = say(
        'Main does not answer. If it is lost and no other server takes writes, make this server main: press "Promote to Main", or run this command.',
      );
      return command !== null && { message, command };
    },
    brief: effectOnly(say('Perhaps nobody can save.')),
  }),
  check({
    code: 'commits_held',
    rank: 'no_writer',
    incident: 'availability',
    severity: 'critical',
    when: ({ heldCommits: held }) =>
      held && {
        message: say('Writes wait for a standby that does not confirm them.'),
        remedy: say('Somebody has set synchronous_standby_names to "{names}". If this is not wanted, empty it:', held),
        command: held.command,
      },
    brief: effectOnly(say('Nobody can save.')),
  }),
  check({
    code: 'replay_stopped',
    when: eachNode(({ replayStops, name, is_self: isSelf }) =>
      replayStops.map(({ code, command, ...why }) => ({
        subject: code,
        notice: code,
        message: isSelf ? why : quoteServer(name, why),
        remedy: isSelf || command === null ? null : say('Run this on "{name}":', { name }),
        command,
      })),
    ),
    brief: atRisk,
  }),
  check({
    code: 'receiver_error',
    incident: 'availability',
    isDelayed: true,
    suppressedBy: ['main', ...JOINING],
    when: eachNode(({ receiver_error: error, name, rejoinCommand }, { main }) => {
      if (error === undefined) return null;
      const step = error.kind === 'no_connection' ? error.step : undefined;
      return {
        message: sayWhyNoWal(error, name),
        remedy: step === undefined || step === 'login' ? null : sayStepRemedy(step, sayOpenPostgres(main)),
        command: error.kind === 'slot_lost' ? rejoinCommand : null,
      };
    }),
    brief: atRisk,
  }),
  check({
    code: 'main_silent',
    incident: 'availability',
    isDelayed: true,
    suppressedBy: ['main'],
    when: ({ heartbeatFailure: failure }, { role }) => {
      if (role !== 'secondary' || failure === null) return null;
      return { message: inTurn(say("Main does not take this server's heartbeats:"), failure) };
    },
    brief: atRisk,
  }),
  check({
    code: 'node_offline',
    incident: 'availability',
    alertKey: 'secondary_lost',
    isDelayed: true,
    suppressedBy: ['main', ...AWAY, ...JOINING],
    when: eachNode(({ offlineReason, name, idleSlot: slot, is_self: isSelf, is_main: isMain }) => {
      if (offlineReason === null || isSelf || isMain) return null;
      const kept =
        slot?.released === null
          ? say('Its slot {slot_name} keeps WAL on main until it returns or is removed.', { slot_name: slot.name })
          : null;
      return { message: say('"{name}" is offline.', { name }), remedy: inTurn(offlineReason, kept) };
    }),
    brief: seeDetails,
  }),
  check({
    code: 'path_down',
    incident: 'availability',
    doctorTopic: 'ports',
    isDelayed: true,
    notice: null,
    suppressedBy: [
      'main',
      ...AWAY,
      ...JOINING,
      'data_damaged',
      'copy_not_starting',
      'node_offline',
      'receiver_error',
      'redis_down',
      'redis_alert',
    ],
    when: eachNode(({ id, name, callFailure }, { main, components }) =>
      (components?.paths ?? [])
        .filter((path) => path.node_id === id && (path.state === 'dead' || path.state === 'one_way'))
        .map(({ kind, too_old: tooOld }) => {
          if (tooOld !== undefined) return { subject: kind, ...explainOldRedis(tooOld, { main, name }) };
          const service = { api: 'API', wal: 'PostgreSQL', redis: 'Redis' }[kind];
          const remedy = {
            api: callFailure ?? say("The other server's page says at which step its calls fail."),
            wal: say("PostgreSQL's log on {name} says why.", { name }),
            redis: say("Redis' log on {name} says at which step it fails.", { name }),
          }[kind];
          return {
            subject: kind,
            message: say('The {service} connection between {main} and {name} is down.', { service, main, name }),
            remedy,
          };
        }),
    ),
    brief: ownRemedy,
  }),
  check({
    code: 'way_back_closed',
    doctorTopic: 'ports',
    suppressedBy: ['main', ...AWAY, ...JOINING, 'no_wal', 'node_offline'],
    when: eachNode(({ id, name: other }, { main, components }) => {
      const way = components?.paths.find((path) => path.node_id === id && path.kind === 'wal')?.way_back;
      return way?.works === false && { ...explainClosedWayBack(way, { main, other }), params: { main, other } };
    }),
    brief: (names) => ({ action: say('Check the link between {main} and {other}.', names) }),
  }),
  check({
    code: 'indicator_failed',
    incident: 'availability',
    doctorTopic: 'replication',
    isDelayed: true,
    notice: null,
    suppressedBy: [
      'main',
      ...AWAY,
      ...JOINING,
      'copy_not_starting',
      'no_wal',
      'behind',
      'node_offline',
      'main_silent',
      'path_down',
    ],
    when: ({ indicators }) =>
      indicators
        .filter(({ ok, name }) => ok === false && name !== 'versions_equal')
        .map((indicator) => ({ nodeId: indicator.node_id, subject: indicator.name, message: indicator })),
    brief: atRisk,
  }),
];

function explainOldRedis(
  { main: mains, secondary: own }: NonNullable<ClusterPath['too_old']>,
  { main, name }: { main: string; name: string },
): { message: Sentence; remedy: Sentence } {
  return {
    message: say('{own} on {name} is too old to copy {mains} on {main}.', { own, name, mains, main }),
    remedy: inTurn(
      say('Upgrade Redis on {name}, with Debian by upgrading the system.', { name }),
      say('Redis holds only caches and metrics, so the database is not affected.'),
    ),
  };
}

function sayWhyNoWal(error: ReceiverError, name: string): Sentence {
  switch (error.kind) {
    case 'slot_missing':
      return say('"{name}" gets no WAL, because its slot on main is missing. Main makes it again.', { name });
    case 'slot_lost':
      return say('"{name}" gets no WAL, because main has given up the WAL of its slot. It has to copy main again.', {
        name,
      });
    case 'no_connection':
      return inTurn(
        error.has_pgpassword
          ? say(
              'PostgreSQL on "{name}" was started with the variable PGPASSWORD, and uses that password. Restart it without this variable.',
              { name },
            )
          : null,
        say('"{name}" cannot connect to main for WAL: {message}', { name, message: error.message }),
      );
  }
}
