/** Writes the reply of `addedRows` in pieces, because it may have 200 000 entries (docs/safety.md#event-loop). */
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { nextTurn } from '@proxpanel/panel/next-turn';
import { JSON_TYPE, StreamReply } from '../http/endpoints/raw-reply.ts';

const ROWS_AT_ONCE = 2_000;

export function addedRowsReply(reply: ReplyOf<'addedRows'>): StreamReply {
  return new StreamReply({ chunks: piecesOf(reply), contentType: JSON_TYPE, headers: {} });
}

async function* piecesOf({ added, ...rest }: ReplyOf<'addedRows'>): AsyncGenerator<string> {
  yield '{"added":[';
  for (let start = 0; start < added.length; start += ROWS_AT_ONCE) {
    yield `${start === 0 ? '' : ','}${JSON.stringify(added.slice(start, start + ROWS_AT_ONCE)).slice(1, -1)}`;
    await nextTurn();
  }
  yield `],${JSON.stringify({ counts: {}, ...rest }).slice(1)}`;
}
