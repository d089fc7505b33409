import type { FoundRejects, RejectSearch } from '@proxpanel/contracts/radius/rejects';
import type { RadiusReport } from '@proxpanel/contracts/radius/status';
import type { WallMs } from './clocks.ts';

export interface RadiusPort {
  /** Probes this server's FreeRADIUS, and lists its spool. What cannot be measured is reported as unknown. */
  measure(signal: AbortSignal): Promise<RadiusReport>;
  /** Closes the sessions whose interim updates are overdue, if one was due between these times. Faults: DATABASE_DOWN. */
  closeSilentSessions(completeUntilMs: WallMs, healthySinceMs: WallMs): Promise<void>;
}

/** Searches this server's reject log. It never rejects: the state says what has failed. */
export type SearchRejectLog = (search: RejectSearch, signal: AbortSignal) => Promise<FoundRejects>;
