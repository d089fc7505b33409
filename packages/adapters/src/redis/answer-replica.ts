/** Connects the Redis of another member, which came through the TLS of the panels, with the local Redis (docs/security.md#tls). */
import { connect } from 'node:net';
import type { Duplex } from 'node:stream';
import { connect as connectTls } from 'node:tls';
import { withoutBrackets } from '@proxpanel/contracts/values/address';
import { joinStreams } from '../join-streams.ts';

/** `url`: that of the local Redis. The replica signs in with its own login, which Redis checks. */
export function createReplicaAnswer(url: string): (replica: Duplex) => void {
  const { hostname, port, protocol } = new URL(url);
  const redis = { host: withoutBrackets(hostname), port: Number(port || 6379) };
  return (replica) => {
    joinStreams(replica, protocol === 'rediss:' ? connectTls({ ...redis, servername: redis.host }) : connect(redis));
  };
}
