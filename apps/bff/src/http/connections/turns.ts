/**
 * Runs each piece of work in its own turn of Node's event loop. A renewal of main's lease needs several turns. If a thousand
 * requests ran in each of these turns, the renewal would be late (docs/safety.md#strangers).
 */

/** `known`: a caller that has proved who it is. `balancer`: a load balancer's check. `unauthenticated`: all others. */
export type Caller = 'known' | 'balancer' | 'unauthenticated';

/**
 * The kind of caller that is first in each turn. After the last entry, the list begins again. Known callers get at least half
 * of the turns, so unauthenticated clients cannot delay them. The other two kinds get a quarter each. Otherwise one busy
 * known caller could shut them out. This matters because every caller counts as an unauthenticated client in the first
 * request of a connection.
 */
const FIRST: readonly Caller[] = ['known', 'balancer', 'known', 'unauthenticated'];
/** If no caller of the first kind waits, the next caller is chosen in this order. */
const ORDER: readonly Caller[] = ['known', 'balancer', 'unauthenticated'];

export type TakeTurn = (work: () => void, caller: Caller) => void;

export function createTurns(): TakeTurn {
  const waiting: Record<Caller, (() => void)[]> = { known: [], balancer: [], unauthenticated: [] };
  let isTaken = false;
  let turn = 0;

  const begin = (work: () => void): void => {
    isTaken = true;
    setImmediate(next);
    work();
  };
  const next = (): void => {
    const first = FIRST[turn % FIRST.length] ?? 'known';
    turn += 1;
    const caller = [first, ...ORDER].find((each) => waiting[each].length > 0);
    const work = caller === undefined ? undefined : waiting[caller].shift();
    isTaken = work !== undefined;
    if (work !== undefined) begin(work);
  };

  return (work, caller) => {
    if (isTaken) waiting[caller].push(work);
    else begin(work);
  };
}
