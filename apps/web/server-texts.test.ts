import { expect, test } from 'vitest';
import { serverTexts } from './server-texts.ts';

async function textsOf(
  code: string,
  file = 'a.ts',
  head = "import { say } from './say.ts';",
): Promise<(string | undefined)[]> {
  const found: (string | undefined)[] = [];
  const context = {} as Parameters<typeof serverTexts.extract>[3];
  await serverTexts.extract(file, `${head}\n${code}`, ({ message }) => found.push(message), context);
  return found;
}

test('each text of a server is found, also the two of a condition', async () => {
  const code =
    "const why = (ok: boolean) => say(ok ? 'It runs.' : '{name} is down.', { name }); inTurn(say('No.'), why);";
  expect(await textsOf(code)).toEqual(['It runs.', '{name} is down.', 'No.']);
});

test('finds the texts of say.ts itself', async () => {
  expect(await textsOf("say('Hello.');", 'messages/say.ts', '')).toEqual(['Hello.']);
});

test('a text that nobody could find is refused', async () => {
  await expect(textsOf('const text = make(); say(text);')).rejects.toThrow('needs its text as a literal');
});
