/** Measures a page that stays open for a long time: its renders, its layout shifts and its memory. */
import type { Page } from 'playwright';

/** What React's developer tools read of a component or element. React also fills it in the built page. */
interface Fiber {
  readonly tag: number;
  readonly flags: number;
  /** The same component before this commit. null: it is new. */
  readonly alternate: Fiber | null;
  readonly child: Fiber | null;
  readonly sibling: Fiber | null;
}

interface Counts {
  /** Components that React has rendered since the page was loaded. */
  rendered: number;
  /** Sum of all layout shifts since the page was loaded. */
  shifted: number;
  /** Text of the elements that these shifts moved, with the pixels before and after: the reason when a test fails. */
  moved: string[];
}

/** What a browser tells of a layout shift (Layout Instability API). */
interface LayoutShift {
  readonly value: number;
  readonly hadRecentInput: boolean;
  readonly sources: readonly {
    readonly node: { readonly nodeName: string; readonly textContent: string | null } | null;
    readonly previousRect: Rect;
    readonly currentRect: Rect;
  }[];
}

type Rect = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;

const pollMs = 5_000;

/**
 * Loads the page again with two changes: it counts its renders and its layout shifts, and the test can make its time pass
 * (`passPoll`).
 */
export async function reloadWatched(page: Page): Promise<void> {
  await page.addInitScript(countInPage);
  await page.clock.install();
  await page.reload();
}

/** Runs inside the page, so it can use nothing of this file. */
function countInPage(): void {
  const performedWork = 1;
  // Functions, classes, forwardRef and memo. All others are elements, contexts and the like.
  const components = new Set([0, 1, 11, 14, 15]);
  const counts: Counts = { rendered: 0, shifted: 0, moved: [] };

  /** React keeps the parts of the tree that it did not look at. So only children that have changed are new. */
  const count = (first: Fiber | null): void => {
    for (let fiber = first; fiber !== null; fiber = fiber.sibling) {
      if (components.has(fiber.tag) && (fiber.flags & performedWork) !== 0) counts.rendered += 1;
      if (fiber.child !== (fiber.alternate?.child ?? null)) count(fiber.child);
    }
  };
  const tools = {
    supportsFiber: true,
    inject: () => 1,
    onCommitFiberUnmount: () => undefined,
    onPostCommitFiberRoot: () => undefined,
    onCommitFiberRoot: (_renderer: number, { current }: { current: Fiber }) => {
      if (current.child !== (current.alternate?.child ?? null)) count(current.child);
    },
  };
  const observer = new PerformanceObserver((list) => {
    for (const { value, hadRecentInput, sources } of list.getEntries() as unknown as LayoutShift[]) {
      if (hadRecentInput) continue;
      counts.shifted += value;
      for (const { node, previousRect, currentRect } of sources) {
        const [before, after] = [previousRect, currentRect].map(({ x, y, width }) => [x, y, width].join('/'));
        counts.moved.push(
          `${node?.nodeName ?? 'gone'} "${node?.textContent ?? ''}" ${String(before)} → ${String(after)}`,
        );
      }
    }
  });
  // The types are those of Node.js, which knows only some of the browsers' entries.
  observer.observe({ type: 'layout-shift' as 'measure', buffered: true });
  // The test replaces the page's timers later, and also this function. The real one tells when the page was painted.
  const { requestAnimationFrame } = globalThis as unknown as { requestAnimationFrame: (then: () => void) => void };
  const painted = () =>
    new Promise<void>((resolve) => {
      requestAnimationFrame(() => {
        requestAnimationFrame(resolve);
      });
    });
  Object.assign(globalThis, { __REACT_DEVTOOLS_GLOBAL_HOOK__: tools, counts, painted });
}

function readCounts(page: Page): Promise<Counts> {
  return page.evaluate<Counts>('counts');
}

/** Lets the page's time pass until it asks for its status again, and gets a real reply. */
export async function passPoll(page: Page): Promise<void> {
  const reply = page.waitForResponse((response) => response.url().endsWith('/api/cluster/status'));
  await page.clock.runFor(pollMs);
  const response = await reply;
  if (!response.ok()) throw new Error(`the status has HTTP ${String(response.status())}`);
  await response.finished();
}

/**
 * Like `passPoll`. Returns what was rendered meanwhile, and how far the page has moved. Browsers sum up layout shifts over at
 * most 5 s, so the highest of these shifts is the page's CLS.
 */
export async function countInOnePoll(page: Page): Promise<Counts> {
  return countDuring(page, () => passPoll(page));
}

/** From now on, each address of the API is asked only once more. After that, the page always gets this same reply. */
export async function repeatReplies(page: Page): Promise<void> {
  const bodies = new Map<string, string>();
  await page.route('**/api/**', async (route) => {
    const { pathname } = new URL(route.request().url());
    const body = bodies.get(pathname) ?? (await (await route.fetch()).text());
    bodies.set(pathname, body);
    await route.fulfill({ body, contentType: 'application/json' });
  });
}

/** Moves the whole page down. Returns what was counted. Use it to prove that the counter sees a shift. */
export async function countInOneShift(page: Page): Promise<Counts> {
  return countDuring(page, () => page.evaluate('void (document.body.style.paddingTop = "100px")'));
}

async function countDuring(page: Page, act: () => Promise<unknown>): Promise<Counts> {
  const before = await readCounts(page);
  await act();
  await page.evaluate('painted()');
  const { rendered, shifted, moved } = await readCounts(page);
  return {
    rendered: rendered - before.rendered,
    shifted: shifted - before.shifted,
    moved: moved.slice(before.moved.length),
  };
}

/** Returns the size of the page's objects in bytes, after a garbage collection. */
export async function readHeap(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  try {
    await session.send('HeapProfiler.collectGarbage');
    return (await session.send('Runtime.getHeapUsage')).usedSize;
  } finally {
    await session.detach();
  }
}
