/** Each client names the step at which its connection timed out. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runChecked } from '@proxpanel/testbed/command';

/** Runs its arguments in a network that has only loopback. 127.0.0.2 drops everything, and is also the DNS server. */
const IN_OWN_NETWORK = `set -e
ip link set lo up
mount -t tmpfs none /mnt
printf '%s\\n' 'nameserver 127.0.0.2' 'options timeout:4 attempts:1' >/mnt/resolv.conf
echo '127.0.0.2 dead.test' >/mnt/hosts
echo 'hosts: files dns' >/mnt/nsswitch.conf
for file in resolv.conf hosts nsswitch.conf; do mount --bind /mnt/$file /etc/$file; done
nft 'table ip dead { chain input { type filter hook input priority 0; ip daddr 127.0.0.2 drop; }; }'
exec "$@"`;

const PROGRAM = `
import { once } from 'node:events';
import { createServer } from 'node:net';
import { reasonOf } from '@proxpanel/adapters/etcd/etcd-client';
import { createEtcdHttp } from '@proxpanel/adapters/etcd/etcd-http';
import { callMonitor } from '@proxpanel/adapters/notifications/call-monitor';
import { sendEmail } from '@proxpanel/adapters/notifications/email/send-email';
import { resultOfError } from '@proxpanel/adapters/notifications/send-result';
import { createPeerHttp } from '@proxpanel/adapters/peer/peer-http';
import { createPortProbes } from '@proxpanel/adapters/peer/probe-ports';
import { checkDatabasePort } from '@proxpanel/cluster/membership/connection-checks';

// Port 1 is silent. Port 2 offers TLS as PostgreSQL does, and is silent then.
await once(createServer().listen(1, '127.0.0.1'), 'listening');
await once(createServer((socket) => socket.write('S')).listen(2, '127.0.0.1'), 'listening');
const [clock, timeoutMs] = [{ steadyMs: () => 0 }, 2_000];
const mail = { security: 'none', username: '', from: 'a@isp.test', to: ['b@isp.test'] };
const ask = (url, port) => {
  const host = new URL(url).hostname;
  return Promise.all([
    createPeerHttp(clock).request({ apiUrl: url, path: '/', method: 'GET', timeoutMs }).catch((fault) => fault.message),
    checkDatabasePort(createPortProbes(clock, { timeoutMs }).postgresHandshake(host, port), host).then(({ fix }) => fix),
    createEtcdHttp(null).post({ url, path: '/', body: {}, token: null, timeoutMs }).catch((error) => reasonOf(error, timeoutMs)),
    callMonitor(url, AbortSignal.timeout(timeoutMs)).catch(resultOfError).then(({ cause }) => cause.sentence),
    sendEmail({ ...mail, host, port }, {}, AbortSignal.timeout(timeoutMs)).then(({ cause }) => cause.sentence),
  ]);
};
const [connect, handshake, reply] = await Promise.all([
  ask('http://dead.test', 1),
  ask('https://127.0.0.1:1', 2),
  ask('http://127.0.0.1:1', 1),
]);
// Last, because these block the threads that look up names.
console.log(JSON.stringify({ connect, handshake, reply, lookup: await ask('http://main.test', 1) }));
process.exit();`;

test('calls to members, port probes, the arbiter and notifications name the step that timed out', async () => {
  const node = [process.execPath, '--input-type=module', '--eval', PROGRAM];
  const { stdout } = await runChecked(['unshare', '--net', '--mount', 'sh', '-c', IN_OWN_NETWORK, 'sh', ...node], {
    cwd: join(import.meta.dirname, '../..'),
  });
  const containing = (...words: string[]): unknown[] => words.map((each): unknown => expect.stringContaining(each));
  expect(JSON.parse(stdout)).toEqual({
    lookup: containing('DNS', 'DNS', 'DNS', 'DNS', 'DNS'),
    connect: containing('no connection', 'firewall', 'no connection', 'no connection', 'no connection'),
    handshake: containing('TLS handshake', 'MTU', 'TLS handshake', 'TLS handshake', 'did not answer'),
    reply: containing('did not answer', 'The port is open', 'no answer within', 'did not answer', 'did not answer'),
  });
});
