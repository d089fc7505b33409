import { act, renderHook } from '@testing-library/react';
import { BrowserRouter } from 'react-router';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { useDebouncedText } from './use-debounced-text.ts';
import { useListAddress } from './use-list-address.ts';

test('two filters that change before the next render both hold', () => {
  window.history.replaceState(null, '', '/?search=old');
  const shape = { search: z.string(), number: z.string() };
  const { result } = renderHook(() => useListAddress(shape, { search: '', number: '' }), { wrapper: BrowserRouter });
  act(() => {
    result.current.change({ search: '' });
    result.current.change({ number: '4' });
  });
  expect(result.current.view).toEqual({ search: '', number: '4' });
});

test('a committed text that comes back late keeps what was typed since', () => {
  const { result, rerender } = renderHook((value: string) => useDebouncedText(value, () => undefined), {
    initialProps: '',
  });
  act(() => result.current[1]('rami'));
  act(() => result.current[2]());
  act(() => result.current[1]('rami kh'));
  rerender('rami');
  expect(result.current[0]).toBe('rami kh');
  rerender('from a link');
  expect(result.current[0]).toBe('from a link');
  rerender('rami');
  expect(result.current[0]).toBe('rami');
});
