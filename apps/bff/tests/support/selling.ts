/** Staff who try to sell a subscription on each booted server, every two seconds. */
import { setTimeout as delay } from 'node:timers/promises';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import type { Member } from '@proxpanel/testbed/ha/package-cluster';

export interface Selling {
  /** The acknowledged sales. */
  readonly sales: readonly { readonly username: string; readonly member: Member; readonly sentMs: number }[];
  stop(): Promise<void>;
}

export function startSelling(members: readonly Member[]): Selling {
  const sales: Selling['sales'][number][] = [];
  const closed = new AbortController();
  const sell = async (member: Member, count: number): Promise<void> => {
    const [username, sentMs] = [`sold-${member.machine.host.name}-${String(count)}`, monotonicMs()];
    const reply = member.panel.post('/api/subscribers', { username, password: 'a-password' }, { timeoutMs: 5_000 });
    // No answer is no sale.
    if ((await reply.catch(() => null))?.status === 201) sales.push({ username, member, sentMs });
  };
  const selling = (async (): Promise<void> => {
    for (let count = 1; !closed.signal.aborted; count += 1)
      await Promise.all([...members.map((member) => sell(member, count)), delay(2_000)]);
  })();
  return {
    sales,
    stop() {
      closed.abort();
      return selling;
    },
  };
}
