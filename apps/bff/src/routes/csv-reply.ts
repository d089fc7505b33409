import { timeWriterOf, type WriteTime } from '@proxpanel/panel/business-time';
import type { BusinessCalendar } from '@proxpanel/panel/ports';
import { StreamReply } from '../http/endpoints/raw-reply.ts';
import { withByteOrderMark } from './byte-order-mark.ts';

interface CsvDeps {
  readonly calendar: BusinessCalendar;
  readonly nowMs: () => number;
}

interface CsvFile {
  /** The file's name begins with it, and ends with the present day. */
  readonly name: string;
  readonly query: { readonly bom?: boolean | undefined; readonly local_times?: boolean | undefined };
  readonly write: (writeTime: WriteTime) => AsyncIterable<string>;
}

/** Sends a CSV file as a download. */
export async function csvReply({ calendar, nowMs }: CsvDeps, { name, query, write }: CsvFile): Promise<StreamReply> {
  const writeTime = await timeWriterOf(calendar, query.local_times);
  const day = writeTime(new Date(nowMs()).toISOString()).slice(0, 10);
  return new StreamReply({
    chunks: withByteOrderMark(write(writeTime), query.bom),
    contentType: 'text/csv; charset=utf-8',
    headers: { 'Content-Disposition': `attachment; filename="${name}-${day}.csv"` },
  });
}
