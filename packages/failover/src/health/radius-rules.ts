/** Conditions of each server's FreeRADIUS (docs/radius.md#monitoring). */
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { ownRemedy, seeDetails } from './briefs.ts';
import { check, type Hit } from './check.ts';
import type { RadiusFacts } from './component-facts.ts';
import type { VerdictFacts } from './facts.ts';
import type { VerdictRow } from './rule.ts';
import type { BriefWording } from './traits.ts';

function radiusCheck(
  code: VerdictRow['code'],
  brief: BriefWording,
  when: (server: RadiusFacts, facts: VerdictFacts) => Hit | false,
  suppressedBy?: VerdictRow['suppressedBy'],
): VerdictRow {
  return check({
    code,
    incident: 'radius',
    doctorTopic: 'radius',
    suppressedBy,
    brief,
    when: ({ radius }, facts) =>
      radius.map((server) => {
        const hit = when(server, facts);
        return hit && { ...hit, nodeId: server.node_id };
      }),
  });
}

/** An update restarts a secondary's services while failover is paused. Routers lose nothing as long as main answers them. */
function severityOfOutage({ takeOver, nodeIds, components }: VerdictFacts): 'warning' | 'critical' {
  const main = components?.radius.find(({ node_id: nodeId }) => nodeId === nodeIds?.main);
  return takeOver.hold !== null && main?.state === 'answering' ? 'warning' : 'critical';
}

/** A restart of FreeRADIUS does not help against a lock. Only main can see whose lock a secondary has replayed. */
function remedyOfLock(server: RadiusFacts, { components, nodeIds, main }: VerdictFacts): Partial<Hit> | null {
  if (server.blocking_lock === undefined) return null;
  const { table } = server.blocking_lock;
  const isCopy = server.node_id !== null && server.node_id !== nodeIds?.main;
  const source = isCopy ? components?.radius.find(({ node_id: nodeId }) => nodeId === nodeIds?.main) : server;
  const session = source?.blocking_lock?.session ?? null;
  const values = { main: isCopy ? main : server.name, table };
  const pid = String(session?.pid);
  const remedy = inTurn(
    session === null
      ? say('A PostgreSQL session on {main} locks the table {table}.', values)
      : say('PostgreSQL session {pid} on {main} locks the table {table}.', { ...values, pid }),
    session === null
      ? say('Find it in pg_locks on {main}. Wait until it is done, or end it.', { main: values.main })
      : say(
          'Its login is "{user}", and its program "{application}". Wait until it is done, or run this on {main}: {sql}',
          {
            main: values.main,
            user: session.user,
            application: session.application || '?',
            sql: `SELECT pg_terminate_backend(${pid});`,
          },
        ),
    isCopy ? say('The lock has replicated from main to {name}.', { name: server.name }) : null,
  );
  return { remedy, command: null, params: { locked_table: table } };
}

const briefOutage: BriefWording = (names, condition) => ({
  effect: say('Subscribers may be unable to sign in.'),
  ...('locked_table' in condition.params ? ownRemedy(names, condition) : { action: say('Check RADIUS.') }),
});

export const ROWS_OF_RADIUS: readonly VerdictRow[] = [
  radiusCheck('radius_silent', briefOutage, (server, facts) => {
    const { restart, log } = server.commands;
    return (
      server.state === 'silent' && {
        severity: severityOfOutage(facts),
        message: server,
        command: `${restart}; ${log}`,
        ...remedyOfLock(server, facts),
      }
    );
  }),
  radiusCheck(
    'radius_no_database',
    briefOutage,
    (server, facts) => {
      const { copies, mainTakesWrites, nodeIds, databaseState } = facts;
      // A switchover or a clone restarts PostgreSQL, and the last report may still be from that moment.
      const isUp =
        server.node_id === nodeIds?.main
          ? mainTakesWrites
          : copies.find(({ nodeId }) => nodeId === server.node_id)?.streams;
      const isDelayed = isUp === true && databaseState !== 'down';
      return (
        server.state === 'no_database' && {
          severity: severityOfOutage(facts),
          isDelayed,
          message: server,
          command: server.commands.log,
          ...remedyOfLock(server, facts),
        }
      );
    },
    ['switching', 'switching_granted', 'cloning', 'catching_up'],
  ),
  radiusCheck('radius_off', briefOutage, (server, { databaseState }) => {
    // A server that has left should stay off, unless it carries on alone.
    const isNeeded = server.node_id !== null || databaseState === 'writable';
    return server.state === 'off' && isNeeded && { message: server, command: server.commands.turnOn };
  }),
  radiusCheck('radius_outdated', seeDetails, ({ name, configuration_problem: problem }) => {
    if (problem === undefined) return false;
    return { message: say('The RADIUS configuration of "{name}" is not up to date: {problem}', { name, problem }) };
  }),
  radiusCheck('radius_spool_unknown', seeDetails, ({ name, spool, state }) => {
    if (spool !== null || state !== 'answering') return false;
    return { message: say('The panel on "{name}" cannot list the accounting spool.', { name }) };
  }),
  radiusCheck('radius_spool_late', seeDetails, ({ name, spool, is_spool_late: isLate, commands }) => {
    if (spool === null || !isLate) return false;
    const values = { name, age_ms: spool.age_ms, spool_bytes: spool.bytes };
    const message = say('Accounting on "{name}" has waited {age_ms} for the database ({spool_bytes}).', values);
    return { message, command: commands.log };
  }),
  radiusCheck('radius_set_aside', seeDetails, ({ name, spool, commands }) => {
    const count = spool?.set_aside_records ?? 0;
    const message = say('Accounting records set aside on "{name}" because of bad data: {count}.', { name, count });
    return count > 0 && { message, command: commands.replay };
  }),
  radiusCheck(
    'radius_unknown',
    seeDetails,
    (server) => server.state === 'unknown' && { isDelayed: true, notice: null, message: server },
    ['main', 'update_pending', 'nobody_can_take_over', 'copy_away', 'node_offline'],
  ),
  // Only a hint: a new member gets its RADIUS after the join.
  radiusCheck(
    'radius_not_set_up',
    seeDetails,
    (server) => server.state === 'not_set_up' && { severity: 'info', notice: null, message: server },
  ),
];
