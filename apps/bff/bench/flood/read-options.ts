/** Reads the flags of `npm run bench:flood`. */
import { parseArgs } from 'node:util';
import type { Resources } from './make-main.ts';

interface FloodOptions {
  readonly seconds: number;
  /** Parts of the floods' names. Empty: all floods. */
  readonly only: readonly string[];
  readonly resources: readonly Resources[];
  readonly skipsProof: boolean;
}

export function readOptions(args: string[]): FloodOptions {
  const { values } = parseArgs({
    args,
    options: {
      seconds: { type: 'string', default: '10' },
      only: { type: 'string', multiple: true, default: [] },
      room: { type: 'string', multiple: true, default: ['plain', 'tight'] },
      'skip-proof': { type: 'boolean', default: false },
    },
  });
  return {
    seconds: Math.min(60, Math.max(2, Number(values.seconds))),
    only: values.only,
    resources: values.room.map((name) => (name === 'tight' ? 'tight' : 'plain')),
    skipsProof: values['skip-proof'],
  };
}
