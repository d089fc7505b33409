/**
 * Lets Node import a shell file as its text, as the build and the tests do. Import this before anything of packages/cluster. It can
 * also put a mutant into the product (mutants.ts).
 */
import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';
import type { Mutant } from './mutant.ts';

registerHooks({
  load(url, context, nextLoad) {
    if (!url.endsWith('.sh')) return nextLoad(url, context);
    const source = `export default ${JSON.stringify(readFileSync(fileURLToPath(url), 'utf8'))};`;
    return { format: 'module', source, shortCircuit: true };
  },
});

/** Changes the product's source while it is loaded. Returns the edits that were not made yet, because their file is not loaded. */
export function applyMutant({ edits }: Mutant): ReadonlySet<Mutant['edits'][number]> {
  const left = new Set(edits);
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      const its = edits.filter(({ file }) => url.endsWith(`/packages/${file}`));
      if (its.length === 0) return loaded;
      let source = sourceOf(loaded.source);
      for (const edit of its) {
        if (source.split(edit.text).length !== 2) throw new Error(`${edit.file} has no single "${edit.text}".`);
        source = source.replace(edit.text, () => edit.becomes);
        left.delete(edit);
      }
      return { ...loaded, source };
    },
  });
  return left;
}

function sourceOf(source: string | ArrayBuffer | NodeJS.TypedArray | null | undefined): string {
  if (source === null || source === undefined) return '';
  return typeof source === 'string' ? source : new TextDecoder().decode(source);
}
