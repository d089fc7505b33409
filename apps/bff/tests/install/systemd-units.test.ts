import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '@proxpanel/config/tidy/repository-files.ts';
import { expect, test } from 'vitest';

// With Type=simple, systemd goes on right after the fork, while the main process is still root's.
test('a unit that watches its main process after the start waits for its exec', () => {
  const watching = globSync(join(repositoryRoot, 'packaging/debian/system/*.service'))
    .map((path) => readFileSync(path, 'utf8'))
    .filter((unit) => /^ExecStartPost=.*MAINPID/m.test(unit));
  expect(watching).not.toEqual([]);
  for (const unit of watching) expect(unit).toMatch(/^Type=exec$/m);
});
