/** Conditions of each server's FreeRADIUS (docs/radius.md#monitoring). */
import { say } from '@proxpanel/contracts/messages/say';
import { check, type Hit } from './check.ts';
import type { RadiusFacts } from './component-facts.ts';
import type { VerdictFacts } from './facts.ts';
import type { VerdictRow } from './rule.ts';

function radiusCheck(
  code: VerdictRow['code'],
  when: (server: RadiusFacts, facts: VerdictFacts) => Hit | false,
  suppressedBy?: VerdictRow['suppressedBy'],
): VerdictRow {
  return check({
    code,
    incident: 'radius',
    doctorTopic: 'radius',
    suppressedBy,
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

export const ROWS_OF_RADIUS: readonly VerdictRow[] = [
  radiusCheck('radius_silent', (server, facts) => {
    const { restart, log } = server.commands;
    return (
      server.state === 'silent' && { severity: severityOfOutage(facts), message: server, command: `${restart}; ${log}` }
    );
  }),
  radiusCheck(
    'radius_no_database',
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
        }
      );
    },
    ['switching', 'switching_granted', 'cloning', 'catching_up'],
  ),
  radiusCheck('radius_off', (server, { databaseState }) => {
    // A server that has left should stay off, unless it carries on alone.
    const isNeeded = server.node_id !== null || databaseState === 'writable';
    return server.state === 'off' && isNeeded && { message: server, command: server.commands.turnOn };
  }),
  radiusCheck('radius_outdated', ({ name, configuration_problem: problem }) => {
    if (problem === undefined) return false;
    return { message: say('The RADIUS configuration of "{name}" is not up to date: {problem}', { name, problem }) };
  }),
  radiusCheck('radius_spool_unknown', ({ name, spool, state }) => {
    if (spool !== null || state !== 'answering') return false;
    return { message: say('The panel on "{name}" cannot list the accounting spool.', { name }) };
  }),
  radiusCheck('radius_spool_late', ({ name, spool, is_spool_late: isLate, commands }) => {
    if (spool === null || !isLate) return false;
    const values = { name, age_ms: spool.age_ms, spool_bytes: spool.bytes };
    const message = say('Accounting on "{name}" has waited {age_ms} for the database ({spool_bytes}).', values);
    return { message, command: commands.log };
  }),
  radiusCheck('radius_set_aside', ({ name, spool, commands }) => {
    const count = spool?.set_aside_records ?? 0;
    const message = say('Accounting records set aside on "{name}" because of bad data: {count}.', { name, count });
    return count > 0 && { message, command: commands.replay };
  }),
  radiusCheck(
    'radius_unknown',
    (server) => server.state === 'unknown' && { isDelayed: true, notice: null, message: server },
    ['main', 'update_pending', 'nobody_can_take_over', 'copy_away', 'node_offline'],
  ),
  // Only a hint: a new member gets its RADIUS after the join.
  radiusCheck(
    'radius_not_set_up',
    (server) => server.state === 'not_set_up' && { severity: 'info', notice: null, message: server },
  ),
];
