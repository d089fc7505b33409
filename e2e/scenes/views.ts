/** The dialogs and pages that the manual shows besides the Overview. */
import { renewClusterSecret } from '@proxpanel/testbed/join-servers';
import type { Page } from 'playwright';
import { configureAsMain, fillJoinForm, testConnection } from '../tests/steps/cluster-page.ts';
import { card, settingRow } from '../tests/steps/panel-page.ts';
import { places } from './cluster.ts';
import type { View } from './scene.ts';

export const secretDialog: View = {
  verdict: 'standalone',
  verdictAfter: 'main_without_second',
  open: (page) => configureAsMain(page, places.beirut),
};

export const connectionTest: View = {
  verdict: 'standalone',
  heightPx: 900,
  open: async (page, cluster) => {
    const main = cluster.server('beirut');
    const form = await fillJoinForm(page, main.address, await renewClusterSecret(main));
    await form.getByLabel('Display name').fill(places.tripoli);
    const dialog = await testConnection(page);
    await dialog.getByRole('button', { name: 'Continue' }).waitFor();
  },
};

export const routersPage: View = {
  verdict: 'protected',
  open: async (page) => {
    await page.goto('/routers');
    await card(page, 'Router recipe').waitFor();
    await page
      .getByRole('cell')
      .filter({ hasText: `${places.tripoli}:` })
      .waitFor();
  },
};

export const notificationSettings: View = {
  verdict: 'protected',
  part: (page) => card(page, /^Notifications$/),
  open: async (page) => {
    await page.goto('/settings/cluster/configure#notifications');
    const channel = settingRow(page, 'Operations chat');
    await channel.getByRole('button', { name: 'Send test' }).click();
    await channel.getByText('Delivered', { exact: true }).waitFor();
  },
};

export const sellAnywayDialog: View = {
  verdict: 'main_cut_off',
  open: async (page) => {
    await page.getByRole('button', { name: 'Sell anyway…' }).click();
    await page.getByRole('dialog').waitFor();
  },
};

export const switchoverDialog: View = { verdict: 'protected', open: (page) => openPromote(page, 'Planned') };

export const emergencyDialog: View = { verdict: 'main_lost_counting', open: (page) => openPromote(page, 'Emergency') };

async function openPromote(page: Page, badge: string): Promise<void> {
  await page.getByRole('button', { name: 'Promote to Main' }).click();
  await page.getByRole('dialog').getByText(badge, { exact: true }).waitFor();
}
