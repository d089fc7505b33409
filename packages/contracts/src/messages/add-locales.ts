/**
 * Returns the command that adds locales on Debian. The names come from another server, and root runs the command. So only
 * plain names become part of it.
 */
export function addLocalesCommand(locales: readonly string[]): string {
  const languages = locales.flatMap((locale) => /^(\w+)\.utf-?8$/i.exec(locale)?.[1] ?? []);
  const steps =
    languages.length < locales.length
      ? ['dpkg-reconfigure locales']
      : [...new Set(languages.map((name) => `echo '${name}.UTF-8 UTF-8' >> /etc/locale.gen`)), 'locale-gen'];
  return ['apt-get install -y locales', ...steps].join(' && ');
}
