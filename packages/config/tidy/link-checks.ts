import path from 'node:path';
import type { Finding, SourceText } from './finding.ts';

/** Matches the links `[text](target)` and `![text](target)` in Markdown, but no links to other sites. */
const MARKDOWN_LINK = /\]\((?![a-z][a-z0-9+.-]*:)([^()\s]+)\)/g;
/**
 * Matches `docs/safety.md#grant` in comments. Also matches the short form `safety.md#grant` at the beginning of a test's
 * name.
 */
const MENTION = /(?<![\w/.-])(?:docs\/[\w/-]+\.md(?:#[\w-]+)?|(?:[\w.-]+\/)*[\w-]+\.md#[\w-]+)/g;

interface Target {
  readonly file: string;
  readonly anchor: string | undefined;
}

/**
 * Finds references that a reader cannot follow: to a missing file or heading.
 *
 * @param isThere says whether a path of the repository exists. Needed for images, because `sources` contains only text
 * files.
 */
export function createLinkCheck(
  sources: readonly SourceText[],
  isThere: (path: string) => boolean,
): (source: SourceText) => Finding[] {
  const anchors = new Map(
    sources.filter(({ path: file }) => file.endsWith('.md')).map(({ path: file, text }) => [file, anchorsOf(text)]),
  );
  const leadsSomewhere = ({ file, anchor }: Target): boolean =>
    anchor === undefined ? anchors.has(file) || isThere(file) : (anchors.get(file)?.has(anchor) ?? false);
  return ({ path: from, text }) =>
    text.split('\n').flatMap((line, index) => {
      const dead = linksOf(from, line).filter(({ targets }) => !targets.some(leadsSomewhere));
      return dead.map(({ written }) => ({
        path: from,
        line: index + 1,
        message: `a link that leads nowhere: ${written}`,
      }));
    });
}

interface Link {
  readonly written: string;
  /** The link is valid if one of these exists. */
  readonly targets: readonly Target[];
}

function linksOf(from: string, line: string): Link[] {
  const directory = path.posix.dirname(from);
  if (from.endsWith('.md')) {
    return [...line.matchAll(MARKDOWN_LINK)].map(([, written = '']) => {
      const [file = '', anchor] = written.split('#');
      const target = file === '' ? from : path.posix.normalize(path.posix.join(directory, file));
      return { written, targets: [{ file: target, anchor }] };
    });
  }
  return [...line.matchAll(MENTION)].map(([written]) => {
    const [file = '', anchor] = written.split('#');
    return { written, targets: [file, `docs/${file}`].map((target) => ({ file: target, anchor })) };
  });
}

/**
 * Returns the anchors of all headings, as GitHub creates them. If two headings are the same, the second one's anchor gets a
 * number.
 */
export function anchorsOf(markdown: string): ReadonlySet<string> {
  const anchors = new Set<string>();
  const withoutCode = markdown.replaceAll(/^```[^]*?^```/gm, '');
  for (const [, heading = ''] of withoutCode.matchAll(/^#{1,6} +(.+?) *$/gm)) {
    const words = heading.replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1').toLowerCase();
    const slug = words.replaceAll(/[^\p{L}\p{N}_ -]/gu, '').replaceAll(' ', '-');
    let anchor = slug;
    for (let number = 1; anchors.has(anchor); number += 1) anchor = `${slug}-${String(number)}`;
    anchors.add(anchor);
  }
  return anchors;
}
