/** A pair with an arbiter in containers like Proxmox's (lxcfs), with Ubuntu's kind of coreutils (uutils), at the default timers. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findLostRows, findOverlap, findWriteGap } from '@proxpanel/testbed/ha/evaluate';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import {
  addArbiter,
  installPair,
  readWrittenIds,
  startWriter,
  type Member,
} from '@proxpanel/testbed/ha/package-cluster';
import { whileWriting } from '@proxpanel/testbed/ha/writers';
import { openHostNetwork } from '@proxpanel/testbed/hosts';
import type { MachineKind, SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace, type Workspace } from '@proxpanel/testbed/workspace';
import { ACKNOWLEDGING, waitUntilProtected } from '../support/protection.ts';
import { readStatusOn } from '../support/panel-status.ts';

/** Only the sandbox of Debian 12 hides the container's clock. */
const KIND: MachineKind = { debian: 12, hasLxcfs: true, hasUutils: true };
const GUARD = 'proxpanel-guard@15-main';

let workspace: Workspace;
let pair: [Member, Member];
let arbiter: SystemdMachine;

const bash = async (machine: SystemdMachine, script: string, input = ''): Promise<string> =>
  (await machine.check(['bash', '-ec', script], { input, timeoutMs: 240_000 })).trim();

beforeAll(async () => {
  workspace = await openWorkspace();
  const network = await openHostNetwork(workspace);
  pair = await installPair(workspace, network, KIND);
  arbiter = await addArbiter(workspace, network, pair, KIND);
  process.stdout.write(`${await bash(arbiter, 'sync --version | grep uutils')}\n`);
}, 1_200_000);

afterAll(() => workspace.dispose());

/** Lets the unit see the host's clock from its next start, as that of an older package does. */
const hideClock = (machine: SystemdMachine, unit: string): Promise<string> =>
  bash(
    machine,
    `cd /run/systemd/system; mkdir ${unit}.service.d; cat >${unit}.service.d/clock.conf; systemctl daemon-reload`,
    '[Service]\nBindReadOnlyPaths=\n',
  );

const showClock = (machine: SystemdMachine, unit: string): Promise<string> =>
  bash(machine, `rm -r /run/systemd/system/${unit}.service.d; systemctl daemon-reload`);

/** Runs `event` while a client writes. It must leave `nextMain` as the only writer. Returns the number of lost rows. */
async function underWriter(name: string, nextMain: SystemdMachine, event: () => Promise<unknown>): Promise<number> {
  const writer = startWriter(workspace, pair, name);
  const atMs = await whileWriting([writer], async () => {
    await event();
    await writer.waitForAck(monotonicMs(), { server: nextMain.host.name });
  });
  const lost = findLostRows(writer.acks, await readWrittenIds(nextMain)).length;
  const gapMs = findWriteGap(writer.acks, atMs).gapMs.toFixed(0);
  process.stdout.write(`${name}: write gap ${gapMs} ms, ${String(lost)} of ${String(writer.acks.length)} rows lost\n`);
  expect(findOverlap(writer.acks, atMs).rows).toBe(0);
  return lost;
}

test("the panel and the guard read the container's /proc", async () => {
  const [{ machine: main }] = await waitUntilProtected(pair, ACKNOWLEDGING);
  const typesIn = (unit: string, names: string): Promise<string> =>
    bash(
      main,
      `cd /proc/$(systemctl show -P MainPID ${unit})/root; for name in ${names}; do stat -fc %T proc/$name; done | uniq`,
    );
  expect(await typesIn('proxpanel', 'uptime stat meminfo')).toMatch(/^fuse\w*$/);
  expect(await typesIn(GUARD, 'uptime')).toMatch(/^fuse\w*$/);
});

test.each(['proxpanel', GUARD])('--arbiter changes nothing if %s would have another clock', async (unit) => {
  const [, { machine }] = await waitUntilProtected(pair, ACKNOWLEDGING);
  const token = await bash(arbiter, `bash /opt/proxpanel-arbiter ${arbiter.host.address} third | grep '^third: '`);
  const read = (): Promise<string> =>
    bash(machine, 'sha256sum /etc/proxpanel/panel.env; systemctl show -P MainPID proxpanel');
  const before = await read();
  await hideClock(machine, unit);
  await expect(bash(machine, 'proxpanel-setup --arbiter', token)).rejects.toThrow(`${unit}.service counts`);
  await showClock(machine, unit);
  expect(await read()).toBe(before);
});

test("a time that was stored on the host's clock has another boot id", async () => {
  const [, { machine }] = await waitUntilProtected(pair, ACKNOWLEDGING);
  const restart = async (): Promise<string> => {
    const text = await bash(
      machine,
      'systemctl stop proxpanel; cat /var/lib/proxpanel/node.json; systemctl start proxpanel',
    );
    return (JSON.parse(text) as { membership: { mains_end: { boot: { boot_id: string } } } }).membership.mains_end.boot
      .boot_id;
  };
  await hideClock(machine, 'proxpanel');
  const containersId = await restart();
  await waitFor(() => readStatusOn(machine), {
    describe: 'the failed readiness check',
    until: (status) => JSON.stringify(status).includes("The guard needs the panel's boot clock"),
  });
  await showClock(machine, 'proxpanel');
  expect(await restart()).not.toBe(containersId);
});

test('proxpanel-backup on can be repeated', async () => {
  const [{ machine: main }] = await waitUntilProtected(pair, ACKNOWLEDGING);
  await bash(main, 'proxpanel-backup on /var/backups/one');
  expect(await bash(main, 'proxpanel-backup on /var/backups/two')).toContain('Saved: /var/backups/two/');
  expect(await bash(main, 'systemctl show -P ExecStart proxpanel-backup')).toContain('/var/backups/two');
});

test('main writes again after a restart of its panel and PostgreSQL', async () => {
  const [{ machine: main }] = await waitUntilProtected(pair, ACKNOWLEDGING);
  await bash(main, 'proxpanel-cluster hold --for 10m --reason restart');
  const restart = (): Promise<string> => bash(main, 'systemctl restart proxpanel postgresql@15-main');
  expect(await underWriter('restart', main, restart)).toBe(0);
  await bash(main, 'proxpanel-cluster hold --end');
});

test('a reboot of main hands over', async () => {
  const [{ machine: main }, { machine: secondary }] = await waitUntilProtected(pair, ACKNOWLEDGING);
  expect(await underWriter('reboot', secondary, () => main.reboot())).toBe(0);
});

test('safety.md#guard: the guard fences a main whose panel hangs and whose lxcfs has ended', async () => {
  const [{ machine: main }, { machine: secondary }] = await waitUntilProtected(pair, ACKNOWLEDGING);
  await bash(main, 'systemctl kill --kill-whom=main --signal=STOP proxpanel');
  await main.killLxcfs();
  await waitFor(() => readStatusOn(secondary), {
    describe: 'the failover',
    until: ({ server, writes }) => server.effective_role === 'main' && writes.allowed,
    intervalMs: 1_000,
  });
  await bash(main, 'test -e /var/lib/postgresql/15/main/proxpanel.fenced');
  await main.cutPower();
  await main.powerOn();
});

test('the secondary takes over after a power cut', async () => {
  const [{ machine: main }, { machine: secondary }] = await waitUntilProtected(pair, ACKNOWLEDGING);
  await underWriter('failover', secondary, () => main.cutPower());
  await bash(secondary, `systemctl is-active ${GUARD}`);
});
