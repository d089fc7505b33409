import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { seeDetails } from './briefs.ts';
import { check } from './check.ts';
import type { VerdictRow } from './rule.ts';

const MIN_HEARTBEAT_FAILURES = 3;

const FAILING_CHANNEL: VerdictRow = check({
  code: 'channel_failing',
  ignoresPause: true,
  notice: null,
  when: ({ failingChannels }) =>
    failingChannels.map(({ id, name, cause }) => ({
      nodeId: null,
      subject: id,
      message: say('Notifications do not reach "{name}".', { name }),
      remedy: inTurn(cause, say('Check the channel in the cluster settings, and save it.')),
    })),
  brief: seeDetails,
});

export const ROWS_OF_NOTIFICATIONS: readonly VerdictRow[] = [
  FAILING_CHANNEL,
  check({
    code: 'heartbeat_url_failing',
    ignoresPause: true,
    notice: null,
    when: ({ heartbeatUrl: { lastCall } }) =>
      lastCall?.cause != null &&
      lastCall.failures_in_a_row >= MIN_HEARTBEAT_FAILURES && {
        message: say('Calls to the heartbeat URL fail.'),
        remedy: inTurn(lastCall.cause, say('Check the URL in the cluster settings, and set it again.')),
      },
    brief: seeDetails,
  }),
  check({
    code: 'heartbeat_url_unused',
    notice: null,
    when: ({ heartbeatUrl: { isUnused } }) =>
      isUnused && {
        nodeId: null,
        message: say('The heartbeat URL is not called, because it was set in another cluster.'),
        remedy: say(
          'If this server replaces that cluster, set the URL again in the cluster settings. Otherwise remove it.',
        ),
      },
    brief: seeDetails,
  }),
];
