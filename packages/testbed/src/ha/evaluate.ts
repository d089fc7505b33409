/**
 * Evaluates a role change or a failure (an "event") only by the writes that servers acknowledged. Finds out how long no
 * client could write, which rows were lost, and whether two servers took writes.
 */

/** One row whose commit a server has acknowledged. */
export interface Acknowledgement {
  /**
   * Unique. A client never uses an id again. This is also true for a row when the client does not know whether it was
   * written.
   */
  id: string;
  /** Name of the server that acknowledged the row. */
  server: string;
  /**
   * `sentMs`: just before the statement was sent. `heardMs`: just after the answer arrived. Both times come from
   * `monotonicMs`.
   */
  sentMs: number;
  heardMs: number;
}

export interface Gap {
  /** The longest pause between two acknowledgements. Infinity: no acknowledgement came after the event. */
  gapMs: number;
  /** Time from the event to the first acknowledgement after this pause. */
  endedAfterMs: number;
}

/** Returns the longest pause between two acknowledgements. Only pauses that end after the event count. */
export function findWriteGap(acks: readonly Acknowledgement[], eventMs: number): Gap {
  const heard = acks.map(({ heardMs }) => heardMs).sort((one, other) => one - other);
  const before = heard.findLast((ms) => ms <= eventMs) ?? eventMs;
  let longest: Gap = { gapMs: Infinity, endedAfterMs: Infinity };
  let last = before;
  for (const ms of heard.filter((each) => each > eventMs)) {
    if (longest.gapMs === Infinity || ms - last > longest.gapMs) {
      longest = { gapMs: ms - last, endedAfterMs: ms - eventMs };
    }
    last = ms;
  }
  return longest;
}

/**
 * Divides the time from `fromMs` to `untilMs` into whole seconds. Returns the number of seconds in which no acknowledgement
 * arrived.
 */
export function countSilentSeconds(acks: readonly Acknowledgement[], fromMs: number, untilMs: number): number {
  const seconds = Math.floor((untilMs - fromMs) / 1_000);
  const heard = new Set(acks.map(({ heardMs }) => Math.floor((heardMs - fromMs) / 1_000)));
  return Array.from({ length: seconds }, (_, second) => second).filter((second) => !heard.has(second)).length;
}

export interface Overlap {
  /**
   * Number of different seconds in which the old server still acknowledged a row, although the new server had already
   * acknowledged one.
   */
  seconds: number;
  /** Time from the new server's first acknowledgement to the old server's last one. 0: there was no overlap. */
  overlapMs: number;
  rows: number;
}

/**
 * Finds times in which two servers were main. After the event, another server may take over. As soon as the new server has
 * acknowledged a row, the old server must not acknowledge any more. Even one such row counts as an overlap.
 */
export function findOverlap(acks: readonly Acknowledgement[], eventMs: number): Overlap {
  const after = acks.filter(({ heardMs }) => heardMs > eventMs).sort((one, other) => one.heardMs - other.heardMs);
  const seconds = new Set<number>();
  let overlapMs = 0;
  let rows = 0;
  let begunMs = 0;
  const ended = new Set<string>();
  let current: string | undefined;
  for (const { server, heardMs } of after) {
    if (ended.has(server)) {
      seconds.add(Math.floor((heardMs - begunMs) / 1_000));
      overlapMs = heardMs - begunMs;
      rows += 1;
    } else if (server !== current) {
      if (current !== undefined) ended.add(current);
      current = server;
      begunMs = heardMs;
    }
  }
  return { seconds: seconds.size, overlapMs, rows };
}

export interface CutOff {
  /** Number of rows that the server acknowledged after the event. */
  rows: number;
  /** Time from the event to the last of these rows. 0: there was none. */
  endedAfterMs: number;
  /** Number of these rows that are missing on the final main. */
  lost: number;
}

/** Returns how many rows a server still acknowledged after its network was cut or its panel had stopped. */
export function findCutOffRows(
  acks: readonly Acknowledgement[],
  { server, eventMs, kept }: { server: string; eventMs: number; kept: ReadonlySet<string> },
): CutOff {
  const late = acks.filter((ack) => ack.server === server && ack.heardMs > eventMs);
  return {
    rows: late.length,
    endedAfterMs: Math.max(0, ...late.map(({ heardMs }) => heardMs - eventMs)),
    lost: late.filter(({ id }) => !kept.has(id)).length,
  };
}

/** Returns acknowledged rows that are missing on the final main. */
export function findLostRows(acks: readonly Acknowledgement[], kept: ReadonlySet<string>): Acknowledgement[] {
  return acks.filter(({ id }) => !kept.has(id));
}

/**
 * Clients should get all acknowledgements from one server until main changes. Counts how often they came from another server
 * than the one before. If this number is higher than the number of role changes, two servers were main at the same time.
 */
export function countTurns(acks: readonly Acknowledgement[]): number {
  const heard = acks.toSorted((one, other) => one.heardMs - other.heardMs);
  return heard.filter(({ server }, index) => index > 0 && server !== heard[index - 1]?.server).length;
}
