/** Restarts and reboots on Debian machines with an arbiter, at the default timers. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findLostRows, findWriteGap } from '@proxpanel/testbed/ha/evaluate';
import {
  addArbiter,
  installPair,
  readWrittenIds,
  startWriter,
  type Member,
} from '@proxpanel/testbed/ha/package-cluster';
import { whileWriting } from '@proxpanel/testbed/ha/writers';
import { openHostNetwork } from '@proxpanel/testbed/hosts';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import type { SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import {
  addFirstCustomer,
  expectEveryRecord,
  expectRadiusStopped,
  expectSale,
  startTraffic,
} from '../support/provider-pair.ts';
import { ACKNOWLEDGING, waitUntilProtected } from '../support/protection.ts';
import { readStatusOn } from '../support/panel-status.ts';

let workspace: Workspace;
let pair: [Member, Member];
let arbiter: SystemdMachine;

beforeAll(async () => {
  workspace = await openWorkspace();
  const network = await openHostNetwork(workspace);
  pair = await installPair(workspace, network, { hasRadius: true });
  await addFirstCustomer(pair[0], network.gatewayAddress);
  arbiter = await addArbiter(workspace, network, pair);
});

afterAll(() => workspace.dispose());

const bash = async (machine: SystemdMachine, script: string): Promise<string> =>
  (await machine.check(['bash', '-ec', script], { timeoutMs: 180_000 })).trim();

const ETCDCTL = `export ETCDCTL_USER=root:$(cat /etc/proxpanel-arbiter/root.password) ETCDCTL_COMMAND_TIMEOUT=30s
  export ETCDCTL_DIAL_TIMEOUT=30s ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 ETCDCTL_CACERT=/etc/proxpanel-arbiter/arbiter.crt`;
const CURL = 'curl -fsS --max-time 30 --cacert /etc/proxpanel-arbiter/arbiter.crt https://127.0.0.1:2379';

async function readLeaseMs(): Promise<number> {
  const value = await bash(arbiter, `${ETCDCTL}\netcdctl get --prefix /proxpanel/ | grep lease_ttl_ms`);
  const lease = JSON.parse(value) as { lease_ttl_ms: number; granted_ttl_ms?: number };
  return lease.granted_ttl_ms ?? lease.lease_ttl_ms;
}

/** `issue N` saves certificate number N as certbot does, where only root can read it. */
const CERTBOT = String.raw`LIVE=/etc/letsencrypt/live/panel.example.net ARCHIVE=/etc/letsencrypt/archive/panel.example.net
  issue() {
    (umask 077; mkdir -p $LIVE $ARCHIVE)
    openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=number$1 -addext subjectAltName=DNS:panel.example.net       -keyout $ARCHIVE/privkey$1.pem -out $ARCHIVE/fullchain$1.pem 2>/dev/null
    for name in fullchain privkey; do ln -sf ../../archive/panel.example.net/$name$1.pem $LIVE/$name.pem; done
  }`;
const SHOWN_NAME = 'openssl s_client -connect 127.0.0.1:443 </dev/null 2>/dev/null | grep -o "^subject=.*" || true';
const AS_PANEL = 'setpriv --reuid=proxpanel --regid=proxpanel --clear-groups';

test("security.md#https: each command works without a restart, and a renewal in certbot's files is followed", async () => {
  const [{ machine: main }] = await waitUntilProtected(pair, ACKNOWLEDGING);
  const block = blockNamed('https');
  const [selfSigned = '', fromFiles = '', off = ''] = block.split(/(?<!\\)\n/);
  const pid = await bash(main, 'systemctl show --property=MainPID proxpanel');
  const redirect = 'curl -s -o /dev/null -w "%{redirect_url}" -H "Accept: text/html" http://127.0.0.1/login';
  expect(await bash(main, selfSigned)).toContain('https is on');
  expect(await bash(main, redirect)).toBe('https://127.0.0.1/login');

  expect(await bash(main, `${CERTBOT}\nissue 1\n${fromFiles}`)).toContain('a renewal there is loaded');
  expect(await bash(main, SHOWN_NAME)).toContain('number1');
  await bash(main, `${CERTBOT}\nissue 2`);
  await waitFor(() => bash(main, SHOWN_NAME), {
    describe: 'the renewed certificate',
    until: (name) => name.includes('number2'),
    deadlineMs: 400_000,
    intervalMs: 5_000,
  });
  expect(await bash(main, 'systemctl show --property=MainPID proxpanel')).toBe(pid);

  await bash(main, `${CERTBOT}\ncp $ARCHIVE/privkey1.pem $ARCHIVE/privkey2.pem; systemctl restart proxpanel`);
  await waitFor(() => bash(main, 'proxpanel-cluster status --json || true'), {
    describe: 'the condition',
    until: (said) => said.includes('The key does not belong'),
  });
  expect(await bash(main, SHOWN_NAME)).toContain('number2');

  // safety.md#root: once the panel's user could put a link there, root reads nothing in that directory.
  await bash(main, `${CERTBOT}\nchown proxpanel $LIVE`);
  await expect(bash(main, `${AS_PANEL} /usr/lib/proxpanel/ask-agent https-files >&2`)).rejects.toThrow('another user');
  await expect(bash(main, fromFiles)).rejects.toThrow('no permission to read');

  await bash(main, `${off}\ntest ! -e /run/proxpanel-https; test ! -e /etc/proxpanel/https-files`);
  expect([await bash(main, SHOWN_NAME), await bash(main, redirect)]).toEqual(['', '']);
  expect((await waitUntilProtected(pair, ACKNOWLEDGING))[0].machine).toBe(main);
}, 900_000);

test('safety.md#planned-restart: a stop extends the lease, and the start restores it', async () => {
  const [{ machine: main }] = await waitUntilProtected(pair, ACKNOWLEDGING);
  await bash(main, 'systemctl stop proxpanel');
  expect(await readLeaseMs()).toBe(25_000);
  await bash(main, 'systemctl start proxpanel');
  await waitFor(readLeaseMs, { describe: 'the usual lease', until: (ms) => ms === 10_000, intervalMs: 500 });
  await waitUntilProtected(pair, ACKNOWLEDGING);
  expect((await readStatusOn(main)).server.effective_role).toBe('main');
});

test('a reboot of main hands over its role and its lease', async () => {
  const [main, secondary] = await waitUntilProtected(pair, ACKNOWLEDGING);
  await using traffic = startTraffic(pair);
  const writer = startWriter(workspace, pair);
  const atMs = await whileWriting([writer], async () => {
    await main.machine.reboot();
    expect((await waitUntilProtected(pair, ACKNOWLEDGING))[0].machine).toBe(secondary.machine);
  });
  process.stdout.write(`reboot with an arbiter: write gap ${findWriteGap(writer.acks, atMs).gapMs.toFixed(0)} ms\n`);
  expect((await readStatusOn(secondary.machine)).failover).toMatchObject({ last_failover: null });
  expect(findLostRows(writer.acks, await readWrittenIds(secondary.machine))).toEqual([]);
  await expectSale(secondary, pair);
  await expectEveryRecord([secondary, main], traffic);
  await expectRadiusStopped(main);
});

test('safety.md#arbiter-login: slow logins do not pile up when all three reboot', async () => {
  await bash(
    arbiter,
    `${ETCDCTL}
     echo ETCD_BCRYPT_COST=13 >>/etc/default/etcd
     systemctl restart etcd
     for user in proxpanel-first proxpanel-second; do
       etcdctl user passwd $user --interactive=false </etc/proxpanel-arbiter/$user.password
     done`,
  );
  const [{ machine: main }] = await waitUntilProtected(pair, ACKNOWLEDGING);
  // Otherwise a race would decide whether main still has its lease when its panel stops.
  await bash(main, 'proxpanel-cluster hand-over off');
  const startMs = performance.now();
  await Promise.all([...pair.map(({ machine }) => machine), arbiter].map((machine) => machine.reboot()));
  const bootedMs = performance.now();
  const [, { machine: secondary }] = await waitUntilProtected(pair, ACKNOWLEDGING);
  const seconds = (ms: number): string => (ms / 1_000).toFixed(1);
  const logins = await bash(
    arbiter,
    `${CURL}/metrics | grep '^grpc_server_started_total.*"Authenticate"' | cut -d' ' -f2`,
  );
  const logIn = `printf '{"name":"proxpanel-first","password":"%s"}' "$(cat /etc/proxpanel-arbiter/proxpanel-first.password)" |
    ${CURL}/v3/auth/authenticate --data @- --output /dev/null --write-out '%{time_total}'`;
  const loginSeconds = await bash(arbiter, logIn);
  process.stdout.write(
    `booted in ${seconds(bootedMs - startMs)} s, protected ${seconds(performance.now() - bootedMs)} s later, ${logins} logins; one takes ${loginSeconds} s\n`,
  );
  // Each panel logs in once, and a status command that came before its panel once more.
  expect(Number(logins)).toBeLessThanOrEqual(4);

  const journal = await bash(main, 'journalctl --unit proxpanel --boot -1 --output cat');
  expect(journal.slice(journal.lastIndexOf('"stopping"')), 'the reboot').toContain('The machine shuts down.');

  await bash(secondary, 'systemctl stop proxpanel');
  expect((await readStatusOn(secondary)).arbiter?.state, 'for a command without the panel').toBe('ok');
});
