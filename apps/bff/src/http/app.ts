/**
 * The web server of each panel. It serves the endpoints and the built page, and first runs the checks that all requests need
 * (docs/decisions.md#one-endpoint-table, docs/architecture.md#modules).
 */
import type { EndpointName } from '@proxpanel/contracts/api/endpoints';
import type { IncomingMessage, RequestListener } from 'node:http';
import express, { Router, type RequestHandler } from 'express';
import { Fault } from '@proxpanel/contracts/fault';
import { createAccessLog, type AccessLogDeps } from './access-log.ts';
import { serveAcmeChallenges, type ReadChallenge } from './acme-challenges.ts';
import { limitHsts, redirectPages } from './added-https.ts';
import type { Register } from './endpoints/call.ts';
import { createEndpointRegistry, type EndpointRegistry } from './endpoints/endpoint-registry.ts';
import type { Devices } from './sessions/device-cookie.ts';
import { isKnownSocket, markAuthenticated } from './connections/connections.ts';
import { answerLoadBalancers, isFromLoadBalancer, type RoleView } from './load-balancer.ts';
import { createReadOnlyGuard, type WritesView } from './read-only-guard.ts';
import { createRegistrar, type RegistrarDeps } from './endpoints/register-endpoint.ts';
import { makeSecurityHeaders } from './security-headers.ts';
import { createErrorHandler } from './endpoints/send.ts';
import type { Sessions } from '@proxpanel/panel/sessions/session';
import { servePages } from './static-pages.ts';
import { createTurns, type Caller } from './connections/turns.ts';

export interface AppDeps extends RegistrarDeps, AccessLogDeps {
  readonly sessions: Pick<Sessions, 'verify' | 'tokenForMain'>;
  readonly browsers: Pick<Devices, 'knows'>;
  /** Directory of the built single-page app. */
  readonly webDist: string;
  readonly readChallenge: ReadChallenge;
  /**
   * Addresses and networks of proxies (TRUST_PROXY). The panel believes what they say about the caller: its address, and
   * whether it used https.
   */
  readonly trustedProxies: readonly string[];
  /**
   * Says whether this server takes writes. Each write asks this, so it must be fast: return a value from memory that is
   * updated after each change.
   */
  readonly writes: () => WritesView;
  /**
   * Returns this server's role. Each health check asks this, so it must be fast: return a value from memory that is updated
   * after each change.
   */
  readonly roleView: () => RoleView;
}

export interface App {
  readonly app: RequestListener;
  readonly register: Register;
  /** The endpoints that are registered so far. */
  readonly registeredNames: () => EndpointName[];
}

/** Creates the app. Its routes may be registered later. */
export function createApp(deps: AppDeps): App {
  const app = express();
  app.disable('x-powered-by');
  app.disable('etag');
  app.set('trust proxy', deps.trustedProxies);
  app.set('query parser', 'simple');
  // Accept only one spelling of each path. Otherwise the read-only guard might not recognise a path that a route accepts.
  app.enable('case sensitive routing');
  app.enable('strict routing');

  const registry = createEndpointRegistry();
  const router = Router({ caseSensitive: true, strict: true });
  app.use(
    inOneLayer([
      setHeaders(),
      answerLoadBalancers(deps.roleView, deps.log),
      createAccessLog(deps),
      createReadOnlyGuard(deps.writes, deps.relay.takes),
      router,
    ]),
  );
  app.use(createUnknownRoute(registry));
  app.use(serveAcmeChallenges(deps.readChallenge));
  app.use(redirectPages);
  app.use(servePages(deps.webDist));
  app.use(() => {
    throw new Fault('NOT_FOUND', 'There is nothing under this address.');
  });
  app.use(createErrorHandler(deps));
  return {
    app: inTurns(app, deps.browsers),
    register: createRegistrar(router, registry, deps),
    registeredNames: registry.names,
  };
}

/**
 * Runs the handlers one after another. Express can do this too, but its own work for each handler costs more time than most
 * of these handlers. All polls go through them.
 */
function inOneLayer(handlers: readonly RequestHandler[]): RequestHandler {
  return handlers.reduceRight<RequestHandler>(
    (following, handler) => (request, response, next) => {
      void handler(request, response, (error?: unknown) => {
        if (error === undefined) void following(request, response, next);
        else next(error);
      });
    },
    (_request, _response, next) => {
      next();
    },
  );
}

function inTurns(work: RequestListener, browsers: AppDeps['browsers']): RequestListener {
  const takeTurn = createTurns();
  return (request, response) => {
    const begin = () => {
      // The caller may have disconnected while its request waited.
      if (!response.destroyed) work(request, response);
    };
    takeTurn(begin, callerOf(browsers, request));
  };
}

/** A caller is known if it proved who it is on this connection, or if its browser has a valid device cookie. */
function callerOf(browsers: AppDeps['browsers'], request: IncomingMessage): Caller {
  if (!isKnownSocket(request.socket) && browsers.knows(request)) markAuthenticated(request.socket);
  if (isKnownSocket(request.socket)) return 'known';
  return isFromLoadBalancer(request) ? 'balancer' : 'unauthenticated';
}

function setHeaders(): RequestHandler {
  const [forHttps, forHttp] = [makeSecurityHeaders(true), makeSecurityHeaders(false)];
  return (request, response, next) => {
    for (const [name, value] of request.secure ? forHttps : forHttp) response.setHeader(name, value);
    limitHsts(request, response);
    // Replies of the API and of health checks are true only at this moment, so caches must not store them.
    if (isApiPath(request.path) || isFromLoadBalancer(request)) response.setHeader('Cache-Control', 'no-store');
    next();
  };
}

function createUnknownRoute(registry: EndpointRegistry): RequestHandler {
  return (request, response, next) => {
    const allowed = registry.allowedMethods(request.path);
    if (allowed.length > 0) {
      response.setHeader('Allow', allowed.join(', '));
      next(new Fault('METHOD_NOT_ALLOWED', `This address takes ${allowed.join(', ')}.`));
    } else if (isApiPath(request.path)) {
      next(new Fault('NOT_FOUND', 'There is no such API route.'));
    } else {
      next();
    }
  };
}

function isApiPath(path: string): boolean {
  return path === '/api' || path.startsWith('/api/');
}
