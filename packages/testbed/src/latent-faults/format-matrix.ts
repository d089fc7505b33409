import { evaluateRow, namingFinding, type Observation, type Page } from './evaluate-row.ts';
import type { LatentFault } from './fault.ts';

export const MATRIX_HEADING =
  '| id | fault | arbiter | main | secondary | takeover | result |\n|---|---|---|---|---|---|---|';

/** Returns one line of the Markdown table. `observation` is null if the row could not be run. */
export function formatRow(fault: LatentFault, observation: Observation | null): string {
  const results = observation === null ? ['', '', '', 'FAIL: not run'] : resultCells(fault, observation);
  return `| ${[fault.id, fault.title, fault.arbiter ? 'yes' : 'no', ...results].join(' | ')} |`;
}

function resultCells(fault: LatentFault, observation: Observation): string[] {
  const failure = evaluateRow(fault, observation);
  return [
    pageCell(fault, observation.pages.main),
    pageCell(fault, observation.pages.secondary),
    observation.takeoverError === null ? 'yes' : 'no',
    failure === null ? 'pass' : `FAIL: ${failure}`,
  ];
}

/** The code that names the fault, or else the verdict's code in brackets. */
function pageCell(fault: LatentFault, page: Page | null): string {
  if (page === null) return 'no page';
  const finding = namingFinding(fault, page);
  return finding ? `\`${finding.code}\`` : `(${page.code})`;
}
