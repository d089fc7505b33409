/** Finds a name's newest lines in the files of the reject log. It takes no lock, so FreeRADIUS never waits for it. */
import { constants, type Stats } from 'node:fs';
import { open, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { MAX_REJECTS, type Reject, type RejectSearch } from '@proxpanel/contracts/radius/rejects';
import { orNull } from '../../host/state/state-directory.ts';
import { REJECT_LOGS } from '../radius-settings.ts';
import { createLocalTimeReader, type KnownMoment } from './local-times.ts';
import { loggedName, parseRejectLine } from './parse-reject-line.ts';

/** The event loop gets a turn after each piece (docs/safety.md#event-loop). */
const PIECE_BYTES = 256 * 1_024;
/** FreeRADIUS writes no longer line. */
const MAX_LINE_BYTES = 4_096;
/** A file is rotated at 20 MiB. This limit holds if that fails. */
const MAX_FILE_BYTES = 32 * 2 ** 20;
const SAMPLE_LINES = 10;
const NEWLINE = 10;

export interface RejectLog {
  readonly spoolDirectory: string;
  readonly hostZone: string;
}

/** Yields at most MAX_REJECTS, newest first. Throws at the first file that cannot be read. */
export async function* readRejects(log: RejectLog, search: RejectSearch, signal: AbortSignal): AsyncGenerator<Reject> {
  const sinceMs = search.since === null ? -Infinity : Date.parse(search.since);
  const { inText, inName } = patternsOf(search);
  let count = 0;
  for await (const { file, stats } of openFiles(log.spoolDirectory)) {
    let readLocalTime: ((localTime: string) => number) | undefined;
    for await (const text of piecesFromEnd(file, stats.size, signal)) {
      readLocalTime ??= createLocalTimeReader(log.hostZone, lastMomentOf(text, stats));
      for (const { index } of [...text.matchAll(inText)].reverse()) {
        const line = parseRejectLine(lineAt(text, index));
        if (line === null || !inName.test(line.username)) continue;
        const { localTime, atMs: loggedMs, ...reject } = line;
        const atMs = loggedMs ?? readLocalTime(localTime);
        // All further lines were written before this one.
        if (atMs < sinceMs) return;
        yield { at: new Date(atMs).toISOString(), ...reject };
        count += 1;
        if (count === MAX_REJECTS) return;
      }
    }
  }
}

/** `inText` only finds the lines that are worth parsing. `inName` decides. */
function patternsOf({ username, is_exact: isExact }: RejectSearch): { inText: RegExp; inName: RegExp } {
  const [spaces, flags] = isExact ? ['', 'u'] : [' *', 'iu'];
  const around = (name: string): string => `${spaces}${RegExp.escape(name)}${spaces}`;
  return {
    inText: new RegExp(String.raw`: User-Name = "${around(loggedName(username))}(?:\\000)?" from `, `g${flags}`),
    inName: new RegExp(`^${around(username)}$`, flags),
  };
}

async function* openFiles(spoolDirectory: string): AsyncGenerator<{ file: FileHandle; stats: Stats }> {
  // FreeRADIUS' user could put a link to the panel's own files there, or a pipe.
  const flags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;
  let previousInode: number | undefined;
  for (const name of REJECT_LOGS) {
    const path = join(spoolDirectory, name);
    const file = await orNull(open(path, flags), 'ENOENT');
    if (file === null) continue;
    try {
      const stats = await file.stat();
      if (!stats.isFile()) throw new Error(`${path} is not a regular file`);
      // The same inode: the log was rotated while it was read.
      if (stats.ino !== previousInode) yield { file, stats };
      previousInode = stats.ino;
    } finally {
      await file.close();
    }
  }
}

/** Yields texts of whole lines, each of which ends with a line break. */
async function* piecesFromEnd(file: FileHandle, size: number, signal: AbortSignal): AsyncGenerator<string> {
  const buffer = Buffer.allocUnsafe(PIECE_BYTES);
  for (let end = size; end > Math.max(0, size - MAX_FILE_BYTES);) {
    signal.throwIfAborted();
    const start = Math.max(0, end - PIECE_BYTES);
    const { bytesRead } = await file.read(buffer, 0, end - start, start);
    const bytes = buffer.subarray(0, bytesRead);
    // The first line may have begun earlier, and then belongs to the next piece.
    const first = start === 0 ? 0 : bytes.subarray(0, MAX_LINE_BYTES).indexOf(NEWLINE) + 1;
    yield bytes.toString('utf8', first, bytes.lastIndexOf(NEWLINE) + 1);
    end = start + first;
  }
}

/** After a power cut, zero bytes may stand before a line. */
function lineAt(text: string, index: number): string {
  const before = text.slice(Math.max(0, index - 100), index);
  const start = index - before.length + Math.max(before.lastIndexOf('\n'), before.lastIndexOf('\0')) + 1;
  return text.slice(start, start + MAX_LINE_BYTES).split('\n', 1)[0] ?? '';
}

/** A file was last changed when it got its last line. Throws if the lines have another format, so that they never count as none. */
function lastMomentOf(text: string, { mtimeMs }: Stats): KnownMoment | null {
  const lines = text.split('\n').slice(-SAMPLE_LINES - 1, -1);
  const parsed = lines.map((line) => parseRejectLine(line.slice(line.lastIndexOf('\0') + 1)));
  if (lines.length > 0 && parsed.every((line) => line === null)) throw new Error('the reject log has another format');
  const last = parsed.at(-1) ?? null;
  return last === null ? null : { localTime: last.localTime, atMs: last.atMs ?? mtimeMs };
}
