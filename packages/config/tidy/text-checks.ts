import { SCRIPT, type Finding, type SourceText } from './finding.ts';

interface ForbiddenText {
  readonly pattern: RegExp;
  readonly message: string;
  /** Oxlint finds this in scripts. */
  readonly isLinted?: true;
  /** Missing: every file. */
  readonly paths?: RegExp;
}

// Each word is in two parts. Otherwise the check would find it in this file.
const FORBIDDEN: readonly ForbiddenText[] = [
  {
    pattern: new RegExp(`\\b(TO${'DO'}|FIX${'ME'}|XX${'X'}|HA${'CK'})\\b`),
    message: 'a note for later: do it now, or open an issue',
    isLinted: true,
  },
  {
    // Matches a directory of one developer's machine. `~`, $HOME and Homebrew's prefix are allowed.
    pattern: new RegExp(`(?<![\\w.~$}])/(home|Users|work|root)/(?!linuxbrew/)[A-Za-z][\\w.-]*`),
    message: "a path of one developer's machine",
  },
  {
    pattern: new RegExp(`\\b(registry\\.[a-z]+js|registry\\.yarn${'pkg'}|verda${'ccio'}|arti${'factory'})\\b`, 'i'),
    message: 'a package registry by name: the machine that installs decides where from',
  },
  {
    // A shell command, also in a string of a script.
    pattern: /(^\s*|[{;] |&& |\|\| )sync(;| ["$.]| [\w/]+\.\w)/,
    message: "uutils' sync waits for every file system: add -d or -f",
  },
  {
    pattern: /^(<{7}|>{7}) /,
    message: 'the mark of an unfinished merge',
  },
  {
    pattern: /\b(he|him|his|himself|she|her|hers|herself)\b/i,
    message: 'a gendered pronoun: name the person, or write "they"',
    // The product and its manual. A test may tell of a person with a name.
    paths: /\.md$|\/src\/(?!.*(\.test\.|testing\/))/,
  },
];

/** Finds the lines of a text file that have something of `FORBIDDEN`. */
export function findForbiddenText({ path, text }: SourceText): Finding[] {
  const forbidden = FORBIDDEN.filter(
    ({ isLinted, paths }) => (isLinted !== true || !SCRIPT.test(path)) && (paths?.test(path) ?? true),
  );
  return text.split('\n').flatMap((content, index) =>
    forbidden
      .filter(({ pattern }) => pattern.test(content))
      .map(({ message }) => ({
        path,
        line: index + 1,
        message,
      })),
  );
}

/** Finds barrel files, and tests whose file name does not say what they need (CONTRIBUTING.md#style). */
export function findBadName({ path }: SourceText): Finding[] {
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (/^index\.[cm]?[jt]sx?$/.test(name))
    return [{ path, line: 1, message: 'a barrel: name the file after what it says' }];
  const need = /\.([a-z0-9]+)\.test\.tsx?$/.exec(name)?.[1];
  if (
    /\.spec\.tsx?$/.test(name) ||
    (need !== undefined && !['pg', 'redis', 'etcd', 'system', 'hosts', 'long', 'releases', 'machines'].includes(need))
  ) {
    const message =
      'a test is x.test.ts, x.pg.test.ts, x.redis.test.ts, x.etcd.test.ts, x.system.test.ts, x.hosts.test.ts, x.long.test.ts, x.releases.test.ts, x.machines.test.ts or x.e2e.ts';
    return [{ path, line: 1, message }];
  }
  return [];
}
