/** Connects the notification channels to their table, its copy on disk, and the senders. */
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { openListFile } from '@proxpanel/adapters/host/state/list-file';
import { createChannelStore } from '@proxpanel/adapters/notifications/channel-store';
import { createNotifier } from '@proxpanel/adapters/notifications/notifier';
import { createMirror } from '@proxpanel/adapters/notifications/mirror';
import type { Connections } from '@proxpanel/adapters/postgres/connections/connection';
import { createTargetTable } from '@proxpanel/adapters/postgres/panel-store/notification-targets';
import { loadRenderer } from '@proxpanel/adapters/render-sentence';
import { targetRowSchema } from '@proxpanel/cluster/ports/notifier-ports';
import type { Ports } from '@proxpanel/cluster/ports/ports';
import { waitAtMost } from '@proxpanel/cluster/ports/shared/wait-at-most';
import { knownZoneOrUtc } from '@proxpanel/contracts/messages/local-times';
import type { ColumnSeal } from '@proxpanel/panel/seal-column';
import type { ChannelDeps } from '../routes/channel-routes.ts';
import type { ZoneCopy } from './time-zone.ts';

const MAX_READ_MS = 1_000;

interface ChannelParts extends Pick<Ports, 'clock' | 'log' | 'nodeFile' | 'random'> {
  readonly environment: Environment;
  readonly connections: Connections;
  readonly takesWrites: () => boolean;
}

export async function openChannels(parts: ChannelParts, seal: ColumnSeal, zone: ZoneCopy): Promise<ChannelDeps> {
  const { environment, connections, clock, log, nodeFile, random, takesWrites } = parts;
  const table = createTargetTable(connections.panel);
  const { stateDir } = environment;
  const file = await openListFile({ stateDir, log, name: 'notification-targets', entry: targetRowSchema });
  const mirror = createMirror(table, file, log);
  const refresh = async (): Promise<void> => {
    await mirror.refresh();
    if (mirror.rows().length > 0) await zone.refresh();
  };
  const clusterId = (): string | null => nodeFile.get().membership?.cluster_id ?? null;
  const store = createChannelStore({
    table,
    mirror: { ...mirror, refresh },
    seal,
    takesWrites,
    clusterId,
    clock,
    random,
  });
  const notifier = createNotifier(store, environment.telegramApiUrl, clock.nowMs, log);
  return {
    notifier,
    channels: {
      ...store,
      failure: mirror.failure,
      read: () => waitAtMost(clock, MAX_READ_MS, store.refresh()).then(() => notifier.settings()),
    },
    loadRenderer: (language) => loadRenderer(language, { directory: environment.webDist }),
    timeZone: () => knownZoneOrUtc(zone.last() ?? 'UTC'),
    ownUrl: environment.nodeApiUrl,
    clock,
    random,
  };
}

/** Updates this server's copy of the channels. */
export async function refreshChannels(channels: ChannelDeps['channels'], clock: Ports['clock']): Promise<void> {
  await waitAtMost(clock, MAX_READ_MS, channels.refresh());
}
