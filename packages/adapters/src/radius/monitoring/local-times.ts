/** Finds the time of a line in the reject log that has only FreeRADIUS' local time, as release 2.2.0 wrote it. */
import { readlink } from 'node:fs/promises';
import { knownZoneOrUtc } from '@proxpanel/contracts/messages/local-times';
import { createZoneConverter } from '@proxpanel/contracts/values/time-zone';
import { orNull } from '../../host/state/state-directory.ts';

const HOUR_MS = 3_600_000;
const OFFSET_STEP_MS = HOUR_MS / 4;
const MAX_OFFSET_MS = 14 * HOUR_MS;
/** FreeRADIUS' `max_request_time`: a line is written at most this long after its time. */
const MAX_WRITE_DELAY_MS = 30_000;

/** One moment on both clocks. */
export interface KnownMoment {
  readonly localTime: string;
  readonly atMs: number;
}

/** Ignores the panel's own `TZ` if it can, because FreeRADIUS does not get that variable. */
export async function readHostZone(): Promise<string> {
  const link = await orNull(readlink('/etc/localtime'), 'ENOENT', 'EINVAL');
  const zone = /zoneinfo\/(?:posix\/)?(.+)/.exec(link ?? '')?.[1];
  return knownZoneOrUtc(zone ?? new Intl.DateTimeFormat().resolvedOptions().timeZone);
}

/**
 * Returns a function from a local time to ms since 1970. It uses the host's zone, unless `known` shows that FreeRADIUS has
 * another one. Then it uses the offset of that moment.
 */
export function createLocalTimeReader(hostZone: string, known: KnownMoment | null): (localTime: string) => number {
  const convert = createZoneConverter(hostZone);
  const asUtcMs = (localTime: string): number => Date.parse(`${localTime}Z`);
  // A time that a change of the clocks repeats gets its earlier meaning, so that no line seems newer than it is.
  const inHostZone = (localTime: string): number => {
    const hourBefore = new Date(asUtcMs(localTime) - HOUR_MS).toISOString().slice(0, -1);
    return Math.min(Date.parse(convert(localTime)), Date.parse(convert(hourBefore)) + HOUR_MS);
  };
  if (known === null || Math.abs(inHostZone(known.localTime) - known.atMs) <= MAX_WRITE_DELAY_MS) return inHostZone;
  const differenceMs = asUtcMs(known.localTime) - known.atMs;
  const offsetMs = Math.round(differenceMs / OFFSET_STEP_MS) * OFFSET_STEP_MS;
  // Otherwise the file's time is not that of its last line, as after a copy.
  const isOffset = Math.abs(offsetMs) <= MAX_OFFSET_MS && Math.abs(differenceMs - offsetMs) <= MAX_WRITE_DELAY_MS;
  return isOffset ? (localTime) => asUtcMs(localTime) - offsetMs : inHostZone;
}
