/**
 * Runs before each test file. The files of one worker share the simulated browser and the libraries, because loading and warming
 * them up takes longer than most tests. So each file gets our own modules anew, and what it leaves in the browser is removed.
 */
import { i18n } from '@lingui/core';
import { cleanup, configure } from '@testing-library/react';
import React from 'react';
import { toast } from 'sonner';
import { afterAll, vi } from 'vitest';

vi.resetModules();
// The tests look for the English texts.
i18n.loadAndActivate({ locale: 'en', messages: {} });
// No test has the page's own styles. Sonner adds its styles, and each query by role would match them against many elements.
document.head.replaceChildren();

configure({
  // Pages load slowly on a busy machine. A short time-out would make the tests fail.
  asyncUtilTimeout: 20_000,
  // By default each failed attempt of a `findBy…` prints the whole page. `serveInTests` prints it once, if the test fails.
  getElementError: (message) => new Error(message ?? 'The element was not found.'),
});

// For its warnings, React records a stack trace with each of the first 10 000 elements of a second. That is a sixth of the tests'
// time, and has no switch. So its counter stays above the limit. The warnings still come.
const internals = Reflect.get(React, '__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE') as object;
Object.defineProperty(internals, 'recentlyCreatedOwnerStacks', { get: () => Infinity, set: () => {} });

// happy-dom lacks `size`. react-hook-form would then take every untouched list as edited, and replace the form's value by the
// first choice.
Object.defineProperty(HTMLSelectElement.prototype, 'size', {
  configurable: true,
  get(this: HTMLSelectElement) {
    return Number(this.getAttribute('size'));
  },
});

const address = location.href;
const originals = [document, navigator].map((object) => ({ object, names: Object.getOwnPropertyNames(object) }));

afterAll(() => {
  cleanup();
  vi.useRealTimers();
  vi.unstubAllGlobals();
  toast.dismiss();
  localStorage.clear();
  sessionStorage.clear();
  history.replaceState(null, '', address);
  document.body.replaceChildren();
  for (const element of [document.documentElement, document.body])
    for (const name of element.getAttributeNames()) element.removeAttribute(name);
  // Tests override properties such as `visibilityState` and `onLine`.
  for (const { object, names } of originals)
    for (const name of Object.getOwnPropertyNames(object))
      if (!names.includes(name)) Reflect.deleteProperty(object, name);
});
