/** Prints lines for the person at the terminal, and asks questions. */
import { createInterface, type ReadLineOptions } from 'node:readline/promises';
import { withLocalTimes } from '@proxpanel/contracts/messages/local-times';
import { Fault } from '@proxpanel/contracts/fault';

export interface Terminal {
  /** True when a person can answer. */
  readonly interactive: boolean;
  say(line: string): void;
  /** Prints exactly this text, for a program that reads it. */
  print(text: string): void;
  ask(question: string): Promise<string>;
}

/** A reader such as `head` may leave early. That must not stop a switchover or an import halfway. */
function ignoreClosedPipe(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') throw error;
}

export function createTerminal(): Terminal {
  for (const stream of [process.stdout, process.stderr]) stream.on('error', ignoreClosedPipe);
  return {
    interactive: process.stdin.isTTY && process.stderr.isTTY,
    say: (line) => void process.stdout.write(`${withLocalTimes(line)}\n`),
    print: (text) => void process.stdout.write(`${text}\n`),
    // Ask on standard error: standard output may be a file.
    ask: (question) => askLine({ input: process.stdin, output: process.stderr }, question),
  };
}

/** @throws Fault CONFIRMATION_NEEDED after Ctrl-C or Ctrl-D. */
export async function askLine(streams: ReadLineOptions, question: string): Promise<string> {
  const reader = createInterface(streams);
  try {
    return (await reader.question(`${question} `)).trim();
  } catch (error) {
    if (error instanceof Error && error.name === 'AbortError')
      throw new Fault('CONFIRMATION_NEEDED', 'Nothing was done.');
    throw error;
  } finally {
    reader.close();
  }
}

/**
 * Asks the person at the terminal for a "yes". With --yes it does not ask.
 *
 * @throws Fault INVALID_REQUEST if there is no person at the terminal; CONFIRMATION_NEEDED if the answer is not "yes".
 */
export async function confirmYes(terminal: Terminal, question: string, yes: boolean): Promise<void> {
  if (yes) return;
  if (!terminal.interactive) throw new Fault('INVALID_REQUEST', `${question} Say --yes to go on.`);
  const answer = await terminal.ask(`${question} [y/N]`);
  if (!/^y(es)?$/i.test(answer)) throw new Fault('CONFIRMATION_NEEDED', 'Nothing was done.');
}

/**
 * Returns the name that confirms an action: from --confirm, or typed by the person at the terminal.
 *
 * @throws Fault CONFIRMATION_NEEDED if --confirm is missing and there is no person at the terminal.
 */
export async function typedName(terminal: Terminal, sentence: string, given: string | undefined): Promise<string> {
  if (given !== undefined) return given;
  if (!terminal.interactive) throw new Fault('CONFIRMATION_NEEDED', `${sentence} Give it with --confirm NAME.`);
  return terminal.ask(`${sentence}\n>`);
}
