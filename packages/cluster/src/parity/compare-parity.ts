/**
 * Measures what PostgreSQL does not replicate, and compares main with one other server (docs/joining.md#what-postgresql-does-not-replicate). Each line
 * of the result is about one thing, for example the uploads. It says: the same, different, or not known now.
 */
import { hash } from 'node:crypto';
import { certificateAge } from '@proxpanel/contracts/health/certificate-age';
import { MAX_COMPARED_HOOKS, type ParityFacts, type ParityLine } from '@proxpanel/contracts/health/parity';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { sayOtherTextOrder } from '@proxpanel/failover/health/collation';
import { sayMissingHooks } from '@proxpanel/failover/health/missing-hooks';
import type { Upload } from '@proxpanel/contracts/panel/uploads';
import { Fault } from '@proxpanel/contracts/fault';
import type { ParityContext } from './context.ts';
import { hasHttps } from '../state/own-https.ts';
import { fingerprintOf } from '../state/shared-values.ts';
import { findSwitchoverObstacle } from './switchover-obstacle.ts';
import { watchTextOrder } from './watch-text-order.ts';

/** Measures this server's own facts, and keeps them in `memory.parity`. Its replies to probes contain these facts. */
export async function measureParity(context: ParityContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  // This matters without a cluster, too: after a new version of Debian, a single server may sort text in another way.
  const textOrder = await watchTextOrder(context);
  if (membership === null) {
    context.memory.parity = null;
    return;
  }
  const { secret } = membership;
  const { certificatePath } = context.own;
  const certificate =
    certificatePath === null ? context.memory.https : await context.host.certificateLife(certificatePath);
  const backupSchedule = await context.host.backupSchedule();
  context.memory.parity = {
    uploads: await hashOfUploads(context),
    keyed_by: fingerprintOf(secret).slice(0, 12),
    environment: context.own.environmentProofs((text) => context.seal.prove(secret, text)),
    certificate_ends_at: certificate?.endsAt ?? null,
    certificate_life_ms: certificate?.lifeMs,
    is_self_signed: certificate?.isSelfSigned,
    postgres_version: context.database.view().versionText,
    text_order: textOrder,
    has_backup_schedule: backupSchedule !== 'none',
    has_local_backups: backupSchedule === 'local',
    has_https: hasHttps(context),
    hooks: context.memory.hookNames?.slice(0, MAX_COMPARED_HOOKS),
    switchover_obstacle: membership.settings.hand_over_on_shutdown ? await findSwitchoverObstacle(context) : undefined,
  };
}

async function hashOfUploads(context: ParityContext): Promise<string | null> {
  try {
    return hashOf(await context.uploads.listWhole());
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return null;
  }
}

function hashOf(uploads: readonly Upload[]): string {
  const lines = uploads.map(
    ({ kind, media_type: type, size_bytes: size, sha256, uploaded_at: at }) =>
      `${kind} ${type} ${size} ${sha256} ${at}`,
  );
  return hash('sha256', lines.sort().join('\n'));
}

export interface ParitySide {
  readonly name: string;
  /** null means "not known now", here and in the fields below. */
  readonly version: string | null;
  readonly facts: ParityFacts | null;
  /** The clock of the server `name` minus the clock of the server that makes the comparison, in ms. */
  readonly clockAheadMs: number | null;
}

/**
 * A smaller difference between two clocks does not disturb the calls between servers, and a probe cannot measure it
 * reliably.
 */
const CLOCK_WARN_MS = 2_000;

type Line = (state: ParityLine['state'], found: Sentence) => ParityLine;

export function compareParity(main: ParitySide, other: ParitySide, nowMs: number): ParityLine[] {
  const line =
    (name: ParityLine['name']): Line =>
    (state, found) => ({ name, state, ...found });
  return [
    compareUploads(main, other, line('uploads')),
    compareEnvironment(main, other, line('environment')),
    evaluateCertificates(main, other, nowMs, line('certificate')),
    compareClocks(main, other, line('clock')),
    comparePanels(main, other, line('panel_version')),
    comparePostgres(main, other, line('postgres_version')),
    ...compareBackups(main, other, line('backups')),
    ...compareHooks(main, other, line('hooks')),
  ];
}

function compareUploads(main: ParitySide, other: ParitySide, line: Line): ParityLine {
  const missing = [main, other].find((side) => side.facts === null || side.facts.uploads === null);
  if (missing?.facts != null) return line('unknown', say('"{name}" cannot read its uploads.', { name: missing.name }));
  if (missing !== undefined) return line('unknown', say('The uploads are not known now.'));
  return main.facts?.uploads === other.facts?.uploads
    ? line('same', say('The same uploads.'))
    : line('differs', say('The uploads differ; they are fetched from main.'));
}

function compareEnvironment(main: ParitySide, other: ParitySide, line: Line): ParityLine {
  if (main.facts === null || other.facts === null) return line('unknown', say('The environment is not known now.'));
  if (main.facts.keyed_by !== other.facts.keyed_by) {
    return line('unknown', say('Not comparable until both have the same cluster secret.'));
  }
  const { environment: ofMain } = main.facts;
  const { environment: ofOther } = other.facts;
  // If only one of the two servers reports a variable, the panels have different versions. Do not compare this variable.
  const differing = Object.keys(ofMain)
    .filter((name) => ofOther[name] !== undefined && ofMain[name] !== ofOther[name])
    .map((name, index, { length }) => {
      const isLast = index === length - 1;
      if (ofMain[name] !== '' && ofOther[name] !== '')
        return say(isLast ? '{name} differs.' : '{name} differs;', { name });
      const values = { name, server: ofMain[name] === '' ? other.name : main.name };
      return say(isLast ? '{name} is set on "{server}" alone.' : '{name} is set on "{server}" alone;', values);
    });
  return differing.length === 0 ? line('same', say('The environment agrees.')) : line('differs', inTurn(...differing));
}

function evaluateCertificates(main: ParitySide, other: ParitySide, nowMs: number, line: Line): ParityLine {
  if (main.facts === null || other.facts === null) return line('unknown', say('The certificates are not known now.'));
  const sentences: Sentence[] = [];
  let state: ParityLine['state'] = 'same';
  for (const { name, facts } of [main, other]) {
    if (facts === null) continue;
    if (facts.certificate_ends_at === null) {
      if (facts.environment['TLS_CERT_PATH'] !== 'set') continue;
      if (state === 'same') state = 'unknown';
      sentences.push(say('"{name}": its certificate cannot be read.', { name }));
      continue;
    }
    const life = { endsAt: facts.certificate_ends_at, lifeMs: facts.certificate_life_ms };
    const { daysLeft, isDue } = certificateAge(life, nowMs);
    if (isDue) state = 'differs';
    sentences.push(
      daysLeft < 0
        ? say('"{name}": its certificate has ended.', { name })
        : say('"{name}": {days_left} days left.', { name, days_left: daysLeft }),
    );
  }
  return line(state, sentences.length === 0 ? say('Neither serves TLS itself.') : inTurn(...sentences));
}

function compareClocks(main: ParitySide, other: ParitySide, line: Line): ParityLine {
  if (main.clockAheadMs === null || other.clockAheadMs === null) {
    return line('unknown', say('The clocks are not known now.'));
  }
  const aheadMs = other.clockAheadMs - main.clockAheadMs;
  if (Math.abs(aheadMs) < CLOCK_WARN_MS) return line('same', say('The clocks agree.'));
  const values = { name: other.name, duration_ms: Math.abs(aheadMs) };
  const difference = say(
    aheadMs > 0
      ? 'The clock of "{name}" is {duration_ms} ahead of main\'s.'
      : 'The clock of "{name}" is {duration_ms} behind main\'s.',
    values,
  );
  return line('differs', difference);
}

function comparePanels(main: ParitySide, other: ParitySide, line: Line): ParityLine {
  const { version } = main;
  if (version === null || other.version === null) return line('unknown', say('Panel: not known now.'));
  if (version === other.version) return line('same', say('Panel {version} on both.', { version }));
  const values = { version, main: main.name, others_version: other.version, other: other.name };
  return line('differs', say('Panel {version} on "{main}", {others_version} on "{other}".', values));
}

function comparePostgres(main: ParitySide, other: ParitySide, line: Line): ParityLine {
  const version = main.facts?.postgres_version ?? null;
  const othersVersion = other.facts?.postgres_version ?? null;
  if (version === null || othersVersion === null) return line('unknown', say('PostgreSQL: not known now.'));
  const orderOf = ({ name, facts }: ParitySide) => ({ name, order: facts?.text_order ?? null });
  const otherOrder = sayOtherTextOrder(orderOf(main), orderOf(other));
  const isSame = version === othersVersion;
  const values = { version, main: main.name, others_version: othersVersion, other: other.name };
  const versions = isSame
    ? say('PostgreSQL {version} on both.', { version })
    : say('PostgreSQL {version} on "{main}", {others_version} on "{other}".', values);
  return line(isSame && otherOrder === null ? 'same' : 'differs', inTurn(versions, otherOrder));
}

/** No line, as for hooks, if neither has any, or if one does not say it. The set-up list has the remedies. */
function compareBackups(main: ParitySide, other: ParitySide, line: Line): ParityLine[] {
  const sides = [main, other];
  if (!sides.some(({ facts }) => facts?.has_backup_schedule === true)) return [];
  if (sides.every(({ facts }) => facts?.has_backup_schedule === true))
    return [line('same', say('Backups are scheduled on both.'))];
  return sides
    .filter(({ facts }) => facts?.has_backup_schedule === false)
    .map(({ name }) => line('differs', say('No backups are scheduled on "{name}".', { name })));
}

function compareHooks(main: ParitySide, other: ParitySide, line: Line): ParityLine[] {
  const sides = [main, other].map(({ name, facts }) => ({ name, hooks: facts?.hooks }));
  const missing = sayMissingHooks(sides);
  if (missing !== null) return [line('differs', missing)];
  return sides.every(({ hooks = [] }) => hooks.length > 0) ? [line('same', say('Both have the same hooks.'))] : [];
}
