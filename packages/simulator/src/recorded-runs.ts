/** Runs that once broke a promise, stored as data. A seed would mean another schedule after each change of the generator. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { Schedule } from './schedule/make-schedule.ts';

const FOLDER = join(import.meta.dirname, '../recorded');

export interface RecordedRun extends Schedule {
  /** The promise that it broke. */
  readonly broke: string;
  /** Decides only the delays of messages and calls. */
  readonly timing: number;
}

export function listRecordedRuns(): string[] {
  return readdirSync(FOLDER).map((file) => basename(file, '.json'));
}

export function readRecordedRun(name: string): RecordedRun {
  const run = JSON.parse(readFileSync(join(FOLDER, `${name}.json`), 'utf8')) as RecordedRun;
  // Settings that are newer than the record get their default.
  return { ...run, config: { ...run.config, settings: { ...defaultClusterSettings, ...run.config.settings } } };
}

/** Returns the path of the file. */
export function writeRecordedRun(name: string, run: RecordedRun): string {
  const path = join(FOLDER, `${name}.json`);
  writeFileSync(path, `${JSON.stringify(run, null, 2)}\n`);
  return path;
}
