/** `npm run bench:writes`: what programs notice of the wait for a secondary, and of switchovers (docs/measured.md#writes). */
import { Command, Option } from 'commander';
import { measureCost } from './cost.ts';
import { measureOutages } from './outages.ts';
import { measureSwitchovers } from './switchovers.ts';

const PARTS = ['cost', 'outages', 'switchovers'];

const program = new Command('bench:writes');
const count = (text: string): number =>
  /^\d+$/.test(text) ? Number(text) : program.error(`"${text}" is no whole number`);
const options = program
  .addOption(new Option('--only <parts...>').choices(PARTS).default(PARTS))
  .option('--switchovers <count>', 'with forward_writes on, and again with it off', count, 20)
  .option('--link-ms <ms>', 'round trip between the servers during the switchovers', count, 0)
  .parse()
  .opts<{ only: string[]; switchovers: number; linkMs: number }>();

if (options.only.includes('cost')) await measureCost();
if (options.only.includes('outages')) for (const arbiter of [false, true]) await measureOutages(arbiter);
if (options.only.includes('switchovers')) await measureSwitchovers(options.switchovers, options.linkMs);
