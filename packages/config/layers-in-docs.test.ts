import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { clusterFloors } from './rooms/cruise-tree.ts';
import { repositoryRoot } from './tidy/repository-files.ts';

test("the cluster's README tells each room, from the top floor down", () => {
  const readme = readFileSync(path.join(repositoryRoot, 'packages/cluster/README.md'), 'utf8');
  const told = [...readme.matchAll(/^\| (\d+) \| `([a-z]+)` \| \S.+\. \|$/gm)].map(
    ([, floor, room]) => `${floor} ${room}`,
  );
  const built = clusterFloors.flatMap((rooms, index) => rooms.map((room) => `${String(index + 1)} ${room}`));
  expect(told.toSorted()).toEqual(built.toSorted());
  expect(told.map((line) => Number.parseInt(line, 10))).toEqual(
    built.map((line) => Number.parseInt(line, 10)).reverse(),
  );
});
