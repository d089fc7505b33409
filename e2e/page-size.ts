import type { Page } from 'playwright';

export interface PageSize {
  /** Numbers count as words. Text for screen readers does not. */
  words: number;
  /** The height of a window that shows all of it. */
  heightPx: number;
}

const countWords = (texts: readonly string[]): number => texts.join(' ').match(/\S*[\p{L}\p{N}]\S*/gu)?.length ?? 0;

/** Measures what a page of the Cluster tab shows below its navigation. */
export async function measurePage(page: Page): Promise<PageSize> {
  const content = page.locator('main fieldset').first().locator('..');
  const unseen = content.locator('.sr-only').filter({ visible: true });
  return {
    words: countWords(await content.allInnerTexts()) - countWords(await unseen.allInnerTexts()),
    heightPx: Number(
      await page.evaluate(`{
        const main = document.querySelector('main');
        Math.ceil(main.lastElementChild.getBoundingClientRect().bottom + scrollY + parseFloat(getComputedStyle(main).paddingBottom));
      }`),
    ),
  };
}
