// Forbidden syntax, imports and properties. The linter prints the sentence when code breaks the rule.
import type { DummyRuleMap } from 'oxlint';

export const restrictedSyntax = [
  {
    selector:
      "CallExpression[callee.property.name=/^(info|warn|error)$/] > ObjectExpression > Property:last-child[value.callee.name='messageOf']",
    message: 'Log errorFields(error): the message alone hides a defect.',
  },
  {
    selector: 'ExportDefaultDeclaration',
    message: 'Export by name: a default export has a different name in every file that imports it.',
  },
  {
    selector: 'ExportAllDeclaration',
    message: 'No barrels: import from the file that says it, so that modules and cycles can be seen.',
  },
];

const TEST = '/^(test|it|describe|suite|ctx|context)$/';
const OF_TEST = `:matches([object.name=${TEST}], [object.object.name=${TEST}])`;

/** Forbids tests that do not run. */
export const skippedTests = [
  {
    selector: `MemberExpression[property.name='only']${OF_TEST}`,
    message: 'Only this test would run: the others are forgotten.',
  },
  {
    selector: `MemberExpression[property.name=/^(skip|todo|fixme|fails)$/]${OF_TEST}`,
    message: 'A skipped test proves nothing: make it pass or remove it.',
  },
];

/**
 * Only tests with network namespaces may be conditional, because these need root. The bootstrap installs all other
 * requirements. A condition would hide that one is missing.
 */
export const conditionalTests = {
  selector: `MemberExpression[property.name=/^(skipIf|runIf)$/]${OF_TEST}`,
  message: 'This test runs on some machines only.',
};

export const restrictedImports = [
  { regex: '/index\\.[jt]sx?$', message: 'No barrels: import from the file that says it.' },
  {
    regex: '^@proxpanel/[a-z-]+$',
    message: 'Import a module of the package (@proxpanel/<package>/<module>): packages have no barrel.',
  },
];

const ENVIRONMENT_MESSAGE =
  'The environment is read once, in packages/adapters/src/environment/environment.ts, and handed on as values.';

/** Finds only numbers and texts. A table or a function may have a name in small letters. */
const namedLikeVariable = {
  selector:
    ':matches(Program, ExportNamedDeclaration) > VariableDeclaration[kind="const"] > VariableDeclarator[id.name=/[a-z]/]' +
    ':matches([init.type="Literal"], [init.operator="*"][init.right.type="Literal"])',
  message: 'A constant of the module is written in capitals: LIMIT_MS.',
};

const processEnv = { object: 'process', property: 'env', message: ENVIRONMENT_MESSAGE };

const syntaxOfTheProduct = [
  ...restrictedSyntax,
  { selector: "ImportSpecifier[imported.name='env']", message: ENVIRONMENT_MESSAGE },
  namedLikeVariable,
];

export const restrictedEnvironment: DummyRuleMap = {
  'no-restricted-properties': ['error', processEnv],
  'proxpanel/no-restricted-syntax': ['error', ...syntaxOfTheProduct],
};

const PORTS_MESSAGE =
  'Take it from a port (ClockPort, RandomPort): then a test or the simulator decides what time it is. host/ alone reads the machine.';

/** Time, waits and randomness around the ports: all three can be asked for in other ways, so each way has its line. */
export const restrictedAroundThePorts: DummyRuleMap = {
  'no-restricted-imports': [
    'error',
    {
      patterns: [
        ...restrictedImports,
        { regex: '^(node:)?timers/promises$', message: PORTS_MESSAGE },
        { regex: '^(node:)?crypto$', importNames: ['randomUUID'], message: PORTS_MESSAGE },
        { regex: '^(node:)?perf_hooks$', message: PORTS_MESSAGE },
      ],
    },
  ],
  'proxpanel/no-restricted-syntax': [
    'error',
    ...syntaxOfTheProduct,
    { selector: "NewExpression[callee.name='Date'][arguments.length=0]", message: PORTS_MESSAGE },
  ],
  'no-restricted-properties': [
    'error',
    processEnv,
    { object: 'Date', property: 'now', message: PORTS_MESSAGE },
    { object: 'performance', property: 'now', message: PORTS_MESSAGE },
    { object: 'crypto', property: 'randomUUID', message: PORTS_MESSAGE },
  ],
};

const PURE_MESSAGE = 'The core is pure: time and chance come in as data, so that a decision can be replayed.';

/** `Date` and `Math` are part of JavaScript, so TypeScript cannot hide them. The linter must forbid them. */
export const restrictedInTheCore: DummyRuleMap = {
  'no-restricted-globals': ['error', { name: 'Date', message: PURE_MESSAGE }],
  'no-restricted-properties': ['error', { object: 'Math', property: 'random', message: PURE_MESSAGE }],
};

const SIDES_MESSAGE =
  'Write ms-, pe-, start-, text-end, border-s or rounded-e: an Arabic page is read from right to left, and a fixed side would be the wrong one.';
const BEFORE = String.raw`(^|[\s:])-?`;
const FIXED_SIDES = [
  String.raw`((m|p|scroll-m|scroll-p)[lr]|left|right)-(\d|px|auto|full|\[|\()`,
  String.raw`(border|rounded|rounded-t|rounded-b)-?[lr](-|\s|$)`,
  String.raw`(text|float|clear)-(left|right)(\s|$)`,
];

/** Forbids Tailwind's classes that name the left or the right side, in texts and in templates. */
export const restrictedSides: DummyRuleMap = {
  'proxpanel/no-restricted-syntax': [
    'error',
    ...syntaxOfTheProduct,
    ...['Literal[value=', 'TemplateElement[value.raw='].map((part) => ({
      selector: `${part}/${BEFORE}(${FIXED_SIDES.join('|')})/]`,
      message: SIDES_MESSAGE,
    })),
  ],
};

/** A word that begins like a sentence: "Save", "Sign-in:". Every other single word is a code, a class, an address, a unit … */
const LIKE_A_SENTENCE = String.raw`[A-Z][a-z’'-]+[.,:;!?…]*$`;
const CLASS = String.raw`([^\sA-Z]*[-:/[][^\sA-Z]*|flex|grid|border|hidden)`;

/** Every text of the page must be in the catalogs. A text at module level would be read before they are loaded. */
export const translatedTexts: DummyRuleMap = {
  'lingui/t-call-in-function': 'error',
  'lingui/no-unlocalized-strings': [
    'error',
    {
      ignore: [
        String.raw`^(?!${LIKE_A_SENTENCE})\S+$`,
        String.raw`^${CLASS}(\s+${CLASS})*$`,
        // SVG, and conditions of CSS.
        '^[<(]',
        '^(Redis|Mikrotik|Cisco|Juniper|Ctrl|Esc|English)$',
      ],
      ignoreNames: ['className', { regex: { pattern: '([cC]ommand|COMMAND)$' } }],
      ignoreFunctions: ['Error', '*.closest', '*.querySelector'],
    },
  ],
};
