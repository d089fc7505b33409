/**
 * Test data: a node that has no differences from main in things that PostgreSQL does not replicate. `changes` replaces the
 * lines with the same names.
 */
import type { NodeParity, ParityLine } from '@proxpanel/contracts/health/parity';

const same: ParityLine[] = [
  { name: 'uploads', state: 'same', sentence: 'The same uploads.' },
  { name: 'environment', state: 'same', sentence: 'The environment agrees.' },
  { name: 'certificate', state: 'same', sentence: 'Neither serves TLS itself.' },
  { name: 'clock', state: 'same', sentence: 'The clocks agree.' },
  { name: 'panel_version', state: 'same', sentence: 'Panel 1.0.0 on both.' },
  { name: 'postgres_version', state: 'same', sentence: 'PostgreSQL 15.14 on both.' },
];

export function sameOnBoth(nodeId: number, changes: readonly ParityLine[] = []): NodeParity {
  const byName = new Map(changes.map((line) => [line.name, line]));
  return { node_id: nodeId, lines: same.map((line) => byName.get(line.name) ?? line) };
}
