/**
 * Shows the endpoint table as a page. The page is plain HTML without a script. So it loads nothing from other sites, and the
 * panel's security headers allow it.
 */
import { z } from 'zod';
import type { UserRole } from '../roles.ts';
import { isForPeople, type Access, type Endpoint, type PeoplesAccess } from './endpoint.ts';
import { endpoints, type EndpointName } from './endpoints.ts';
import { rolesFor } from './staff-endpoints.ts';

const people: Record<UserRole, string> = { admin: 'admins', staff: 'staff', viewer: 'viewers', reseller: 'resellers' };
const otherCallers: Record<Exclude<Access, PeoplesAccess>, string> = {
  everyone: 'everyone',
  server: 'other servers, signed',
  script: 'the generated script, by its token',
};

const style = `body{font:15px/1.5 system-ui,sans-serif;margin:2rem auto;max-width:60rem;padding:0 1rem;color-scheme:light dark}
h2{font-size:1.1rem;margin:2rem 0 .25rem}code,pre{font:13px/1.45 ui-monospace,monospace}
pre{overflow:auto;border:1px solid #8884;border-radius:6px;padding:.75rem}p{margin:.25rem 0}`;

/** Returns the page, with one section for each endpoint, in the table's order. */
export function renderApiPage(names: readonly EndpointName[], version: string): string {
  const sections = names.map(renderRow);
  return `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>ProxPanel API</title><style>${style}</style></head>
<body><h1>ProxPanel API ${escape(version)}</h1>
<p>For programs: <a href="/api/openapi.json">openapi.json</a>. Errors are <code>{ "error", "code" }</code> with the right status.</p>
${sections.join('\n')}</body></html>`;
}

function renderRow(name: EndpointName): string {
  const row: Endpoint = endpoints[name];
  const callers = isForPeople(row.access)
    ? rolesFor(name)
        .map((role) => people[role])
        .join(', ')
    : otherCallers[row.access];
  const place = row.runsOn === 'main' ? ' Runs on main; a secondary passes it on.' : '';
  return `<h2><code>${row.method} ${escape(row.path)}</code></h2>
<p>${escape(row.summary)}. For ${callers}.${place}</p>
${renderSchema('Query', row.query, 'input')}${renderSchema('Body', row.body, 'input')}${renderSchema('Reply', row.reply, 'output')}${
    row.replyType === undefined ? '' : `<p>Reply: <code>${escape(row.replyType)}</code></p>`
  }`;
}

function renderSchema(title: string, schema: z.ZodType | undefined, io: 'input' | 'output'): string {
  if (schema === undefined) return '';
  const text = JSON.stringify(z.toJSONSchema(schema, { io, unrepresentable: 'any' }), null, 2);
  return `<details><summary>${title}</summary><pre>${escape(text)}</pre></details>`;
}

function escape(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
}
