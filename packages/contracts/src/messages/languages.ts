/** Locales for `Intl`. Arabic uses Latin digits, which operators paste into commands, and 24 hours, as logs do. */
export const LOCALES = { en: 'en-GB', ar: 'ar-u-hc-h23-nu-latn' } as const;
