/** Checks pages in Arabic: their words, the order of their numbers and names, and their width on a phone. */
import { hasEnglish, MARKED_LATIN, SHOWN_ATTRIBUTES } from '@proxpanel/contracts/testing/latin-words';
import { expect, type Page } from 'playwright/test';

const WIDE = { width: 1280, height: 900 };
const NARROW = { width: 360, height: 800 };

/**
 * Checks what the page shows now. No text may be English. Numbers, dates, addresses and names must be read from left to right.
 * On a narrow screen, nothing may be wider than the page.
 */
export async function expectArabic(page: Page, address: string): Promise<void> {
  const { texts, turned } = await page.locator('body').evaluate(readTexts, [MARKED_LATIN, ...SHOWN_ATTRIBUTES]);
  expect
    .soft(
      [...new Set(texts)].filter((text) => hasEnglish(text)),
      `English on ${address}`,
    )
    .toEqual([]);
  expect.soft(turned, `turned round on ${address}`).toEqual([]);
  await page.setViewportSize(NARROW);
  const isWider = 'document.documentElement.scrollWidth > document.documentElement.clientWidth';
  expect.soft(await page.evaluate(isWider), `${address} scrolls sideways`).toBe(false);
  await page.setViewportSize(WIDE);
}

/** Checks only the order of numbers and names. An English page can contain Arabic too. */
export async function expectInOrder(page: Page): Promise<void> {
  expect((await page.locator('body').evaluate(readTexts, [MARKED_LATIN])).turned).toEqual([]);
}

interface TextNode {
  readonly nodeType: number;
  readonly data: string;
}

interface PageElement {
  readonly childNodes: Iterable<TextNode>;
  readonly ownerDocument: { createRange: () => PageRange };
  closest: (selector: string) => PageElement | null;
  getAttribute: (name: string) => string | null;
  querySelectorAll: (selector: string) => Iterable<PageElement>;
}

interface PageRange {
  setStart: (node: TextNode, offset: number) => void;
  setEnd: (node: TextNode, offset: number) => void;
  getBoundingClientRect: () => { left: number; top: number; width: number };
}

/** Runs inside the page, so it can use nothing of this file. */
function readTexts(body: PageElement, [marked = '', ...attributes]: string[]): { texts: string[]; turned: string[] } {
  const textType = 3;
  // Two or more words or numbers with only spaces and signs between them, or a number with a sign.
  const inOrder = /[a-z0-9]+(?:[ .:+/@_#%&=–-]+[a-z0-9]+)+|[+−-]\d+/gi;
  const texts: string[] = [];
  const turned: string[] = [];

  const isTurned = (node: TextNode, start: number, end: number): boolean => {
    const range = body.ownerDocument.createRange();
    let last = { left: -Infinity, top: 0 };
    for (let offset = start; offset < end; offset += 1) {
      range.setStart(node, offset);
      range.setEnd(node, offset + 1);
      const place = range.getBoundingClientRect();
      if (place.width === 0) continue;
      if (Math.abs(place.top - last.top) < 2 && place.left < last.left) return true;
      last = place;
    }
    return false;
  };
  for (const element of body.querySelectorAll('*')) {
    const isMarked = element.closest(marked) !== null;
    if (!isMarked) texts.push(...attributes.map((name) => element.getAttribute(name) ?? ''));
    for (const node of element.childNodes) {
      if (node.nodeType !== textType) continue;
      if (!isMarked) texts.push(node.data);
      for (const { 0: part, index } of node.data.matchAll(inOrder)) {
        if (isTurned(node, index, index + part.length)) turned.push(`${part} in: ${node.data}`);
      }
    }
  }
  return { texts, turned };
}
