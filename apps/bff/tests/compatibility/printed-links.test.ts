/** Released programs name pages of the manual in their messages and files. Those links must outlive the code that printed them. */
import { expect, test } from 'vitest';
import { readDocument } from '../support/documents.ts';

const PRINTED = `arbiter.md arbiter.md#compaction arbiter.md#replacing-the-arbiter arbiter.md#your-own-etcd
  backup.md backup.md#a-wrong-or-lost-key backup.md#after-a-mistake backup.md#encryption backup.md#the-file backup.md#the-test-restore
  decisions.md hooks.md install-docker.md joining.md monitoring.md radius-setup.md radius.md radius.md#the-reject-log
  guide/admin-leaves.md settings.md troubleshooting.md#turning-on-data-checksums updating.md updating.md#a-replacement-server
  safety.md#fail-safe safety.md#guard safety.md#restores safety.md#root safety.md#shutdown security.md#ports`.split(
  /\s+/,
);

test.each(PRINTED)('the manual still has %s', async (address) => {
  expect(await readDocument(address)).toMatch(/^#+ /);
});
