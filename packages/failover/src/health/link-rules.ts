/** Main serves and the secondary knows it, but their usual link does not work (docs/safety.md#isolation). */
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { row, type VerdictRow } from './rule.ts';
import { goodCopy } from './secondary-rules.ts';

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
