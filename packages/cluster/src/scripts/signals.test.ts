/** Tests how the scripts end when a signal comes at the worst moment. The tests run the scripts' own functions in bash. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';

/** Runs a step that has changed the data. Reports and the way back only print what they are asked to do. */
function runStep(step: string): { status: number | null; lines: string[] } {
  const script = `set -Eeuo pipefail
    source "$0/report.sh"
    source "$0/main.sh"
    SCRIPT_NAME=test PHASE=rewind CHANGED=yes LOCKED=no FAILURE='' FAILED_LINE='' LAST_LINES=''
    report_lines() { echo "$1:$2"; }
    send_reports() { cat; }
    put_back() { echo 'put back'; }
    install_traps
    ${step}`;
  // With one processor and the policy "batch", a child ends before the parent that it has woken can run.
  const command = 'exec taskset -c "$(cut -d " " -f 39 /proc/self/stat)" chrt --batch 0 bash -c "$0" "$1"';
  const { status, stdout } = spawnSync('sh', ['-c', command, script, join(import.meta.dirname, 'sh')], {
    encoding: 'utf8',
    timeout: 20_000,
    killSignal: 'SIGKILL',
  });
  return { status, lines: stdout.trim().split('\n').sort() };
}

const UNTIL_THE_END = 'while kill -0 $$; do sleep 0.05; done';

test('a signal just as a report ends: the script does not wait for its other children', () => {
  const result = runStep(`
    exec {messages}> >(cat)
    { ${UNTIL_THE_END}; } &>/dev/null &
    clone=$!
    { until [[ $(</proc/$$/stat) == *') S '* ]]; do sleep 0.01; done; kill -TERM $$; } &
    REPORT_PID=$!
    wait "$clone"`);
  expect(result).toEqual({ status: 143, lines: ['put back', 'rewind:failed', 'rolled_back:completed'] });
});

test('a signal just as the clone starts: the clone has ended before the old data are put back', () => {
  const result = runStep(`
    { ${UNTIL_THE_END}; } &>/dev/null &
    clone=$!
    put_back() { while kill -0 "$clone" 2>/dev/null; do sleep 0.01; done; echo 'put back'; }
    kill -TERM $$`);
  expect(result).toEqual({ status: 143, lines: ['put back', 'rewind:failed', 'rolled_back:completed'] });
});

test('a signal before docker has created the container of the clone: docker ends before the old data are put back', () => {
  // A real docker cannot be held at this moment. This program stands for one that has not asked for the container yet.
  const result = runStep(`
    source "$0/control-docker.sh"
    NODE_NAME=n NETWORK=n CONTAINER=c IMAGE=i OWNER_UID=1 OWNER_GID=1 MAIN_AUTHORITIES='' DISK_TOOL='' DATA_DIR=d
    export SCRIPT_PID=$$ WORK PATH=$WORK:$PATH
    echo '#!/bin/sh
      [ "$1" = run ] || exit 0
      echo $$ >"$WORK/docker.pid"
      kill -TERM $SCRIPT_PID
      while kill -0 $SCRIPT_PID; do sleep 0.05; done' >"$WORK/docker"
    chmod +x "$WORK/docker"
    touch "$PASSFILE"
    put_back() { while kill -0 "$(<"$WORK/docker.pid")" 2>/dev/null; do sleep 0.01; done; echo 'put back'; }
    control_clone /dev/null pg_basebackup`);
  expect(result).toEqual({ status: 143, lines: ['put back', 'rewind:failed', 'rolled_back:completed'] });
});

test('the disk is flushed while the clone runs, and no longer; the exit code is that of the clone', () => {
  const result = runStep(`
    source "$0/control-local.sh"
    OWNER_UID=$EUID OWNER_GID=$(id -g) OWNER_HOME=/ DATA_DIR=$WORK
    run_as_owner() { "$@" && echo "$1 $2" >>"$WORK/flushed"; }
    sync() { [[ $2 == "$DATA_DIR" ]]; }
    control_clone /dev/null sh -c 'until [ -s "$0" ]; do sleep 0.02; done; exit 7' "$WORK/flushed" || echo "code $?"
    wait
    head -n 1 "$WORK/flushed"`);
  expect(result).toEqual({ status: 0, lines: ['code 7', 'sync -f'] });
});
