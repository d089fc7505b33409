/**
 * Serves the built page (a single-page app). Its scripts and styles have a hash in their names, so browsers keep them for
 * ever. Browsers ask for index.html again each time.
 *
 * A browser that opens one of the page's own addresses gets index.html. Every other address gets the status 404. This
 * matters for load balancers: some ask for an address that exists only in another system, and must not get 200. With the
 * 404, a browser also gets the page, which says that the address is unknown.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { pagePaths } from '@proxpanel/contracts/api/pages';
import express, { Router, type RequestHandler } from 'express';
import { patternOf } from './endpoints/endpoint-registry.ts';
import { isNavigation } from './navigation.ts';

const gzipAsync = promisify(gzip);
const ONE_YEAR_S = 31_536_000;
const IMMUTABLE = `public, max-age=${String(ONE_YEAR_S)}, immutable`;

const MISSING_PAGE = `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>ProxPanel</title></head>
<body><h1>ProxPanel</h1><p>The API of this server runs, but its pages were not built: run the build of apps/web.</p></body></html>
`;

export function servePages(webDist: string): Router {
  const router = Router({ caseSensitive: true, strict: true });
  router.use(serveCompressedAssets(webDist));
  router.use(
    '/assets',
    express.static(path.join(webDist, 'assets'), { index: false, immutable: true, maxAge: ONE_YEAR_S * 1000 }),
  );
  const files = express.static(webDist, {
    index: false,
    cacheControl: false,
    setHeaders: (response) => {
      response.setHeader('Cache-Control', 'no-cache');
    },
  });
  // Images and similar files that are in the same directory as index.html. index.html itself is served further below.
  router.use((request, response, next) => {
    if (/^\/[\w-]+\.(?:svg|png|ico|txt|webmanifest)$/.test(request.path)) files(request, response, next);
    else next();
  });
  router.use(serveIndex(webDist));
  return router;
}

/**
 * Compresses each script and style only once, and keeps the result in memory. This is safe because their names contain a
 * hash of the content.
 */
function serveCompressedAssets(webDist: string): RequestHandler {
  const kept = new Map<string, Promise<Buffer>>();
  return async (request, response, next) => {
    // The name has no slash and does not begin with a dot. So it cannot lead out of the directory.
    const name = /^\/assets\/(\w[\w.-]*\.(?:js|css|svg))$/.exec(request.path)?.[1];
    const file = name === undefined ? '' : path.join(webDist, 'assets', name);
    if (name === undefined || request.method !== 'GET' || !request.acceptsEncodings('gzip') || !existsSync(file)) {
      next();
      return;
    }
    const compressed = kept.get(name) ?? readFile(file).then((bytes) => gzipAsync(bytes, { level: 9 }));
    kept.set(name, compressed);
    try {
      const bytes = await compressed;
      response.type(path.extname(name));
      response.set({ 'Cache-Control': IMMUTABLE, 'Content-Encoding': 'gzip', Vary: 'Accept-Encoding' });
      response.end(bytes);
    } catch (error) {
      kept.delete(name);
      throw error;
    }
  };
}

/**
 * Recognises addresses in the same way as the page's router: in upper or lower case, and with or without a slash at the end.
 */
const pagePatterns = [...pagePaths, '/index.html'].map((path) => patternOf(path, '/?', 'i'));

function serveIndex(webDist: string): RequestHandler {
  const indexPath = path.join(webDist, 'index.html');
  return (request, response, next) => {
    if (!isNavigation(request)) {
      next();
      return;
    }
    if (!pagePatterns.some((pattern) => pattern.test(request.path))) response.status(404);
    response.setHeader('Cache-Control', 'no-cache');
    response.vary('Accept');
    response.type('html');
    if (existsSync(indexPath)) response.sendFile(indexPath, { cacheControl: false, dotfiles: 'allow' });
    else response.send(MISSING_PAGE);
  };
}
