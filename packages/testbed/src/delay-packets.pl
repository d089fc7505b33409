#!/usr/bin/perl
# Sends the IPv4 packets of the TUN device slow0 out through eth0 after a delay. Not every kernel has netem.
# usage: delay-packets.pl MILLISECONDS
use strict;
use warnings;
use Socket qw(AF_INET SOCK_RAW SOL_SOCKET IPPROTO_RAW pack_sockaddr_in);
use Time::HiRes qw(time);
use constant { SO_BINDTODEVICE => 25, TUNSETIFF => 0x400454ca, IFF_TUN => 0x1, IFF_NO_PI => 0x1000 };

my $delay = $ARGV[0] / 1000;
open(my $tun, '+<:raw', '/dev/net/tun') or die "/dev/net/tun: $!";
ioctl($tun, TUNSETIFF, my $request = pack('Z16 s x22', 'slow0', IFF_TUN | IFF_NO_PI)) or die "slow0: $!";
socket(my $out, AF_INET, SOCK_RAW, IPPROTO_RAW) or die "socket: $!";
setsockopt($out, SOL_SOCKET, SO_BINDTODEVICE, 'eth0') or die "eth0: $!";
vec(my $wanted = '', fileno $tun, 1) = 1;

my @queue;
while (1) {
  if (select(my $ready = $wanted, undef, undef, @queue ? $queue[0][0] - time : undef) > 0) {
    sysread($tun, my $packet, 65535) or die "slow0: $!";
    push @queue, [time + $delay, $packet] if ord($packet) >> 4 == 4;
  }
  while (@queue && $queue[0][0] <= time) {
    my $packet = shift(@queue)->[1];
    send($out, $packet, 0, pack_sockaddr_in(0, unpack('x16 a4', $packet)));
  }
}
