import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

// The setting has a private name, which an update of zod may change.
test('zod generates no code at the first use of a schema', () => {
  const program = `
    let generated = 0;
    globalThis.Function = new Proxy(Function, { construct: (real, source) => (generated++, new real(...source)) });
    await import('./interpreted-schemas.ts');
    const { z } = await import('zod');
    z.object({ term: z.int() }).parse({ term: 1 });
    process.stdout.write(String(generated));`;
  const options = { cwd: import.meta.dirname, encoding: 'utf8', timeout: 30_000 } as const;
  expect(execFileSync(process.execPath, ['--input-type=module', '--eval', program], options)).toBe('0');
});
