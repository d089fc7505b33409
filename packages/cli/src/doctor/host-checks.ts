/** Evaluates what `lookAtHost` has found. */
import type { HostCommands } from '@proxpanel/contracts/messages/host-commands';
import { fault, ok, warning, type Finding } from './finding.ts';
import { evaluateDisk } from './database-checks.ts';
import type { ContainerFacts, HostFacts, UnitFacts } from './inspect-host.ts';

/** Before a planned restart, the panel extends main's lease to 120 s. It needs some seconds more to end. */
const PANEL_STOP_SECONDS = 130;
/** A fast stop of a large PostgreSQL writes a long checkpoint first. */
const POSTGRES_STOP_SECONDS = 300;

export function evaluateHost(facts: HostFacts, { in_panel: inPanel }: HostCommands): Finding[] {
  const { stateDisk, openFiles, clockIsSet, units, container } = facts;
  return [
    evaluateDisk('node.json', stateDisk),
    openFiles.length === 0
      ? ok('permissions', 'No other user can read the secrets of the panel.')
      : fault(
          'permissions',
          `Every user can read ${openFiles.join(', ')}.`,
          `${inPanel}chmod o= ${openFiles.join(' ')}`,
        ),
    ...(clockIsSet === false
      ? [warning('clock', 'No time server sets the clock of this machine.', 'timedatectl set-ntp true')]
      : []),
    evaluateControl(facts),
    ...units.flatMap(evaluateUnit),
    ...(container === null ? [] : evaluateContainer(container)),
  ];
}

function evaluateControl({ control, runScripts }: HostFacts): Finding {
  if (control === null) {
    const fix = 'Set POSTGRES_CONTROL (docs/settings.md), and restart the panel.';
    return fault('control', 'The panel does not know how to stop and start PostgreSQL, so no join can run here.', fix);
  }
  if (runScripts || control === 'supervised') return ok('control', `The panel controls PostgreSQL by ${control}.`);
  const sentence = 'The panel may not stop and start PostgreSQL. So a switchover takes longer.';
  return warning('control', sentence, 'Set RUN_SCRIPTS=true, and restart the panel.');
}

function evaluateUnit({ name, startsAtBoot, runs, restarts, stopSeconds }: UnitFacts): Finding[] {
  const isPanel = name === 'proxpanel.service';
  const bad: Finding[] = [];
  if (!startsAtBoot) bad.push(fault('units', `${name} does not start at boot.`, `systemctl enable ${name}`));
  if (!runs) bad.push(fault('units', `${name} does not run.`, `systemctl start ${name}`));
  if (isPanel && !restarts) {
    bad.push(fault('units', `${name} does not start again after a crash.`, `Restart=always: systemctl edit ${name}`));
  }
  if (isPanel && stopSeconds !== null && stopSeconds < PANEL_STOP_SECONDS) {
    const sentence = `${name} is killed after ${String(stopSeconds)} s, before it can give its lease a longer time.`;
    bad.push(warning('units', sentence, `TimeoutStopSec=150: systemctl edit ${name}`));
  }
  return bad.length > 0 ? bad : [ok('units', `${name} runs, and starts at boot.`)];
}

function evaluateContainer({ name, hasInit, restarts, stopSeconds }: ContainerFacts): Finding[] {
  const bad: Finding[] = [];
  if (!hasInit) {
    const sentence = `In "${name}", PostgreSQL is the first process. So a health check that takes too long can crash it.`;
    bad.push(warning('container', sentence, 'init: true in compose.yaml, or docker run --init'));
  }
  if (!restarts) {
    const fix = `docker update --restart unless-stopped ${name}`;
    bad.push(fault('container', `"${name}" does not start at boot.`, fix));
  }
  if (stopSeconds < POSTGRES_STOP_SECONDS) {
    const sentence = `"${name}" is killed ${String(stopSeconds)} s after a stop. PostgreSQL may need longer.`;
    bad.push(warning('container', sentence, 'stop_grace_period: 5m in compose.yaml, or docker run --stop-timeout 300'));
  }
  return bad.length > 0 ? bad : [ok('container', `"${name}" starts at boot, and has time to stop.`)];
}
