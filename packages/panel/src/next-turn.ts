/** Lets timers and sockets run in the middle of long work (docs/safety.md#event-loop). It waits for no time, so it needs no clock. */
export const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

const ITEMS_PER_TURN = 100;

/** For items that may each take a millisecond. Those of one turn run concurrently. */
export async function mapInTurns<Item, Result>(
  items: readonly Item[],
  work: (item: Item) => Result,
): Promise<Awaited<Result>[]> {
  const results: Awaited<Result>[] = [];
  for (let start = 0; start < items.length; start += ITEMS_PER_TURN) {
    results.push(...(await Promise.all(items.slice(start, start + ITEMS_PER_TURN).map(async (item) => work(item)))));
    await nextTurn();
  }
  return results;
}
