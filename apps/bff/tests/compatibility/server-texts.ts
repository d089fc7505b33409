/** The `say()` texts of a version. Stored events and older members use them as the keys of translations. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const ARABIC_CATALOG = 'apps/web/src/locales/ar.po';

/** Lists the servers' English texts that have a translation in the sources at `tree`. */
export function translatedServerTexts(tree: string): string[] {
  return readFileSync(join(tree, ARABIC_CATALOG), 'utf8')
    .split('\n\n')
    .filter((entry) => entry.includes('#: ../'))
    .flatMap((entry) => /^msgid (".+")\nmsgstr ".+"/m.exec(entry)?.[1] ?? [])
    .map((quoted) => JSON.parse(quoted) as string);
}
