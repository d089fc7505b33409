import { t } from '@lingui/core/macro';
import { rejoinPhases, scriptPhases } from '@proxpanel/contracts/cluster/script-phases';
import type { JoinProgress } from '@proxpanel/contracts/health/status';
import { measuredText, wordText } from '../../../ui/format.ts';
import type { Step } from '../../../ui/phase-list.tsx';
import { saidText } from '../said.tsx';

const names = (): Readonly<Record<string, string>> => ({
  preflight: t`Check tools, versions, disk and the replication login`,
  credential: t`Fetch the one-time password`,
  source: t`Ask main for a checkpoint`,
  stop: t`Stop PostgreSQL`,
  move_aside: t`Put the old data aside`,
  copy: t`Copy the old data`,
  rewind: t`Rewind the copy to main’s history`,
  base_backup: t`Clone the main database`,
  configure: t`Write the replica’s settings`,
  start: t`Start PostgreSQL`,
  streaming: t`Follow the main server`,
  done: t`Finished`,
});

/**
 * Says whether the script repairs an old main. If not, it joins a new server. The progress data has the same form in both
 * cases.
 */
export function isRejoin(join: JoinProgress): boolean {
  return join.script_path.endsWith('rejoin.sh');
}

/** Returns only the reports of the script's last run. Each run begins with `preflight`. */
function latestRun(join: JoinProgress): JoinProgress['phases'] {
  const start = join.phases.findLastIndex((phase) => phase.phase === 'preflight' && phase.state === 'running');
  return start === -1 ? join.phases : join.phases.slice(start);
}

/** Steps that a repair may skip. The script decides this while it runs: if a rewind fails, it makes a new clone. */
const chosenUnderway: ReadonlySet<string> = new Set(['copy', 'rewind', 'base_backup']);

/** Returns the script's steps in order, each with the script's last report about it, and how long it took. */
export function scriptSteps(join: JoinProgress): Step[] {
  const run = latestRun(join);
  const planned = isRejoin(join)
    ? rejoinPhases.filter((name) => run.some(({ phase }) => phase === name) || !chosenUnderway.has(name))
    : scriptPhases;
  return planned.map((name) => {
    const index = run.findLastIndex(({ phase }) => phase === name);
    const phase = run[index];
    // The server keeps only the last report of each step. So a step began when the one before it ended.
    const before = run[index - 1];
    const took =
      phase?.state === 'completed' && before !== undefined ? Date.parse(phase.at) - Date.parse(before.at) : null;
    return {
      key: name,
      name: stepName(name),
      state: phase?.state ?? 'pending',
      // The page shows the whole failure beside the steps.
      detail: phase === undefined || phase.state === 'failed' ? null : saidText({ sentence: phase.detail }),
      took: took === null ? null : measuredText(took),
    };
  });
}

function stepName(phase: string): string {
  return names()[phase] ?? wordText(phase);
}

/** A run that has ended without success, in words. */
export interface FailedRun {
  /** The step that failed. null: an admin has undone the run. */
  readonly step: string | null;
  readonly sentence: string;
  /** The last lines of the program that failed. */
  readonly lines: readonly string[];
  /** What happened to the old data. */
  readonly outcome: string;
  readonly isDataBack: boolean;
}

/** Returns why the script's last run failed. null: it has not failed, or it is still putting the old data back. */
export function failedRun(join: JoinProgress): FailedRun | null {
  const run = latestRun(join);
  const back = run.find(({ phase }) => phase === 'rolled_back');
  const ended = back ?? run.find(({ phase }) => phase === 'failed');
  if (ended === undefined) return null;
  const failed = run.find(({ phase, state }) => state === 'failed' && phase !== 'failed');
  const [sentence = '', ...lines] = (failed ?? ended).detail.split('\n');
  return {
    step: failed === undefined ? null : stepName(failed.phase),
    sentence: saidText({ sentence: `${sentence.charAt(0).toUpperCase()}${sentence.slice(1)}` }),
    lines,
    // The last report repeats the sentence of the failed step, so leave this sentence out.
    outcome:
      back === undefined ? saidText({ sentence: ended.detail.replace(sentence, '').trim() }) : t`The old data is back.`,
    isDataBack: back !== undefined,
  };
}
