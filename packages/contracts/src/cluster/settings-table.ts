/**
 * Declares each setting of the cluster (docs/settings.md#the-clusters-settings). Its schemas, its environment variable, its
 * event text and its row in the form are derived from here.
 */
import { z } from 'zod';
import { say, type Sentence } from '../messages/say.ts';
import { witnessAddressesSchema } from './isolation.ts';

/** A row in the form "Timers and limits". */
export interface NumberField {
  readonly group: 'failover' | 'limits' | 'health';
  readonly label: Sentence;
  /** The unit of the stored value. The page shows seconds or MiB. A count has none. */
  readonly unit?: 'ms' | 'seconds' | 'bytes';
  /** Adds a checkbox that stores this value instead of a number. */
  readonly without?: null | 'no_limit';
  /** Sorts the rows of a group. The default is 0, and equal rows keep the order of the table. */
  readonly order?: number;
}

/** The servers' names and the page's formats. */
interface HelpContext {
  readonly main: string;
  readonly other: string;
  /** `other` at the start of a sentence. */
  readonly otherCapitalized: string;
  readonly duration: (ms: number) => string;
  readonly mebibytes: (bytes: number) => string;
}

interface Setting<Value> {
  /** The value in a new cluster. */
  readonly default: Value;
  /** The value when the file or the reply of an older release lacks the setting, if that is not `default`. */
  readonly fallback?: Value;
  /** Every release stores and sends this setting. Never set this for a new one. */
  readonly isRequired?: true;
  /** Completes the event "admin changed …". */
  readonly event: (value: Value) => Sentence;
  readonly field?: NumberField;
  /** Explains the value under its field. */
  readonly help?: (value: Value, context: HelpContext) => Sentence;
}

type Row<Schema extends z.ZodType> = Setting<z.output<Schema>> & { readonly schema: Schema };

function setting<Schema extends z.ZodType>(schema: Schema, row: NoInfer<Setting<z.output<Schema>>>): Row<Schema> {
  return { ...row, schema };
}

/** Means "no limit". In older versions null meant this, but today null means the default value. */
const noLimit = z.literal('no_limit');
const bytesLimit = z.union([z.int().positive(), noLimit]);
const secondsLimit = z.union([z.int().positive(say('At least 1 s.').sentence), noLimit]);

const DEFAULT_FAILOVER_LAG_BYTES = 64 * 1024 * 1024;
/** PostgreSQL's documentation recommends a warning above this lag. */
const DEFAULT_FAILOVER_LAG_SECONDS = 30;

/** Means "no limit" in messages to members with an older version, because they accept only a number here. */
export const limitlessBytes = Number.MAX_SAFE_INTEGER;

/** 0 means the smallest limit. It is kept as 1, because members with version 2.0.0 refuse 0, also in their node.json. */
const maxFailoverLagBytes = z
  .union([z.int().nonnegative(say('At least 0.').sentence), noLimit])
  .nullable()
  .transform((limit) => (limit === 0 ? 1 : limit))
  .transform((limit) => (limit === limitlessBytes ? 'no_limit' : (limit ?? DEFAULT_FAILOVER_LAG_BYTES)))
  .pipe(bytesLimit);
const maxFailoverLagSeconds = secondsLimit
  .nullable()
  .transform((limit) => limit ?? DEFAULT_FAILOVER_LAG_SECONDS)
  .pipe(secondsLimit);

const interval = z.int().min(200, say('At least 200 ms.').sentence).max(3_600_000, say('At most one hour.').sentence);

export const settingsTable = {
  heartbeat_interval_ms: setting(interval, {
    default: 30_000,
    isRequired: true,
    event: (ms) => say('the time between heartbeats to {value_ms}', { value_ms: ms }),
    field: { group: 'health', label: say('Heartbeat interval'), unit: 'ms' },
    help: (ms, { main, otherCapitalized: other, duration }) =>
      say('{other} reports to {main} every {interval}: its load, its lag, its version.', {
        other,
        main,
        interval: duration(ms),
      }),
  }),
  probe_interval_ms: setting(interval, {
    default: 30_000,
    isRequired: true,
    event: (ms) => say('the time between probes to {value_ms}', { value_ms: ms }),
    field: { group: 'health', label: say('Health check interval'), unit: 'ms', order: -1 },
    help: (ms, { duration }) =>
      say(
        'Servers ask each other every {interval} whether they are well. So two mains find each other within that time after a cut link works again.',
        { interval: duration(ms) },
      ),
  }),
  late_after_ms: setting(interval, {
    default: 60_000,
    isRequired: true,
    event: (ms) => say('"late after" to {value_ms}', { value_ms: ms }),
    field: { group: 'health', label: say('Late after'), unit: 'ms' },
  }),
  offline_after_ms: setting(interval, {
    default: 120_000,
    isRequired: true,
    event: (ms) => say('"offline after" to {value_ms}', { value_ms: ms }),
    field: { group: 'health', label: say('Offline after'), unit: 'ms' },
  }),
  failover_after_ms: setting(interval, {
    default: 120_000,
    isRequired: true,
    event: (ms) => say('the failover timeout to {value_ms}', { value_ms: ms }),
    field: { group: 'failover', label: say('Failover timeout'), unit: 'ms' },
  }),
  auto_failover: setting(z.boolean(), {
    default: true,
    isRequired: true,
    event: (isOn) => say(isOn ? 'automatic failover to on' : 'automatic failover to off'),
  }),
  /** Without an arbiter: a secondary that is itself cut off does not take over (docs/safety.md#isolation). */
  isolation_checks: setting(z.boolean(), {
    default: true,
    event: (isOn) => say(isOn ? 'isolation checks to on' : 'isolation checks to off'),
  }),
  /** Empty: each server's gateway and the panel's routers. */
  witness_addresses: setting(witnessAddressesSchema, {
    default: [],
    event: (addresses) =>
      addresses.length === 0
        ? say('the witnesses to the gateway and the routers')
        : say('the witnesses to {addresses}', { addresses }),
  }),
  db_down_after_ms: setting(interval, {
    default: 3_000,
    isRequired: true,
    event: (ms) => say('the database timeout to {value_ms}', { value_ms: ms }),
    field: { group: 'failover', label: say('Database timeout'), unit: 'ms' },
    help: (ms, { main, other, duration }) =>
      say(
        'If only {main}’s PostgreSQL stops, its panel waits {after}. Then it starts it again, or hands over to {other}.',
        { main, other, after: duration(ms) },
      ),
  }),
  durability: setting(z.enum(['async', 'sync']), {
    default: 'async',
    isRequired: true,
    event: (value) => say('durability to {value}', { value: say(value === 'sync' ? 'sync' : 'async') }),
  }),
  /**
   * Whether an old main that has diverged rejoins by itself (docs/failover.md#automatic-rejoin). `always`: also if its
   * clients believe that its own rows are saved, or if these are very many. It is `on` in a new cluster. A cluster of an older
   * version keeps `off`, because an update must not begin to replace data by itself.
   */
  auto_rejoin: setting(z.enum(['off', 'on', 'always']), {
    default: 'on',
    fallback: 'off',
    event: (value) =>
      value === 'off'
        ? say('automatic rejoin to off')
        : value === 'on'
          ? say('automatic rejoin to on')
          : say('automatic rejoin to always'),
  }),
  /** An old main that repairs itself keeps its whole old data directory if its disk has space, and not only the WAL. */
  keep_old_data: setting(z.boolean(), {
    default: false,
    event: (isOn) =>
      say(
        isOn
          ? 'the data kept after a rejoin to the whole old database'
          : 'the data kept after a rejoin to the last WAL',
      ),
  }),
  /** Main switches over before its machine shuts down in order (docs/safety.md#shutdown). `proxpanel-setup` turns it on. */
  hand_over_on_shutdown: setting(z.boolean(), {
    default: false,
    event: (isOn) => say(isOn ? 'the hand-over at a shutdown to on' : 'the hand-over at a shutdown to off'),
  }),
  /** A failover skips invoice numbers, because the lost main may have issued the next ones (docs/failover.md#invoice-numbers). */
  skip_invoice_numbers: setting(z.boolean(), {
    default: true,
    event: (isOn) => say(isOn ? 'skipping invoice numbers to on' : 'skipping invoice numbers to off'),
  }),
  /**
   * TLS between the servers (docs/security.md#tls). An admin asks for `on` or `off`. Main first sets `starting` or
   * `ending`, and the last value only when every member has followed. A new cluster does not take the default: its set-up
   * chooses `on` wherever it can (`first-tls.ts`).
   */
  tls: setting(z.enum(['off', 'starting', 'on', 'ending']), {
    default: 'off',
    event: (value) =>
      value === 'on' || value === 'starting'
        ? say('TLS between the servers to on')
        : say('TLS between the servers to off'),
  }),
  /** A secondary passes the panel's writes to main, and writes wait during a switchover. Needs an encrypted link. */
  forward_writes: setting(z.boolean(), {
    default: false,
    event: (isOn) => say(isOn ? 'write forwarding to on' : 'write forwarding to off'),
  }),
  /** The lines of the set-up list that an admin does without. Plain texts, because a newer member may know more lines. */
  setup_declined: setting(z.array(z.string().max(30)).max(30), {
    default: [],
    event: (lines) =>
      lines.length === 0
        ? say('the declined lines of the set-up list to none')
        : say('the declined lines of the set-up list to {lines}', { lines }),
  }),
  /**
   * A secondary does not take over by itself if it lacks more of main's WAL than this. The same is true if any WAL has been
   * missing for longer than `max_failover_lag_seconds` (docs/safety.md#fresh). null means the default. The limit is never
   * under four WAL segments.
   */
  max_failover_lag_bytes: setting(maxFailoverLagBytes, {
    default: DEFAULT_FAILOVER_LAG_BYTES,
    isRequired: true,
    event: (limit) =>
      limit === 'no_limit'
        ? say('the maximum data loss to unlimited')
        : say('the maximum data loss to {value_bytes}', { value_bytes: limit }),
    field: { group: 'limits', label: say('Maximum data loss'), unit: 'bytes', without: 'no_limit' },
    help: (limit, { main, otherCapitalized: other, mebibytes }) =>
      limit === 'no_limit'
        ? say('{other} takes over by itself, however much of {main}’s writes it lacks.', { other, main })
        : say(
            '{other} takes over by itself only if it lacks at most {limit} MiB of what {main} wrote. If it lacks more, you decide.',
            { other, main, limit: mebibytes(limit) },
          ),
  }),
  max_failover_lag_seconds: setting(maxFailoverLagSeconds, {
    default: DEFAULT_FAILOVER_LAG_SECONDS,
    event: (limit) =>
      limit === 'no_limit'
        ? say('the maximum lag to unlimited')
        : say('the maximum lag to {value_ms}', { value_ms: limit * 1_000 }),
    field: { group: 'limits', label: say('Maximum lag'), unit: 'seconds', without: 'no_limit' },
    help: (limit, { otherCapitalized: other, duration }) =>
      limit === 'no_limit'
        ? say('{other} takes over by itself, whatever its lag.', { other })
        : say('{other} takes over by itself only if its lag is at most {limit}.', {
            other,
            limit: duration(limit * 1_000),
          }),
  }),
  /**
   * null: after a restart, main promotes itself again only if a peer or an admin confirms that it is still main
   * (docs/safety.md#only-main).
   */
  self_promote_after_ms: setting(interval.nullable(), {
    default: null,
    isRequired: true,
    event: (ms) =>
      ms === null
        ? say('self-promotion after a restart to off')
        : say('self-promotion after a restart to a delay of {value_ms}', { value_ms: ms }),
    field: { group: 'failover', label: say('Self-promotion after restart'), unit: 'ms', without: null },
  }),
};

export type SettingName = keyof typeof settingsTable;
export type SettingSchemas = { [Name in SettingName]: (typeof settingsTable)[Name]['schema'] };

export const settingNames = Object.keys(settingsTable) as readonly SettingName[];

/** Returns a row for code that treats all settings alike. Pass its functions only values of that setting. */
export function settingOf(name: SettingName): Row<z.ZodType> {
  return settingsTable[name] as Row<z.ZodType>;
}
