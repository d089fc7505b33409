/** A server that has handed over at its shutdown is expected to be away (docs/failover.md#reboots). */
import { say } from '@proxpanel/contracts/messages/say';
import { row, type VerdictRow } from './rule.ts';
import { goodCopy } from './secondary-rules.ts';

export const ROW_OF_REBOOT: VerdictRow = row({
  code: 'rebooting',
  rank: 'no_spare',
  incident: 'availability',
  hidesFacts: true,
  explainsItsServer: true,
  level: 'changing',
  topic: 'main',
  act: null,
  when: (facts) => {
    const { copies, rebootingNodeId, main, role } = facts;
    const copy = copies.find(({ nodeId }) => nodeId === rebootingNodeId);
    if (copy === undefined || copy.standing === 'diverged' || goodCopy(facts) !== undefined) return null;
    const isBack = copy.shutdown === undefined && (role !== 'main' || copy.answers);
    return { main, other: copy.name, node_id: copy.nodeId, is_back: Number(isBack) };
  },
  words: (params) =>
    params.is_back === 1
      ? [
          say('{other} is back after its shutdown, and catches up with {main}.', params),
          say('Nobody can take over until then.'),
        ]
      : [
          say('{other} has handed over to {main} for its shutdown.', params),
          say('Nobody can take over until {other} is back.', params),
        ],
});
