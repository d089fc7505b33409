import { test } from 'playwright/test';
import { runJourney } from './steps/journey.ts';
import { testbedOfFile } from './steps/servers.ts';

const testbed = testbedOfFile({ mode: 'ports' }, ['main', 'secondary'], { postgresSettings: { wal_log_hints: false } });

test('two servers, through the page alone: configure, join, replicate, refuse, switch over, fail over, leave', async ({
  browser,
}) => {
  await runJourney(browser, testbed().server('main'), testbed().server('secondary'));
});
