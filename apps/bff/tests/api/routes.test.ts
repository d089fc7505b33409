/** Compares the endpoint table with the routes that the real program gives to express. */
import { join } from 'node:path';
import { endpoints } from '@proxpanel/contracts/api/endpoints';
import { temporaryDirectory } from '@proxpanel/cluster/testing/node-file';
import { Router } from 'express';
import { expect, test, vi } from 'vitest';
import { createContext } from '../../src/context/context.ts';
import { readEnvironment } from '@proxpanel/adapters/environment/environment';
import { createLogger } from '@proxpanel/adapters/log';

test('express has a route for each row of the endpoint table, and no other route', async () => {
  // Every way to add a route to a router goes through this method, also `app.get` and its like.
  const route = vi.spyOn(Router.prototype as Router, 'route');
  await using directory = await temporaryDirectory();
  const environment = readEnvironment({
    // There is no server at these addresses. The panel makes its routes before the database answers.
    DATABASE_URL: 'postgres://postgres:x@127.0.0.1:1/postgres',
    REDIS_URL: 'redis://:x@127.0.0.1:1',
    STATE_DIR: join(directory.path, 'state'),
    UPLOADS_DIR: directory.path,
    NODE_ADDRESS: '127.0.0.1',
  });
  const context = await createContext(environment, createLogger('fatal'));
  await context.close();
  const served = route.mock.results.flatMap(({ value }) => {
    const { path, stack } = value as ReturnType<Router['route']>;
    return stack.map(({ method }) => `${method.toUpperCase()} ${path}`);
  });
  const rows = Object.values(endpoints).map(({ method, path }) => `${method} ${path}`);
  expect(served.toSorted()).toEqual(rows.toSorted());
});
