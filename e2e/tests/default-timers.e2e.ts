/** The other tests probe every second, which hides a page that waits 30 s for news. */
import { configureMain, joinSecondary } from '@proxpanel/testbed/join-servers';
import { expect, test, type Page } from 'playwright/test';
import { openClusterTab } from './steps/panel-page.ts';
import { testbedOfFile } from './steps/servers.ts';
import { watchPolls } from './steps/watch-polls.ts';

const testbed = testbedOfFile({ mode: 'ports', timers: 'product' }, ['first', 'second']);
const FIRST = 'DC1';
const SECOND = 'DC2';

test('both pages are right within two polls after each change, with no false alarm', async ({ browser }) => {
  const [first, second] = [testbed().server('first'), testbed().server('second')];
  const { clusterSecret } = await configureMain(first, FIRST);
  const [firstPage, secondPage] = [await openClusterTab(browser, first), await openClusterTab(browser, second)];
  const watches = [watchPolls(firstPage), watchPolls(secondPage)];
  const expectOnBoth = async (code: string, words: string) => {
    const statuses = await Promise.all(watches.map((watch) => watch.expectVerdict(code, words)));
    expect.soft(watches.flatMap(({ alerts }) => alerts.splice(0))).toEqual([]);
    return statuses;
  };
  const expectProtected = async (main: string) => {
    const statuses = await expectOnBoth('protected', `If ${main} is lost`);
    for (const { nodes, paths } of statuses) {
      expect(nodes.map(({ status }) => status)).toEqual(['online', 'online']);
      expect(nodes.filter((node) => node.takes_writes).map((node) => node.display_name)).toEqual([main]);
      expect(paths.find(({ kind }) => kind === 'wal')?.state).toBe('ok');
    }
    return statuses[0];
  };
  const rehearse = async (): Promise<unknown> =>
    (await firstPage.request.post('/api/cluster/rehearse', { data: {} })).json();

  await test.step('join', async () => {
    await joinSecondary(first, second, clusterSecret, SECOND);
    const status = await expectProtected(FIRST);
    expect(status?.cluster?.settings).toMatchObject({ heartbeat_interval_ms: 30_000, probe_interval_ms: 30_000 });
    expect(await rehearse()).toMatchObject({ ok: true, estimated_gap_ms: null });
  });
  await test.step('switch over', async () => {
    await switchOver(firstPage);
    await expectProtected(SECOND);
  });
  await test.step('switch back', async () => {
    await switchOver(firstPage);
    const gapMs = (await expectProtected(FIRST))?.operation?.change?.writes_shut_ms ?? 0;
    expect(gapMs).toBeGreaterThan(0);
    // Each probe measures the offset between the two clocks anew.
    expect(await rehearse()).toMatchObject({ estimated_gap_ms: expect.closeTo(gapMs, -3) });
  });
  await test.step('change a setting', async () => {
    await expect(await firstPage.request.patch('/api/cluster/settings', { data: { auto_failover: false } })).toBeOK();
    await expectOnBoth('auto_off', 'By hand');
  });
  await test.step('disband', async () => {
    await expect(await firstPage.request.post('/api/cluster/disband', { data: {} })).toBeOK();
    await expectOnBoth('membership_ended', 'The cluster was disbanded.');
  });
});

/** By the API, so that the page learns of it only by its polls. Returns when both servers have done their steps. */
async function switchOver({ request }: Page): Promise<void> {
  const reply = await request.post('/api/cluster/promote', { data: { mode: 'switchover' } });
  await expect(reply).toBeOK();
  const { operation_id: id } = (await reply.json()) as { operation_id: string };
  await expect
    .poll(async (): Promise<unknown> => (await request.get(`/api/cluster/operations/${id}`)).json(), {
      timeout: 60_000,
    })
    .toMatchObject({ change: { state: 'completed' } });
}
