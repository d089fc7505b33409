/**
 * `pnpm gallery` (root): photographs the Cluster page in every state of docs/verdict.md, on real servers.
 *
 *   pnpm gallery --list                       the codes
 *   pnpm gallery --only protected behind      only these
 *   pnpm gallery --manual                     only the manual's screenshots, which it renews in docs/screenshots; also with --only
 */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { chromium } from 'playwright';
import { chromiumOptions } from '../chromium.ts';
import { groups } from './all.ts';
import { screenshotsOf } from './camera.ts';
import { copyToManual, MANUAL_SCREENSHOTS } from './docs-screenshots.ts';
import { runGroup, type Outcome } from './run-group.ts';
import type { Scene } from './scene.ts';

const directory = join(import.meta.dirname, '../gallery');
const { values, positionals } = parseArgs({
  options: {
    only: { type: 'string', multiple: true },
    list: { type: 'boolean', default: false },
    manual: { type: 'boolean', default: false },
  },
  allowPositionals: true,
});
const chosen = new Set([...(values.only ?? []), ...positionals]);
const scenes = groups.flatMap(({ scenarios }) => scenarios.flatMap((scenario) => scenario.scenes));
const isWanted = (name: string): boolean => !values.manual || MANUAL_SCREENSHOTS.includes(name);
const isChosen = (scene: Scene): boolean =>
  (chosen.size === 0 || chosen.has(scene.code)) && screenshotsOf(scene).some(isWanted);
const say = (line: string) => process.stdout.write(`${line}\n`);
process.exitCode = values.list ? list() : await run();

function list(): number {
  for (const { name, scenarios } of groups) {
    say(`${name}: ${scenarios.flatMap((scenario) => scenario.scenes.map(({ code }) => code)).join(', ')}`);
  }
  return 0;
}

async function run(): Promise<number> {
  const known = new Set(scenes.map(({ code }) => code));
  const unknown = [...chosen].filter((code) => !known.has(code));
  if (unknown.length > 0) {
    say(`There is no scene for ${unknown.join(', ')}; --list prints all.`);
    return 2;
  }
  await mkdir(directory, { recursive: true });
  const controller = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.once(name, () => {
      controller.abort(new Error(`stopped by ${name}`));
    });
  }
  const { signal } = controller;
  const outcomes: Outcome[] = [];
  const browser = await chromium.launch(chromiumOptions);
  try {
    for (const group of groups)
      await runGroup(group, { browser, directory, isChosen, isWanted, say, signal }, outcomes);
    if (values.manual && !signal.aborted) {
      const taken = scenes.filter((scene) =>
        outcomes.some(({ code, screenshots }) => code === scene.code && screenshots > 0),
      );
      await copyToManual(browser, directory, taken.flatMap(screenshotsOf).filter(isWanted));
    }
  } finally {
    await browser.close();
  }
  const code = report(outcomes);
  return signal.aborted ? 130 : code;
}

function report(outcomes: readonly Outcome[]): number {
  const failed = outcomes.filter(({ failure }) => failure !== null);
  const screenshots = outcomes.reduce((sum, outcome) => sum + outcome.screenshots, 0);
  say('');
  for (const { code, failure, durationMs } of outcomes) {
    say(
      `${failure === null ? 'ok    ' : 'FAILED'} ${code} (${(durationMs / 1_000).toFixed(1)} s) ${failure ?? ''}`.trimEnd(),
    );
  }
  say(
    `\n${String(screenshots)} screenshots in ${directory}; ${String(failed.length)} of ${String(outcomes.length)} scenes failed`,
  );
  return failed.length === 0 ? 0 : 1;
}
