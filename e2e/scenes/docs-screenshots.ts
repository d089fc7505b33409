/**
 * Renews the screenshots of the docs from those of the gallery, which have the same names. Needs pngquant, a package of Debian.
 * Run it after `GALLERY_WRITE_MINUTES=45 pnpm gallery`, which fills the charts:
 *
 *   node e2e/scenes/docs-screenshots.ts                        those that both have
 *   node e2e/scenes/docs-screenshots.ts held-1280-light-en     also this one
 *
 * A screenshot of a narrow page shows only the first screen, and the README's ends above the charts.
 */
import { readdir, readFile, stat } from 'node:fs/promises';
import { join, parse } from 'node:path';
import { runChecked } from '@proxpanel/testbed/command';
import { chromium } from 'playwright';
import { chromiumOptions } from '../chromium.ts';

const from = join(import.meta.dirname, '../gallery');
const to = join(import.meta.dirname, '../../docs/screenshots');
const phone = { x: 0, y: 0, width: 360, height: 780 };
const README_SCREENSHOT = 'protected-1280-light-en';
const README_CLIP = { x: 0, y: 0, width: 1_280, height: 560 };

// After `--only`, the gallery has few screenshots.
const taken = new Set((await readdir(from)).filter((file) => file.endsWith('.png')));
const present = (await readdir(to)).filter((file) => taken.has(file)).map((file) => parse(file).name);
const browser = await chromium.launch(chromiumOptions);
try {
  const page = await browser.newPage({ viewport: { width: 1_280, height: 900 } });
  for (const name of new Set([...present, ...process.argv.slice(2)])) {
    const png = await readFile(join(from, `${name}.png`), 'base64');
    await page.setContent(`<img style="position: absolute; inset: 0" src="data:image/png;base64,${png}">`);
    const path = join(to, `${name}.png`);
    if (name.includes('-360-')) await page.screenshot({ path, clip: phone });
    else if (name === README_SCREENSHOT) await page.screenshot({ path, clip: README_CLIP });
    else await page.locator('img').screenshot({ path });
    await runChecked(['pngquant', '--quality=80-100', '--speed=1', '--strip', '--force', '--ext=.png', path]);
    process.stdout.write(`${name}: ${((await stat(path)).size / 1_000).toFixed(0)} kB\n`);
  }
} finally {
  await browser.close();
}
