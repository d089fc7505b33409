/** Measures whether a page that stays open needs more and more memory: the Overview of a main server, over 1 000 polls. */
import { chromium } from 'playwright';
import { report, say } from '@proxpanel/testbed/bench-report';
import { joinPair } from '@proxpanel/testbed/pair';
import { withTestbed } from '@proxpanel/testbed/testbed';
import { chromiumOptions } from '../chromium.ts';
import { waitUntilDrawn } from '../drawn-page.ts';
import { passPoll, readHeap, reloadWatched } from '../open-page.ts';
import { signInAsAdmin } from '../sign-in.ts';

/**
 * The browser compiles the page's program while it runs, and the most used parts several times. So at first the heap grows,
 * even if the page keeps no data.
 */
const warmUp = 500;
const polls = 1_000;
/** The heap is read after this many polls, so that the log shows whether it goes on growing. */
const marks = [0, 100, 250, warmUp, 1_000, warmUp + polls, 2_000];

await withTestbed({}, async (testbed) => {
  const [main, secondary] = await Promise.all([testbed.addServer('main'), testbed.addServer('secondary')]);
  await joinPair(main, secondary);
  const browser = await chromium.launch(chromiumOptions);
  try {
    const context = await browser.newContext({ baseURL: main.url, viewport: { width: 1_280, height: 900 } });
    await signInAsAdmin(context, main);
    const page = await context.newPage();
    await page.goto('/settings/cluster');
    await reloadWatched(page);
    await waitUntilDrawn(page);
    // The charts come when the server has two points of the last hour. Their program is a part of the page.
    await page.locator('canvas').first().waitFor({ timeout: 60_000 });
    const heap = new Map<number, number>();
    for (const [index, mark] of marks.entries()) {
      for (let poll = marks[index - 1] ?? 0; poll < mark; poll += 1) await passPoll(page);
      heap.set(mark, await readHeap(page));
    }
    say(`heap: ${[...heap].map(([mark, bytes]) => `${(bytes / 1e6).toFixed(2)} MB at ${String(mark)}`).join(', ')}`);
    const [before = NaN, after = NaN] = [heap.get(warmUp), heap.get(warmUp + polls)];
    report({
      what: `page: heap after 1 000 polls, from poll ${String(warmUp)} on`,
      unit: '% of before',
      samples: [(after / before) * 100],
      goal: 'at most 110 %',
      isMet: ({ max }) => max <= 110,
    });
  } finally {
    await browser.close();
  }
});
