/**
 * Leads this server's Redis to main's Redis through the TLS between the panels (docs/security.md#tls). Redis itself connects to a
 * port of this panel, which only this machine reaches.
 */
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { ClockPort, LogPort } from '@proxpanel/cluster/ports/ports';
import { KEEPALIVE_IDLE_MS } from '@proxpanel/cluster/ports/shared/keepalive';
import { REDIS_NAME, type ReadPanelCertificate, type RedisTunnel } from '@proxpanel/cluster/ports/shared/panel-tls';
import { createStepWatch, StepTimeout } from '@proxpanel/cluster/ports/shared/step-watch';
import { messageOf } from '@proxpanel/contracts/fault';
import { withoutBrackets } from '@proxpanel/contracts/values/address';
import { joinStreams } from '../join-streams.ts';

const CONNECT_LIMIT_MS = 5_000;
/**
 * Redis sends its login to this port, also while the panel restarts. So it must be a port that no other user of this machine may
 * open. No service has these ports.
 */
const PORTS = { from: 954, count: 35 } as const;

interface Parts {
  readonly readCertificate: ReadPanelCertificate;
  readonly clock: ClockPort;
  readonly log: LogPort;
}

/** One end of the tunnel: a local port that leads to the panel at `apiUrl`. */
interface End {
  readonly apiUrl: string;
  readonly server: Server;
  readonly open: Set<Socket>;
  readonly port: number;
}

export function createRedisTunnel(parts: Parts): RedisTunnel {
  let end: End | null = null;
  let lastPort = 0;
  let calledMs = 0;
  let fault: string | null = null;

  const onEnd = (error: Error | undefined): void => {
    const reason = error === undefined ? null : messageOf(error);
    // Redis tries again every second. Log each new reason once.
    if (reason !== null && reason !== fault) parts.log.warn({ reason }, "the tunnel to main's Redis failed");
    fault = reason;
  };
  const close = (): void => {
    end?.server.close();
    for (const socket of end?.open ?? []) socket.destroy();
    end = null;
  };

  return {
    async portTowards(apiUrl) {
      if (end?.apiUrl === apiUrl) return end.port;
      // Another main gets another port. So Redis checks the data there before it follows.
      close();
      const open = new Set<Socket>();
      const server = createServer((redis) => {
        const note = (): void => void (calledMs = parts.clock.steadyMs());
        // Equivalent mutant (CallExpression 1): While a connection is open, Redis is not silent, and its end notes the
        // time again.
        note();
        open.add(redis);
        redis.once('close', () => open.delete(redis)).once('close', note);
        passOn(parts, apiUrl, redis, onEnd);
      });
      calledMs = parts.clock.steadyMs();
      const port = await listenLocally(server, lastPort);
      lastPort = port;
      end = { apiUrl, server, open, port };
      return port;
    },
    // Redis may copy main's data for minutes, and its link is down until then.
    silentForMs: () => (end !== null && end.open.size > 0 ? 0 : parts.clock.steadyMs() - calledMs),
    fault: () => fault,
    close,
  };
}

function passOn(parts: Parts, apiUrl: string, redis: Socket, onEnd: (error: Error | undefined) => void): void {
  const giveUp = (error: unknown): void => {
    onEnd(error as Error);
    redis.destroy();
  };
  // Equivalent mutant (ArrowFunction 1): Node.js destroys a socket itself before it reports an error. The listener only
  // has to be there.
  redis.on('error', () => redis.destroy());
  parts.readCertificate().then((certificate) => {
    if (certificate === null) return giveUp(new Error('this server is in no cluster'));
    const { hostname, port, protocol } = new URL(apiUrl);
    const panel = connectTls({
      host: withoutBrackets(hostname),
      port: Number(port || (protocol === 'https:' ? 443 : 80)),
      cert: certificate.own,
      key: certificate.own,
      ca: certificate.authorities,
      rejectUnauthorized: true,
      servername: REDIS_NAME,
      minVersion: 'TLSv1.3',
      ecdhCurve: 'X25519',
      // The authority signs only for members, and their addresses may change.
      checkServerIdentity: () => undefined,
    });
    const steps = createStepWatch(hostname);
    steps.watchSocket(panel);
    const timer = setTimeout(() => panel.destroy(new StepTimeout(steps.step)), CONNECT_LIMIT_MS);
    panel.once('secureConnect', () => clearTimeout(timer)).once('close', () => clearTimeout(timer));
    // Redis' own keep-alives end at this panel.
    panel.setKeepAlive(true, KEEPALIVE_IDLE_MS);
    joinStreams(redis, panel, onEnd);
  }, giveUp);
}

/** Listens on a free port of this machine alone, if possible one of `PORTS`, and never on `lastPort`. */
async function listenLocally(server: Server, lastPort: number): Promise<number> {
  const first = randomInt(PORTS.count);
  const own = Array.from({ length: PORTS.count }, (_, index) => PORTS.from + ((first + index) % PORTS.count));
  // Port 0: any free port. A panel that may not open the others takes it. That is still better than a login on the network.
  for (const port of [...own.filter((each) => each !== lastPort), 0]) {
    server.listen(port, '127.0.0.1');
    try {
      await once(server, 'listening');
      return (server.address() as AddressInfo).port;
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (port === 0 || (code !== 'EADDRINUSE' && code !== 'EACCES')) throw error;
    }
  }
  // Equivalent mutant (CallExpression 1): Port 0 comes last, and returns or throws. The line is there for the compiler.
  throw new Error('There is no port to listen on.');
}
