import type { Scenario } from '../scenario.ts';
import * as cutOff from './cut-off-main.ts';
import { joinByClick, joinOverSlowLink } from './join.ts';
import * as lost from './lost-main.ts';
import * as power from './power-cut.ts';
import * as switchover from './switchover.ts';

/** All scenarios, in the order of the printed table. Each is in docs/measured.md, or a test runs it. */
export const scenarios: readonly Scenario[] = [
  switchover.switchoverUnderLoad,
  switchover.coldSwitchover,
  switchover.coldSwitchoverAlone,
  joinByClick,
  joinOverSlowLink,
  lost.hostKilledWithArbiter,
  lost.hostKilledAlone,
  lost.databaseKilled,
  cutOff.linkCut,
  cutOff.linkCutSync,
  cutOff.panelFrozen,
  power.powerCutIdle,
  power.powerCutBusy,
];
