import type { BandwidthRule } from '@proxpanel/contracts/panel/records';
import type { Service } from '@proxpanel/contracts/panel/services';

/** The open dialog of the services page, and the row that it is about. null: a new row. */
export type OpenDialog =
  | { kind: 'service'; service: Service | null }
  | { kind: 'remove_service'; service: Service }
  | { kind: 'rule'; service: Service; rule: BandwidthRule | null }
  | { kind: 'remove_rule'; rule: BandwidthRule };
