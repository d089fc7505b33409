/** The screenshots of the manual, which `pnpm gallery --manual` renews. */
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { runChecked } from '@proxpanel/testbed/command';
import type { Browser } from 'playwright';

export const MANUAL_DIRECTORY = join(import.meta.dirname, '../../docs/screenshots');

export const MANUAL_SCREENSHOTS: readonly string[] = [
  'protected-1280-light-en',
  'protected-1280-light-ar',
  'standalone-1280-light-en',
  'copy_secret-1280-light-en',
  'test_connection-1280-light-en',
  'cloning-1280-light-en',
  'routers-1280-light-en',
  'notifications-1280-light-en',
  'promote-1280-light-en',
  'held-1280-light-en',
  'main_lost_counting-1280-light-en',
  'promote_emergency-1280-light-en',
  'took_over-1280-dark-en',
  'diverged_here-1280-light-en',
  'no_wal-360-light-en',
];

/** The manual shows only a part of the screenshots with these names. */
const CLIPS = [
  // The first screen of a phone.
  { names: /-360-/, clip: { x: 0, y: 0, width: 360, height: 780 } },
  // Without the charts, which take an hour to fill.
  { names: /^(protected|held)-/, clip: { x: 0, y: 0, width: 1_280, height: 602 } },
  // Only the progress: the new server gets its RADIUS after the copy.
  { names: /^cloning-/, clip: { x: 232, y: 0, width: 1_017, height: 232 } },
] as const;

/** Copies these screenshots from the gallery's directory, and compresses them with pngquant, a package of Debian. */
export async function copyToManual(browser: Browser, from: string, names: readonly string[]): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 1_280, height: 900 } });
  for (const name of names) {
    const png = await readFile(join(from, `${name}.png`), 'base64');
    await page.setContent(`<img style="position: absolute; inset: 0" src="data:image/png;base64,${png}">`);
    const path = join(MANUAL_DIRECTORY, `${name}.png`);
    const clip = CLIPS.find((each) => each.names.test(name))?.clip;
    if (clip === undefined) await page.locator('img').screenshot({ path });
    else await page.screenshot({ path, clip });
    await runChecked(['pngquant', '--quality=80-100', '--speed=1', '--strip', '--force', '--ext=.png', path]);
    process.stdout.write(`${name}: ${((await stat(path)).size / 1_000).toFixed(0)} kB\n`);
  }
}
