/** One machine with its clocks. It can be suspended, or lose its power. Its processes can hang, or be killed. */
import type { WorldTime } from './world-time.ts';

/** A machine's clock is at most 0.1 % too fast or too slow (docs/safety.md#lease). */
export const MAX_DRIFT = 0.001;
/** 2026-01-01. */
const WORLD_BEGAN_AT_MS = Date.UTC(2026, 0, 1);
/** Time from the start of a machine until its programs start. */
const BOOT_MS = 5_000;

export interface Machine {
  readonly state: 'running' | 'suspended' | 'off';
  readonly bootId: string;
  /** Milliseconds since boot, by this machine's own clock. */
  bootMs(): number;
  wallMs(): number;
  /**
   * Runs `run` on this machine after `delayMs` of its own clock. A suspended machine runs it when it wakes up. If the machine was
   * restarted since the call, `run` never runs.
   */
  after(delayMs: number, run: () => void): () => void;
  suspend(): void;
  wake(): void;
  cutPower(): void;
  boot(): void;
  /** Sets the wall clock, as an admin or NTP does. */
  moveWallClock(byMs: number): void;
}

export function bootIdOf(boot: number, machineId: number): string {
  return `boot ${String(boot)} of machine ${String(machineId)}`;
}

/** @param drift from -1 (its clock is as slow as a clock may be) to 1. */
export function createMachine(time: WorldTime, { id, drift }: { id: number; drift: number }): Machine {
  const rate = 1 + drift * MAX_DRIFT;
  const delayed: (() => void)[] = [];
  let boot = 1;
  let bootAtMs = time.nowMs;
  let bootBaseMs = 100_000 * id;
  let wallOffsetMs = WORLD_BEGAN_AT_MS;
  const machine: { -readonly [Key in keyof Machine]: Machine[Key] } = {
    state: 'running',
    bootId: bootIdOf(boot, id),
    bootMs: () => Math.floor(bootBaseMs + (time.nowMs - bootAtMs) * rate),
    wallMs: () => Math.floor(time.nowMs + wallOffsetMs),
    after(delayMs, run) {
      const itsBoot = boot;
      let isCancelled = false;
      const runIfAwake = (): void => {
        if (isCancelled || boot !== itsBoot || machine.state === 'off') return;
        if (machine.state === 'suspended') delayed.push(runIfAwake);
        else run();
      };
      const cancel = time.after(delayMs / rate, runIfAwake);
      return () => {
        isCancelled = true;
        cancel();
      };
    },
    suspend() {
      if (machine.state === 'running') machine.state = 'suspended';
    },
    wake() {
      if (machine.state !== 'suspended') return;
      machine.state = 'running';
      for (const run of delayed.splice(0)) time.after(0, run);
    },
    cutPower() {
      machine.state = 'off';
      delayed.length = 0;
    },
    boot() {
      if (machine.state !== 'off') return;
      machine.state = 'running';
      boot += 1;
      machine.bootId = bootIdOf(boot, id);
      [bootAtMs, bootBaseMs] = [time.nowMs, BOOT_MS];
    },
    moveWallClock(byMs) {
      wallOffsetMs += byMs;
    },
  };
  return machine;
}
