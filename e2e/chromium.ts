import { findChromium } from '@proxpanel/testbed/setup/find-programs';

/**
 * Options that start the machine's Chromium, because Playwright's own download is not available everywhere. The flags stop it
 * from contacting other servers.
 */
export const chromiumOptions = {
  executablePath: findChromium() ?? 'chromium',
  args: [
    '--disable-gpu',
    '--disable-quic',
    '--no-first-run',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
  ],
};
