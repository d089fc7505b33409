/** Services, their speeds by the time of the day, and the routers that ask RADIUS. */
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { COA_DEFAULTS, nasSchema } from '@proxpanel/contracts/panel/nas';
import { bandwidthRuleSchema } from '@proxpanel/contracts/panel/records';
import { serviceSchema, type Service } from '@proxpanel/contracts/panel/services';
import type { BandwidthRuleStore, NasStore, ServiceStore } from '@proxpanel/panel/ports';
import { createNamedRows } from './named-rows.ts';
import type { DatabasePool } from '../connections/pool.ts';

export function createServiceStore(panel: DatabasePool): ServiceStore {
  return createNamedRows(panel, {
    table: 'services',
    schema: serviceSchema,
    newColumns: { quota_reset_day: 1, slow_download_kbps: null, slow_upload_kbps: null, port_limit: null },
    order: 'name',
    entity: 'service',
    what: 'service',
    check: requireSlowerSpeeds,
    refusals: (name) => ({
      duplicate: { name: `There is already a service "${name}".` },
      inUse: 'This service is still in use; give its subscribers another one first.',
    }),
  });
}

/** A pair of speeds that was stored like this may stay, so that the service's other values can still be changed. */
function requireSlowerSpeeds(service: Service, before: Service | null): void {
  for (const normal of ['download_kbps', 'upload_kbps'] as const) {
    const slow = `slow_${normal}` as const;
    const field = [slow, normal].find((name) => service[name] !== before?.[name]);
    if (field === undefined || (service[slow] ?? 0) <= service[normal]) continue;
    throw new Fault('INVALID_REQUEST', say('The slow speed must not be above the normal speed.'), { field });
  }
}

/** Secrets are stored encrypted and are never returned. */
export function createNasStore(panel: DatabasePool): NasStore {
  return createNamedRows(panel, {
    table: 'nas_devices',
    schema: nasSchema,
    newColumns: COA_DEFAULTS,
    order: 'name',
    entity: 'nas',
    what: 'NAS device',
    refusals: () => ({
      duplicate: {
        name: 'There is already a NAS device of this name.',
        address: 'There is already a NAS device with this address.',
      },
    }),
  });
}

export function createBandwidthRuleStore(panel: DatabasePool): BandwidthRuleStore {
  return createNamedRows(panel, {
    table: 'bandwidth_rules',
    schema: bandwidthRuleSchema,
    order: 'service_id, id',
    entity: 'bandwidth_rule',
    what: 'bandwidth rule',
    refusals: () => ({
      duplicate: { name: 'This service has already a rule of this name.' },
      check: { to_time: 'The rule would never hold: it ends when it begins.' },
    }),
  });
}
