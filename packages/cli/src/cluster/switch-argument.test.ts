import { expect, test } from 'vitest';
import { switchArgument } from './switch-argument.ts';

test('each word of a switch becomes on or off, and another word is refused', () => {
  const parse = (text: string) => switchArgument('<state>', '').parseArg?.(text, '');
  expect(['ON', 'yes', 'Off', '0'].map(parse)).toEqual(['on', 'on', 'off', 'off']);
  expect(() => parse('of')).toThrow('on, off');
});
