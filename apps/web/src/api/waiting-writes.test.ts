/** The page and the writes whose reply waits for a secondary (docs/api.md#confirmed-writes). */
import { copyWaitOf, outcomeUnknown } from '@proxpanel/contracts/api/copy-wait';
import { endpoints, type EndpointName } from '@proxpanel/contracts/api/endpoints';
import { http, HttpResponse } from 'msw';
import { expect, onTestFinished, test, vi } from 'vitest';
import { refusal, server, serveInTests } from '../testing/panel.tsx';
import { call } from './client.ts';
import { shownFault } from './faults.ts';

serveInTests();

const { code, message } = outcomeUnknown();
const reasons = [{ code: 'outcome_unknown', sentence: message }];
const unknown = (): Response => HttpResponse.json({ code, error: message, reasons }, { status: 504 });

function faultOf(name: EndpointName): Promise<ReturnType<typeof shownFault>> {
  const options = { params: { id: 1, name: 'a', kind: 'logo' }, body: {} };
  return (call as (name: EndpointName, options: object) => Promise<unknown>)(name, options).then(
    () => null,
    (error: unknown) => shownFault(error as Error),
  );
}

/** The import has a time-out of its own. */
const waiting = (Object.keys(endpoints) as EndpointName[]).filter(
  (name) => !['none', 'in_route'].includes(copyWaitOf(endpoints[name])),
);

test('every write that waits gets more time than the longest wait, and is not called unsaved', async () => {
  const timeout = vi.spyOn(AbortSignal, 'timeout');
  onTestFinished(() => timeout.mockRestore());
  server.use(http.all('/api/*', unknown));
  for (const name of waiting) {
    expect(await faultOf(name), name).toMatchObject({ sentence: message, isReadOnly: false });
    expect(timeout.mock.lastCall?.[0], name).toBeGreaterThan(85_000);
  }
});

test('a read-only server does not deny an earlier attempt without a key', async () => {
  const replies = [unknown(), refusal(503, 'READ_ONLY', 'Read-only.')];
  server.use(http.all('/api/*', () => replies.shift()));
  expect(await faultOf('addAllRows')).toMatchObject({ reasons: [] });
  expect(await faultOf('addAllRows')).toMatchObject({
    isReadOnly: false,
    reasons: ['An earlier attempt may have been saved.'],
  });
});
