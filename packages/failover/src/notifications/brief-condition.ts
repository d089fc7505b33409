/** Words a condition for people with its rule's `brief`: the effect, the action, then the details (docs/notifications.md#wording). */
import type { Brief } from '@proxpanel/contracts/cluster/notification-ledger';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import { headlineAndRest, inTurn } from '@proxpanel/contracts/messages/say';
import { seeDetails } from '../health/briefs.ts';
import { traitsOf } from '../health/conditions.ts';
import { consequenceOf } from '../health/rule.ts';

export function briefCondition(condition: Condition): Brief {
  const { main, self, other } = condition.params;
  const { brief = seeDetails } = traitsOf(condition.code);
  const names = { main: String(main), self: String(self), other: String(other) };
  const { effect, action, ...parts } = brief(names, condition);
  const [headline, rest] = headlineAndRest(condition);
  return {
    effect: effect ?? headline,
    action,
    text: inTurn(effect === undefined ? rest : condition, consequenceOf(condition)),
    ...parts,
  };
}
