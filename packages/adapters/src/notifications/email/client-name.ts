/** The name in EHLO. Mail servers distrust one without a dot, and nodemailer's substitute, `[127.0.0.1]`. */
import { lookupService } from 'node:dns/promises';
import { isIP } from 'node:net';
import { domainToASCII } from 'node:url';
import { untilAborted } from '@proxpanel/cluster/ports/shared/until-aborted';

const LOOKUP_LIMIT_MS = 2_000;

const isFullName = (name: string): boolean =>
  /^[a-z\d-]+(\.[a-z\d-]+)+$/i.test(name) && isIP(name) === 0 && !/^localhost\.|\.local(domain)?$/i.test(name);

/** Returns the machine's full name, or else that of its address, or else its short name in the sender's domain. */
export async function clientName(machine: string, localAddress: string, from: string): Promise<string> {
  if (isFullName(machine)) return machine;
  const ofAddress = await reverseName(localAddress).catch(() => '');
  if (isFullName(ofAddress)) return ofAddress;
  const label = /[a-z\d]+(-+[a-z\d]+)*/i.exec(machine.replaceAll('_', '-'))?.[0] ?? 'proxpanel';
  return `${label}.${domainToASCII(from.slice(from.indexOf('@') + 1)) || 'localdomain'}`;
}

async function reverseName(address: string): Promise<string> {
  return (await untilAborted(AbortSignal.timeout(LOOKUP_LIMIT_MS), lookupService(address, 0))).hostname;
}
