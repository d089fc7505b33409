import { pagePaths } from '@proxpanel/contracts/api/pages';
import { createRoutesFromElements, type RouteObject } from 'react-router';
import { expect, test } from 'vitest';
import { panelRoutes } from './panel-routes.tsx';

/** Returns all paths of the router that show a page. `*` stands for unknown paths. */
function pathsOf(routes: readonly RouteObject[], parent = ''): string[] {
  return routes.flatMap(({ path = '', index, children = [] }) => {
    const own = path.startsWith('/') ? path : path === '' ? parent : `${parent}/${path}`;
    return [...(path === '' && index !== true ? [] : [own || '/']), ...pathsOf(children, own)];
  });
}

test('the server knows every address of the page, and no other', () => {
  const paths = new Set(pathsOf(createRoutesFromElements(panelRoutes)).filter((path) => path !== '/*'));
  expect([...paths].toSorted()).toEqual([...pagePaths].toSorted());
});
