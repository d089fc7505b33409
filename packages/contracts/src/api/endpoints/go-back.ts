/** Endpoints for going back to a diverged old main. `:id` is its list of rows (docs/failover.md#going-back). */
import type { Endpoint } from '../endpoint.ts';
import * as goBack from '../../cluster/go-back.ts';
import { operationAcceptedSchema } from '../../cluster/operations.ts';

const onMain = { access: 'admin', runsOn: 'main' } as const;

export const goBackEndpoints = {
  previewGoBack: {
    ...onMain,
    method: 'GET',
    path: '/api/cluster/lost-rows/:id/go-back',
    summary: 'Why the server whose rows are in this list cannot become main again',
    reply: goBack.goBackPreviewSchema,
  },
  goBack: {
    ...onMain,
    method: 'POST',
    path: '/api/cluster/lost-rows/:id/go-back',
    summary: "Make the server whose rows are in this list main again, and list the present main's rows",
    body: goBack.goBackBodySchema,
    reply: operationAcceptedSchema,
    successStatus: 202,
  },
  prepareGoBack: {
    access: 'server',
    runsOn: 'any',
    method: 'POST',
    path: '/api/cluster/prepare-go-back',
    summary: 'Ask a diverged old main to get ready, or to take over',
    body: goBack.prepareGoBackBodySchema,
    reply: goBack.prepareGoBackReplySchema,
  },
} as const satisfies Record<string, Endpoint>;
