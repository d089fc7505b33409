/**
 * Main's machine goes off during a long COPY and boots again at once (docs/safety.md#returned-main). Main's WAL then ends in
 * the middle of a record, and the secondary may have more of that record. This alone is no reason for a new main. Main must
 * give its role away only if it lacks *complete* records.
 */
import { open, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { waitFor } from '../../wait-for.ts';
import { bootHost, cutPower, killHost } from '../faults.ts';
import type { HaCluster, HaNode } from '../ha-cluster.ts';
import { simulateReboot } from '../machine-boot.ts';
import { Random } from '../random.ts';
import { repairAsAdmin } from '../repair.ts';
import { inOneCluster, none, pairOf, printed, type Scenario, type ScenarioRun } from '../scenario.ts';

/** Position in WAL, as number of bytes from its beginning. */
type Position = number;

/** Starts a COPY that runs until its server is switched off. */
function startCopy({ server }: HaNode): void {
  const sql = `TRUNCATE bench.copied; COPY bench.copied FROM PROGRAM 'yes "$(head -c 600 /dev/zero | tr "\\0" x)"'`;
  // The COPY always ends with a lost connection, because this round kills the server. So ignore the error.
  server.postgres.query(sql, [], { timeoutMs: 120_000 }).catch(() => undefined);
}

interface WalStart {
  lsn: string;
  timeline: number;
}

/**
 * Uses pg_waldump to find the last complete WAL record on a server's disk. Returns the position where this record begins.
 */
async function lastRecord({ server }: HaNode, { lsn, timeline }: WalStart): Promise<Position> {
  const wal = join(server.postgres.dataDirectory, 'pg_wal');
  const command = [join(server.postgres.binDirectory, 'pg_waldump'), `--path=${wal}`];
  // pg_waldump always ends with an error, because the WAL of a killed server has no proper end.
  const { stdout, stderr } = await server.run([...command, `--start=${lsn}`, `--timeline=${timeline}`], {
    timeoutMs: 120_000,
  });
  const [, high, low] = /.*lsn: ([0-9A-F]+)\/([0-9A-F]+)/s.exec(stdout) ?? [];
  if (high === undefined || low === undefined) throw new Error(`pg_waldump found no record: ${stderr}`);
  return Number.parseInt(high, 16) * 2 ** 32 + Number.parseInt(low, 16);
}

/** Returns the process ids of a secondary's WAL receiver. */
async function receiversOf({ server }: HaNode): Promise<number[]> {
  const rows = await server.postgres.query<{ pid: number }>(
    "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walreceiver'",
  );
  return rows.map(({ pid }) => pid);
}

/**
 * Waits until the secondary has written all received WAL to its disk. Main must be off, so that no more WAL arrives.
 *
 * @param former the process ids of the WAL receivers that were connected to main. PostgreSQL starts new receivers all the
 *   time, but these cannot connect.
 */
async function waitForReceiver(secondary: HaNode, former: readonly number[]): Promise<void> {
  await waitFor(() => receiversOf(secondary), {
    describe: 'the WAL receiver to have ended',
    deadlineMs: 120_000,
    until: (running) => !running.some((pid) => former.includes(pid)),
  });
}

/** Deletes all WAL from `position` on. This simulates a disk that reported the WAL as written and then lost it. */
async function loseWalFrom({ server }: HaNode, position: Position): Promise<void> {
  const segmentBytes = 16 * 1024 * 1024;
  const directory = join(server.postgres.dataDirectory, 'pg_wal');
  const first = Math.floor(position / segmentBytes);
  const names = (await readdir(directory)).filter((name) => /^[0-9A-F]{24}$/.test(name));
  for (const name of names) {
    const segment = Number.parseInt(name.slice(8, 16), 16) * 256 + Number.parseInt(name.slice(16), 16);
    if (segment < first) continue;
    const offset = segment === first ? position % segmentBytes : 0;
    const file = await open(join(directory, name), 'r+');
    await file.write(Buffer.alloc(segmentBytes - offset), 0, segmentBytes - offset, offset);
    await file.close();
  }
}

interface Off {
  strike: (cluster: HaCluster, main: HaNode) => Promise<number>;
  /**
   * True: in every second round, main's disk loses WAL that it had reported as written. The lost part begins near the end of
   * the secondary's WAL.
   */
  diskLies: boolean;
}

async function switchOffAndOn(cluster: HaCluster, run: ScenarioRun, random: Random, round: Off & { number: number }) {
  const { main } = await repairAsAdmin(cluster);
  const [, secondary] = await pairOf(cluster);
  await main.server.postgres.query('CREATE TABLE IF NOT EXISTS bench.copied (filler text)');
  await main.server.postgres.query('CHECKPOINT');
  const [start] = await main.server.postgres.query<WalStart>(
    'SELECT redo_lsn::text AS lsn, timeline_id AS timeline FROM pg_control_checkpoint()',
  );
  if (start === undefined) throw new Error('PostgreSQL says where its last checkpoint is');
  startCopy(main);
  await delay(500 + random.below(2_000), undefined, { signal: run.signal });
  const receivers = await receiversOf(secondary);
  await round.strike(cluster, main);
  await simulateReboot(main);
  await waitForReceiver(secondary, receivers);
  if (round.diskLies && round.number % 2 === 0) {
    const aside = Math.floor(random.below(1_500_000)) - 1_000_000;
    await loseWalFrom(main, (await lastRecord(secondary, start)) + aside);
  }
  const lacks = (await lastRecord(secondary, start)) - (await lastRecord(main, start));
  await bootHost(cluster, main);
  const { main: next, rejoined } = await repairAsAdmin(cluster);
  const gaveAway = next !== main;
  run.say(`round ${round.number}: main lacked ${lacks} bytes; ${gaveAway ? 'it gave its role away' : 'it went on'}`);
  run.record('wrong', gaveAway === lacks > 0 ? 0 : 1);
  run.record('gave', gaveAway ? 1 : 0);
  run.record('rejoined', rejoined);
}

function offUnderCopy(name: string, title: string, off: Off): Scenario {
  return {
    name,
    measures: {
      wrong: { what: `${title}: main went on though it lacked whole records, or the reverse`, unit: 'rounds', ...none },
      gave: { what: `${title}: it gave its role away`, unit: 'rounds', ...printed },
      rejoined: { what: `${title}: servers rebuilt by rejoin.sh`, unit: 'times', ...printed },
    },
    run: (run) => {
      const random = new Random(run.seed);
      // Main's machine runs again long before `DB_DOWN_AFTER_MS` has passed. So this short interruption alone causes no
      // role change.
      const options = {
        arbiter: false,
        control: true,
        perishableDisks: true,
        databaseMb: 0,
        environment: { DB_DOWN_AFTER_MS: '60000' },
      };
      return inOneCluster(run, options, (cluster, number) => switchOffAndOn(cluster, run, random, { ...off, number }));
    },
  };
}

export const powerCutUnderCopy = offUnderCopy('power-cut-copy', 'power cut under a long COPY', {
  strike: cutPower,
  diskLies: true,
});
export const killedUnderCopy = offUnderCopy('killed-copy', 'host killed under a long COPY', {
  strike: killHost,
  diskLies: false,
});
