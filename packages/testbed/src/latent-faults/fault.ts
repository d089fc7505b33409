import type { EtcdServer } from '../etcd-server.ts';
import type { TestServer } from '../server.ts';

export interface Pair {
  main: TestServer;
  secondary: TestServer;
}

interface FaultDescription {
  id: string;
  /** What the operator did. It happens on the secondary, unless the text says otherwise. */
  title: string;
  /** Matches the code or text of a finding that names this fault. null: a control, which must stay protected and take over. */
  namedBy: RegExp | null;
  /** The fault takes the secondary's page away, so only main can name it. */
  stopsPage?: true;
  /**
   * Only this outcome passes. Default: either.
   *
   * - `naming`: a takeover would do harm that one write does not show.
   * - `takeover`: the takeover copes with the fault, so the row need not wait for a warning.
   */
  requires?: 'naming' | 'takeover';
}

/** A mistake that may go unnoticed until main is lost. `inject` gets a protected pair, which is thrown away afterwards. */
export type LatentFault = FaultDescription &
  (
    | { arbiter?: never; inject: (pair: Pair) => Promise<unknown> }
    | {
        arbiter: true;
        inject: (pair: Pair, etcd: EtcdServer) => Promise<unknown>;
      }
  );
