/** Conditions of a database whose files are damaged (docs/safety.md#damage). */
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { atRisk, seeDetails } from './briefs.ts';
import { check } from './check.ts';
import type { VerdictFacts } from './facts.ts';
import { row, type VerdictRow } from './rule.ts';
import { goodCopy } from './secondary-rules.ts';

export function isAnyMemberDamaged({ components }: VerdictFacts): boolean {
  return components?.nodes.some(({ damage }) => damage !== undefined) === true;
}

function sayRemedy(facts: VerdictFacts, isMain: boolean): Sentence {
  const damaged = (facts.components?.nodes ?? []).filter(({ damage }) => damage !== undefined);
  if (!isMain && !damaged.some((node) => node.is_main)) {
    return say('It would take over with this damage. Check its disk, and clone it again.');
  }
  const copies = facts.copies.filter(({ nodeId }) => !damaged.some(({ id }) => id === nodeId));
  const other = (goodCopy({ ...facts, copies }) ?? copies[0])?.name;
  return other === undefined
    ? say('Check its disk. Then repair the data or restore a backup, and dismiss this report.')
    : say('Switch over to {other}. Then check the disk of the damaged server, and clone it again.', { other });
}

export const ROWS_OF_DAMAGE: readonly VerdictRow[] = [
  row({
    code: 'data_damaged',
    rank: 'no_spare',
    doctorTopic: 'postgresql',
    ignoresPause: true,
    isRisk: true,
    notice: 'data_damaged',
    suppressedBy: ['cloning'],
    level: 'at_risk',
    topic: 'rest',
    act: ({ role }) => (role === 'standalone' ? null : 'look_at_server'),
    when: (facts) => {
      const { role, self, components } = facts;
      const alone = { id: null, name: self, is_main: true, damage: components?.ownDamage };
      return (role === 'standalone' ? [alone] : (components?.nodes ?? [])).flatMap(
        ({ id, name, is_main: isMain, damage }) =>
          damage === undefined
            ? []
            : { node_id: id, name, is_main: Number(isMain), message: damage.message, remedy: sayRemedy(facts, isMain) },
      );
    },
    isUrgent: ({ is_main: isMain }) => isMain === 1,
    words: ({ node_id: nodeId, name, remedy }) => [
      nodeId === null ? say("This server's data are damaged.") : say('The data on {name} are damaged.', { name }),
      remedy,
    ],
    brief: seeDetails,
  }),
  check({
    code: 'clone_failed',
    doctorTopic: 'replication',
    when: ({ cloneFailure }, { self, role }) =>
      role === 'secondary' &&
      cloneFailure !== null && {
        message: say('The new clone of {self} has failed.', { self }),
        remedy: inTurn(cloneFailure),
      },
    brief: seeDetails,
  }),
];

const NOT_STARTING = row({
  code: 'copy_not_starting',
  stage: 'spare_away',
  rank: 'no_spare',
  incident: 'availability',
  doctorTopic: 'postgresql',
  level: 'at_risk',
  topic: 'rest',
  suppressedBy: ['main'],
  act: 'look_at_server',
  when: ({ copies, components }) =>
    copies.flatMap(({ nodeId, name, joining, isRejoining }) => {
      const state = components?.nodes.find(({ id }) => id === nodeId)?.database_state;
      const isUp = state !== 'down' && state !== 'starting';
      return isUp || joining !== null || isRejoining ? [] : { node_id: nodeId, name };
    }),
  words: (params) => [
    say("{name}'s PostgreSQL has not come up.", params),
    say('If its log names damaged or missing files, clone {name} again.', params),
  ],
  brief: atRisk,
});

/** Only a hint until it has lasted `late_after_ms`, because every restart looks like this. */
export const ROW_OF_NOT_STARTING: VerdictRow = {
  ...NOT_STARTING,
  find: (facts, firstSeen) =>
    NOT_STARTING.find(facts, firstSeen).map((condition) => {
      const isLate = condition.since !== null && condition.since <= (facts.components?.lateSince ?? '');
      return isLate ? condition : { ...condition, level: null, severity: 'info' };
    }),
};
