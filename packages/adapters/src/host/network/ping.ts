/**
 * Pings without a privilege, where `net.ipv4.ping_group_range` allows it. Node cannot open an ICMP socket, and the program `ping`
 * calls capset, which the service's sandbox forbids. So Perl does it, which every Debian has.
 */
import { readFile } from 'node:fs/promises';
import { Fault } from '@proxpanel/contracts/fault';
import { runProgram } from '../run-program.ts';

const TIMEOUT_MS = 2_000;

/** Sends up to two echo requests to each argument within a second, and prints those that reply. */
const PROGRAM = String.raw`
use strict;
use Socket qw(:DEFAULT :addrinfo);
$| = 1;
my %waiting;
for my $address (@ARGV) {
  my (undef, $to) = getaddrinfo($address, '', { flags => AI_NUMERICHOST, socktype => SOCK_DGRAM });
  next unless $to;
  my ($protocol, $echo) = $to->{family} == AF_INET ? (1, 8) : (58, 128);
  socket(my $socket, $to->{family}, SOCK_DGRAM, $protocol) or next;
  connect($socket, $to->{addr}) or next;
  $waiting{$address} = { socket => $socket, request => pack('Cx7', $echo), to => $to->{addr} };
}
for (1, 2) {
  send($_->{socket}, $_->{request}, 0) for values %waiting;
  my $left = 0.5;
  while (%waiting && $left > 0) {
    my $ready = '';
    vec($ready, fileno $_->{socket}, 1) = 1 for values %waiting;
    (undef, $left) = select($ready, undef, undef, $left);
    for my $address (grep { vec($ready, fileno $waiting{$_}{socket}, 1) } keys %waiting) {
      my ($socket, $to) = @{ delete $waiting{$address} }{qw(socket to)};
      my $from = recv($socket, my $reply, 64, MSG_DONTWAIT) or next;
      my ($asked, $replier) = map { (getnameinfo($_, NI_NUMERICHOST))[1] } $to, $from;
      print "$address\n" if $replier eq $asked;
    }
  }
}`;

export async function mayPing(): Promise<boolean> {
  // Without this file, the kernel has no such sockets.
  const range = await readFile('/proc/sys/net/ipv4/ping_group_range', 'utf8').catch(() => '1 0');
  const [first = 1, last = 0] = range.trim().split(/\s+/).map(Number);
  return (process.getgroups?.() ?? []).some((group) => group >= first && group <= last);
}

/** Returns the addresses that reply. None if this process cannot ping. */
export async function ping(addresses: readonly string[], signal: AbortSignal): Promise<string[]> {
  if (addresses.length === 0 || !(await mayPing())) return [];
  try {
    const { output } = await runProgram(['perl', '-e', PROGRAM, '--', ...addresses], { timeoutMs: TIMEOUT_MS, signal });
    const lines = output.split('\n');
    return addresses.filter((address) => lines.includes(address));
  } catch (error) {
    // TCP is tried next.
    if (signal.aborted || error instanceof Fault) return [];
    throw error;
  }
}
