import { t } from '@lingui/core/macro';
import type { Reseller } from '@proxpanel/contracts/panel/resellers';
import { call } from './client.ts';
import { foundRow } from './found-row.ts';

export async function readReseller({ id }: Reseller): Promise<Reseller> {
  return foundRow((await call('listResellers')).resellers, id, t`There is no such reseller any more.`);
}
