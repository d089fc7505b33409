import { i18n } from '@lingui/core';
import { cleanup, render } from '@testing-library/react';
import { afterEach, expect, test } from 'vitest';
import { Said, saidText } from './said.tsx';

afterEach(() => {
  cleanup();
  window.localStorage.clear();
  i18n.loadAndActivate({ locale: 'en', messages: {} });
});

const of = { sentence: '"Tripoli DC2" has been silent since 2026-11-28T03:14:06Z.' };
const time = new Date('2026-11-28T03:14:06Z').toLocaleTimeString('en-GB');

test('a sentence of the server has local times, and names can be bold', () => {
  const { container } = render(<Said of={of} boldNames />);
  expect(container.innerHTML).toMatch(/^<b [^>]*>Tripoli DC2<\/b> has been silent since \d+ \w+ \d{4}, [\d:]+\.$/);
  expect(container.textContent).toContain(time);
  expect(saidText(of)).toMatch(/^"Tripoli DC2" has been silent since \d+ \w+ \d{4}, [\d:]+\.$/);
});

test('on an Arabic page, a sentence without a translation keeps its English words in their order', () => {
  window.localStorage.setItem('proxpanel.language', 'ar');
  i18n.loadAndActivate({ locale: 'ar', messages: {} });
  const { container } = render(<Said of={of} />);
  expect(container.querySelector('bdi[lang=en][dir=ltr]')?.textContent).toContain(time);
  expect(saidText(of)).toMatch(/^\u2066"Tripoli DC2" .*\.\u2069$/);
});
