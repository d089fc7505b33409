/** What the isolation checks find out about a main that no secondary follows (docs/safety.md#isolation). */
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { sayNoWrites } from './briefs.ts';
import { row, type VerdictRow } from './rule.ts';
import { goodCopy } from './secondary-rules.ts';

export const ROW_OF_CUT_OFF_MAIN: VerdictRow = row({
  code: 'main_cut_off',
  rank: 'no_writer',
  incident: 'availability',
  hidesFacts: true,
  node: 'main',
  level: 'act_now',
  topic: 'main',
  // Commits that wait for a standby would hang after the override. "Allow async" ends both.
  act: ({ durability }) => (durability === 'stalled' ? 'allow_async' : 'sell_anyway'),
  when: ({ isCutOff, mainsDatabase, self, copies }) =>
    isCutOff === true && mainsDatabase === 'writable' ? { self, others: copies.map(({ name }) => name) } : null,
  words: (params) => [
    say('{self} has lost its network, and has stopped selling.', params),
    inTurn(
      say('It reaches no member and no witness, so another server may have taken over.'),
      say('Repair its network: it then sells again by itself, or follows the new main.'),
    ),
  ],
  brief: ({ self }) => ({ effect: sayNoWrites(self), action: say('Check its network.') }),
});

/** Main serves and the secondary knows it, but their usual link does not work. */
export const ROW_OF_CUT_LINK: VerdictRow = row({
  code: 'link_cut',
  rank: 'no_spare',
  incident: 'availability',
  isRisk: true,
  level: 'at_risk',
  topic: 'main',
  act: ({ cutLink }) => (cutLink?.oneWay?.command == null ? 'look_at_server' : 'copy_command'),
  when: (facts) => {
    const { cutLink, main, operation } = facts;
    if (cutLink == null || operation?.state === 'running') return null;
    const { secondary, peer, address, otherAddress, oneWay } = cutLink;
    if (oneWay === undefined && goodCopy(facts) !== undefined) return null;
    const addresses = { peer, address, other_address: otherAddress };
    const direction = { is_one_way: Number(oneWay !== undefined), command: oneWay?.command ?? null };
    return { main, other: secondary.name, node_id: secondary.nodeId, ...addresses, ...direction };
  },
  // A new address or a firewall rule does not heal by itself.
  isUrgent: (params) => params.is_one_way === 1,
  words: ({ command: _command, ...params }) => {
    const effect = say(
      '{main} goes on, and {other} does not take over. It gets no new data until you repair the link.',
      params,
    );
    if (params.is_one_way === 0) {
      return [
        say(
          'The link between {main} and {other} is cut: {peer} is silent at {address}, but answers at {other_address}.',
          params,
        ),
        effect,
      ];
    }
    const remedy =
      params.address === params.other_address
        ? say('Check the firewall of {main}.', params)
        : say(
            'If the address of {main} has changed, run the command on its page. Otherwise check its firewall.',
            params,
          );
    return [
      say('{other} cannot reach {main} at {address}, although {main} calls from {other_address}.', params),
      inTurn(effect, remedy),
    ];
  },
  brief: (names) => ({
    effect: say('{other} gets no new data.', names),
    action: say('Check the link between {main} and {other}.', names),
  }),
});
