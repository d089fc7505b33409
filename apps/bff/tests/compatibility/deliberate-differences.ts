/**
 * Differences from a release that are meant. CHANGELOG.md has those that admins can notice, and
 * also three that no schema shows: `GET /`, a refresh without a token, and the way back to the first release.
 */

interface Difference {
  /** The newest release that differs in this way. */
  readonly until: string;
  /** Fits lines of interface-differences.ts. */
  readonly pattern: RegExp;
  readonly reason: string;
}

export const deliberateDifferences: readonly Difference[] = [
  {
    until: '3729eb0f',
    pattern: /max_failover_lag_bytes: (null|string is not read)$/,
    reason: 'Released in both forms: null is the default limit now, and "no_limit" is none. Members get a number.',
  },
  {
    until: '3729eb0f',
    pattern: /=0 gives max_failover_lag_bytes: 0$/,
    reason: 'It gives 1, which is the same limit: later releases refuse 0 from a member.',
  },
  {
    until: '3729eb0f',
    pattern: /by default scriptDir/,
    reason: 'Root runs the scripts, so they must not be in /tmp. Replies name their path.',
  },
  {
    until: '3729eb0f',
    pattern: /\/api\/subscribers\S*: is only for seller$/,
    reason: 'This keeps out only viewers, and that release has none.',
  },
  {
    until: '3729eb0f',
    pattern: /balance_minor: the reader has a stricter m..imum$/,
    reason: 'A sum of payments could always exceed the limit for one payment. The description was wrong.',
  },
  {
    until: '3729eb0f',
    pattern: /^nodeFile\.((old_)?session_signing_keys?|member_keys):/,
    reason: 'Removed members know the shared key for sessions. A server makes its own keys when it opens the file.',
  },
  {
    until: '3729eb0f',
    pattern: /^nodeFile\.membership\.(role|handover\.last_(lsn|is_checkpoint)): is gone$/,
    reason: 'The panel has these facts from main_node_id and from PostgreSQL.',
  },
  {
    until: '3729eb0f',
    pattern: /^nodeFile\.membership\.handover\.(side|state|way): ("candidate"|"asked"|"discarded"|null) is not read$/,
    reason: "Main's part of a handover has its own schema now. Only a candidate wrote these values.",
  },
  {
    until: '3729eb0f',
    pattern: /old POST \/api\/cluster\/join /,
    reason: 'A join needs the same first number of the version, and that release has 1.',
  },
  {
    until: '3729eb0f',
    pattern: /journal\[\]\.type: "(checklist_changed|rehearsed|backup_done|node_renamed)"/,
    reason: 'These events go only to the database, never into a journal.',
  },
  {
    until: '4e597faa',
    pattern: /journal\[\]\.type: "hook_ran"/,
    reason: 'A journal has this event under a type that every release knows.',
  },
  {
    until: '0334a928',
    pattern: /journal\[\]\.type: "(damage_found|damage_dismissed|clone_requested)"/,
    reason: 'A journal has these events under a type that every release knows.',
  },
  {
    until: '4e597faa',
    pattern: /journal\[\]\.type: "nightly_backup"/,
    reason: 'This event goes only to the database.',
  },
  {
    until: '87156a36',
    pattern: /journal\[\]\.type: "(main_(went_on|no_longer)_alone|sales_(stopped|resumed)|secondary_backup)"/,
    reason: 'These events go only to the database, which has them under types that every release knows.',
  },
  {
    until: '87156a36',
    pattern: /headline\.act\.code: "sell_anyway"/,
    reason: 'This button acts on its own server, so the other members get `look_at_server` in its place.',
  },
  {
    until: '3729eb0f',
    pattern: /heartbeat body\.(was_main|comes_back):|discard body\.reason:/,
    reason: 'A secondary that follows sends neither flag, and a refused discard is repeated without its reason.',
  },
  {
    until: '0b98d8ba',
    pattern: /by default auto_rejoin: "off"$|AUTO_REJOIN=on gives/,
    reason: 'Released in both forms: "on" is the default of a new cluster now. An existing cluster keeps its value.',
  },
  {
    until: '4e597faa',
    pattern: /radius.* needs only \[--directory\]/,
    reason: 'It needs less now: --refresh, --on and --off find the directory themselves.',
  },
  {
    until: '4e597faa',
    pattern: /\/api\/subscribers\S* body\.username: the reader has a stricter pattern$/,
    reason: 'The pattern is wider: it also allows ":" and "+". The comparison only sees that it differs.',
  },
  {
    until: '4f359799',
    pattern: /[._](lsn|end_after_restart): the reader has a stricter pattern$/,
    reason: "An LSN could always have small letters. The release's zod left the flag `i` out of the recorded pattern.",
  },
  {
    until: '87156a36',
    pattern: /TLS=\w+ gives tls: "starting"$/,
    reason: 'The cluster still gets TLS, and now from its first moment.',
  },
];
