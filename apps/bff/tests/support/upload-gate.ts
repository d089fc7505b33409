/**
 * A proxy in front of main's API. A test can see the requests for images, stop them in the middle of an image, and damage
 * the data.
 */
import { once } from 'node:events';
import { createServer, request, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

export interface UploadGate extends AsyncDisposable {
  readonly url: string;
  /** URL of main's panel; set once main runs. */
  target: string;
  /** The offset at which each requested piece of an image begins, in the order of the requests. */
  readonly offsets: number[];
  /** The proxy does not answer requests for pieces that begin at this offset or later. */
  holdFromBytes: number;
  /** Whether such a request waits. */
  isHolding: boolean;
  /** If true, the proxy changes one byte in each piece. */
  spoils: boolean;
}

export async function startUploadGate(): Promise<UploadGate> {
  const server = createServer((incoming, response) => {
    pass(gate, incoming, response).catch((error: unknown) => response.destroy(error as Error));
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const gate: UploadGate = {
    url: `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`,
    target: '',
    offsets: [],
    holdFromBytes: Infinity,
    isHolding: false,
    spoils: false,
    async [Symbol.asyncDispose]() {
      server.closeAllConnections();
      server.close();
      await once(server, 'close');
    },
  };
  return gate;
}

async function pass(gate: UploadGate, incoming: IncomingMessage, response: ServerResponse): Promise<void> {
  const url = new URL(incoming.url ?? '/', gate.target);
  const isPiece = url.pathname.startsWith('/api/cluster/uploads/');
  const body = await buffer(incoming);
  if (isPiece) {
    const offset = Number(url.searchParams.get('offset'));
    gate.offsets.push(offset);
    if (offset >= gate.holdFromBytes) {
      gate.isHolding = true;
      return;
    }
  }
  const call = request(url, { method: incoming.method ?? 'GET', headers: incoming.headers });
  call.end(body);
  const [answer] = (await once(call, 'response')) as [IncomingMessage];
  const bytes = await buffer(answer);
  if (isPiece && gate.spoils) bytes[bytes.length - 10] = (bytes[bytes.length - 10] ?? 0) ^ 1;
  response.writeHead(answer.statusCode ?? 502, answer.headers);
  response.end(bytes);
}
