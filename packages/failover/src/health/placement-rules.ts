import { say } from '@proxpanel/contracts/messages/say';
import { ownRemedy, seeDetails } from './briefs.ts';
import { check } from './check.ts';
import type { VerdictRow } from './rule.ts';

export const ROWS_OF_PLACEMENT: readonly VerdictRow[] = [
  check({
    code: 'placement_failed',
    notice: null,
    when: ({ placement: { failure } }) =>
      failure !== null && {
        nodeId: null,
        message: failure,
        remedy: say('Fix the cause and switch over, or dismiss this in Settings → Cluster → Settings.'),
      },
    brief: seeDetails,
  }),
  check({
    code: 'manual_only_ignored',
    notice: null,
    isDelayed: true,
    when: ({ placement: { unaware } }) =>
      unaware.map(({ nodeId, name }) => ({
        nodeId,
        message: say('"{name}" may still take over by itself.', { name }),
        remedy: say('Its panel has not confirmed the setting. Start or update it.'),
      })),
    brief: ownRemedy,
  }),
];
