/** Sends an Access-Request to this server's FreeRADIUS. Its other end is packages/adapters/src/radius/conf/monitoring.conf. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import pTimeout from 'p-timeout';

const SOURCE_ADDRESS = '127.18.12.1';
const SECRET = 'proxpanel-local-probe';
/** As patient as a default RouterOS. */
const SENDS = 3;
const TIMEOUT_MS = 1_100;

/** `closed`: nothing listens on the port. `silent`: something does, and gives no valid answer. */
export type ProbeResult = 'answering' | 'no_database' | 'silent' | 'closed';

/** Rejects if it cannot open a socket, or if the signal aborts. */
export async function probeRadius(port: number, signal: AbortSignal): Promise<ProbeResult> {
  const { default: radius } = await import('radius');
  const attributes = [['User-Name', 'proxpanel-probe']];
  const request = radius.encode({
    code: 'Access-Request',
    secret: SECRET,
    attributes,
    add_message_authenticator: true,
  });
  await using socket = createSocket('udp4');
  const answer = Promise.withResolvers<ProbeResult>();
  let failure: ProbeResult = 'silent';
  // A closed port does not end the probe, because FreeRADIUS may be restarting.
  socket.on('error', () => (failure = 'closed'));
  socket.on('message', (response) => {
    try {
      if (!radius.verify_response({ request, response, secret: SECRET })) return;
      const reply = radius.decode({ packet: response, secret: SECRET });
      const text = (reply.attributes as Record<string, unknown>)['Reply-Message'];
      if (reply.code === 'Access-Accept') answer.resolve(text === 'answering' ? text : 'no_database');
    } catch {
      // Another program has the port, and its reply is no RADIUS packet.
    }
  });
  const connected = once(socket, 'connect', { signal });
  socket.bind(0, SOURCE_ADDRESS, () => socket.connect(port, '127.0.0.1'));
  await connected;
  for (let sent = 0; sent < SENDS; sent += 1) {
    signal.throwIfAborted();
    failure = 'silent';
    socket.send(request);
    const result = await pTimeout(answer.promise, { milliseconds: TIMEOUT_MS, fallback: () => null });
    if (result !== null) return result;
  }
  return failure;
}
