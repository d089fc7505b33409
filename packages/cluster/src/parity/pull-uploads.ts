/**
 * A secondary copies main's images if they differ from its own, and main answers it. The secondary fetches them in parts,
 * continues after a restart, and checks them by SHA-256 (docs/panel.md#images).
 */
import { UPLOAD_CHUNK_BYTES, type Upload } from '@proxpanel/contracts/panel/uploads';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { ParityContext } from './context.ts';
import { configuredRole, mainPeer, targetOf } from '../state/membership.ts';
import { measureParity } from './compare-parity.ts';
import type { PeerTarget } from '../ports/peer-ports.ts';
import { waitAtMost } from '../ports/shared/wait-at-most.ts';

/** Time limit for one call. A call fetches at most 256 kB of an image. As base64, this takes 3 s at 1 Mbit/s. */
const CALL_TIMEOUT_MS = 15_000;
const LAST_PULL_MS = 3_000;
const MAX_PULL_MS = 60_000;
const FAULT_NAME = 'uploads';

/**
 * Fetches main's images if they differ from this server's. Returns whether main was asked. When all of main's images are
 * complete here, deletes the images that main no longer has. A fault is shown as a notice until a later fetch succeeds.
 */
export async function pullUploads(context: ParityContext, signal: AbortSignal): Promise<boolean> {
  const main = mainToPullFrom(context);
  if (main === null || hasTheSame(context, main.nodeId)) {
    context.memory.standingFaults.delete(FAULT_NAME);
    return false;
  }
  await oneAtATime(context, () => pullFrom(context, main, signal));
  return true;
}

/**
 * On the candidate of a planned change, while main still answers requests: fetches the images that were uploaded since the
 * last fetch. Waits at most 3 s, because an image must not delay a switchover.
 */
export async function pullBeforeTakingOver(context: ParityContext): Promise<void> {
  const main = mainToPullFrom(context);
  if (main === null) return;
  const signal = context.clock.timeout(LAST_PULL_MS);
  const { promise: timeIsUp, resolve } = Promise.withResolvers<void>();
  signal.addEventListener('abort', () => {
    resolve();
  });
  // The signal stops only a fetch that begins here. A fetch that runs already is not stopped, and continues after the 3 s.
  await Promise.race([oneAtATime(context, () => pullFrom(context, main, signal)), timeIsUp]);
  if (signal.aborted) context.log.warn({ main: main.target.apiUrl }, "fetching main's uploaded images timed out");
}

/** Fetches the image that this server has just forwarded to main. A slow fetch continues after the wait. */
export async function pullAfterUpload(context: ParityContext): Promise<void> {
  const pull = async (): Promise<void> => {
    // A running fetch may have read main's list before the upload.
    await context.memory.uploadsPull;
    const main = mainToPullFrom(context);
    if (main !== null) await oneAtATime(context, () => pullFrom(context, main, context.clock.timeout(MAX_PULL_MS)));
  };
  await waitAtMost(context.clock, CALL_TIMEOUT_MS, pull());
}

/** Runs `pull`. If another fetch runs already, waits for that fetch instead: two fetches would write into the same files. */
function oneAtATime({ memory }: ParityContext, pull: () => Promise<void>): Promise<void> {
  memory.uploadsPull ??= pull().finally(() => {
    memory.uploadsPull = null;
  });
  return memory.uploadsPull;
}

async function pullFrom(context: ParityContext, main: MainToPullFrom, signal: AbortSignal): Promise<void> {
  const { standingFaults } = context.memory;
  try {
    const { body } = await context.peers.call('uploadManifest', main.target, undefined, {
      timeoutMs: CALL_TIMEOUT_MS,
      signal,
    });
    // A main without any list of images may have lost its disk. Then keep the images of this server.
    if (body.uploads !== null) await takeOver(context, main, body.uploads, signal);
    standingFaults.delete(FAULT_NAME);
  } catch (error) {
    if (signal.aborted) return;
    if (!(error instanceof Fault)) throw error;
    const fault = say('Main’s images could not be fetched: {fault}', { fault: messageOf(error) });
    const isNews = inTurn(standingFaults.get(FAULT_NAME) ?? null).sentence !== fault.sentence;
    if (isNews) context.log.warn({ code: error.code }, fault.sentence);
    standingFaults.set(FAULT_NAME, fault);
  }
  await measureParity(context);
}

interface MainToPullFrom {
  readonly nodeId: number;
  readonly target: PeerTarget;
}

/**
 * Returns the main from which this server fetches images. null: this server is no secondary, or does not know its main.
 */
function mainToPullFrom(context: ParityContext): MainToPullFrom | null {
  const { membership } = context.nodeFile.get();
  if (membership === null || configuredRole(membership) !== 'secondary') return null;
  const main = mainPeer(membership);
  return main === null ? null : { nodeId: main.node_id, target: targetOf(membership, main) };
}

/**
 * Returns whether this server has the same images as main. Also returns true while this server does not know which
 * images main has. Then it fetches nothing until main has answered.
 */
function hasTheSame({ memory }: ParityContext, mainNodeId: number): boolean {
  const probe = memory.probes.get(mainNodeId);
  const theirs = probe?.lastFailedAtMs === null ? probe.reply?.parity?.uploads : null;
  return theirs == null || theirs === memory.parity?.uploads;
}

async function takeOver(
  context: ParityContext,
  main: MainToPullFrom,
  uploads: readonly Upload[],
  signal: AbortSignal,
): Promise<void> {
  for (const upload of uploads) {
    if (!(await context.uploads.isWhole(upload))) await pullOne(context, main.target, upload, signal);
  }
  // The server that sent the list may no longer be main. This server may be main by now, and an admin may have uploaded
  // images here. The old list must not replace them.
  await context.uploads.adopt(uploads, () => {
    const { membership } = context.nodeFile.get();
    return configuredRole(membership) === 'secondary' && membership?.main_node_id === main.nodeId;
  });
  context.log.info({ pictures: uploads.length }, 'synchronized the uploaded images from main');
}

/** Fetches one image, from where an earlier fetch ended. Throws BAD_REPLY if the received bytes are not that image. */
async function pullOne(context: ParityContext, target: PeerTarget, upload: Upload, signal: AbortSignal): Promise<void> {
  let offset = await context.uploads.pulledBytes(upload);
  while (offset < upload.size_bytes) {
    const { body } = await context.peers.call('upload', target, undefined, {
      timeoutMs: CALL_TIMEOUT_MS,
      signal,
      params: { sha256: upload.sha256 },
      query: { offset: String(offset) },
    });
    const bytes = Buffer.from(body.chunk_base64, 'base64');
    const fits = bytes.length > 0 && offset + bytes.length <= upload.size_bytes;
    if (body.sha256 !== upload.sha256 || body.offset !== offset || !fits) {
      throw new Fault('BAD_REPLY', `${target.apiUrl} answers with another piece of an image than was asked for.`);
    }
    await context.uploads.appendPulled(upload, bytes);
    offset += bytes.length;
  }
  if (await context.uploads.finishPulled(upload)) return;
  throw new Fault('BAD_REPLY', `What came from ${target.apiUrl} as the ${upload.kind} is not that image.`);
}

/**
 * Returns one part of a listed image, as base64 text in JSON. The JSON also names the file and the offset, so the reply's
 * signature covers them too.
 *
 * @throws Fault NOT_FOUND if the image is not in the panel's list of images, or if its file here is not complete;
 * HOST_FAULT if the file cannot be read.
 */
export async function answerUpload(
  context: Pick<ParityContext, 'uploads'>,
  sha256: string,
  offset: number,
): Promise<ReplyOf<'upload'>> {
  const chunk = await context.uploads.readChunk(sha256, offset, UPLOAD_CHUNK_BYTES);
  if (chunk === null) throw new Fault('NOT_FOUND', 'This server has no such image.');
  return {
    sha256,
    offset,
    size_bytes: chunk.sizeBytes,
    chunk_base64: Buffer.from(chunk.bytes).toString('base64'),
  };
}
