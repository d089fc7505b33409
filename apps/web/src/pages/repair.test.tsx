import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { divergence } from '../testing/change-fixtures.ts';
import { cloningStatus } from '../testing/join-fixtures.ts';
import { agoIso, mainNode, secondaryNode } from '../testing/node-fixtures.ts';
import { openPanel, refusal, server, serveInTests, statusIs } from '../testing/panel.tsx';
import { divergedStatus, splitStatus } from '../testing/repair-fixtures.ts';

serveInTests();

const unknown = 'not known here';

async function shownRows(): Promise<string[][]> {
  const table = await screen.findByRole('table', { name: 'What each side holds' });
  const rows = within(table).getAllByRole('row');
  return rows.map((row) => [...row.children].map((cell) => cell.textContent));
}

test('a diverged server shows the same figures of both sides, and says what it does not know of the other', async () => {
  statusIs(() => divergedStatus());
  openPanel('/settings/cluster/repair');
  const [head, term, main, ...rows] = await shownRows();
  expect(head).toEqual(['Figure', 'DC1 PrimaryRead-only · you are here', 'DC2 SecondaryTakes writes']);
  expect(term).toEqual(['Term', '1', '2']);
  expect(main?.[1]).toMatch(/, by admin$/);
  expect(rows).toEqual([
    ['Promotions only here', '0', '1'],
    ['Wrote until', unknown, 'It still writes'],
    ['Written after they parted', '4.2 MB', unknown],
    ['New rows, by their dates', '12 subscribers, 3 invoices', unknown],
    ['Subscribers in all', '12,480', unknown],
  ]);
});

test('on a narrow screen each side has a list of its own, in which each figure has its label', async () => {
  statusIs(() => divergedStatus());
  openPanel('/settings/cluster/repair');
  const figuresOf = async (name: string): Promise<string[]> => {
    const side = within(await screen.findByRole('region', { name }));
    return side
      .getAllByRole('term')
      .map((label) => `${label.textContent}: ${label.nextElementSibling?.textContent ?? ''}`);
  };
  const [here, there] = [await figuresOf('DC1 Primary'), await figuresOf('DC2 Secondary')];
  expect(here).toContain('Written after they parted: 4.2 MB');
  expect(there).toContain(`Written after they parted: ${unknown}`);
  expect(there).toHaveLength(here.length);
});

test('nothing is chosen for the admin, and only what the server can do may be chosen', async () => {
  statusIs(() => divergedStatus());
  const user = openPanel('/settings/cluster/repair');
  const options = await screen.findAllByRole('radio');
  expect(options.map((option) => (option as HTMLInputElement).checked)).toEqual([false, false, false]);
  expect(screen.getByRole('radio', { name: 'Keep DC1 Primary’s rows' })).toHaveProperty('disabled', true);
  expect(screen.queryByRole('button', { name: 'Rejoin' })).toBeNull();
  await user.click(screen.getByRole('radio', { name: 'Decide later' }));
  expect(screen.getByRole('link', { name: 'Back to the Overview' })).toBeTruthy();
});

test('equal timeline numbers are repaired by a fresh copy alone', async () => {
  const changes = { repair: 'base_backup', fork_lsn: null, bytes_past_fork: null, rows_since_fork: [] } as const;
  statusIs(() => divergedStatus({ divergence: divergence({ ...changes, rows_since_fork: [] }) }));
  const user = openPanel('/settings/cluster/repair');
  await user.click(await screen.findByRole('radio', { name: 'Keep DC2 Secondary’s rows' }));
  expect(screen.getByText(/pg_rewind must not be used/)).toBeTruthy();
});

test('after a split, a third server that only follows is no side', async () => {
  const third = secondaryNode({ id: 3, display_name: 'DC3', is_main: true, status: 'fenced', takes_writes: false });
  statusIs(() => splitStatus({ nodes: [mainNode({ is_main: false }), secondaryNode(), third] }));
  openPanel('/settings/cluster/repair');
  const table = await screen.findByRole('table', { name: 'What each side holds' });
  const heads = within(table).getAllByRole('columnheader');
  expect(heads.slice(1).map(({ textContent }) => textContent)).toEqual([
    expect.stringMatching(/^DC1 Primary/),
    expect.stringMatching(/^DC3/),
  ]);
});

test('Rejoin wants the name of the server whose rows leave, and then shows the command and the steps', async () => {
  let asked = 0;
  const at = agoIso(5_000);
  const { join: cloning } = cloningStatus();
  if (cloning === null) throw new Error('The fixture has no join.');
  const join = {
    ...cloning,
    script_path: '/tmp/rejoin.sh',
    script_command: 'bash /tmp/rejoin.sh',
    phases: [
      { phase: 'preflight', state: 'completed', detail: '', at },
      { phase: 'base_backup', state: 'running', detail: '', at },
    ],
  } satisfies typeof cloning;
  statusIs(() => divergedStatus(asked === 0 ? {} : { join }));
  server.use(
    http.post('/api/cluster/rejoin', () => {
      asked += 1;
      const { node_id, slot_name, script_path, script_command } = join;
      return HttpResponse.json({ node_id, slot_name, script_path, script_command });
    }),
    http.get('/api/cluster/rejoin.sh', () => HttpResponse.text('#!/usr/bin/env bash\n# repair\n')),
  );
  const user = openPanel('/settings/cluster/repair');
  await user.click(await screen.findByRole('radio', { name: 'Keep DC2 Secondary’s rows' }));
  const rejoin = screen.getByRole('button', { name: 'Rejoin' });
  expect(rejoin).toHaveProperty('disabled', true);
  await user.type(screen.getByLabelText('Type “DC1 Primary”: its rows leave'), 'DC1 Primary');
  expect(asked).toBe(0);
  await user.click(rejoin);
  expect(await screen.findByText('bash /tmp/rejoin.sh')).toBeTruthy();
  const steps = await screen.findByRole('list', { name: 'Steps of the repair' });
  expect(within(steps).getByText('Clone the main database').nextElementSibling?.textContent).toBe('running');
  expect(within(steps).getByText('Follow the main server').nextElementSibling?.textContent).toBe('not yet');
  // The script decides only while it runs whether it rewinds. Until it does, the page must not show this step.
  expect(within(steps).queryByText('Rewind the copy to main’s history')).toBeNull();
  expect(await screen.findByText(/# repair/)).toBeTruthy();
  expect(screen.getByRole('link', { name: 'Download' }).getAttribute('href')).toBe('/api/cluster/rejoin.sh');
  expect(screen.queryByRole('radio')).toBeNull();
});

test('two mains of one term: this one may be kept here, the other one on its own page', async () => {
  const bodies: unknown[] = [];
  statusIs(() => splitStatus());
  server.use(
    http.post('/api/cluster/claim-main', async ({ request }) => {
      bodies.push(await request.json());
      return refusal(409, 'BLOCKED', 'DC2 Secondary takes writes.');
    }),
  );
  const user = openPanel('/settings/cluster');
  await user.click(await screen.findByRole('link', { name: 'Compare both sides' }));
  expect((await shownRows())[2]?.[1]).toMatch(/, by rania$/);
  expect(screen.getByRole('link', { name: 'Open DC2 Secondary' }).getAttribute('href')).toBe(
    'http://10.0.0.2/settings/cluster/repair',
  );
  await user.click(screen.getByRole('radio', { name: 'Keep DC1 Primary’s rows' }));
  await user.type(screen.getByLabelText('Type “DC2 Secondary”: its rows leave'), 'DC2 Secondary');
  await user.click(screen.getByRole('button', { name: 'I am the only main' }));
  expect(await screen.findByText('DC2 Secondary takes writes.')).toBeTruthy();
  await waitFor(() => {
    expect(bodies).toEqual([{ confirm: 'DC1 Primary' }]);
  });
});
