/** The ways in which main refuses one row of a list. */
import { Fault, sentenceOf, type ErrorCode } from '@proxpanel/contracts/fault';
import { SUSPECTED_DUPLICATE } from '@proxpanel/contracts/cluster/lost-rows';
import type { Reason } from '@proxpanel/contracts/primitives';

const REFUSALS: ReadonlySet<ErrorCode> = new Set([
  'CONFIRMATION_NEEDED',
  'DUPLICATE',
  'IN_USE',
  'NOT_AVAILABLE',
  'ROW_CHANGED',
]);

/** These faults are about one row. Any other one ends the call. */
export const isRefusal = (error: unknown): error is Fault => error instanceof Fault && REFUSALS.has(error.code);

/** Another open row of the list is in the way, so nobody is asked about this one yet. */
export class Waiting extends Fault {}

export function reasonOf(fault: Fault): Reason {
  return { code: fault.details.field === 'if_duplicate' ? SUSPECTED_DUPLICATE : fault.code, ...sentenceOf(fault) };
}
