/** The rules that Oxlint lacks. */
import type { ESTree, Plugin, Rule } from '@oxlint/plugins';
import { nodeFileChanges } from './node-file-changes.ts';

/** Like ESLint's rule of this name: reports `message` for each node that fits `selector`. */
const noRestrictedSyntax: Rule = {
  meta: { type: 'problem', schema: { type: 'array' } },
  create(context) {
    const restrictions = context.options as readonly { selector: string; message: string }[];
    return Object.fromEntries(
      restrictions.map(({ selector, message }) => [selector, (node: ESTree.Node) => context.report({ node, message })]),
    );
  },
};

const WITHOUT_EXTENSION =
  /^\.{1,2}(\/(?!.*\.(ts|tsx|js|cjs|mjs|json|css|svg|png|woff2|txt|sql|sh|conf|pl|po)(\?[a-z]+)?$).*)?$/;

/** `no-restricted-imports` cannot say this, because its patterns have no look-ahead. */
const importExtension: Rule = {
  meta: { type: 'problem' },
  create(context) {
    const check = (node: ESTree.Node): void => {
      const source = 'source' in node ? node.source : null;
      if (source?.type === 'Literal' && WITHOUT_EXTENSION.test(String(source.value)))
        context.report({ node: source, message: 'Write the extension (.ts): Node runs these files as they are.' });
    };
    return { ImportDeclaration: check, ExportNamedDeclaration: check, ExportAllDeclaration: check };
  },
};

export default {
  meta: { name: 'proxpanel' },
  rules: {
    'import-extension': importExtension,
    'no-restricted-syntax': noRestrictedSyntax,
    'node-file-changes': nodeFileChanges,
  },
} satisfies Plugin;
