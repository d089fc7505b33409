import { expect, test } from 'vitest';
import { parseGateways } from './gateways.ts';

const IPV4 = `Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
eth0\t00000000\t010200C0\t0003\t0\t0\t100\t00000000\t0\t0\t0
ppp0\t00000000\t00000000\t0001\t0\t0\t200\t00000000\t0\t0\t0
tun0\t00000000\t0100080A\t0003\t0\t0\t0\t00000080\t0\t0\t0
eth0\t000200C0\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0
eth1\t0000000A\tFE6433C6\t0003\t0\t0\t0\t000000FF\t0\t0\t0
`;
const ANY = '0'.repeat(32);
const ipv6Route = (destination: string, gateway: string, device: string) =>
  `${destination} ${ANY} 00 ${gateway} 00000400 00000001 00000000 00000003 ${device.padStart(8)}\n`;

test('only the gateways of default routes count', () => {
  const ipv6 = [
    ipv6Route(`${ANY} 00`, 'fe800000000000000000000000000001', 'eth0'),
    ipv6Route(`${ANY} 00`, '20010db8000000000000000000000001', 'enp0s31f6'),
    ipv6Route(`${ANY} 00`, ANY, 'lo'),
    ipv6Route('20010db8000100000000000000000000 30', '20010db8000000000000000000000002', 'eth0'),
  ];
  expect(parseGateways(IPV4, ipv6.join(''))).toEqual(['192.0.2.1', 'fe80::1%eth0', '2001:db8::1']);
  expect(parseGateways('', '')).toEqual([]);
});
