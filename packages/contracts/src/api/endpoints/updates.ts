/** Endpoints for new versions of the panel, from the index that root has set up on each server (docs/updating.md#from-an-index). */
import { z } from 'zod';
import type { Endpoint } from '../endpoint.ts';
import { okReplySchema } from '../../primitives.ts';

const versionSchema = z.string().regex(/^[0-9][0-9A-Za-z.+~]{0,99}$/);
export const installUpdateBodySchema = z.object({ version: versionSchema });

export const updateEndpoints = {
  checkForUpdates: {
    access: 'viewer',
    runsOn: 'any',
    method: 'GET',
    path: '/api/cluster/updates',
    summary: 'The newest version of the panel. null: this server has no index, or no Debian package',
    reply: z.object({ newest: versionSchema.nullable() }),
  },
  installUpdate: {
    access: 'admin',
    runsOn: 'main',
    method: 'POST',
    path: '/api/cluster/updates',
    summary: 'Install this version on all servers, main last',
    body: installUpdateBodySchema,
    reply: okReplySchema,
    successStatus: 202,
  },
} as const satisfies Record<string, Endpoint>;
