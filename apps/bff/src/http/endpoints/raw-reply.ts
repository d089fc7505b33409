/** A reply that is not a plain JSON value: a script, a file, or JSON that was already written as a string. */

/** If a value is an array, each element is sent as a header of its own. Set-Cookie needs this. */
export type ReplyHeaders = Readonly<Record<string, string | readonly string[]>>;

export const JSON_TYPE = 'application/json; charset=utf-8';

export class RawReply {
  readonly body: string | Buffer;
  /** Media type as it stands in Content-Type. */
  readonly contentType: string;
  readonly headers: ReplyHeaders;
  /** null: the endpoint's own success status. */
  readonly status: number | null;

  constructor(parts: Pick<RawReply, 'body' | 'contentType'> & Partial<Pick<RawReply, 'headers' | 'status'>>) {
    this.body = parts.body;
    this.contentType = parts.contentType;
    this.headers = parts.headers ?? {};
    this.status = parts.status ?? null;
  }

  /** Creates a JSON reply with additional headers, for example Set-Cookie. */
  static json(value: unknown, headers: ReplyHeaders = {}): RawReply {
    return new RawReply({ body: JSON.stringify(value), contentType: JSON_TYPE, headers });
  }

  /** Creates a reply from a text that is already JSON, for example a cached status. */
  static writtenJson(body: string | Buffer): RawReply {
    return new RawReply({ body, contentType: JSON_TYPE });
  }

  static nothing(): RawReply {
    return new RawReply({ body: '', contentType: JSON_TYPE, status: 204 });
  }

  static text(body: string, contentType = 'text/plain; charset=utf-8'): RawReply {
    return new RawReply({ body, contentType });
  }
}

/**
 * A reply that is sent while it is still being produced. If an error happens in the middle, the connection is closed. So the
 * caller notices that the reply is not complete.
 */
export class StreamReply {
  /** Text in pieces, which are produced only as fast as the caller reads them. */
  readonly chunks: AsyncIterable<string>;
  readonly contentType: string;
  readonly headers: Readonly<Record<string, string>>;

  constructor({ chunks, contentType, headers }: StreamReply) {
    this.chunks = chunks;
    this.contentType = contentType;
    this.headers = headers;
  }
}
