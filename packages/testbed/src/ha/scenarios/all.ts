import type { Scenario } from '../scenario.ts';
import * as autoRejoin from './auto-rejoin.ts';
import * as cutOff from './cut-off-main.ts';
import { firstMessage } from './first-message.ts';
import { isolationOfPackage, unseenDeathOfPackage } from './isolation-package.ts';
import { joinByClick, joinOverFarLink, joinOverSlowLink } from './join.ts';
import { killRounds } from './kill-rounds.ts';
import * as lost from './lost-main.ts';
import * as stays from './main-stays.ts';
import { partitionAlone } from './partition-alone.ts';
import * as power from './power-cut.ts';
import { restartsOfPackage } from './restarts-package.ts';
import * as returnedMain from './returned-main.ts';
import * as returnedSecondary from './returned-secondary.ts';
import { switchoverOfPackage } from './switchover-package.ts';
import * as switchover from './switchover.ts';

/** All scenarios, in the order of the printed table. */
export const scenarios: readonly Scenario[] = [
  switchover.switchoverByStop,
  switchover.switchoverByDemotion,
  switchover.switchoverByTls,
  switchover.switchoverUnderLoad,
  switchover.switchoverWithLibpq,
  switchover.coldSwitchover,
  switchover.coldSwitchoverAlone,
  switchoverOfPackage,
  restartsOfPackage,
  joinByClick,
  joinOverSlowLink,
  joinOverFarLink,
  lost.hostKilled10s,
  lost.hostKilled3s,
  lost.hostKilledUnderLoad,
  lost.diskFull,
  lost.databaseKilled3s,
  lost.databaseKilled1s,
  lost.databaseKilledControl,
  cutOff.linkCut,
  cutOff.linkCutSync,
  cutOff.panelFrozen,
  cutOff.panelEnded,
  autoRejoin.linkCutSync,
  autoRejoin.linkCutAsync,
  autoRejoin.hostKilledSync,
  autoRejoin.hostKilledAsync,
  power.powerCutIdle,
  power.powerCutBusy,
  returnedMain.powerCutUnderCopy,
  returnedMain.killedUnderCopy,
  returnedSecondary.secondaryOffForLong,
  returnedSecondary.secondaryOffForLongAlone,
  returnedSecondary.rackOff,
  returnedSecondary.rackOffAlone,
  stays.arbiterKilled,
  stays.secondaryKilledSync,
  stays.linkFlaps,
  stays.linkFlapsAlone,
  lost.hostKilledAlone,
  firstMessage,
  partitionAlone,
  isolationOfPackage,
  unseenDeathOfPackage,
  killRounds,
];
