/**
 * Calls the panel's own HTTP API in the name of an admin of this host. The panel checks these calls like calls from its
 * page.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { PanelApi } from './cluster/panel.ts';
import type { Endpoint } from '@proxpanel/contracts/api/endpoint';
import { endpoints, type ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { z } from 'zod';
import { Fault, errorReplySchema } from '@proxpanel/contracts/fault';
import { signAsServer } from '@proxpanel/panel/sessions/session-token';
import { parseJson } from '@proxpanel/cluster/ports/shared/parse-json';
import type { HttpReply, PeerHttp } from '@proxpanel/adapters/peer/peer-http';
import { random } from '@proxpanel/adapters/host/clock';
import { clock } from './clock.ts';
import type { ServerKeys } from '@proxpanel/cluster/ports/server-keys';

/**
 * This is long for two reasons. The demotion of a large database takes time. A promotion takes time when it checks
 * servers that do not answer.
 */
const DEFAULT_TIMEOUT_MS = 130_000;

export interface ApiAccess {
  readonly http: PeerHttp;
  readonly baseUrl: string;
  readonly stateDir: string;
  readonly actor: string;
}

export function createPanelApi({ http, baseUrl, stateDir, actor }: ApiAccess): PanelApi {
  return {
    async call(name, options = {}) {
      const endpoint: Endpoint = endpoints[name];
      const path = endpoint.path.replace(/:(\w+)/g, (_, key: string) =>
        encodeURIComponent(options.params?.[key] ?? ''),
      );
      const body = endpoint.body === undefined ? undefined : JSON.stringify(options.body ?? {});
      const reply = await http.request({
        apiUrl: baseUrl,
        path,
        method: endpoint.method,
        headers: {
          accept: 'application/json',
          authorization: `Bearer ${await ownToken(stateDir, actor)}`,
          ...(body === undefined ? {} : { 'content-type': 'application/json' }),
        },
        body,
        timeoutMs: options.timeoutMs ?? DEFAULT_TIMEOUT_MS,
      });
      return readReply(endpoint, reply) as ReplyOf<typeof name>;
    },
  };
}

/** Signs a token with this server's own keys. Reads these keys each time, because joining a cluster replaces them. */
async function ownToken(stateDir: string, actor: string): Promise<string> {
  const path = join(stateDir, 'node.json');
  const schema = z.object({ member_keys: z.object({ public_key: z.string(), private_key: z.string() }) });
  let keys: ServerKeys;
  try {
    keys = schema.parse(JSON.parse(await readFile(path, 'utf8'))).member_keys;
  } catch {
    // Drop the parser's error: it may quote the file, which holds every secret of the cluster.
    throw new Fault('HOST_FAULT', `${path} cannot be read, and with it this server's key.`);
  }
  return signAsServer(actor, keys, clock.nowMs(), random.uuid());
}

function readReply(endpoint: Endpoint, { status, body }: HttpReply): unknown {
  const json = parseJson(body);
  if (status >= 200 && status < 300) {
    const reply = endpoint.reply?.safeParse(json);
    if (reply?.success === true) return reply.data;
    throw notPanels(endpoint);
  }
  const refusal = errorReplySchema.safeParse(json);
  if (!refusal.success) throw notPanels(endpoint);
  const { error, code, field, reasons } = refusal.data;
  throw new Fault(code, error, { field, reasons });
}

function notPanels({ method, path }: Endpoint): Fault {
  return new Fault('BAD_REPLY', `What answered ${method} ${path} is no panel of this version.`);
}
