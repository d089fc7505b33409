/** Reads the default gateways from the kernel's routing tables. */
import { readFile } from 'node:fs/promises';
import ipaddr from 'ipaddr.js';

export async function readGateways(): Promise<string[]> {
  // A kernel without IPv6 has no such table.
  const read = (path: string): Promise<string> => readFile(path, 'utf8').catch(() => '');
  return parseGateways(await read('/proc/net/route'), await read('/proc/net/ipv6_route'));
}

export function parseGateways(ipv4Table: string, ipv6Table: string): string[] {
  // Columns: interface, destination, gateway, four more, mask. The addresses are little-endian.
  const ipv4 = [...ipv4Table.matchAll(/^\S+\s+0{8}\s+(?!0{8})(\w{8})(?:\s+\S+){4}\s+0{8}\s/gm)].map(([, hex = '']) =>
    Buffer.from(hex, 'hex').reverse().join('.'),
  );
  // Columns: destination and its length, source and its length, gateway, four more, interface.
  const ipv6 = [...ipv6Table.matchAll(/^0{32} 00 \w{32} \w\w (?!0{32})(\w{32})(?: \w+){4} +(\S+)$/gm)].map(
    ([, hex = '', device = '']) => {
      const address = ipaddr.fromByteArray([...Buffer.from(hex, 'hex')]);
      return address.range() === 'linkLocal' ? `${address.toString()}%${device}` : address.toString();
    },
  );
  return [...ipv4, ...ipv6];
}
