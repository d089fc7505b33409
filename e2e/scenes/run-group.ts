/** Runs the scenes of one group, one after the other, on as few clusters as possible. */
import type { Browser } from 'playwright';
import { photograph, type Output } from './camera.ts';
import { openCluster, places, type SceneCluster } from './cluster.ts';
import { waitForFacts } from './facts.ts';
import { expectedCode, shownCode, type Group, type Scene, type Scenario } from './scene.ts';

export interface RunOptions extends Output {
  readonly browser: Browser;
  readonly isChosen: (scene: Scene) => boolean;
  readonly say: (line: string) => void;
  readonly signal: AbortSignal;
}

export interface Outcome {
  readonly code: string;
  /** null: the screenshots were taken. */
  readonly failure: string | null;
  readonly screenshots: number;
  readonly durationMs: number;
}

/** Adds the outcome of each scene to `outcomes`. Ends after the present scenario if `signal` aborts. */
export async function runGroup(group: Group, options: RunOptions, outcomes: Outcome[]): Promise<void> {
  let cluster: SceneCluster | null = null;
  try {
    for (const scenario of group.scenarios) {
      const scenes = upToLastChosen(scenario, options);
      if (scenes.length === 0) continue;
      if (options.signal.aborted) return;
      const told = await tell(scenes, options, async () => {
        if (cluster !== null) return cluster;
        options.say(`\n=== ${group.name}: starting the servers`);
        cluster = await openCluster(options.browser, group.cluster, options.signal);
        await group.setUp?.(cluster);
        return cluster;
      });
      outcomes.push(...told);
      const isGood = told.every(({ failure }) => failure === null) && (await end(scenario, cluster, options));
      if (isGood) continue;
      await closeCluster(cluster, options);
      cluster = null;
    }
  } finally {
    await closeCluster(cluster, options);
  }
}

/** Returns the scenes to make. An earlier scene is needed, even if nobody chose it, because a later one continues it. */
function upToLastChosen({ scenes }: Scenario, { isChosen }: RunOptions): readonly Scene[] {
  return scenes.slice(0, scenes.findLastIndex(isChosen) + 1);
}

/** Makes and photographs the scenes of a scenario. If a scene cannot be made, the rest of the scenario is not reached. */
async function tell(
  scenes: readonly Scene[],
  options: RunOptions,
  open: () => Promise<SceneCluster>,
): Promise<Outcome[]> {
  const outcomes: Outcome[] = [];
  let obstacle: string | null = null;
  for (const scene of scenes) {
    const startedMs = performance.now();
    const isChosen = options.isChosen(scene);
    const { code } = scene;
    let failure = obstacle;
    let screenshots = 0;
    try {
      if (obstacle === null) {
        obstacle = `“${code}” before it could not be made`;
        const cluster = await open();
        options.say(`\n${code}, on the page of ${places[scene.on]}`);
        await make(scene, cluster, options);
        obstacle = null;
        if (isChosen) screenshots = await show(scene, cluster, options);
      }
    } catch (error) {
      failure = error instanceof Error ? error.message : String(error);
      options.say(`  failed: ${failure}`);
    }
    const durationMs = performance.now() - startedMs;
    if (isChosen || failure !== null) outcomes.push({ code, failure, screenshots, durationMs });
  }
  return outcomes;
}

async function make({ make: act, facts }: Scene, cluster: SceneCluster, { say }: RunOptions): Promise<void> {
  await act?.(cluster);
  await waitForFacts(cluster, facts);
  for (const { what, is } of facts) say(`  ${what} = ${String(is)}`);
}

/** Waits for the expected verdict, then takes the screenshots. Call it only after the facts are proved. */
async function show(scene: Scene, cluster: SceneCluster, options: RunOptions): Promise<number> {
  if (scene.whileOpen !== undefined) return photograph(cluster, scene, options);
  const readVerdict = async () => {
    const { verdict } = await cluster.status(scene.on);
    return { code: shownCode(verdict, scene), level: verdict.level, sentence: verdict.sentence };
  };
  const { level, sentence } = await cluster.waitFor(readVerdict, {
    describe: `the verdict ${expectedCode(scene)}`,
    deadlineMs: 60_000,
    intervalMs: 200,
    until: ({ code }) => code === expectedCode(scene),
  });
  options.say(`  ${level}: ${sentence}`);
  return photograph(cluster, scene, options);
}

/** Returns whether the cluster can be used for the next scenario. */
async function end(scenario: Scenario, cluster: SceneCluster | null, { say }: RunOptions): Promise<boolean> {
  if (cluster === null || scenario.end === undefined) return false;
  try {
    await scenario.end(cluster);
    await cluster.waitUntilWell();
    return true;
  } catch (error) {
    say(`  The servers could not be made healthy again, so the next scene gets new ones: ${String(error)}`);
    return false;
  }
}

async function closeCluster(cluster: SceneCluster | null, { say }: RunOptions): Promise<void> {
  // A directory that could not be removed must not hide the outcome of the scenes.
  await cluster?.dispose().catch((error: unknown) => {
    say(`  ${String(error)}`);
  });
}
