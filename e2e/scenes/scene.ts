/** What a scene of the gallery is. The scenes themselves are in `groups/`. */
import type { Verdict } from '@proxpanel/contracts/health/verdict';
import type { Locator, Page } from 'playwright';
import type { Place, SceneCluster, ClusterOptions } from './cluster.ts';
import type { Fact } from './facts.ts';

export type Act = (cluster: SceneCluster) => Promise<unknown>;

/** A dialog, or another page than the Overview. */
export interface View {
  /** The code of the verdict before the view is opened. */
  readonly verdict: string;
  /** The code afterwards, if `open` changes it. */
  readonly verdictAfter?: string;
  /** Goes there from the Overview, as an admin does. Returns when all is shown. */
  readonly open: (page: Page, cluster: SceneCluster) => Promise<unknown>;
  /** What the screenshot shows. Default: the window. */
  readonly part?: (page: Page) => Locator;
  /** The window's height. Default 800. */
  readonly heightPx?: number;
}

/** One state of the verdict (docs/verdict.md#codes) on real servers. */
export interface Scene {
  /** The code that the page must show as its headline. With `view`, only the name of the screenshot. */
  readonly code: string;
  readonly view?: View;
  /** The cause of this state does more harm, so the code may stand below the headline. */
  readonly isAlso?: true;
  /** The server whose page is photographed. */
  readonly on: Place;
  /** Makes the state by real means. Missing: the state of the cluster or of the scene before is already the right one. */
  readonly make?: Act;
  /** What must be true before the page is asked. PostgreSQL, Redis, etcd and the kernel say so, and never the panel. */
  readonly facts: readonly Fact[];
  /** Happens while the page is open. Only for `no_news`: the page itself finds that out, and no server says it. */
  readonly whileOpen?: Act;
}

export function expectedCode({ code, view }: Scene): string {
  return view?.verdict ?? code;
}

/** Returns the scene's code if the verdict shows it, and otherwise that of the headline. */
export function shownCode({ code, also }: Verdict, scene: Scene): string {
  return scene.isAlso === true && also.some((finding) => finding.code === scene.code) ? scene.code : code;
}

/** Scenes that continue each other, in this order. */
export interface Scenario {
  readonly scenes: readonly Scene[];
  /** Makes the cluster healthy again for the next scenario. Missing: the next scenario needs a new cluster. */
  readonly end?: Act;
}

/** Scenarios that can use the same cluster. */
export interface Group {
  readonly name: string;
  readonly cluster: ClusterOptions;
  /** Runs on each new cluster, before its first scene. */
  readonly setUp?: Act;
  readonly scenarios: readonly Scenario[];
}
