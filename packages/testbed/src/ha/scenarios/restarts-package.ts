/** An admin restarts main's panel, or reboots or powers off its machine, without a hold. With the Debian package and an arbiter. */
import { openHostNetwork } from '../../hosts.ts';
import type { SystemdMachine } from '../../systemd-machine.ts';
import { openWorkspace } from '../../workspace.ts';
import { findLostRows, findWriteGap } from '../evaluate.ts';
import { monotonicMs } from '../monotonic.ts';
import { addArbiter, installPair, readWrittenIds, startWriter, waitUntilProtected } from '../package-cluster.ts';
import { none, printed, type Measure, type Scenario } from '../scenario.ts';
import type { Writers } from '../writers.ts';

interface Interruption {
  name: string;
  /** Resolves when main's machine and panel run again. */
  cause: (main: SystemdMachine, writers: Writers) => Promise<unknown>;
  failovers: Pick<Measure, 'goal' | 'isMet'>;
}

const LIMIT = { timeoutMs: 180_000 };
const INTERRUPTIONS: readonly Interruption[] = [
  { name: 'restart', cause: (main) => main.check(['systemctl', 'restart', 'proxpanel'], LIMIT), failovers: none },
  {
    name: 'restart of 12 s',
    cause: (main) => main.check(['sh', '-ec', 'systemctl stop proxpanel; sleep 12; systemctl start proxpanel'], LIMIT),
    failovers: none,
  },
  { name: 'reboot', cause: (main) => main.reboot(), failovers: printed },
  {
    name: 'poweroff',
    async cause(main, writers) {
      await main.powerOff();
      await writers.waitForAck(monotonicMs());
      await main.powerOn();
    },
    failovers: printed,
  },
];

const measuresOf = ({ name, failovers }: Interruption): [string, Measure][] => [
  [`${name} gap`, { what: `${name} on main: write gap`, unit: 's', ...printed }],
  [`${name} failovers`, { what: `${name} on main: failovers`, unit: 'times', ...failovers }],
  [`${name} lost`, { what: `${name} on main: acknowledged rows lost`, unit: 'rows', ...none }],
];

export const restartsOfPackage: Scenario = {
  name: 'restarts-package',
  measures: Object.fromEntries(INTERRUPTIONS.flatMap(measuresOf)),
  run: async (run) => {
    await using workspace = await openWorkspace();
    const network = await openHostNetwork(workspace);
    const pair = await installPair(workspace, network);
    await addArbiter(workspace, network, pair);
    const writers = startWriter(workspace, pair);
    let [main] = await waitUntilProtected(pair);
    // This measures the lease's end. apps/bff/tests/reboots.machines.test.ts measures the hand-over.
    await main.machine.check(['proxpanel-cluster', 'hand-over', 'off'], LIMIT);
    for (let number = 1; number <= run.rounds; number += 1) {
      for (const { name, cause } of INTERRUPTIONS) {
        run.signal.throwIfAborted();
        const before = main;
        await writers.waitForAcks(100);
        const atMs = monotonicMs();
        await cause(main.machine, writers);
        [main] = await waitUntilProtected(pair);
        await writers.waitForAck(monotonicMs());
        const acks = [...writers.acks];
        const { gapMs } = findWriteGap(acks, atMs);
        run.say(`round ${number}, ${name}: gap ${Math.round(gapMs)} ms; main is ${main.machine.host.name}`);
        run.record(`${name} gap`, gapMs / 1_000);
        run.record(`${name} failovers`, main === before ? 0 : 1);
        run.record(`${name} lost`, findLostRows(acks, await readWrittenIds(main.machine)).length);
      }
    }
    await writers.stop();
  },
};
