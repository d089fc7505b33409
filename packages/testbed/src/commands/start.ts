/** `npm start` and `proxpanel demo` (docs/panel.md#the-demo): runs a main and a secondary on this machine until Ctrl-C. */
import { Command } from 'commander';
import { pageOf } from '../demo/controls.ts';
import { playDemo } from '../demo/play.ts';
import { describeDemo, openDemo, PLACES } from '../demo/servers.ts';
import { installOrExit } from '../setup/install-missing.ts';
import { abortOnSignals } from './steps.ts';
import { untilAsked } from './until-asked.ts';

const options = new Command('proxpanel demo')
  .description('Runs two throw-away servers with sample data. Keys kill main, bring it back and switch over.')
  .option('--fresh', 'leave both servers standalone and empty')
  .option('--json', 'for programs: print one line of JSON when ready; no sample data, writer or keys')
  .parse()
  .opts<{ fresh?: true; json?: true }>();

await installOrExit(['servers']);
process.exit(await main());

async function main(): Promise<number> {
  const ending = new AbortController();
  const quit = (): void => ending.abort();
  const signal = AbortSignal.any([abortOnSignals(), ending.signal]);
  const say = (line: string) => process.stderr.write(`${line}\n`);
  const state = options.fresh ? 'standalone' : options.json ? 'joined' : 'sample';
  const asked = untilAsked(signal).then(quit);
  try {
    await using testbed = await openDemo({ state, say, signal });
    const demo = await describeDemo(testbed);
    if (options.json) process.stdout.write(`${JSON.stringify(demo)}\n`);
    say('');
    for (const server of demo.servers) {
      const name = (state === 'sample' ? PLACES[server.name] : undefined) ?? server.name;
      say(`${name.padEnd(8)}  ${pageOf(server)}  ${server.role}`);
      say(`          PostgreSQL ${server.postgres_url}`);
      say(`          Redis      ${server.redis_url}`);
    }
    say(`\nSign in as ${demo.admin.username} with ${demo.admin.password}\nCtrl-C stops and removes everything.`);
    // An action that still runs must not delay the end.
    await (state === 'sample' ? Promise.race([asked, playDemo(testbed, { say, signal, quit })]) : asked);
    say('\nStopping');
  } catch (error) {
    if (!signal.aborted) throw error;
    return 130;
  }
  return 0;
}
