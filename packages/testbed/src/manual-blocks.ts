/** Reads the fenced blocks of the manual, so that a test runs exactly what a reader would type. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { TestbedError } from './errors.ts';
import { root } from './paths.ts';

export interface ManualBlock {
  /** The path below docs/. */
  readonly page: string;
  readonly language: string;
  /** From the opening fence, such as `sh name=install-main`. Readers do not see it. */
  readonly name: string | undefined;
  readonly text: string;
}

/** Matches indented blocks too, as in a numbered list. */
const BLOCK = /^( *)```(\w*)(?: name=(\S+))?\n(.*?)^\1```/gms;

export function blocksIn(page: string, markdown: string): ManualBlock[] {
  return [...markdown.matchAll(BLOCK)].map(([, indent = '', language = '', name, text = '']) => ({
    page,
    language,
    name,
    text: text.replaceAll(new RegExp(`^${indent}`, 'gm'), ''),
  }));
}

export function readManualBlocks(): ManualBlock[] {
  const docs = join(root, 'docs');
  return globSync('**/*.md', { cwd: docs }).flatMap((page) => blocksIn(page, readFileSync(join(docs, page), 'utf8')));
}

/**
 * Returns the text of a block, on whichever page it stands.
 *
 * @throws TestbedError `MISUSE` unless exactly one block has this name.
 */
export function blockNamed(name: string): string {
  const found = readManualBlocks().filter((block) => block.name === name);
  if (found[0] === undefined || found.length > 1) {
    throw new TestbedError('MISUSE', `The manual has ${String(found.length)} blocks named "${name}", not one`);
  }
  return found[0].text;
}
