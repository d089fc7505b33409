/** The business time zone and the other settings of RADIUS: one row, which the migration makes. */
import { sql } from 'kysely';
import { Fault } from '@proxpanel/contracts/fault';
import { DEFAULT_INTERIM_INTERVAL_SECONDS } from '@proxpanel/contracts/radius/settings';
import { isUtc } from '@proxpanel/contracts/values/time-zone';
import type { DatabasePool } from '../connections/pool.ts';
import type { RadiusSettingsStore } from '@proxpanel/panel/ports';
import { differences, requireSameVersion, withAuditRow, type Changing } from './audit.ts';
import { unlessTableMissing } from '../connections/before-migration.ts';
import { readTimeZone } from './business-calendar.ts';

const COLUMNS = ['time_zone', 'interim_interval_seconds', 'router_logins', 'row_version'] as const;
/** False before the migration that adds the column, because a choice could not be stored then. */
const IS_ZONE_UNCHOSEN = sql<boolean>`to_jsonb(radius_settings) @> '{"time_zone_chosen_at": null}'`.as(
  'isZoneUnchosen',
);

const selectSettings = (db: DatabasePool['db']) =>
  db.selectFrom('radius_settings').select([...COLUMNS, IS_ZONE_UNCHOSEN]);

export function createRadiusSettingsStore(panel: DatabasePool): RadiusSettingsStore {
  return {
    async read() {
      const stored = panel.guard(() => selectSettings(panel.db).executeTakeFirst());
      const {
        row_version: rowVersion,
        isZoneUnchosen,
        ...settings
      } = (await unlessTableMissing(stored, undefined)) ?? {
        time_zone: await readTimeZone(panel),
        interim_interval_seconds: DEFAULT_INTERIM_INTERVAL_SECONDS,
        router_logins: [],
        row_version: 0,
        isZoneUnchosen: false,
      };
      return { settings, row_version: rowVersion, needs_time_zone: isZoneUnchosen && isUtc(settings.time_zone) };
    },
    update: (body, actor) =>
      withAuditRow(panel, async (change, audit) => {
        const before = await selectSettings(change).forUpdate().executeTakeFirstOrThrow();
        requireSameVersion('the settings', body.row_version, before.row_version);
        const zone = body.time_zone ?? before.time_zone;
        const settings = {
          time_zone: zone === before.time_zone ? zone : await findTimeZone(change, zone),
          interim_interval_seconds: body.interim_interval_seconds ?? before.interim_interval_seconds,
          router_logins: [...new Set(body.router_logins ?? before.router_logins)],
        };
        const added = settings.router_logins.filter((name) => !before.router_logins.includes(name));
        await requireSubscribers(change, added);
        const changes = differences(forAudit(before), forAudit(settings));
        const isFirstChoice = before.isZoneUnchosen && body.time_zone !== undefined;
        // To keep the zone is a choice too, so the audit log says who made it.
        if (isFirstChoice) changes['time_zone'] ??= [zone, zone];
        const rowVersion = before.row_version + 1;
        const now = sql<string>`now()`;
        await change
          .updateTable('radius_settings')
          .set({
            ...settings,
            row_version: rowVersion,
            interval_changed_at: 'interim_interval_seconds' in changes ? now : undefined,
            time_zone_chosen_at: isFirstChoice ? now : undefined,
          })
          .execute();
        await audit({ actor, action: 'change', entity: 'settings', entityId: 'radius', changes });
        const needsZone = before.isZoneUnchosen && !isFirstChoice && isUtc(zone);
        return { settings, row_version: rowVersion, needs_time_zone: needsZone };
      }),
  };
}

function forAudit(settings: { readonly router_logins: readonly string[] }): object {
  return { ...settings, router_logins: settings.router_logins.join(', ') };
}

/** Only places and UTC count: `localtime` differs between machines, `CET` has no summer time, and `UTC+3` lies west of UTC. */
async function findTimeZone(change: Changing, typed: string): Promise<string> {
  const { rows } = await sql<{ name: string }>`
    SELECT name FROM pg_timezone_names
     WHERE lower(name COLLATE "C") = ${typed.toLowerCase().replaceAll(' ', '_')} AND name ~ '^(UTC$|[A-Z][A-Za-z]+/)'`.execute(
    change,
  );
  if (rows[0] !== undefined) return rows[0].name;
  throw new Fault('INVALID_REQUEST', 'A time zone is a region and a city, such as Asia/Baghdad, or UTC.', {
    field: 'time_zone',
  });
}

/** A reseller could take a mistyped name, and then log in to the routers. */
async function requireSubscribers(change: Changing, names: readonly string[]): Promise<void> {
  if (names.length === 0) return;
  const found = await change.selectFrom('subscribers').select('username').where('username', 'in', names).execute();
  const unknown = names.find((name) => !found.some(({ username }) => username === name));
  if (unknown === undefined) return;
  throw new Fault('INVALID_REQUEST', `There is no subscriber "${unknown}".`, { field: 'router_logins' });
}
