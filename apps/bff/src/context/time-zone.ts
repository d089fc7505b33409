/** This server's copy of the business time zone. The page and notifications need it also while the database is down. */
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { openListFile } from '@proxpanel/adapters/host/state/list-file';
import { createMirror } from '@proxpanel/adapters/notifications/mirror';
import type { Connections } from '@proxpanel/adapters/postgres/connections/connection';
import { readTimeZone } from '@proxpanel/adapters/postgres/panel-store/business-calendar';
import type { Ports } from '@proxpanel/cluster/ports/ports';
import { waitAtMost } from '@proxpanel/cluster/ports/shared/wait-at-most';
import { z } from 'zod';

/** Every page waits for the zone before it opens, also the Cluster tab while the database hangs. */
const MAX_READ_MS = 250;
/** Without a copy, there is nothing else to answer with. */
const MAX_FIRST_READ_MS = 1_000;

interface ZoneParts extends Pick<Ports, 'clock' | 'log'> {
  readonly environment: Environment;
  readonly connections: Connections;
}

export interface ZoneCopy {
  /** undefined: this server has never read the zone. */
  readonly last: () => string | undefined;
  readonly refresh: () => Promise<void>;
  /** Asks the database, and gives the copy if that does not answer at once. */
  readonly read: () => Promise<string | undefined>;
}

export async function openZoneCopy({ environment, connections, clock, log }: ZoneParts): Promise<ZoneCopy> {
  const file = await openListFile({ stateDir: environment.stateDir, log, name: 'time-zone', entry: z.string() });
  const mirror = createMirror({ list: async () => [await readTimeZone(connections.panel)] }, file, log);
  const last = (): string | undefined => mirror.rows()[0];
  const read = async (): Promise<string | undefined> => {
    await waitAtMost(clock, last() === undefined ? MAX_FIRST_READ_MS : MAX_READ_MS, mirror.refresh());
    return last();
  };
  return { last, refresh: mirror.refresh, read };
}
