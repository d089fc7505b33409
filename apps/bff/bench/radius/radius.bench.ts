/** `npm run bench:radius`: what subscribers notice of switchovers and failovers (docs/measured.md#radius). */
import { Command, Option } from 'commander';
import { makeCluster } from '@proxpanel/testbed/ha/make-cluster';
import { measureAccounting, measureSlowAccounting } from './accounting.ts';
import { measureDisconnects } from './disconnects.ts';
import { makeProvider } from './provider.ts';
import { measureRoleChanges } from './role-changes.ts';
import { measureRuleHour } from './rule-hour.ts';
import { measureSignIns } from './sign-ins.ts';
import { measureStorm } from './storm.ts';

const PARTS = ['sign-in', 'accounting', 'sync', 'async', 'disconnect', 'rule', 'slow-link', 'storm'];
const program = new Command('bench:radius');
const count = (text: string): number =>
  /^\d+$/.test(text) ? Number(text) : program.error(`"${text}" is no whole number`);
const options = program
  .addOption(new Option('--only <parts...>').choices(PARTS).default(PARTS))
  .option('--subscribers <count>', 'half of them are in the storm', count, 60_000)
  .option('--per-second <count>', 'sign-ins', count, 200)
  .option('--switchovers <count>', 'for each durability', count, 5)
  .option('--kills <count>', 'for each durability', count, 3)
  .parse()
  .opts<{ only: string[]; subscribers: number; perSecond: number; switchovers: number; kills: number }>();

// The benchmark repairs the old main itself, as an admin does.
await using cluster = await makeCluster({ control: true, databaseMb: 0, environment: { AUTO_REJOIN: 'off' } });
const provider = await makeProvider(cluster, options.subscribers);
if (options.only.includes('sign-in')) await measureSignIns(provider);
if (options.only.includes('accounting')) await measureAccounting(provider);
for (const durability of ['sync', 'async'] as const)
  if (options.only.includes(durability)) await measureRoleChanges(provider, { ...options, durability });
if (options.only.includes('disconnect')) await measureDisconnects(provider, options.kills);
if (options.only.includes('rule')) await measureRuleHour(provider);
if (options.only.includes('slow-link')) await measureSlowAccounting(provider);
if (options.only.includes('storm')) await measureStorm(provider, Math.ceil(options.subscribers / 2));
