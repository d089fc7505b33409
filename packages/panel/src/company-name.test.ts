import { expect, test, vi } from 'vitest';
import { createCompanyName } from './company-name.ts';
import type { SettingsStore } from './ports.ts';

test('many requests at once cause one query', async () => {
  const settings = { company_name: 'Cedar Net', currency: 'EUR', support_contact: '' };
  const read = vi.fn<SettingsStore['read']>().mockResolvedValue({ settings, row_version: 1 });
  const readName = createCompanyName({ read });
  expect(new Set(await Promise.all(Array.from({ length: 100 }, readName)))).toEqual(new Set(['Cedar Net']));
  expect(read).toHaveBeenCalledOnce();
});
