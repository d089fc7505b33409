/** Receives a cluster's notifications in both webhook formats, and notes what was true when each one arrived. */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { startHttpReceiver } from '@proxpanel/testbed/receivers';
import type { TestServer } from '@proxpanel/testbed/server';

export interface Member {
  readonly name: string;
  readonly server: TestServer;
  readonly panel: PanelClient;
}

/** Read from PostgreSQL itself. Only the pause is the panel's word. */
interface Truth {
  readonly writers: readonly string[];
  readonly spares: readonly string[];
  readonly isPaused: boolean;
  /** For each server that answers: the names of its subscribers. */
  readonly subscribers: ReadonlyMap<string, readonly string[]>;
}

export interface Notification {
  readonly format: 'slack' | 'standard';
  readonly at: Date;
  readonly text: string;
  /** Only in the standard format. */
  readonly event?: { readonly type: string; readonly key?: string; readonly incident_id?: string };
  readonly truth: Promise<Truth>;
}

interface Inbox extends AsyncDisposable {
  /** A repeated delivery of a standard event is left out, as its id allows. People see a repeat, so theirs count. */
  readonly notifications: Notification[];
}

export async function openInbox(members: readonly [Member, Member]): Promise<Inbox> {
  const notifications: Notification[] = [];
  const ids = new Set<string | undefined>();
  const [{ server, panel }] = members;
  // The bridge has the first address of the hosts' network, and no cut between two hosts affects it.
  const bridge = server.address.replace(/\d+$/, '1');
  const receiver = await startHttpReceiver(({ path, headers, body }) => {
    const arrival = { at: new Date(), truth: readTruth(members) };
    if (path === '/slack') {
      notifications.push({ ...arrival, format: 'slack', text: (JSON.parse(body) as { text: string }).text });
    } else if (!ids.has(headers['webhook-id'])) {
      ids.add(headers['webhook-id']);
      const { type, data } = JSON.parse(body) as { type: string; data: { title: string; text: string } };
      notifications.push({
        ...arrival,
        format: 'standard',
        text: `${data.title}\n${data.text}`,
        event: { ...data, type },
      });
    }
    return [200, {}];
  }, bridge);
  for (const format of ['slack', 'standard']) {
    const channel = { kind: 'webhook', name: format, format, url: `${receiver.url}/${format}` };
    await panel.expectOk(panel.post('/api/cluster/notifications/channels', channel));
  }
  return { notifications, [Symbol.asyncDispose]: () => receiver.stop() };
}

const FACTS = `SELECT pg_is_in_recovery() AS "isReplica", ARRAY(SELECT username::text FROM subscribers) AS names,
  EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming') AS streams`;

async function readTruth(members: readonly Member[]): Promise<Truth> {
  const answers = await Promise.allSettled(
    members.map(async ({ name, server, panel }) => {
      const [row] = await server.postgres.query<{ isReplica: boolean; streams: boolean; names: string[] }>(FACTS);
      const { failover, as_of: now } = await panel.expectOk(panel.get<ClusterStatus>('/api/cluster/status'));
      const isPaused = failover?.last_failover?.acknowledged === false || (failover?.hold?.until ?? '') > now;
      return { name, isPaused, ...row };
    }),
  );
  const alive = answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []));
  return {
    writers: alive.filter(({ isReplica }) => isReplica === false).map(({ name }) => name),
    spares: alive.filter(({ streams }) => streams).map(({ name }) => name),
    isPaused: alive.some(({ isPaused }) => isPaused),
    subscribers: new Map(alive.map(({ name, names = [] }) => [name, names])),
  };
}

/** What a notification may claim, and when that is true. `names` are the pattern's groups. */
const CLAIMS: readonly (readonly [RegExp, (truth: Truth, ...names: string[]) => boolean])[] = [
  [/Protected again/, ({ writers, spares, isPaused }) => writers.length === 1 && spares.length === 1 && !isPaused],
  [/(Beirut|Tripoli)"? (?:took over|became the main)/, ({ writers }, name = '') => writers.includes(name)],
  [
    /(Beirut|Tripoli)"? follows "?(Beirut|Tripoli)/,
    ({ writers, spares }, spare = '', main = '') => spares.includes(spare) && writers.join() === main,
  ],
  [/failover is paused/i, ({ isPaused }) => isPaused],
  [/has a main server again/, ({ writers }) => writers.length === 1],
  [/^Nobody can save\./, ({ writers }) => writers.length === 0],
  [/^Nobody can save on (Beirut|Tripoli)/, ({ writers }, name = '') => !writers.includes(name)],
  [/(Beirut|Tripoli) (?:takes|may take) over in \d/, ({ writers }, name = '') => !writers.includes(name)],
  [/need not do anything/, ({ writers }) => writers.length === 0],
  [/Resolved:.*(?:take over|rejoin)/, ({ spares }) => spares.length === 1],
  [/Nothing was lost/, (truth) => !lacksSubscribers(truth)],
  [/is rejoining .* by itself/, (truth) => !lacksSubscribers(truth)],
  [/exists? only on "?(Beirut|Tripoli)/, (truth, name = '') => hasOwnSubscribers(truth, name)],
];

function lacksSubscribers(truth: Truth): boolean {
  return [...truth.subscribers.keys()].some((name) => !truth.writers.includes(name) && hasOwnSubscribers(truth, name));
}

function hasOwnSubscribers({ subscribers }: Truth, name: string): boolean {
  const others = [...subscribers].flatMap(([other, names]) => (other === name ? [] : names));
  return subscribers.get(name)?.some((each) => !others.includes(each)) === true;
}

/** Returns each claim of the notification that was false when it arrived. */
export async function falseClaimsOf({ text, truth }: Notification): Promise<string[]> {
  const facts = await truth;
  // The end of an alert quotes its beginning.
  const [present = ''] = text.split('The earlier alert said:');
  return CLAIMS.flatMap(([pattern, isTrue]) => {
    const [claim, ...names] = pattern.exec(present) ?? [];
    return claim === undefined || isTrue(facts, ...names) ? [] : [`"${claim}" in: ${text}`];
  });
}
