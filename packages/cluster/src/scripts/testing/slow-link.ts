/** A relay on the loopback through which a server sends at most 13 MB/s, about 100 Mbit/s. */
import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { setTimeout } from 'node:timers/promises';

const BYTES_PER_MS = 13_000;

export async function openSlowLink(serverPort: number): Promise<AsyncDisposable & { port: number }> {
  const closed = new AbortController();
  const relay = createServer((client) => {
    // Either end may close its connection at any time.
    pipeline(client, connect(serverPort, '127.0.0.1'), slowly, client, { signal: closed.signal }).catch(
      () => undefined,
    );
  });
  await once(relay.listen(0, '127.0.0.1'), 'listening');
  return {
    port: (relay.address() as AddressInfo).port,
    [Symbol.asyncDispose]() {
      closed.abort();
      return relay[Symbol.asyncDispose]();
    },
  };
}

async function* slowly(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  for await (const chunk of chunks) {
    await setTimeout(chunk.length / BYTES_PER_MS);
    yield chunk;
  }
}
