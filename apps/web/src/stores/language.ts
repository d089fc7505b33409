/** The language of the page. Stored in this browser's localStorage. */
import { i18n } from '@lingui/core';
import { LOCALES } from '@proxpanel/contracts/messages/languages';
import { withNamesInOrder } from './names-in-order.ts';

export type Language = 'en' | 'ar';

const STORAGE_KEY = 'proxpanel.language';

/** Each language by its own name, so that a reader finds it even if the page is in another one. */
export const languageNames: Readonly<Record<Language, string>> = { en: 'English', ar: 'العربية' };

/** Returns the chosen language. Without a choice, the first of the browser's languages that the page has. */
export function language(): Language {
  const preferred = navigator.languages.map((tag) => tag.toLowerCase().split('-')[0]);
  return (
    [window.localStorage.getItem(STORAGE_KEY), ...preferred].find((code) => code === 'en' || code === 'ar') ?? 'en'
  );
}

/** The locale for `Intl` and `toLocaleString`. */
export function locale(): string {
  return LOCALES[language()];
}

/** Arabic is read from right to left. */
export function direction(): 'ltr' | 'rtl' {
  return language() === 'ar' ? 'rtl' : 'ltr';
}

/**
 * Keeps the parts of a Latin text in their order inside an Arabic sentence: without this, "64 MB" would be shown as "MB 64".
 * Use it where no `<bdi dir="ltr">` can stand. It adds two invisible characters (U+2066, U+2069), and only on an Arabic page.
 */
export function leftToRight(text: string): string {
  return direction() === 'rtl' ? `\u2066${text}\u2069` : text;
}

/**
 * Returns the name with invisible characters around it. On an Arabic page, they keep the parts of the name in order. Use `<bdi>`
 * where an element is possible. Names in translated sentences need neither (names-in-order.ts).
 */
export function ownOrder(name: string): string {
  return direction() === 'rtl' ? `\u2068${name}\u2069` : name;
}

/** Stores the choice and loads the page again: texts that are already on the page do not change by themselves. */
export function chooseLanguage(choice: Language): void {
  window.localStorage.setItem(STORAGE_KEY, choice);
  window.location.reload();
}

/** Sets the language and the direction of the page. Call it before the page draws anything, and before the first request. */
export function nameLanguage(): void {
  document.documentElement.lang = language();
  document.documentElement.dir = direction();
  // An error may come before the texts. Without a language, its translation would throw another error, and hide what it was.
  i18n.loadAndActivate({ locale: language(), locales: locale(), messages: {} });
  // A text that is not loaded yet is shown nowhere. So it needs no warning in the console.
  if (import.meta.env.PROD) i18n.setMessagesCompiler((text) => [text]);
}

/** Loads the texts. Call it once, before the first render. */
export async function startLanguage(): Promise<void> {
  const chosen = language();
  const catalog = chosen === 'ar' ? import('../locales/ar.po') : import('../locales/en.po');
  const [{ messages }] = await Promise.all([catalog, chosen === 'ar' ? import('../arabic.css') : null]);
  i18n.loadAndActivate({
    locale: chosen,
    locales: locale(),
    messages: chosen === 'ar' ? withNamesInOrder(messages) : messages,
  });
}
