import { t } from '@lingui/core/macro';
import type { Nas } from '@proxpanel/contracts/panel/nas';

/** The makers of routers keep their names in every language. */
export const nasTypeWords = (): Readonly<Record<Nas['type'], string>> => ({
  mikrotik: 'Mikrotik',
  cisco: 'Cisco',
  juniper: 'Juniper',
  other: t`Other`,
});

/** For a router of any type but `mikrotik`. */
export const speedCaveat = (): string =>
  t`Speeds are sent only as Mikrotik-Rate-Limit. This router ignores them, unless it is set up to read that attribute.`;
