/** Lets a PostgreSQL sort text as on a machine with another C library. */
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { runChecked } from './command.ts';
import type { TestServer } from './server.ts';

/** A library that ignores hyphens: "a-z" comes after "ab". Real versions of glibc differ in just such signs. */
const SOURCE = `
#include <locale.h>
#include <string.h>

const char *gnu_get_libc_version(void) { return "9.99"; }

int strcoll(const char *left, const char *right) {
  for (const unsigned char *a = (const void *)left, *b = (const void *)right;; a++, b++) {
    while (*a == '-') a++;
    while (*b == '-') b++;
    if (*a != *b) return *a - *b;
    if (*a == 0) return strcmp(left, right);
  }
}

int strcoll_l(const char *left, const char *right, locale_t locale) { return strcoll(left, right); }
`;

/** A locale that sorts by bytes, as C.UTF-8 does. But for this name, PostgreSQL records the version of the C library. */
export const VERSIONED_LOCALE = 'en_US.utf8';

/** Restarts the server's PostgreSQL with `VERSIONED_LOCALE`, and with the machine's own C library or with "glibc 9.99". */
export async function restartWithCLibrary({ directory, postgres }: TestServer, kind: 'own' | 'other'): Promise<void> {
  const [locales, library] = [join(directory, 'locales'), join(directory, 'other-c-library.so')];
  await cp('/usr/lib/locale/C.utf8', join(locales, VERSIONED_LOCALE), { recursive: true });
  const variables = [`LOCPATH=${locales}`];
  if (kind === 'other') {
    await runChecked(['gcc', '-shared', '-fPIC', '-o', library, '-x', 'c', '-'], { cwd: directory, input: SOURCE });
    variables.push(`LD_PRELOAD=${library}`);
  }
  await postgres.stop();
  const start = ['start', '--wait', `--pgdata=${postgres.dataDirectory}`, `--log=${postgres.logPath}`];
  await postgres.runProgram('pg_ctl', start, undefined, variables);
}
