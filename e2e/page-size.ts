import type { Page } from 'playwright';

export interface PageSize {
  cards: number;
  /** Numbers count as words. Text for screen readers does not. */
  words: number;
  /** With folded parts, and links that look like buttons. */
  buttons: number;
  /** The height of a window that shows all of it. */
  heightPx: number;
}

const countWords = (texts: readonly string[]): number => texts.join(' ').match(/\S*[\p{L}\p{N}]\S*/gu)?.length ?? 0;

/** Measures what a page of the Cluster tab shows below its navigation. */
export async function measurePage(page: Page): Promise<PageSize> {
  const content = page.locator('main fieldset').first().locator('..');
  const shown = (selector: string) => content.locator(selector).filter({ visible: true });
  return {
    cards: await shown('section').count(),
    words: countWords(await content.allInnerTexts()) - countWords(await shown('.sr-only').allInnerTexts()),
    buttons: await shown('button, summary, a.whitespace-nowrap').count(),
    heightPx: Number(
      await page.evaluate(`{
        const main = document.querySelector('main');
        Math.ceil(main.lastElementChild.getBoundingClientRect().bottom + scrollY + parseFloat(getComputedStyle(main).paddingBottom));
      }`),
    ),
  };
}
