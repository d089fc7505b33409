import { rename } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { runChecked } from '../command.ts';
import type { EtcdServer } from '../etcd-server.ts';
import type { LatentFault } from './fault.ts';

const UNREACHABLE = /arbiter_away|arbiter.*(answer|quorum|leader)/i;

export const ARBITER_FAULTS: readonly LatentFault[] = [
  {
    id: 'arbiter-stopped',
    title: 'etcd is stopped',
    namedBy: UNREACHABLE,
    arbiter: true,
    inject: (_, etcd) => etcd.stop(),
  },
  {
    id: 'arbiter-quorum',
    title: 'a second etcd member is added, and never started',
    namedBy: UNREACHABLE,
    arbiter: true,
    inject: (_, etcd) => etcd.callAsRoot('/v3/cluster/member/add', { peerURLs: ['http://127.0.0.1:2381'] }),
  },
  {
    id: 'arbiter-no-space',
    title: "etcd's NOSPACE alarm is raised",
    namedBy: /NOSPACE|space exceeded|arbiter.*full/i,
    arbiter: true,
    inject: (_, etcd) => etcd.callAsRoot('/v3/maintenance/alarm', { action: 'ACTIVATE', alarm: 'NOSPACE' }),
  },
  {
    id: 'arbiter-rebuilt',
    title: 'etcd is rebuilt without its data',
    namedBy: /arbiter_forgot/,
    arbiter: true,
    inject: (_, etcd) => etcd.forget(),
  },
  {
    id: 'arbiter-read-only',
    title: "the panels' etcd role may only read",
    namedBy: /arbiter.*(permission|write)/i,
    arbiter: true,
    inject: (_, etcd) =>
      etcd.callAsRoot('/v3/auth/role/grant', {
        name: 'panel',
        perm: { permType: 'READ', key: btoa('/proxpanel/'), range_end: btoa('/proxpanel0') },
      }),
  },
  {
    id: 'arbiter-password',
    title: '`ARBITER_PASSWORD` is wrong',
    namedBy: /arbiter.*(password|login|authentication)/i,
    arbiter: true,
    inject: ({ secondary }) => secondary.bff.restart({ ARBITER_PASSWORD: 'mistyped' }),
  },
  {
    id: 'arbiter-unset',
    title: '`ARBITER_URL` is removed',
    namedBy: /ARBITER_URL|(no|same|another|different) arbiter/,
    // The secondary would take over without the lease.
    requires: 'naming',
    arbiter: true,
    inject: ({ secondary }) => secondary.bff.restart({ ARBITER_URL: undefined }),
  },
  {
    id: 'arbiter-certificate',
    title: "etcd's certificate has expired",
    namedBy: /certificate|CERT_HAS_EXPIRED/i,
    arbiter: true,
    inject: (_, etcd) => expireCertificate(etcd),
  },
];

/** etcd reads the file for each new connection. Open connections go on working, as after a real expiry. */
async function expireCertificate(etcd: EtcdServer): Promise<void> {
  const cwd = dirname(etcd.logPath);
  const x509 = (words: string): Promise<unknown> => runChecked(['openssl', 'x509', ...words.split(' ')], { cwd });
  await x509('-x509toreq -in server.pem -key server.key -copy_extensions copy -out request.pem');
  await x509('-req -in request.pem -CA ca.pem -CAkey ca.key -copy_extensions copy -days 0 -out expired.pem');
  await rename(join(cwd, 'expired.pem'), join(cwd, 'server.pem'));
}
