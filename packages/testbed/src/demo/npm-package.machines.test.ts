/** Installs the last commit with npm in an empty folder, in both ways of docs/install.md#with-npm. */
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { outside } from '../debian-tree.ts';
import { root } from '../paths.ts';
import { openWorkspace } from '../workspace.ts';
import { runDemo } from './testing/run-demo.ts';

const [nsenter, ...network] = outside;
/** As in a user's shell, without what the npm and pnpm that run this test hand down. */
const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(p?npm_|NODE_ENV$)/.test(name)));
const npm = (cwd: string, ...args: string[]) =>
  execa(nsenter, [...network, 'npm', ...args], { cwd, env, extendEnv: false });

test.for(['a tarball', 'git'])('installed from %s, both commands run and the demo fails over', async (way) => {
  const workspace = await openWorkspace();
  onTestFinished(() => workspace.dispose());
  const [clone, folder] = [workspace.makeDirectory('clone'), workspace.makeDirectory('my folder')];
  await execa('git', ['clone', '--quiet', root, clone]);
  const source = way === 'git' ? `git+file://${clone}` : join(clone, (await npm(clone, 'pack', '--silent')).stdout);
  await npm(folder, 'install', '--prefix', folder, source);
  const command = (name: string) => join(folder, 'node_modules/.bin', name);

  expect((await execa(command('proxpanel-cluster'), ['--help'])).stdout).toContain('promote');
  const server = await execa(command('proxpanel'), { reject: false });
  expect(server).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('DATABASE_URL') });

  const demo = runDemo([command('proxpanel'), 'demo'], folder);
  const [page = ''] = await demo.waitForOutput(/Tripoli +(http\S+) /);
  expect(await (await fetch(page, { headers: { accept: 'text/html' } })).text()).toContain('/assets/');
  demo.press('k');
  await demo.waitForOutput(/Tripoli takes writes. Write gap/);
});
