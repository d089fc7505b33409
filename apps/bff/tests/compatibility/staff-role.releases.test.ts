/** Goes back to 2.2.0, which does not know the role staff (docs/updating.md#stored-formats). */
import { mkdtempDisposable, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { builtBffPath } from '@proxpanel/testbed/bff-process';
import { makePair, waitUntilSettled } from '@proxpanel/testbed/pair';
import { expectRefusal } from '../support/panel-status.ts';
import { meStatus, signIn } from '../support/sessions.ts';
import { buildRelease, mainPathIn } from './releases.ts';

const clerk = { username: 'clerk', password: 'works-at-the-counter' };

test(
  '2.2.0 refuses staff, and still admits its admins after a start without a database',
  { timeout: 900_000 },
  async () => {
    const oldBuild = mainPathIn(await buildRelease('87156a36'));
    await using directory = await mkdtempDisposable(join(tmpdir(), 'proxpanel-update-'));
    const link = join(directory.path, 'main.js');
    await symlink(builtBffPath, link);
    await using pair = await makePair({ timers: 'long', bffMainPath: link });
    const { one: main, other, onePanel: admin } = pair;
    const install = async (build: string): Promise<void> => {
      await rm(link);
      await symlink(build, link);
    };
    const own = { own_password: main.adminPassword };
    await admin.expectOk(admin.post('/api/people', { ...clerk, role: 'staff', ...own }));
    const [admins, clerks] = [await signIn(main), await signIn(main, clerk.username, clerk.password)];
    const statuses = async () => [await meStatus(other, admins), await meStatus(other, clerks)];
    await expect.poll(statuses, { timeout: 30_000 }).toEqual([200, 200]);

    await other.postgres.stop();
    await other.bff.restart();
    expect(await statuses()).toEqual([200, 200]);
    await install(oldBuild);
    await other.bff.restart();
    expect(await statuses()).toEqual([200, 401]);
    expect(other.bff.readLog()).not.toContain('treating it as empty');
    await other.postgres.start();

    await main.bff.restart();
    await waitUntilSettled(pair);
    expectRefusal(await main.panel().post('/api/auth/login', clerk), 'BAD_CREDENTIALS');
    const { people } = await admin.expectOk(admin.get<{ people: object[] }>('/api/people'));
    expect(people).toContainEqual(expect.objectContaining({ username: 'clerk', is_active: false }));
    // Enabling the account there must not make a viewer of it.
    await admin.expectOk(admin.patch('/api/people/clerk', { is_active: true, ...own }));
    expectRefusal(await main.panel().post('/api/auth/login', clerk), 'BAD_CREDENTIALS');

    await install(builtBffPath);
    await main.bff.restart();
    expect((await main.panel().post('/api/auth/login', clerk)).body).toMatchObject({ user: { role: 'staff' } });
  },
);
