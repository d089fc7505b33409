/**
 * Measures the Overview of the Cluster tab with Lighthouse: as a desktop, because admins use one to run servers, with empty
 * caches, signed in as admin. For comparison: a static page without scripts, in the same run. On a busy machine its figures
 * stay good, and those of the panel do not: scripts need the processor.
 */
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import lighthouse, { desktopConfig, type RunnerResult as Result } from 'lighthouse';
import { chromium } from 'playwright';
import { report, say } from '@proxpanel/testbed/bench-report';
import { reservePort } from '@proxpanel/testbed/free-port';
import { joinPair } from '@proxpanel/testbed/pair';
import type { TestServer } from '@proxpanel/testbed/server';
import { withTestbed } from '@proxpanel/testbed/testbed';
import { chromiumOptions } from '../chromium.ts';
import { signInAsAdmin } from '../sign-in.ts';

const rounds = 5;
const categories = ['performance', 'accessibility', 'best-practices'] as const;
const costs = ['first-contentful-paint', 'speed-index', 'largest-contentful-paint', 'total-blocking-time'] as const;
type Scores = Record<(typeof categories)[number], number>;

const staticPage = `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>A static page</title>
<meta name="viewport" content="width=device-width"><link rel="icon" href="data:,"></head>
<body><main><h1>A static page</h1><p>It has no script and no style.</p></main></body></html>`;

await withTestbed({}, async (testbed) => {
  const [main, secondary] = await Promise.all([testbed.addServer('main'), testbed.addServer('secondary')]);
  await joinPair(main, secondary);
  const control = createServer((_, reply) => reply.setHeader('content-type', 'text/html').end(staticPage));
  control.listen(0, '127.0.0.1');
  await once(control, 'listening');
  const address = control.address();
  if (address === null || typeof address === 'string') throw new Error('the static page has no port');
  const urls = { panel: `${main.url}/settings/cluster`, static: `http://127.0.0.1:${String(address.port)}/` };
  try {
    await withBrowser(main, (port) => measure(urls, port));
  } finally {
    control.close();
  }
});

/** Starts a browser that is signed in, and that Lighthouse can reach on this port. */
async function withBrowser(server: TestServer, use: (port: number) => Promise<void>): Promise<void> {
  const port = await reservePort();
  const profile = await mkdtemp(join(tmpdir(), 'lighthouse-'));
  try {
    const args = [...chromiumOptions.args, `--remote-debugging-port=${String(port.value)}`];
    const context = await chromium.launchPersistentContext(profile, { ...chromiumOptions, args });
    try {
      await signInAsAdmin(context, server);
      await use(port.value);
    } finally {
      await context.close();
    }
  } finally {
    await rm(profile, { recursive: true, force: true });
    await port.release();
  }
}

async function measure(urls: Readonly<Record<'panel' | 'static', string>>, port: number): Promise<void> {
  const scores: Record<keyof typeof urls, Scores[]> = { panel: [], static: [] };
  for (let round = 0; round < rounds; round += 1) {
    for (const page of round % 2 === 0 ? (['panel', 'static'] as const) : (['static', 'panel'] as const)) {
      const found = await scoresOf(urls[page], port);
      say(`${page}: ${categories.map((category) => `${category} ${found[category].toFixed(0)}`).join(', ')}`);
      scores[page].push(found);
    }
  }
  for (const category of categories) {
    report({
      what: `Lighthouse, Overview: ${category}`,
      unit: 'of 100',
      samples: scores.panel.map((found) => found[category]),
      baseline: { what: 'a static page', samples: scores.static.map((found) => found[category]) },
      goal: 'at least 95',
      isMet: ({ median }) => median >= 95,
    });
  }
}

async function scoresOf(url: string, port: number): Promise<Scores> {
  const result = await lighthouse(url, { port, logLevel: 'error', onlyCategories: [...categories] }, desktopConfig);
  if (result === undefined) throw new Error(`Lighthouse has no result for ${url}`);
  const { lhr } = result;
  if (lhr.runtimeError !== undefined) throw new Error(`${url}: ${lhr.runtimeError.message}`);
  if (new URL(lhr.finalDisplayedUrl).pathname !== new URL(url).pathname)
    throw new Error(`${url} led to ${lhr.finalDisplayedUrl}`);
  // Lighthouse measures this before each page. A free desktop has over 1 500; with much less, the performance says little.
  say(`  speed of the processor: ${lhr.environment.benchmarkIndex.toFixed(0)}`);
  for (const { id, title, score, scoreDisplayMode } of Object.values(lhr.audits)) {
    if (scoreDisplayMode === 'binary' && score === 0) say(`  ${url}: ${id}: ${title}`);
  }
  sayCosts(lhr);
  const scoreOf = (category: (typeof categories)[number]) => (lhr.categories[category]?.score ?? 0) * 100;
  return {
    performance: scoreOf('performance'),
    accessibility: scoreOf('accessibility'),
    'best-practices': scoreOf('best-practices'),
  };
}

/** Says what the performance is made of. All in ms, but the layout shift has no unit. */
function sayCosts({ audits }: Result['lhr']): void {
  const figures = costs.map((id) => `${id} ${(audits[id]?.numericValue ?? NaN).toFixed(0)} ms`);
  say(`  ${figures.join(', ')}, layout shift ${(audits['cumulative-layout-shift']?.numericValue ?? NaN).toFixed(3)}`);
}
