/** Connections by name, where the name also has an IPv6 address without a route, and the first SYN of each is lost. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runChecked } from '@proxpanel/testbed/command';

/** Runs its arguments in a network that has only loopback. `dead.test` ends with an address that has a route, and never answers. */
const IN_SLOW_NETWORK = `set -e
ip link set lo up
mount -t tmpfs none /mnt
printf '%s\\n' '127.0.0.1 far.test dead.test' '2001:db8::1 far.test' '127.0.0.2 dead.test' >/mnt/hosts
echo 'multi on' >/mnt/host.conf
mount --bind /mnt/hosts /etc/hosts
mount --bind /mnt/host.conf /etc/host.conf
nft -f - <<'RULES'
table ip slow {
  set seen { type inet_service; flags dynamic; }
  chain input {
    type filter hook input priority 0;
    ip daddr 127.0.0.2 drop
    tcp flags == syn tcp sport != @seen add @seen { tcp sport } drop
  }
}
RULES
exec "$@"`;

const PROGRAM = `
import './src/context/name-lookup.ts';
import { once } from 'node:events';
import { connect } from 'node:net';
import { callMonitor } from '@proxpanel/adapters/notifications/call-monitor';
import { sendEmail } from '@proxpanel/adapters/notifications/email/send-email';
import { sendTelegram } from '@proxpanel/adapters/notifications/telegram/send-telegram';
import { sendWebhook } from '@proxpanel/adapters/notifications/webhook/send-webhook';
import { createAgents, sendHttp } from '@proxpanel/cluster/ports/shared/http-request';
import { startSmtpReceiver, startTelegramStandIn, startHttpReceiver } from '@proxpanel/testbed/receivers';

const [http, telegram, smtp] = await Promise.all([startHttpReceiver(), startTelegramStandIn('1:a'), startSmtpReceiver()]);
const signal = AbortSignal.timeout(30_000);
const notification = { id: 'm', type: 'test', at: '', title: 'a', text: 'b', link: null, data: {} };
const mail = { port: smtp.port, security: 'none', username: '', from: 'a@isp.test', to: ['b@isp.test'] };
const at = (host, { url }) => url.replace('127.0.0.1', host);
const channels = ['far.test', 'dead.test'].flatMap((host) => [
  callMonitor(at(host, http), signal),
  sendWebhook({ url: at(host, http), nowMs: 0, format: 'standard' }, notification, signal),
  sendTelegram({ apiUrl: at(host, telegram), token: '1:a', chatId: '1' }, notification, signal),
  sendEmail({ ...mail, host }, notification, signal),
]);
console.log(JSON.stringify(await Promise.all([
  ...channels.map(async (sending) => (await sending).outcome),
  // As members and the arbiter are called, and as the clients of PostgreSQL and Redis connect.
  sendHttp(new URL(at('far.test', http)), createAgents(1), { method: 'GET', headers: {}, signal }).then((reply) => reply.statusCode),
  once(connect(smtp.port, 'far.test'), 'connect').then(() => 'connected'),
])));
process.exit();`;

test('every channel delivers, and every other client connects', async () => {
  const node = [process.execPath, '--input-type=module', '--eval', PROGRAM];
  const { stdout } = await runChecked(['unshare', '--net', '--mount', 'sh', '-c', IN_SLOW_NETWORK, 'sh', ...node], {
    cwd: join(import.meta.dirname, '../..'),
  });
  expect(JSON.parse(stdout)).toEqual([...Array<string>(8).fill('delivered'), 200, 'connected']);
});
