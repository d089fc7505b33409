/** A subscriber's fixed IP address, which RADIUS sends as Framed-IP-Address. */
import { z } from 'zod';
import { normalizeAddress, parseIpv4 } from '../values/address.ts';

/** 0.0.0.0/8, loopback, and everything from multicast on. A router would silently use its pool instead. */
function isReserved(address: string): boolean {
  const first = Number.parseInt(address, 10);
  return first === 0 || first === 127 || first >= 224;
}

export const fixedIpSchema = z
  .string()
  .overwrite((text) => normalizeAddress(text).replace(/\/32$/, ''))
  .refine((text) => parseIpv4(text) !== null, { error: 'A fixed IP address looks like 10.20.0.15.', abort: true })
  .refine((address) => !isReserved(address), 'The address is reserved: routers give it to no subscriber.');
