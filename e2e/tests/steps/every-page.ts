/** Opens all paths of the panel, in one language. */
import { pagePaths } from '@proxpanel/contracts/api/pages';
import type { TestServer } from '@proxpanel/testbed/server';
import { expect, type Browser, type Page } from 'playwright/test';
import { waitUntilDrawn } from '../../drawn-page.ts';
import { signInAsAdmin } from '../../sign-in.ts';
import { expectAccessible } from './accessible.ts';
import { expectArabic } from './arabic-page.ts';

interface Appearance {
  language: 'en' | 'ar';
  theme: 'light' | 'dark';
}

export const ENGLISH: Appearance = { language: 'en', theme: 'light' };
export const ARABIC: Appearance = { language: 'ar', theme: 'dark' };

type Path = (typeof pagePaths)[number];
type Place = 'main' | 'secondary' | 'alone';

/** These need a role change. verdict.e2e.ts opens them after its failover. */
const afterChange: ReadonlySet<Path> = new Set<Path>([
  '/settings/cluster/change/:id',
  '/settings/cluster/after/:promotionId',
  '/settings/cluster/after/:promotionId/leave-out',
]);

/** Returns the server on which this path shows something. */
function placeOf(path: Path): Place {
  if (path.startsWith('/settings/cluster/set-up')) return 'alone';
  return /\/(?:switch|rejoin|clone-again|only-main|leave)$/.test(path) ? 'secondary' : 'main';
}

/** The ends of the addresses of dialogs (apps/web/src/stores/cluster-address.ts). */
const dialogEnd =
  /\/cluster.*\/(?:switch|rehearse|hold|only-main|shut-writes|allow-async|sell-anyway|witnesses|settings|rejoin|clone-again|leave|secret|disband|remove\/\d+|rename|leave-out)(?:\?.*)?$/;

/** The addresses to open on this server. The first server, subscriber and so on have the id 1. */
export function addressesOn(place: Place): readonly string[] {
  // A standalone server opens no dialog of a cluster. Main shows the same ones at their other addresses.
  const isClosed = (path: string): boolean => place === 'alone' && dialogEnd.test(path);
  const paths = pagePaths.filter((path) => !afterChange.has(path) && placeOf(path) === place && !isClosed(path));
  const addresses = paths.map((path) => (path.endsWith('/settings') ? `${path}?to=sync` : path.replace(':id', '1')));
  return addresses.map((address) => (address.endsWith('/configure') ? `${address}#advanced` : address));
}

/**
 * Opens the addresses one after the other. axe must find nothing on them, and the browser's console must stay empty. In Arabic,
 * nothing may be English or turned round.
 */
export async function expectFaultless(
  browser: Browser,
  server: TestServer,
  addresses: readonly string[],
  { language, theme }: Appearance,
): Promise<void> {
  const context = await browser.newContext({ baseURL: server.url });
  await context.addInitScript({ content: `localStorage.setItem('proxpanel.language', '${language}')` });
  const page = await context.newPage();
  const complaints = listenForComplaints(page);
  await page.goto('/sign-in');
  await checkPage(page, '/sign-in', theme);
  if (language === 'ar') await expectArabic(page, '/sign-in');
  expect.soft(complaints.splice(0), `console of /sign-in, ${language}`).toEqual([]);
  await signInAsAdmin(context, server);
  for (const address of addresses) {
    await page.goto(address);
    await expect(page.locator('html')).toHaveAttribute('lang', language);
    await checkPage(page, address, theme);
    if (language === 'ar') await expectArabic(page, address);
    expect.soft(complaints.splice(0), `console of ${address}, ${language}`).toEqual([]);
  }
  await context.close();
}

async function checkPage(page: Page, address: string, theme: 'light' | 'dark'): Promise<void> {
  if (dialogEnd.test(address)) {
    await expect(page.getByRole('dialog'), address).toBeVisible();
    await expectAccessible(page, address, '[role=dialog]', [theme]);
    return;
  }
  // Each page has its own title. The frame of the panel has none.
  await expect(page.getByRole('heading', { level: 1 }), address).toBeVisible();
  await waitUntilDrawn(page);
  await expectAccessible(page, address, 'html', [theme]);
}

function listenForComplaints(page: Page): string[] {
  const complaints: string[] = [];
  page.on('pageerror', ({ message }) => complaints.push(message));
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) complaints.push(message.text());
  });
  return complaints;
}
