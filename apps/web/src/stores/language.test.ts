import { afterEach, expect, test, vi } from 'vitest';
import { language } from './language.ts';

afterEach(() => {
  vi.restoreAllMocks();
  window.localStorage.clear();
});

test.each([
  [['ar-LB', 'en'], null, 'ar'],
  [['fr', 'ar'], null, 'ar'],
  [['en-US', 'ar'], null, 'en'],
  [['arn'], null, 'en'],
  [['ar'], 'en', 'en'],
  [['en'], 'ar', 'ar'],
])('a browser with %j and the choice %s gets %s', (languages, choice, expected) => {
  vi.spyOn(navigator, 'languages', 'get').mockReturnValue(languages);
  if (choice !== null) window.localStorage.setItem('proxpanel.language', choice);
  expect(language()).toBe(expected);
});
