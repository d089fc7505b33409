/** Reads the output of `export-script.ts`. Rows stay JSON text for PostgreSQL, so no number is rounded on its way. */
import { Fault } from '@proxpanel/contracts/fault';
import type { Selection } from './export-script.ts';

export interface ExportHeader {
  readonly selection: Selection;
  readonly removals: readonly { readonly id: number; readonly name: string | null }[];
  readonly origin: string | null;
  /** The time of the backup's newest audit entry. */
  readonly audited_until: string | null;
}

export interface BackupExport {
  readonly header: ExportHeader;
  readonly subscribers: readonly string[];
  /** Can be read once. The counters may not fit into memory. */
  readonly counters: AsyncIterable<{ readonly id: number; readonly days: string }>;
}

const incomplete = (): Fault =>
  new Fault('HOST_FAULT', 'The rows from the backup are incomplete. Nothing was changed.');

/** Reads up to the counters. Faults: HOST_FAULT if the lines end too early, also while the counters are read. */
export async function readExport(lines: AsyncIterator<string>): Promise<BackupExport> {
  let line = '';
  const advance = async (): Promise<void> => {
    const next = await lines.next();
    if (next.done === true) throw incomplete();
    line = next.value;
  };
  async function* linesOf(kind: string): AsyncGenerator<string> {
    for (; line.startsWith(`${kind} `); await advance()) yield line.slice(kind.length + 1);
  }
  async function* counters(): BackupExport['counters'] {
    for await (const text of linesOf('counters'))
      yield { id: Number.parseInt(text, 10), days: text.slice(text.indexOf(' ')) };
    if (line !== 'end') throw incomplete();
  }

  await advance();
  let header: ExportHeader | undefined;
  for await (const text of linesOf('header')) header = JSON.parse(text) as ExportHeader;
  if (header === undefined) throw incomplete();
  const subscribers: string[] = [];
  for await (const text of linesOf('subscriber')) subscribers.push(text);
  return { header, subscribers, counters: counters() };
}
