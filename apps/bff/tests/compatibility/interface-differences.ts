/** Finds what today's version breaks of a release's interface. */
import { isForPeople, rolesByAccess, type Access } from '@proxpanel/contracts/api/endpoint';
import type { Interface, Route, Shape } from './describe-interface.ts';
import { findDifferences } from './schema-differences.ts';

/** What a program, a script or a settings file of that release would notice. */
export function differencesForPrograms(old: Interface, today: Interface): string[] {
  const holds = new Set(Object.values(today.facts).flat());
  const lost = Object.values(old.facts).flatMap((facts) => facts.filter((fact) => !holds.has(fact)));
  const routes = commonRoutes(old, today).filter(([, { access }]) => access !== 'server');
  return [
    ...lost.map((fact) => `no longer: ${fact}`),
    ...compareReply(old.error, today.error, 'error'),
    ...routes.flatMap(([name, before, now]) => [
      ...(admitsAll(before.access, now.access) ? [] : [`${name}: is only for ${now.access}`]),
      ...((now.bytes?.limitBytes ?? 0) < (before.bytes?.limitBytes ?? 0) ? [`${name}: takes fewer bytes`] : []),
      ...compareInput(before.body, now.body, `${name} body`),
      ...compareInput(before.query, now.query, `${name} query`),
      ...compareReply(before.reply, now.reply, `${name} reply`),
    ]),
  ];
}

/** What that release may have stored, and today's version would refuse or drop. */
export function differencesInStoredData(old: Interface, today: Interface): string[] {
  return Object.entries(old.stored).flatMap(([name, before]) => {
    const now = today.stored[name];
    return now === undefined ? [`${name}: is gone`] : compareInput(before, now, name);
  });
}

/** What one of two members would refuse during an update. Each of them calls and answers. */
export function differencesBetweenMembers(old: Interface, today: Interface): string[] {
  const routes = commonRoutes(old, today).filter(([, { access }]) => access === 'server');
  return routes.flatMap(([name, before, now]) =>
    (['body', 'query', 'reply'] as const).flatMap((part) => [
      ...findDifferences(before[part].writes, now[part].reads, { released: 'writer' }, `from old ${name} ${part}`),
      ...findDifferences(now[part].writes, before[part].reads, { released: 'reader' }, `to old ${name} ${part}`),
    ]),
  );
}

/** A route that is gone shows in the facts. */
function commonRoutes(old: Interface, today: Interface): (readonly [string, Route, Route])[] {
  return Object.entries(old.routes).flatMap(([name, before]) => {
    const now = today.routes[name];
    return now === undefined ? [] : [[name, before, now] as const];
  });
}

const compareInput = (before: Shape, now: Shape, path: string): string[] =>
  findDifferences(before.reads, now.reads, { released: 'writer' }, path);

const compareReply = (before: Shape, now: Shape, path: string): string[] =>
  findDifferences(now.writes, before.reads, { released: 'reader', allowsNewCodes: true }, path);

function admitsAll(before: Access, now: Access): boolean {
  if (!isForPeople(before) || !isForPeople(now)) return now === before || now === 'everyone';
  const admitted: readonly string[] = rolesByAccess[now];
  return rolesByAccess[before].every((role) => admitted.includes(role));
}
