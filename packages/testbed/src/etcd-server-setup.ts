import { join } from 'node:path';
import { runChecked } from './command.ts';
import type { EtcdClient } from './etcd-server-client.ts';

export interface EtcdTls {
  caPath: string;
  certPath: string;
  keyPath: string;
}

/**
 * Creates a new certificate authority and a server certificate for these IP addresses. The new authority signs the
 * certificate.
 */
export async function makeEtcdCertificates(directory: string, addresses: readonly string[]): Promise<EtcdTls> {
  const tls = {
    caPath: join(directory, 'ca.pem'),
    certPath: join(directory, 'server.pem'),
    keyPath: join(directory, 'server.key'),
  };
  const caKeyPath = join(directory, 'ca.key');
  const common = 'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 30'.split(' ');
  await runChecked([...common, '-subj', '/CN=testbed CA', '-keyout', caKeyPath, '-out', tls.caPath]);
  const names = addresses.map((address) => `IP:${address}`).join(',');
  await runChecked([
    ...common,
    ...['-CA', tls.caPath, '-CAkey', caKeyPath, '-subj', '/CN=etcd', '-addext', `subjectAltName=${names}`],
    ...['-addext', 'basicConstraints=critical,CA:FALSE', '-keyout', tls.keyPath, '-out', tls.certPath],
  ]);
  return tls;
}

export interface EtcdAccount {
  username: string;
  password: string;
  rootPassword: string;
}

/** Turns on etcd's authentication. The created account may read and write only keys below `/proxpanel/`. */
export async function enableEtcdAuthentication(client: EtcdClient, account: EtcdAccount): Promise<void> {
  const prefix = '/proxpanel/';
  const afterPrefix = '/proxpanel0';
  const steps: [path: string, body: object][] = [
    ['user/add', { name: 'root', password: account.rootPassword }],
    ['user/grant', { user: 'root', role: 'root' }],
    ['role/add', { name: 'panel' }],
    [
      'role/grant',
      { name: 'panel', perm: { permType: 'READWRITE', key: base64(prefix), range_end: base64(afterPrefix) } },
    ],
    ['user/add', { name: account.username, password: account.password }],
    ['user/grant', { user: account.username, role: 'panel' }],
    ['enable', {}],
  ];
  for (const [path, body] of steps) await client.call(`/v3/auth/${path}`, body);
}

function base64(text: string): string {
  return Buffer.from(text).toString('base64');
}
