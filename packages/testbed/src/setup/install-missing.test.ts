import { expect, test } from 'vitest';
import { installMissing } from './install-missing.ts';
import type { Requirement } from './requirements.ts';

function machineWith(...installed: string[]) {
  const asked: string[][] = [];
  const need = (name: string) => ({ name, apt: [`proxpanel-no-${name}`], isInstalled: () => installed.includes(name) });
  const installerOf = (offered: string) => async (missing: readonly Requirement[]) => {
    asked.push(missing.map(({ name }) => name));
    installed.push(offered);
  };
  return { asked, need, installerOf };
}

test('each installer is asked only for what is still missing', async () => {
  const { asked, need, installerOf } = machineWith('a');
  await installMissing(['a', 'b', 'c'].map(need), { installers: ['b', 'c', 'd'].map(installerOf) });
  expect(asked).toEqual([['b', 'c'], ['c']]);
});

test('what nobody can install is named in one line, unless it is optional', async () => {
  const { need, installerOf } = machineWith();
  const options = { optional: [need('browser')], installers: [installerOf('a')] };
  await installMissing([need('a')], options);
  await expect(installMissing(['a', 'b', 'c'].map(need), options)).rejects.toThrow(/^Missing: b, c\. Install it.*$/);
});
