import { readFileSync } from 'node:fs';
import type Axe from 'axe-core';
import { expect, type Page } from 'playwright/test';

type Theme = 'light' | 'dark';

/** Exists only inside the page. */
declare const axe: typeof Axe;

const AXE_SOURCE = readFileSync(new URL(import.meta.resolve('axe-core/axe.min.js')), 'utf8');

/**
 * Checks what the page shows with axe's accessibility rules, by default in the light and the dark theme. `part` is a
 * selector. While a dialog is open, pass the dialog, because screen readers cannot reach the rest of the page.
 */
export async function expectAccessible(
  page: Page,
  view: string,
  part = 'html',
  themes: readonly Theme[] = ['light', 'dark'],
): Promise<void> {
  // Loading axe takes about as long as a check, so each document gets it once. The panel has no frames.
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(`${AXE_SOURCE};undefined`);
  for (const colorScheme of themes) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    const found = await page.evaluate(async (selector) => {
      const { violations } = await axe.run(selector, { resultTypes: ['violations'] });
      return violations.map(({ id, impact, nodes }) => ({ id, impact, html: nodes.map((node) => node.html) }));
    }, part);
    expect.soft(found, `${view}, ${colorScheme}`).toEqual([]);
  }
}
