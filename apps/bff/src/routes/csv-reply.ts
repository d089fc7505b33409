import { StreamReply } from '../http/endpoints/raw-reply.ts';
import { withByteOrderMark } from './byte-order-mark.ts';

interface CsvFile {
  /** The file's name begins with it, and ends with the day of `atMs`. */
  readonly name: string;
  readonly atMs: number;
  readonly bom: boolean | undefined;
}

/** Sends a CSV file as a download. */
export function csvReply(chunks: AsyncIterable<string>, { name, atMs, bom }: CsvFile): StreamReply {
  const day = new Date(atMs).toISOString().slice(0, 10);
  return new StreamReply({
    chunks: withByteOrderMark(chunks, bom),
    contentType: 'text/csv; charset=utf-8',
    headers: { 'Content-Disposition': `attachment; filename="${name}-${day}.csv"` },
  });
}
