/** No act of the panel makes a list of lost rows incomplete (docs/safety.md#complete-lists). */
import { expect, test } from 'vitest';
import { makePair } from '@proxpanel/testbed/pair';
import { startHttpReceiver, startSmtpReceiver } from '@proxpanel/testbed/receivers';
import { listenForCoa } from '@proxpanel/testbed/router/coa-listener';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { listAfterReturn, loseWrites } from '../support/lost-writes.ts';
import { waitForEnd } from '../support/promotions.ts';
import { findSuspects, runActs, type Trace } from './run-acts.ts';
import { call, createRecords, ROUTER_ADDRESS, ROUTER_SECRET, type Side } from './stage.ts';

const ROUNDS: readonly { where: string; sides: readonly Side[] }[] = [
  { where: 'the losing side', sides: ['losing'] },
  { where: 'the winning side', sides: ['winning'] },
  { where: 'both sides', sides: ['losing', 'winning'] },
];

test.for(ROUNDS)('after every act on $where, both lists are complete', async ({ sides }) => {
  await using http = await startHttpReceiver();
  await using smtp = await startSmtpReceiver();
  await using pair = await makePair({ names: { main: 'old', secondary: 'main' } });
  const { one: old, other: main, onePanel: oldPanel, otherPanel: panel } = pair;
  const servers = [old.address, main.address, ROUTER_ADDRESS];
  await using coa = await listenForCoa({
    address: ROUTER_ADDRESS,
    port: 0,
    secret: ROUTER_SECRET,
    servers,
    act: () => true,
  });
  const receivers = { url: http.url, smtpPort: smtp.port, coaPort: coa.address().port };
  // The index's own act must not meet its first build.
  const indexes = "SELECT FROM pg_index WHERE indexrelid = to_regclass('radacct_of_user') AND indisvalid";
  await expect.poll(() => old.postgres.query(indexes)).toHaveLength(1);
  const shared = { receivers, records: await createRecords(old, oldPanel, receivers) };

  const traces: Trace[] = [];
  await loseWrites(pair, old, main, async () => {
    await call(oldPanel, 'createSubscriber', { username: 'lost' });
    if (sides.includes('losing'))
      traces.push(...(await runActs({ ...shared, side: 'losing', server: old, panel: oldPanel })));
  });
  if (sides.includes('winning')) traces.push(...(await runActs({ ...shared, side: 'winning', server: main, panel })));

  const { id, gaps } = await listAfterReturn(pair, old, main);
  expect(gaps, gaps.length === 0 ? '' : (await findSuspects(traces)).join('\n')).toEqual([]);

  // Going back makes main's list twice, and fails at any gap.
  await waitFor(() => call(panel, 'previewGoBack', undefined, { id }), {
    describe: 'going back to be offered',
    until: ({ reasons }) => reasons.length === 0,
  });
  const { operation_id: operationId } = await call(panel, 'goBack', { confirm: 'old' }, { id });
  const { state, outcome } = await waitForEnd(panel, operationId);
  const why = state === 'completed' ? [] : [outcome, ...(await findSuspects(traces))];
  expect(state, why.join('\n')).toBe('completed');
  expect((await call(panel, 'lostRowLists')).lists).toMatchObject([{ node_name: 'main', gaps: [] }]);
});
