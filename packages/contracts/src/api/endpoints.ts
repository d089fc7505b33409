/**
 * All HTTP endpoints of the panel in one table (docs/decisions.md#one-endpoint-table). The server's routes, the page's
 * client and the OpenAPI page are generated from it.
 *
 * - `access`: who may call the endpoint.
 * - `runsOn`: where it runs. A secondary forwards calls of a `main` endpoint to main. If main does not answer, the reply is
 *   409 NOT_MAIN.
 */
import type { z } from 'zod';
import { clusterEndpoints } from './endpoints/cluster.ts';
import { accountEndpoints } from './endpoints/accounts.ts';
import { goBackEndpoints } from './endpoints/go-back.ts';
import { lostRowEndpoints } from './endpoints/lost-rows.ts';
import { massChangeEndpoints } from './endpoints/mass-changes.ts';
import { notificationEndpoints } from './endpoints/notifications.ts';
import { panelEndpoints } from './endpoints/panel.ts';
import { peopleEndpoints } from './endpoints/people.ts';
import { recordEndpoints } from './endpoints/records.ts';
import { coaEndpoints } from './endpoints/coa.ts';
import { retentionEndpoints } from './endpoints/retention.ts';
import { serverEndpoints } from './endpoints/peers.ts';
import { updateEndpoints } from './endpoints/updates.ts';

export const endpoints = {
  ...panelEndpoints,
  ...accountEndpoints,
  ...massChangeEndpoints,
  ...peopleEndpoints,
  ...recordEndpoints,
  ...retentionEndpoints,
  ...coaEndpoints,
  ...clusterEndpoints,
  ...lostRowEndpoints,
  ...goBackEndpoints,
  ...notificationEndpoints,
  ...serverEndpoints,
  ...updateEndpoints,
} as const;

export type EndpointName = keyof typeof endpoints;
type Has<Name extends EndpointName, Key extends string> =
  (typeof endpoints)[Name] extends Record<Key, infer Schema extends z.ZodType> ? Schema : never;

/** The body as the caller sends it, before the schema adds defaults and transforms values. */
export type BodyInputOf<Name extends EndpointName> = z.input<Has<Name, 'body'>>;
/** The body as the handler receives it, with defaults and transformed values. */
export type BodyOf<Name extends EndpointName> = z.output<Has<Name, 'body'>>;
export type QueryInputOf<Name extends EndpointName> = z.input<Has<Name, 'query'>>;
export type QueryOf<Name extends EndpointName> = z.output<Has<Name, 'query'>>;
export type ReplyOf<Name extends EndpointName> = z.output<Has<Name, 'reply'>>;
