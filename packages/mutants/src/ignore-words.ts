/**
 * A plugin for Stryker. Leaves out what only writes words: lines of the log, sentences for people, and functions that
 * return a `Sentence`. A wrong word there harms nobody's data, and tests of each word would hinder whoever improves a sentence.
 */
import { declareValuePlugin, PluginKind } from '@stryker-mutator/api/plugin';

/** The name by which Stryker's settings choose this plugin. */
export const IGNORE_WORDS = 'words';

const WORDS = /^(context\.log\.\w+|log\.\w+|logIfDefect|say|inTurn|messageOf)$/;

export const strykerPlugins = [
  declareValuePlugin(PluginKind.Ignore, IGNORE_WORDS, {
    shouldIgnore(path) {
      // The type of Stryker leaves out what its parser gives.
      return writesOnlyWords((path as { readonly node: Code }).node) ? 'It only writes words.' : undefined;
    },
  }),
];

/** A function that may also return null decides whether there is something to say, so it is not left out. */
function writesOnlyWords(code: Code): boolean {
  const callee = code.callee ?? code.expression?.callee;
  if (callee) return WORDS.test(nameOf(callee));
  return code.returnType?.typeAnnotation.typeName?.name === 'Sentence';
}

/** A call, a statement that is a call, or a function. */
interface Code {
  readonly callee?: Callee;
  readonly expression?: { readonly callee?: Callee };
  readonly returnType?: { readonly typeAnnotation: { readonly typeName?: { readonly name?: unknown } } };
}

interface Callee {
  readonly type: string;
  readonly name?: unknown;
  readonly object?: Callee;
  readonly property?: Callee;
}

/** Returns the name of a called function, for example `context.log.warn`. */
function nameOf({ type, name, object, property }: Callee): string {
  if (type === 'Identifier') return String(name);
  return object && property ? `${nameOf(object)}.${nameOf(property)}` : '';
}
