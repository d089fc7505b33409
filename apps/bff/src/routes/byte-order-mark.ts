/** Excel reads a CSV file as UTF-8 only if it begins with a byte order mark. Other programs may take the mark for text. */

/** The mark goes out with the first chunk. So if that cannot be read, the reply can still be an error. */
export async function* withByteOrderMark(chunks: AsyncIterable<string>, isWanted = false): AsyncGenerator<string> {
  let mark = isWanted ? '\ufeff' : '';
  for await (const chunk of chunks) {
    yield `${mark}${chunk}`;
    mark = '';
  }
}
