import { Client, type Dispatcher } from 'undici';
import { TestbedError } from './errors.ts';
import { waitFor } from './wait-for.ts';

/** A reply. A JSON body is parsed, other bodies are text. The type `Body` is not checked at run time. */
export interface PanelReply<Body = unknown> {
  status: number;
  headers: Readonly<Record<string, string | string[] | undefined>>;
  body: Body;
}

export interface PanelRequestOptions {
  headers?: Record<string, string>;
  /** Default 30 000 ms. */
  timeoutMs?: number;
  /** The source address of the request. Any address from 127.0.0.0/8 is possible. */
  localAddress?: string;
}

/**
 * The client renews its access token after this time. The token is valid for 15 min. This is the test's own clock, because a
 * test may change the server's clock.
 */
const REFRESH_AFTER_MS = 10 * 60_000;

/**
 * HTTP client for one server's panel (docs/api.md#people). After the sign-in, it sends the access token with each request.
 *
 * The client renews the session automatically, so that long tests stay signed in. If the server has ended the session, the
 * client does not sign in again.
 *
 * Each request uses a new connection. An old connection could hang after the test has cut the network or killed the server.
 */
export class PanelClient {
  readonly url: string;
  readonly #defaultPassword: string | undefined;
  #token: string | undefined;
  #refreshToken: string | undefined;
  #refreshAtMs = Infinity;
  /** For each reply, a function that sends its request again. */
  readonly #repeats = new WeakMap<PanelReply, () => Promise<PanelReply>>();

  constructor(url: string, defaultPassword?: string) {
    this.url = url;
    this.#defaultPassword = defaultPassword;
  }

  /** The access token for `Authorization: Bearer`. undefined before `signIn`. */
  get token(): string | undefined {
    return this.#token;
  }

  /**
   * Signs in, by default as the admin. All later requests use the new token. If the server answers 503, its database is not
   * ready yet, and the client tries again.
   *
   * @throws TestbedError `BAD_REPLY` when the server refuses.
   */
  async signIn(username = 'admin', password = this.#defaultPassword): Promise<this> {
    const reply = await waitFor(() => this.post<{ token?: unknown }>('/api/auth/login', { username, password }), {
      until: (answer) => answer.status !== 503,
      describe: `${this.url} to take a sign-in`,
      deadlineMs: 30_000,
    });
    if (reply.status !== 200 || typeof reply.body.token !== 'string') {
      throw new TestbedError('BAD_REPLY', `${this.url}: "${username}" cannot sign in: ${describeReply(reply)}`);
    }
    this.#refreshToken = refreshTokenOf(reply);
    this.#keep(reply.body.token);
    return this;
  }

  /** Goes on with this access token, such as the one in the reply to a new password. It is not renewed. */
  useToken(token: string): this {
    this.#refreshToken = undefined;
    this.#keep(token);
    return this;
  }

  #keep(token: string): void {
    this.#token = token;
    this.#refreshAtMs = performance.now() + REFRESH_AFTER_MS;
  }

  async #refreshIfDue(): Promise<void> {
    if (performance.now() < this.#refreshAtMs || this.#refreshToken === undefined) return;
    // Requests that come during the renewal use the old token. So set the next time now, to prevent a second renewal.
    this.#refreshAtMs = performance.now() + REFRESH_AFTER_MS / 20;
    const headers = { authorization: `Bearer ${this.#refreshToken}` };
    const asked = this.#sendOnce<{ token?: unknown }>('POST', '/api/auth/refresh', {}, { headers });
    // If the server does not answer now, the caller's own request will fail and report that.
    const reply = await asked.catch(() => null);
    if (reply?.status === 200 && typeof reply.body.token === 'string') this.#keep(reply.body.token);
  }

  get<Body = unknown>(path: string, options?: PanelRequestOptions): Promise<PanelReply<Body>> {
    return this.#send('GET', path, undefined, options);
  }

  post<Body = unknown>(path: string, body?: unknown, options?: PanelRequestOptions): Promise<PanelReply<Body>> {
    return this.#send('POST', path, body, options);
  }

  put<Body = unknown>(path: string, body?: unknown, options?: PanelRequestOptions): Promise<PanelReply<Body>> {
    return this.#send('PUT', path, body, options);
  }

  patch<Body = unknown>(path: string, body?: unknown, options?: PanelRequestOptions): Promise<PanelReply<Body>> {
    return this.#send('PATCH', path, body, options);
  }

  delete<Body = unknown>(path: string, body?: unknown, options?: PanelRequestOptions): Promise<PanelReply<Body>> {
    return this.#send('DELETE', path, body, options);
  }

  /**
   * Returns the body of a successful reply. If the server is busy with another operation, sends the request again until that
   * operation has ended, as docs/api.md#errors advises. A server can begin an operation by itself at any time, so no caller can
   * know that it is free.
   *
   * @throws TestbedError `BAD_REPLY` with the reply, if it is not a success; `DEADLINE` if the server stays busy.
   */
  async expectOk<Body>(reply: PanelReply<Body> | Promise<PanelReply<Body>>): Promise<Body> {
    const settled = await this.#repeatWhileBusy(await reply);
    if (settled.status >= 200 && settled.status < 300) return settled.body;
    throw new TestbedError('BAD_REPLY', `${this.url}: ${describeReply(settled)}`);
  }

  async #repeatWhileBusy<Body>(reply: PanelReply<Body>): Promise<PanelReply<Body>> {
    const repeat = this.#repeats.get(reply);
    if (repeat === undefined || !isBusyWithOperation(reply)) return reply;
    const describe = `${this.url} to end its operation`;
    const last = await waitFor(repeat, { describe, intervalMs: 250, until: (next) => !isBusyWithOperation(next) });
    return last as PanelReply<Body>;
  }

  async #send<Body>(
    method: Dispatcher.HttpMethod,
    path: string,
    body: unknown,
    options?: PanelRequestOptions,
  ): Promise<PanelReply<Body>> {
    await this.#refreshIfDue();
    const reply = await this.#sendOnce<Body>(method, path, body, options);
    this.#repeats.set(reply, () => this.#send(method, path, body, options));
    return reply;
  }

  async #sendOnce<Body>(
    method: Dispatcher.HttpMethod,
    path: string,
    body: unknown,
    { headers = {}, timeoutMs = 30_000, localAddress }: PanelRequestOptions = {},
  ): Promise<PanelReply<Body>> {
    await using client = disposable(new Client(this.url, localAddress === undefined ? {} : { localAddress }));
    const reply = await client.request({
      method,
      path,
      headers: {
        ...(this.#token === undefined ? {} : { authorization: `Bearer ${this.#token}` }),
        ...(body === undefined ? {} : { 'content-type': 'application/json' }),
        ...headers,
      },
      // A string is sent without changes, so that a test can also send invalid JSON.
      body: body === undefined ? null : typeof body === 'string' ? body : JSON.stringify(body),
      signal: AbortSignal.timeout(timeoutMs),
    });
    const isJson = String(reply.headers['content-type']).startsWith('application/json');
    const parsed = isJson ? await reply.body.json() : await reply.body.text();
    return { status: reply.statusCode, headers: reply.headers, body: parsed as Body };
  }
}

function disposable(client: Client): Client & AsyncDisposable {
  return Object.assign(client, { [Symbol.asyncDispose]: () => client.destroy() });
}

/**
 * Returns the refresh token from the reply's cookie. This client does not send it as a cookie, but in the header
 * `Authorization`.
 */
function refreshTokenOf(reply: PanelReply): string | undefined {
  const cookies = [reply.headers['set-cookie'] ?? []].flat();
  return cookies
    .map((cookie) => /^proxpanel_refresh\w*=([^;]+)/.exec(cookie)?.[1])
    .find((token) => token !== undefined);
}

/**
 * Returns true if the server has done nothing, because another operation runs. The code BUSY alone is not enough: it also
 * reports work that has failed, and a test must see that.
 */
function isBusyWithOperation({ status, body }: PanelReply): boolean {
  if (status !== 409) return false;
  const { code, reasons } = body as { code?: string; reasons?: { code: string }[] };
  // Older releases give no reason.
  return code === 'BUSY' && (reasons?.some((reason) => reason.code === 'operation_running') ?? true);
}

function describeReply(reply: PanelReply): string {
  return `${reply.status} ${JSON.stringify(reply.body)?.slice(0, 500) ?? ''}`;
}
