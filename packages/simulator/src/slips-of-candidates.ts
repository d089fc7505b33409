/** Slips in the reasons against a promotion, and in what an admin can do where no server takes writes (see slips.ts). */
import { cluster, failover, type Slip } from './slip.ts';

export const SLIPS_OF_CANDIDATES: Readonly<Record<string, Slip>> = {
  switched_off: {
    what: 'safety.md#becoming-main: a server takes over although automatic failover is switched off',
    plot: null,
    edits: [failover('blocks-of-self.ts', 'when(!policy.autoFailover,', 'when(!policy,')],
  },
  hold: {
    what: 'safety.md#becoming-main: a server takes over during a hold',
    plot: null,
    edits: [failover('blocks-of-self.ts', 'hold !== null && hold.wallUntilMs > wallMs', 'hold !== null && wallMs < 0')],
  },
  flapping: {
    what: 'safety.md#becoming-main: a second failover does not wait for an admin',
    plot: null,
    edits: [failover('blocks-of-self.ts', 'FLAP_WINDOW_MS = 3_600_000', 'FLAP_WINDOW_MS = 0')],
  },
  other_version: {
    what: 'safety.md#becoming-main: a server takes over from a main of an incompatible version',
    plot: 'otherVersion',
    edits: [
      failover('blocks-of-main.ts', 'areCompatible(version, view.self.version)', 'areCompatible(version, version)'),
    ],
  },
  waits_for_arbiter: {
    what: 'safety.md#durability: a promotion does not end while the arbiter is away',
    plot: null,
    edits: [
      cluster(
        'replication/first-standbys.ts',
        'if (await couldRecordAsync(context)) return [];',
        'if (await couldRecordAsync(context)) return []; throw new Fault("ARBITER_AWAY", "It is away.");',
      ),
    ],
  },
};
