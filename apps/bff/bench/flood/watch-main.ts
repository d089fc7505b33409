/** What a flood must not touch, seen from outside while it lasts: the lease, the database, /health, and who signs in. */
import { readFileSync } from 'node:fs';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import { text } from 'node:stream/consumers';
import type { BffProcess } from '@proxpanel/testbed/bff-process';
import type { EtcdServer } from '@proxpanel/testbed/etcd-server';
import type { MemoryLimit } from '@proxpanel/testbed/memory-limit';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { keysOf } from '@proxpanel/adapters/etcd/keys';
import { createClock } from '@proxpanel/adapters/host/clock';

export interface Seen {
  /** Each is a fifth of the lease; counted is what did not come within the next one's time. */
  readonly renewalsMissed: number;
  readonly longestGapMs: number;
  /** How often the database left the writable state. */
  readonly fences: number;
  /** What a monitor asks, what a balancer asks, and somebody who signed in before. */
  readonly health: Timed;
  readonly primary: Timed;
  readonly signIn: Timed;
  /** By the secondary's log, which says it once for each reason; 0 on https, whose certificate it does not trust. */
  readonly heartbeatsRefused: number;
  /** By main. */
  readonly logKilobytes: number;
  /** The most that main's panel has held since it started. */
  readonly memoryMegabytes: number;
  /** Of one processor, that main's panel got: on a machine that others use too little is left for it. */
  readonly processorShare: number;
}

export interface Watched {
  readonly main: TestServer;
  /** Main's. */
  readonly panel: BffProcess;
  readonly secondary: TestServer;
  readonly arbiter: EtcdServer;
  readonly clusterId: string;
  readonly leaseTtlMs: number;
  readonly isHttps: boolean;
  /** Limits the memory of main's panel. null: there is no limit. */
  readonly memory: MemoryLimit | null;
}

const HEALTH_EVERY_MS = 20;
const PRIMARY_EVERY_MS = 100;
const SIGN_IN_EVERY_MS = 500;
const LOOK_EVERY_MS = 100;
const GIVE_UP_MS = 10_000;

/** Watches until `work` has ended. The browser has signed in before. */
export async function watchMain(watched: Watched, work: () => Promise<void>): Promise<Seen> {
  const browser = await signInFirst(watched);
  const clock = createClock();
  const started = { atMs: clock.bootSeconds() * 1_000, cpuMs: processorMs(watched.panel) };
  let isOver = false;
  const repeat = async (everyMs: number, look: () => Promise<void>): Promise<void> => {
    while (!isOver) {
      const next = delay(everyMs);
      await look();
      await next;
    }
  };
  const renewals = new Set<number>();
  const [health, primary, signIns] = [newTimed(), newTimed(), newTimed()];
  const logBefore = watched.panel.readLog().length;
  const refusedBefore = heartbeatsRefused(watched);
  let fences = 0;
  let wasWritable = true;
  const watchers = [
    repeat(LOOK_EVERY_MS, async () => {
      const renewal = await readRenewal(watched);
      if (renewal !== null) renewals.add(renewal);
    }),
    repeat(LOOK_EVERY_MS * 2, async () => {
      const isWritable = await takesWrites(watched.main);
      if (wasWritable && !isWritable) fences += 1;
      wasWritable = isWritable;
    }),
    repeat(HEALTH_EVERY_MS, () => time(health, () => call(watched, 'GET', '/health'))),
    repeat(PRIMARY_EVERY_MS, () => time(primary, () => call(watched, 'GET', '/primary'))),
    repeat(SIGN_IN_EVERY_MS, () => time(signIns, () => signIn(watched, browser))),
  ];
  try {
    await work();
  } finally {
    isOver = true;
  }
  await Promise.all(watchers);
  requireAlive(watched);
  const endMs = clock.bootSeconds() * 1_000;
  const processorShare = (processorMs(watched.panel) - started.cpuMs) / (endMs - started.atMs);
  // With both ends: a main that renews no more leaves no second renewal to measure to.
  const gaps = gapsBetween([started.atMs, ...[...renewals].filter((atMs) => atMs > started.atMs), endMs]);
  const dueMs = watched.leaseTtlMs / 5;
  return {
    renewalsMissed: gaps.reduce((sum, gap) => sum + Math.max(0, Math.floor(gap / dueMs) - 1), 0),
    longestGapMs: Math.max(0, ...gaps),
    fences,
    health,
    primary,
    signIn: signIns,
    heartbeatsRefused: watched.isHttps ? 0 : heartbeatsRefused(watched) - refusedBefore,
    logKilobytes: (watched.panel.readLog().length - logBefore) / 1_024,
    memoryMegabytes: peakMegabytes(watched.panel),
    processorShare,
  };
}

function requireAlive({ panel, memory }: Watched): void {
  const kills = memory?.readKills() ?? 0;
  if (panel.isRunning() && kills === 0) return;
  const why = kills === 0 ? 'by itself' : 'because it needed more memory than it may use';
  throw new Error(`Main's panel died in the flood, ${why}. Its log ends:\n${panel.readLog().slice(-2_000)}`);
}

function peakMegabytes({ pid }: BffProcess): number {
  const status = readFileSync(`/proc/${String(pid)}/status`, 'utf8');
  return Number(/^VmHWM:\s+(\d+) kB$/m.exec(status)?.[1]) / 1_024;
}

/** The kernel counts in ticks of 10 ms. */
function processorMs({ pid }: BffProcess): number {
  const stat = readFileSync(`/proc/${String(pid)}/stat`, 'utf8');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[11]) + Number(fields[12])) * 10;
}

function gapsBetween(times: readonly number[]): number[] {
  return times.slice(1).map((time, index) => time - (times[index] ?? time));
}

/** Main writes with each renewal when it began, in ms since its machine's start. */
export async function readRenewal({
  arbiter,
  clusterId,
}: Pick<Watched, 'arbiter' | 'clusterId'>): Promise<number | null> {
  const reply = (await arbiter.client.call('/v3/kv/range', { key: keysOf(clusterId).end })) as {
    kvs?: { value: string }[];
  };
  const [kv] = reply.kvs ?? [];
  if (kv === undefined) return null;
  return (JSON.parse(Buffer.from(kv.value, 'base64').toString()) as { renewal: number }).renewal;
}

/** A fence ends all connections and brings PostgreSQL back in recovery. */
async function takesWrites(main: TestServer): Promise<boolean> {
  try {
    return !(await main.postgres.isInRecovery());
  } catch {
    return false;
  }
}

interface Timed {
  readonly ms: number[];
  /** Neither 200 nor within 10 s. */
  failed: number;
}

function newTimed(): Timed {
  return { ms: [], failed: 0 };
}

function heartbeatsRefused({ secondary }: Watched): number {
  return secondary.bff.readLog().split('sending the heartbeat to main failed').length - 1;
}

async function time(timed: Timed, ask: () => Promise<Reply>): Promise<void> {
  const started = performance.now();
  const status = await ask().then(
    (reply) => reply.status,
    () => null,
  );
  timed.ms.push(performance.now() - started);
  if (status !== 200) timed.failed += 1;
}

interface Reply {
  readonly status: number | undefined;
  readonly cookies: readonly string[];
}

/** A connection for each call, as load balancers make them. */
async function call(
  { main, isHttps }: Watched,
  method: string,
  path: string,
  body?: object,
  cookie = '',
): Promise<Reply> {
  const options = {
    host: '127.0.0.1',
    port: main.ports.bff,
    method,
    path,
    agent: false,
    signal: AbortSignal.timeout(GIVE_UP_MS),
    headers: { 'content-type': 'application/json', cookie },
  };
  const request = isHttps ? httpsRequest({ ...options, rejectUnauthorized: false }) : httpRequest(options);
  // One that is given up while its reply is read says so there, and here once more.
  request.on('error', () => undefined);
  request.end(body === undefined ? undefined : JSON.stringify(body));
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  await text(response);
  return { status: response.statusCode, cookies: response.headers['set-cookie'] ?? [] };
}

function signIn(watched: Watched, cookie: string): Promise<Reply> {
  const credentials = { username: 'admin', password: watched.main.adminPassword };
  return call(watched, 'POST', '/api/auth/login', credentials, cookie);
}

/** What this browser keeps of its first sign-in, once main has got over the flood before this one. */
async function signInFirst(watched: Watched): Promise<string> {
  const { cookies } = await waitFor(() => signIn(watched, ''), {
    describe: "the admin's sign-in before the flood",
    until: ({ status }) => status === 200,
  });
  return cookies.map((cookie) => cookie.split(';', 1)[0]).join('; ');
}
