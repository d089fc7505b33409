import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { clusterLayers } from './cruise-tree.ts';
import { repositoryRoot } from './tidy/repository-files.ts';

test("the cluster's README tells each module, from the top layer down", () => {
  const readme = readFileSync(path.join(repositoryRoot, 'packages/cluster/README.md'), 'utf8');
  const told = [...readme.matchAll(/^\| (\d+) \| `([a-z-]+)` \| \S.+\. \|$/gm)].map(
    ([, layer, name]) => `${layer} ${name}`,
  );
  const built = clusterLayers.flatMap((modules, index) => modules.map((name) => `${String(index + 1)} ${name}`));
  expect(told.toSorted()).toEqual(built.toSorted());
  expect(told.map((line) => Number.parseInt(line, 10))).toEqual(
    built.map((line) => Number.parseInt(line, 10)).reverse(),
  );
});
