/**
 * Adds the routers' problems to what this server reports to the sender (docs/notifications.md#routers). They are no conditions of the
 * cluster, so they reach neither the verdict nor an exit code.
 */
import type { Brief, ReportedCondition, View } from '@proxpanel/contracts/cluster/notification-ledger';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { RouterProblems } from '@proxpanel/contracts/radius/coa';
import type { NotificationsMemory } from './context.ts';

type Held = RouterProblems['held'][number];
type Silent = RouterProblems['silent'][number];

const CODES = ['disconnects_held', 'router_silent', 'many_routers_silent'] as const;
/** More share one alert, so that a failed VPN does not flood the channels. */
const MAX_SILENT_ALERTS = 3;

const HELD_TITLES: Readonly<Record<Held['hold'], Sentence>> = {
  too_many: say('Disconnects wait for an admin, because there are too many at once.'),
  too_old: say('Disconnects wait for an admin, because they could not be delivered in time.'),
  signed_in_later: say('Disconnects wait for an admin, because the subscribers connected after the change.'),
  refused: say('Disconnects wait for an admin, because a router has refused them.'),
};
const SILENCE_MEANS = say(
  'Disabled subscribers stay online there, and sessions keep their old speeds. Press Test under Routers.',
);

export function isRouterCode(code: unknown): boolean {
  return CODES.some((each) => each === code);
}

/** Only a server that takes writes knows the problems, because any other copy of the queue may be stale. */
export function withRouterAlerts(view: View, memory: NotificationsMemory): View {
  const problems = view.takes_writes === true ? memory.routerProblems : null;
  if (problems === null) return { ...view, knows_routers: false, present: [...view.present, ...keptKeys(memory)] };
  const { held, silent } = problems;
  const isLasting = (problem: Held | Silent): boolean => problem.isLasting;
  const many = silent.length > MAX_SILENT_ALERTS ? [manySilentAlert(silent)] : [];
  const lasting = silent.filter(isLasting);
  const dueSilent = many.length > 0 && lasting.length > 0 ? many : lasting.map(silentAlert);
  const present = [...held.map(heldAlert), ...silent.map(silentAlert), ...many];
  return {
    ...view,
    knows_routers: true,
    due: [...view.due, ...held.filter(isLasting).map(heldAlert), ...dueSilent],
    present: [...view.present, ...present.map(({ key }) => key)],
  };
}

/** While no member knows, open alerts stay open. This also makes the next main their witness, so that it can end them. */
function keptKeys({ notificationReports: reports, outbox }: NotificationsMemory): string[] {
  if ([...reports.values()].some((report) => report.knows_routers === true)) return [];
  return outbox.ledger.alarms
    .filter(({ sighting, ended_ms: endedMs }) => endedMs === null && isRouterCode(sighting.code))
    .map(({ sighting }) => sighting.key);
}

/** One for each cause, so that a forgotten disconnect does not hide those of a billing run. */
function heldAlert({ hold, count }: Held): ReportedCondition {
  const text = say('Sessions that are still open: {count}. Send or discard the disconnects under Routers.', { count });
  const brief = {
    effect: say('Sessions that should have ended are still open: {count}.', { count }),
    action: say('Send or discard the disconnects.'),
    text: HELD_TITLES[hold],
  };
  return { ...warning('disconnects_held', hold, HELD_TITLES[hold], text), brief };
}

function silentAlert({ routerId, name, address, port }: Silent): ReportedCondition {
  const title = say('The router "{name}" does not answer Disconnect and CoA.', { name });
  const where = say('No answer from {address}, port {port}.', { address, port: String(port) });
  const brief = briefSilence(say('Disabled subscribers stay online on "{name}".', { name }), inTurn(title, where));
  return { ...warning('router_silent', String(routerId), title, inTurn(where, SILENCE_MEANS)), brief };
}

function manySilentAlert(silent: readonly Silent[]): ReportedCondition {
  const title = say('More than {count} routers do not answer Disconnect and CoA.', { count: MAX_SILENT_ALERTS });
  const names = silent.slice(0, MAX_SILENT_ALERTS).map(({ name }) => name);
  const which = say('Silent routers: {count}, among them {names}.', { count: silent.length, names });
  const brief = briefSilence(say('Disabled subscribers stay online on several routers.'), inTurn(title, which));
  return { ...warning('many_routers_silent', null, title, inTurn(which, SILENCE_MEANS)), brief };
}

function briefSilence(effect: Sentence, cause: Sentence): Brief {
  return { effect, action: say('Press “Test”.'), text: inTurn(cause, say('Sessions there keep their old speeds.')) };
}

function warning(
  code: (typeof CODES)[number],
  subject: string | null,
  title: Sentence,
  text: Sentence,
): ReportedCondition {
  return { key: [code, null, subject].join(':'), code, node_id: null, subject, severity: 'warning', title, text };
}
