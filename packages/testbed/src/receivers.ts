/** Receivers of notifications, by default on loopback. */
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { SMTPServer } from 'smtp-server';

interface ReceivedRequest {
  readonly path: string;
  readonly headers: Record<string, string>;
  readonly body: string;
}

export interface HttpReceiver extends AsyncDisposable {
  readonly url: string;
  /** Includes the refused ones. */
  readonly requests: ReceivedRequest[];
  answerWith(status: number, headers?: Record<string, string>): void;
  stop(): Promise<void>;
}

/** @param address for virtual hosts: the test's address on their bridge. */
export async function startHttpReceiver(
  answer?: (request: ReceivedRequest) => [status: number, body: object | string],
  address = '127.0.0.1',
): Promise<HttpReceiver> {
  const requests: ReceivedRequest[] = [];
  let usual = { status: 200, headers: {} };
  const server = createServer((request, response) => {
    let body = '';
    request.setEncoding('utf8').on('data', (chunk: string) => (body += chunk));
    request.on('end', () => {
      const received = { path: request.url ?? '', headers: request.headers as Record<string, string>, body };
      requests.push(received);
      const [status, reply] = answer?.(received) ?? [usual.status, { text: 'private reply' }];
      response.writeHead(status, usual.headers).end(typeof reply === 'string' ? reply : JSON.stringify(reply));
    });
  });
  await once(server.listen(0, address), 'listening');
  const stop = (): Promise<void> => new Promise((resolve) => server.close(() => resolve()).closeAllConnections());
  return {
    url: `http://${address}:${(server.address() as AddressInfo).port}`,
    requests,
    answerWith(status, headers = {}) {
      usual = { status, headers };
    },
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

/** Follows the Bot API's documented errors. Chat 1 works, 2 has blocked the bot, 3 is rate-limited, and 4 has migrated. */
export function startTelegramStandIn(token: string): Promise<HttpReceiver> {
  const supergroup = -1_001_234_567_890;
  const refuse = (status: number, parameters?: object): [number, object] => [
    status,
    { ok: false, error_code: status, description: 'private reply', parameters },
  ];
  return startHttpReceiver(({ path, body }) => {
    if (path !== `/bot${token}/sendMessage`) return refuse(401);
    const { chat_id: chat, text } = JSON.parse(body) as { chat_id: string; text: string };
    if (chat === '2') return refuse(403);
    if (chat === '3') return refuse(429, { retry_after: 7 });
    if (chat === '4') return refuse(400, { migrate_to_chat_id: supergroup });
    return [1, supergroup].includes(Number(chat)) && text.length <= 4_096 ? [200, { ok: true }] : refuse(400);
  });
}

interface SmtpLogin {
  readonly certPath: string;
  readonly keyPath: string;
  readonly security: 'tls' | 'starttls';
  readonly password: string;
}

interface SmtpReceiver extends AsyncDisposable {
  readonly port: number;
  readonly mails: string[];
  /** For each mail: the name in EHLO, and the accepted recipients. */
  readonly envelopes: { readonly client: string; readonly to: string[] }[];
  /** The reply codes for recipients that are not accepted. */
  readonly refusals: Map<string, number>;
}

/** Without `login`, a relay that has no TLS. */
export async function startSmtpReceiver(login?: SmtpLogin): Promise<SmtpReceiver> {
  const mails: string[] = [];
  const envelopes: SmtpReceiver['envelopes'] = [];
  const refusals = new Map<string, number>();
  const access =
    login === undefined
      ? { disabledCommands: ['AUTH', 'STARTTLS'] }
      : { secure: login.security === 'tls', cert: await readFile(login.certPath), key: await readFile(login.keyPath) };
  const smtp = new SMTPServer({
    ...access,
    disableReverseLookup: true,
    closeTimeout: 100,
    onAuth: ({ username, password }, _session, done) =>
      done(password === login?.password ? null : new Error('private reply'), { user: username }),
    onRcptTo({ address }, _session, done) {
      const responseCode = refusals.get(address);
      done(responseCode === undefined ? null : Object.assign(new Error('private reply'), { responseCode }));
    },
    onData(stream, { hostNameAppearsAs: client, envelope }, done) {
      let mail = '';
      stream.setEncoding('utf8').on('data', (chunk: string) => (mail += chunk));
      stream.on('end', () => {
        mails.push(mail);
        envelopes.push({ client, to: envelope.rcptTo.map(({ address }) => address) });
        done();
      });
    },
  });
  // A client that distrusts the certificate hangs up.
  smtp.on('error', () => undefined);
  await once(smtp.listen(0, '127.0.0.1'), 'listening');
  const { port } = smtp.server.address() as AddressInfo;
  return {
    port,
    mails,
    envelopes,
    refusals,
    [Symbol.asyncDispose]: () => new Promise((resolve) => smtp.close(resolve)),
  };
}
