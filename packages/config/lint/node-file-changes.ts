import { join } from 'node:path';
import type { ESTree, Range, Rule } from '@oxlint/plugins';
import type { Node } from 'typescript-7/ast';
import { API, type Project } from 'typescript-7/sync';

/** Fields that together only one type has: a membership, a role change, or the whole of node.json. */
const PARTS = [
  ['main_node_id', 'taken_term'],
  ['candidate_node_id', 'side', 'state'],
  ['member_keys', 'journal'],
];

const PROJECT = 'packages/config/tsconfig.lint.json';
let project: Project | undefined;

/**
 * Forbids a changed copy of node.json or of its parts, such as `{ ...membership, term }`. Looks at the type of what is copied,
 * so the name of the variable does not matter.
 */
export const nodeFileChanges: Rule = {
  meta: {
    type: 'problem',
    schema: [],
    messages: {
      inState:
        'Only functions of packages/cluster/src/state change node.json. Their names say what has happened: `withPromise`.',
    },
  },
  create: (context) => ({
    'ObjectExpression > SpreadElement'(node: ESTree.SpreadElement) {
      const { program, checker } = (project ??= openProject(context.cwd));
      const file = program.getSourceFile(context.filename);
      const copied = file && findNode(file, node.argument.range);
      const type = copied && checker.getTypeAtLocation(copied);
      if (type === undefined) throw new Error(`${PROJECT} has no type for this copy.`);
      const present = checker.getNonNullableType(type) ?? type;
      if (PARTS.some((fields) => fields.every((field) => checker.getPropertyOfType(present, field) !== undefined)))
        context.report({ node, messageId: 'inState' });
    },
  }),
};

/** Oxlint gives no types to a plugin, so the rule asks TypeScript itself. */
function openProject(repository: string): Project {
  const path = join(repository, PROJECT);
  const opened = new API({ cwd: repository }).createSnapshot({ openProjects: [path] }).getConfiguredProject(path);
  if (opened === undefined) throw new Error(`TypeScript cannot open ${path}.`);
  return opened;
}

/** Returns TypeScript's node for this part of the text. */
function findNode(node: Node, range: Range): Node | undefined {
  const [start, end] = range;
  if (node.pos > start || node.end < end) return undefined;
  return node.forEachChild((child) => findNode(child, range)) ?? node;
}
