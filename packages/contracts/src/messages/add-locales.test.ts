import { expect, test } from 'vitest';
import { addLocalesCommand } from './add-locales.ts';

test('two spellings of a locale give one line of locale.gen', () => {
  expect(addLocalesCommand(['en_US.utf8', 'en_US.UTF-8'])).toBe(
    "apt-get install -y locales && echo 'en_US.UTF-8 UTF-8' >> /etc/locale.gen && locale-gen",
  );
});

test.each(['de_DE@euro', 'ar_LB.iso88596', "a'; true '.utf8"])('the admin chooses %s from a list', (locale) => {
  expect(addLocalesCommand([locale])).toBe('apt-get install -y locales && dpkg-reconfigure locales');
});
