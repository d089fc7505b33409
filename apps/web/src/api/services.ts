/** Services and their bandwidth rules. Both lists are short, so one reply contains all rows. */
import { t } from '@lingui/core/macro';
import type { BandwidthRule } from '@proxpanel/contracts/panel/records';
import type { Service } from '@proxpanel/contracts/panel/services';
import { call } from './client.ts';
import { foundRow } from './found-row.ts';

export async function readService({ id }: Service): Promise<Service> {
  return foundRow((await call('listServices')).services, id, t`There is no such service any more.`);
}

export async function readRule({ id }: BandwidthRule): Promise<BandwidthRule> {
  return foundRow((await call('listBandwidthRules')).rules, id, t`There is no such bandwidth rule any more.`);
}
