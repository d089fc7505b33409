import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { formatter } from '@lingui/format-po';
import { compileMessage } from '@lingui/message-utils/compileMessage';
import { UNIT_TEXTS } from '@proxpanel/contracts/messages/translate';
import type { Plugin } from 'vite';

/** Writes the servers' part of the Arabic catalog beside the page, by English text. Notifications are rendered from it. */
export const serverCatalog: Plugin = {
  name: 'server-catalog',
  async generateBundle() {
    const filename = join(import.meta.dirname, 'src/locales/ar.po');
    const catalog = await formatter().parse(await readFile(filename, 'utf8'), {
      locale: 'ar',
      sourceLocale: 'en',
      filename,
    });
    const units: readonly string[] = Object.values(UNIT_TEXTS);
    const texts = Object.values(catalog)
      .filter(
        ({ message = '', origin = [] }) => units.includes(message) || origin.some(([file]) => file.startsWith('../')),
      )
      .map(({ message = '', translation = message }) => [message, compileMessage(translation)] as const);
    this.emitFile({
      type: 'asset',
      fileName: 'server-texts.ar.json',
      source: JSON.stringify(Object.fromEntries(texts)),
    });
  },
};
