/** The fault for a change that may have been saved, for example because the connection was lost during COMMIT. */
import { Fault } from '@proxpanel/contracts/fault';

export function outcomeUnknown(fault: Fault): Fault {
  const sentence = `The change may have been saved or not: look before you repeat it. ${fault.message}`;
  return new Fault('DATABASE_DOWN', sentence, { cause: fault, reasons: [{ code: 'outcome_unknown', sentence }] });
}
