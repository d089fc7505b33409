/**
 * A plugin for Stryker. Leaves out what only writes words: lines of the log, and sentences for people. A wrong word there
 * harms nobody's data, and tests of each word would hinder whoever improves a sentence.
 */
import { declareValuePlugin, PluginKind } from '@stryker-mutator/api/plugin';

/** The name by which Stryker's settings choose this plugin. */
export const IGNORE_WORDS = 'words';

const WORDS = /^(context\.log\.\w+|log\.\w+|logIfDefect|say|inTurn|messageOf)$/;

export const strykerPlugins = [
  declareValuePlugin(PluginKind.Ignore, IGNORE_WORDS, {
    shouldIgnore(path) {
      // The type of Stryker leaves out what its parser gives.
      const { node } = path as { readonly node: Call & { readonly expression?: Call } };
      const callee = node.callee ?? node.expression?.callee;
      return callee && WORDS.test(nameOf(callee)) ? 'It only writes words.' : undefined;
    },
  }),
];

interface Call {
  readonly callee?: Callee;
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
