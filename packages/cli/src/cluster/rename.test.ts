import { expect, test, vi } from 'vitest';
import type { OpenPanel } from './panel.ts';
import { runRename } from './rename.ts';

test('--server finds a server by its name as it looks', async () => {
  const nodes = ['DC 1', '\u202bDC\u00a0 2\u202c'].map((name, index) => ({ id: index + 1, display_name: name }));
  const call = vi.fn().mockResolvedValue({ cluster: {}, nodes });
  const terminal = { interactive: false, say: vi.fn(), print: vi.fn(), ask: vi.fn() };
  await runRename({ api: { call } } as unknown as OpenPanel, terminal, 'Tripoli', { server: 'DC 2' });
  expect(call).toHaveBeenLastCalledWith('renameNode', { params: { id: '2' }, body: { display_name: 'Tripoli' } });
});
