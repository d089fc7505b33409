/**
 * Answers the health checks of load balancers with 200 or 503, for GET, HEAD and OPTIONS. docs/load-balancers.md has the
 * table.
 *
 * Some checks have the same names and the same meaning as in other cluster systems. So a load balancer that was configured
 * for such a system never sends writes to a server that refuses them.
 *
 * Load balancers may ask every second. So these checks write no log and query no database.
 */
import { logIfDefect } from '@proxpanel/contracts/defect';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { endpoints } from '@proxpanel/contracts/api/endpoints';
import type { Role } from '@proxpanel/contracts/roles';
import type { Request, RequestHandler, Response } from 'express';
import type { IncomingMessage } from 'node:http';
import { toErrorAnswer } from './error-mapping.ts';
import { Fault } from '@proxpanel/contracts/fault';
import { isNavigation } from './navigation.ts';

export interface RoleView {
  /** The effective role: configured, corrected by the database (docs/glossary.md#roles). */
  readonly role: Role;
  /**
   * True on main and on a standalone server, when PostgreSQL is out of recovery and the gate (the panel's own block for
   * writes) is open.
   */
  readonly writable: boolean;
  /** In recovery and receiving WAL from main now. */
  readonly streamingSecondary: boolean;
  /** PostgreSQL answers, in recovery or not. */
  readonly databaseAnswers: boolean;
  /** PostgreSQL answers only on the connections that it already has. */
  readonly connectionsTimeOut?: boolean;
  /** Bytes of main's WAL that this secondary has not replayed yet. null: unknown, or this server is not a secondary. */
  readonly lagBytes: number | null;
}

/**
 * `maxLagBytes` is the highest lag that the caller accepts from a secondary (`?lag=`). Infinity if the caller gives no
 * limit.
 */
type Question = (view: RoleView, maxLagBytes: number) => boolean;

const takesWrites: Question = (view) => view.writable;

const follows: Question = ({ streamingSecondary, lagBytes }, maxLagBytes) =>
  streamingSecondary && (maxLagBytes === Infinity || (lagBytes !== null && lagBytes <= maxLagBytes));

const questions = new Map<string, Question>([
  ['primary', takesWrites],
  // Not so `/primary`: balancers end all sessions when that fails, although these still commit.
  ['read-write', (view) => view.writable && view.connectionsTimeOut !== true],
  ['master', takesWrites],
  ['leader', takesWrites],
  // The address `/`, unless a browser opens the page. HAProxy checks this address if no path is configured. In Patroni
  // (another cluster system) it means "this server is main".
  ['', takesWrites],
  ['replica', follows],
  ['read-only', (view, maxLagBytes) => view.writable || follows(view, maxLagBytes)],
  // In Patroni, this name means the main server of a cluster that itself follows another cluster. ProxPanel has no such
  // cluster.
  ['standby-leader', () => false],
  ['readiness', (view) => view.databaseAnswers],
]);

/** These checks answer 200 while the panel's process runs, even if its database is down. */
const signsOfLife = ['health', 'liveness'];

const METHODS = ['GET', 'HEAD', 'OPTIONS'];

export function answerLoadBalancers(roleView: () => RoleView, log: LogPort): RequestHandler {
  return (request, response, next) => {
    const name = nameOf(request.path);
    if (signsOfLife.includes(name)) {
      request.url = endpoints.health.path;
      next();
      return;
    }
    const question = questions.get(name);
    const isPage = name === '' && (isNavigation(request) || !METHODS.includes(request.method));
    if (question === undefined || isPage) {
      next();
      return;
    }
    response.set('Cache-Control', 'no-store');
    try {
      answer(request, response, question, roleView());
    } catch (error) {
      logIfDefect(log, error, 'a health check failed');
      const { status, reply } = toErrorAnswer(error, { requestId: '', mainApiUrl: null });
      response.status(status).json(reply);
    }
  };
}

/**
 * Returns true if this request is a health check, according to its path. Health checks have priority over unknown callers.
 * Otherwise a load balancer could believe that this server is down, only because many other requests arrive.
 */
export function isFromLoadBalancer(request: IncomingMessage): boolean {
  const name = nameOf((request.url ?? '').split('?', 1)[0] ?? '');
  if (signsOfLife.includes(name)) return true;
  return questions.has(name) && !(name === '' && isNavigation(request));
}

function answer(request: Request, response: Response, question: Question, view: RoleView): void {
  if (!METHODS.includes(request.method)) {
    response.set('Allow', METHODS.join(', '));
    throw new Fault('METHOD_NOT_ALLOWED', `Ask with one of: ${METHODS.join(', ')}.`);
  }
  const { role, writable } = view;
  response.status(question(view, maxLagBytesOf(request.query['lag'])) ? 200 : 503).json({ role, writable });
}

/**
 * Returns one name for all spellings of a check. For example, `/Primary`, `/primary/` and `//primary` are the same check,
 * and `/read_write` is the same as `/read-write`.
 */
function nameOf(path: string): string {
  try {
    return decodeURIComponent(path)
      .toLowerCase()
      .replaceAll('_', '-')
      .replaceAll(/^\/+|\/+$/g, '');
  } catch {
    // The path contains an invalid escape, so it is no health check. A later handler refuses it.
    return path;
  }
}

const BYTES_BY_UNIT: Readonly<Record<string, number>> = {
  b: 1,
  kb: 1024,
  mb: 1024 ** 2,
  gb: 1024 ** 3,
  tb: 1024 ** 4,
};

/** Reads a number of bytes, or a number with one of PostgreSQL's units: `1048576`, `16kB`, `10MB`, `1GB`. */
function maxLagBytesOf(text: unknown): number {
  if (text === undefined) return Infinity;
  const [, digits, unit] = /^(\d{1,15})\s?([kmgt]?b)?$/i.exec(typeof text === 'string' ? text : '') ?? [];
  if (digits === undefined) {
    throw new Fault('INVALID_REQUEST', 'lag is a number of bytes, or one with a unit such as 16kB, 10MB or 1GB.', {
      field: 'lag',
    });
  }
  return Number(digits) * (BYTES_BY_UNIT[unit?.toLowerCase() ?? 'b'] ?? 1);
}
