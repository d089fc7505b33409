import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { check } from './check.ts';
import type { VerdictRow } from './rule.ts';

export const ROW_OF_FAILING_CHANNEL: VerdictRow = check({
  code: 'channel_failing',
  ignoresPause: true,
  notice: null,
  when: ({ failingChannels }) =>
    failingChannels.map(({ id, name, cause }) => ({
      nodeId: null,
      subject: id,
      message: say('Notifications do not reach "{name}".', { name }),
      remedy: inTurn(cause, say('Check the channel under Notifications, and save it.')),
    })),
});
