import { userInfo } from 'node:os';
import { readFileSync } from 'node:fs';
import { TestbedError } from './errors.ts';

/** Where a server's processes run, and the addresses at which other machines reach them. */
export interface Placement {
  /** The addresses that the server listens on. `*`: all. */
  listenAddresses: readonly string[];
  /** The address at which other servers reach this server. */
  address: string;
  /** More networks (CIDR) from which PostgreSQL's superuser may connect. 127.0.0.1 is always allowed. */
  trustedAddresses: readonly string[];
  /** Returns the command line that runs `command` at this place, for example on a virtual host. */
  wrap(command: readonly string[]): string[];
}

/** Places a server on this address of 127.0.0.0/8. As on a real host, its databases also listen on 127.0.0.1. */
export function loopbackAt(address: string): Placement {
  const listenAddresses = [...new Set(['127.0.0.1', address])];
  return { listenAddresses, address, trustedAddresses: [], wrap: (command) => [...command] };
}

export const loopback = loopbackAt('127.0.0.1');

export interface Account {
  uid: number;
  gid: number;
  /** Returns the command line that runs `command` as this account. */
  wrap(command: readonly string[]): string[];
}

/**
 * Returns the account that runs PostgreSQL. PostgreSQL refuses to run as root. So if root runs the test, this is the user
 * `postgres`, or `nobody` if no package has made that user. Otherwise it is the user who runs the test.
 *
 * @throws TestbedError `MISSING_PROGRAM` when root runs the test and neither user exists.
 */
export function postgresAccount(): Account {
  const own = userInfo();
  if (own.uid !== 0) return { uid: own.uid, gid: own.gid, wrap: (command) => [...command] };
  const users = readFileSync('/etc/passwd', 'utf8');
  const entry = /^postgres:[^:]*:(\d+):(\d+):/m.exec(users) ?? /^nobody:[^:]*:(\d+):(\d+):/m.exec(users);
  if (!entry) throw new TestbedError('MISSING_PROGRAM', 'PostgreSQL does not run as root: add the user "postgres"');
  const [uid, gid] = [Number(entry[1]), Number(entry[2])];
  return { uid, gid, wrap: (command) => ['setpriv', `--reuid=${uid}`, `--regid=${gid}`, '--clear-groups', ...command] };
}
