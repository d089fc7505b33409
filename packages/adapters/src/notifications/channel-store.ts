/** Reads the channels and the heartbeat URL from the mirror, and changes them in the database. */
import type { TargetChange, TargetRow, TargetTable } from '@proxpanel/cluster/ports/notifier-ports';
import type { Ports } from '@proxpanel/cluster/ports/ports';
import {
  channelSchema,
  heartbeatUrlSchema,
  type Channel,
  type ChannelBody,
  type NotificationSettings,
} from '@proxpanel/contracts/cluster/notifications';
import { Fault } from '@proxpanel/contracts/fault';
import { checkedHostOf, secretsSchema, splitSecrets, type Secrets } from './channel-secrets.ts';
import type { Mirror } from './mirror.ts';

export const HEARTBEAT_ID = 'heartbeat';
const MAX_CHANNELS = 20;

interface StoreParts extends Pick<Ports, 'clock' | 'random'> {
  readonly table: TargetTable;
  readonly mirror: Mirror<TargetRow>;
  readonly seal: { seal(text: string): Buffer; open(sealed: Buffer): string };
  readonly takesWrites: () => boolean;
  readonly clusterId: () => string | null;
}

export interface ChannelStore {
  readonly refresh: () => Promise<void>;
  readonly settings: () => NotificationSettings;
  /** Changes each time the heartbeat URL is saved. */
  heartbeatRevision(): string | undefined;
  secretsOf(id: string): Secrets;
  /** Adds a channel if `id` is null. */
  save(id: string | null, body: ChannelBody, actor: string): Promise<Channel>;
  remove(id: string, actor: string): Promise<void>;
  setHeartbeat(url: string | null, actor: string): Promise<void>;
}

export function createChannelStore({
  table,
  mirror,
  seal,
  takesWrites,
  clusterId,
  clock,
  random,
}: StoreParts): ChannelStore {
  const sealed = (secrets: Secrets): string => seal.seal(JSON.stringify(secrets)).toString('base64');
  const opened = (row: TargetRow | undefined): Secrets =>
    secretsSchema.parse(JSON.parse(seal.open(Buffer.from(requireChannel(row).secrets_sealed, 'base64'))));
  const write = async (id: string, actor: string, change: TargetChange): Promise<void> => {
    // The read-only guard lets everything under /api/cluster pass.
    if (!takesWrites()) throw new Fault('READ_ONLY', 'This server takes no writes now.');
    await table.change(id, actor, change);
    await mirror.refresh();
  };
  return {
    refresh: mirror.refresh,
    settings: () => ({ channels: channelsOf(mirror.rows()), ...heartbeatOf(mirror.rows(), clusterId()) }),
    heartbeatRevision: () => mirror.rows().find(({ id }) => id === HEARTBEAT_ID)?.secrets_sealed,
    secretsOf: (id) => opened(mirror.rows().find((row) => row.id === id)),
    async save(id, body, actor) {
      const given = { ...body, id: id ?? random.uuid(), updated_at: new Date(clock.nowMs()).toISOString() };
      let saved: Channel | undefined;
      await write(given.id, actor, (row, all) => {
        refuseBeside(
          channelsOf(all).filter((other) => other.id !== id),
          body.name,
        );
        const before =
          id === null
            ? null
            : {
                channel: requireChannel(channelSchema.safeParse(row?.settings).data),
                secrets: () => opened(row),
              };
        const { channel, secrets } = splitSecrets(given, before);
        saved = channel;
        return { settings: channel, secrets_sealed: sealed(secrets) };
      });
      return requireChannel(saved);
    },
    remove: (id, actor) => write(id, actor, () => null),
    setHeartbeat: (url, actor) =>
      write(HEARTBEAT_ID, actor, () =>
        url === null
          ? null
          : {
              settings: { url_host: checkedHostOf(url), cluster_id: clusterId() },
              secrets_sealed: sealed({ credential: url }),
            },
      ),
  };
}

function requireChannel<Found>(found: Found | undefined): Found {
  if (found === undefined) throw new Fault('NOT_FOUND', 'There is no such channel.');
  return found;
}

function refuseBeside(others: readonly Channel[], name: string): void {
  if (others.some((other) => other.name === name))
    throw new Fault('DUPLICATE', 'Another channel has this name.', { field: 'name' });
  if (others.length >= MAX_CHANNELS)
    throw new Fault('INVALID_REQUEST', `There can be at most ${String(MAX_CHANNELS)} channels.`);
}

/** Skips kinds that only a newer panel knows. */
function channelsOf(rows: readonly TargetRow[]): Channel[] {
  return rows
    .filter(({ id }) => id !== HEARTBEAT_ID)
    .flatMap(({ settings }) => channelSchema.safeParse(settings).data ?? []);
}

/** A server that has left, or a restored copy, must not tell the monitor that the URL's cluster is alive. */
function heartbeatOf(rows: readonly TargetRow[], clusterId: string | null): Omit<NotificationSettings, 'channels'> {
  const settings = rows.find(({ id }) => id === HEARTBEAT_ID)?.settings;
  const { data: url } = heartbeatUrlSchema.safeParse(settings);
  if (url === undefined) return { heartbeat: null };
  const isOwn = (settings?.['cluster_id'] ?? clusterId) === clusterId;
  return isOwn ? { heartbeat: url } : { heartbeat: null, unused_heartbeat: url };
}
