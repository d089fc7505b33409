import { run } from '@proxpanel/testbed/command';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { expect, test } from 'vitest';

test("backup.md: after a refused restore, a reader's shell runs nothing more of the block", async () => {
  const block = blockNamed('restore-two-files');
  const programs = `PATH=; apt-get() { :; }; proxpanel-cluster() { echo refused; return 1; }
    runuser() { echo database; }; proxpanel-setup() { echo setup; }`;
  const result = await run(['bash', '-c', `${programs}\n${block}`]);
  expect(result).toMatchObject({ exitCode: 1, stdout: 'refused', stderr: '' });
});
