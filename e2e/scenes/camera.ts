/** Photographs the Cluster page, and checks that it shows the expected state at that moment. */
import { join } from 'node:path';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Page } from 'playwright';
import { waitUntilDrawn } from '../drawn-page.ts';
import type { SceneCluster } from './cluster.ts';
import { expectedCode, shownCode, type Scene, type View } from './scene.ts';

export type Language = 'en' | 'ar';

interface Shot {
  readonly width: 1_280 | 360;
  readonly theme: 'light' | 'dark';
  readonly language: Language;
}

export interface Output {
  /** Where the screenshots go. */
  readonly directory: string;
  /** Takes a name such as `held-1280-light-en`. */
  readonly isWanted: (name: string) => boolean;
}

/** The languages of the page. */
const languages: readonly Language[] = ['en', 'ar'];

/** These states are photographed wide and narrow, light and dark, and in each language. All others once. */
export const inEveryForm: ReadonlySet<string> = new Set([
  'standalone',
  'protected',
  'held',
  'behind',
  'no_wal',
  'database_down',
  'main_lost_counting',
  'main_lost_blocked',
  'switching',
  'took_over',
  'diverged_here',
  'split_brain',
]);

/** These states follow some writes, so they have charts. A chart loads after the rest of the page. */
const WITH_CHARTS: ReadonlySet<string> = new Set(['protected', 'held']);

function shotsOf(code: string): readonly Shot[] {
  if (!inEveryForm.has(code)) return [{ width: 1_280, theme: 'light', language: 'en' }];
  return languages.flatMap((language) =>
    ([1_280, 360] as const).flatMap((width) =>
      (['light', 'dark'] as const).map((theme) => ({ width, theme, language })),
    ),
  );
}

function nameOf(code: string, { width, theme, language }: Shot): string {
  return `${code}-${String(width)}-${theme}-${language}`;
}

/** Returns the names of all screenshots of a scene, without `.png`. */
export function screenshotsOf({ code }: Scene): string[] {
  return shotsOf(code).map((shot) => nameOf(code, shot));
}

/**
 * Takes the wanted screenshots of a scene, and returns their number. Before and after each screenshot, the verdict in the last reply that
 * the page got must have the expected code.
 */
export async function photograph(cluster: SceneCluster, scene: Scene, output: Output): Promise<number> {
  const { on, view, whileOpen } = scene;
  const code = view?.verdictAfter ?? expectedCode(scene);
  const page = await cluster.browser(on).newPage();
  // A closed page also ends all waits of Playwright.
  const close = (): void => void page.close();
  cluster.signal.addEventListener('abort', close);
  try {
    const shown = watchCode(page, scene);
    let opened: Shot | null = null;
    const shots = shotsOf(scene.code).filter((shot) => output.isWanted(nameOf(scene.code, shot)));
    for (const shot of shots) {
      await page.setViewportSize({ width: shot.width, height: shot.width === 360 ? 780 : (view?.heightPx ?? 800) });
      await page.emulateMedia({ colorScheme: shot.theme, reducedMotion: 'reduce' });
      // Load the page again for another width: some parts, such as the row of tabs, look at it only when they appear.
      if (shot.language !== opened?.language || shot.width !== opened.width) {
        opened = shot;
        await openClusterPage(page, cluster, shot.language);
        if (whileOpen !== undefined) await loseNews(page, cluster, { shown, act: () => whileOpen(cluster) });
      }
      if (view !== undefined) await openView(page, cluster, view);
      await cluster.waitFor(() => shown.code, { describe: `the page to get ${code}`, until: (seen) => seen === code });
      // An open dialog hides the rest of the page from this wait.
      if (view === undefined) await waitUntilDrawn(page, cluster.signal);
      // The search button loads last. A narrow page does not show it.
      if (shot.width > 360) await page.locator('kbd').first().waitFor({ timeout: 30_000 });
      if (shot.width > 360 && WITH_CHARTS.has(scene.code))
        await page.locator('canvas').first().waitFor({ timeout: 30_000 });
      const path = join(output.directory, `${nameOf(scene.code, shot)}.png`);
      if (view?.part !== undefined) await view.part(page).screenshot({ path, animations: 'disabled' });
      else await page.screenshot({ path, fullPage: view === undefined, animations: 'disabled' });
      await requireNoSidewaysScroll(page, shot.width);
      if (shown.code !== code) throw new Error(`the page changed to ${shown.code ?? 'nothing'} during the screenshot`);
    }
    return shots.length;
  } finally {
    cluster.signal.removeEventListener('abort', close);
    await page.close();
  }
}

async function openView(page: Page, cluster: SceneCluster, view: View): Promise<void> {
  await waitUntilDrawn(page, cluster.signal);
  await view.open(page, cluster);
  await page.locator('[aria-busy="true"]').first().waitFor({ state: 'detached' });
  // Otherwise a button under the pointer is highlighted.
  await page.mouse.move(0, 0);
}

async function requireNoSidewaysScroll(page: Page, widthPx: number): Promise<void> {
  const neededPx = Number(await page.evaluate('document.documentElement.scrollWidth'));
  if (neededPx > widthPx)
    throw new Error(`the page is ${String(neededPx)} px wide in a window of ${String(widthPx)} px`);
}

interface Shown {
  /** The code of the verdict in the page's newest status. null: it has none yet. */
  code: string | null;
}

/** Keeps the code of each status that the page gets. */
function watchCode(page: Page, scene: Scene): Shown {
  const shown: Shown = { code: null };
  page.on('response', (response) => {
    if (!response.url().endsWith('/api/cluster/status') || !response.ok()) return;
    response.json().then(
      (status: ClusterStatus) => {
        shown.code = shownCode(status.verdict, scene);
      },
      // The page was closed before the whole reply came.
      () => undefined,
    );
  });
  return shown;
}

/** Waits until the page says that what it shows is old. */
async function loseNews(
  page: Page,
  cluster: SceneCluster,
  { shown, act }: { shown: Shown; act: () => Promise<unknown> },
): Promise<void> {
  await cluster.waitFor(() => shown.code, { describe: 'the first status' });
  await waitUntilDrawn(page, cluster.signal);
  await act();
  await page
    .getByRole('region', { name: 'State of the cluster' })
    .getByText(/^No news from /)
    .waitFor({ timeout: 60_000 });
  shown.code = 'no_news';
}

async function openClusterPage(page: Page, cluster: SceneCluster, language: Language): Promise<void> {
  await page.addInitScript({ content: `localStorage.setItem('proxpanel.language', '${language}')` });
  await page.goto('/settings/cluster', { timeout: 60_000 });
  await cluster.waitFor(() => page.locator('html').getAttribute('lang'), {
    describe: `the page in the language ${language}`,
    until: (shown) => shown === language,
  });
}
