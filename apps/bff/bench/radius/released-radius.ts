/** A second FreeRADIUS on a server, with the configuration of the last release. */
import { join } from 'node:path';
import { RadiusServer, startRadius } from '@proxpanel/testbed/radius-server';
import type { TestServer } from '@proxpanel/testbed/server';
import { buildRelease, mainPathIn, releases } from '../../tests/compatibility/releases.ts';

/** The panel monitors the FreeRADIUS that was configured last. So configure the first one again when this one has stopped. */
export async function startReleasedRadius(server: TestServer): Promise<RadiusServer> {
  const build = mainPathIn(await buildRelease(releases.at(-1) ?? ''));
  class ReleasedRadius extends RadiusServer {
    override readonly directory = join(this.server.directory, 'released-raddb');
    override readonly spoolDirectory = join(this.server.directory, 'released-spool');
    override readonly logPath = join(this.server.directory, 'released-radius.log');
    protected override buildPath = (): string => build;
  }
  return startRadius(server, ReleasedRadius);
}
