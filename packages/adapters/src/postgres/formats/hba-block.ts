/** Puts our marked block of lines into the bytes of a pg_hba.conf (docs/joining.md#pg_hbaconf). A pure function. */
import { isIP } from 'node:net';
import { Fault } from '@proxpanel/contracts/fault';
import { HBA_WORDS } from '@proxpanel/contracts/primitives';

const BEGIN = '# BEGIN proxpanel: written by the cluster, changes inside are replaced';
const END = '# END proxpanel';
const BEGIN_PREFIX = '# BEGIN proxpanel';

const LINE =
  /^(?:host|hostssl|hostnossl) (?:(?:replication|postgres) \+?[a-z_][a-z0-9_]{0,62}|"(?:[^"\n\r]|""){1,126}" proxpanel_radius) (?<address>[0-9A-Za-z.:_-]+)(?:\/(?<bits>[0-9]{1,3}))? (?:scram-sha-256|reject)$/;

/**
 * Returns the file with exactly these lines in our block. Without lines there is no block. All bytes outside the block stay
 * the same.
 *
 * The block is at the *beginning* of the file, because PostgreSQL uses the first line that matches. If the block were at the
 * end, an earlier `reject` line or another method could lock the replica out. The block admits nobody else, because each of
 * its lines names one role and one address.
 *
 * @throws Fault INVALID_REQUEST for a line of another form; HOST_FAULT when a block has a first line and no last line.
 */
export function withHbaBlock(file: Buffer, lines: readonly string[]): Buffer {
  for (const line of lines) assertHbaLine(line);
  const rest = withoutBlock(file);
  return lines.length === 0 ? rest : Buffer.concat([Buffer.from(`${[BEGIN, ...lines, END].join('\n')}\n`), rest]);
}

/** Accepts only the forms of our own lines, so that no other text from outside gets into pg_hba.conf. */
function assertHbaLine(line: string): void {
  const groups = LINE.exec(line)?.groups;
  const address = groups?.['address'] ?? '';
  const family = isIP(address);
  const bits = groups?.['bits'];
  // Without a mask this must be a host name. With a mask it must be an IP address, and the mask must not be longer than the
  // address.
  const isRight =
    groups !== undefined &&
    (bits === undefined
      ? family === 0 && /^[A-Za-z0-9]/.test(address) && !HBA_WORDS.test(address)
      : family !== 0 && Number(bits) <= (family === 4 ? 32 : 128));
  if (!isRight)
    throw new Fault('INVALID_REQUEST', `This is no line for pg_hba.conf: ${JSON.stringify(line.slice(0, 200))}.`);
}

function withoutBlock(file: Buffer): Buffer {
  // latin1 turns every byte into one character and back. So comments in any encoding stay unchanged.
  const kept: string[] = [];
  let inside = false;
  for (const line of file.toString('latin1').split(/(?<=\n)/)) {
    if (line.startsWith(BEGIN_PREFIX)) inside = true;
    else if (inside && line.trimEnd() === END) inside = false;
    else if (!inside) kept.push(line);
  }
  if (inside) {
    throw new Fault('HOST_FAULT', `pg_hba.conf holds a line "${BEGIN_PREFIX}" without its "${END}": fix it by hand.`);
  }
  return Buffer.from(kept.join(''), 'latin1');
}
