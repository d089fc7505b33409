import { on } from 'node:events';
import { readProcess } from '../processes.ts';

/** Ctrl-C and Ctrl-D are plain characters while the terminal is in raw mode. */
const QUIT_KEYS = ['q', '\x03', '\x04'];

/**
 * Yields the keys from standard input, which may also be a pipe. Keys wait while the caller is busy, but `quit` is called at
 * once. The end of the input does not end the demo, so that it can run without a terminal.
 */
export async function* readKeys(quit: () => void, signal: AbortSignal): AsyncGenerator<string> {
  const { stdin } = process;
  // The kernel would stop a background job that touches its terminal.
  if (stdin.isTTY && readProcess(process.pid)?.isInForeground !== true) return;
  if (stdin.isTTY) stdin.setRawMode(true);
  // An arrow key sends ESC [ B, which is no "b".
  const keysOf = (text: string): string[] => (text.includes('\x1b') ? [] : [...text.toLowerCase()]);
  stdin.setEncoding('utf8').on('data', (text: string) => {
    if (keysOf(text).some((key) => QUIT_KEYS.includes(key))) quit();
  });
  const typed = on(stdin, 'data', { signal, close: ['end'] });
  try {
    for await (const [text] of typed) yield* keysOf(String(text));
  } catch {
    // The demo ends, or the input cannot be read, as under nohup. Either way, no more keys come.
  } finally {
    stdin.destroy();
  }
}
