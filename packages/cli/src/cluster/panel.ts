/** What a command needs of this server: its panel, running or not, and the time. */
import type { BodyInputOf, EndpointName, ReplyOf } from '@proxpanel/contracts/api/endpoints';

export interface CallOptions<Name extends EndpointName> {
  readonly body?: BodyInputOf<Name>;
  /** The `:name` parts of the path. */
  readonly params?: Readonly<Record<string, string>>;
  readonly timeoutMs?: number;
}

export interface PanelApi {
  /**
   * Calls an endpoint. Rejects with the panel's own refusal; with MAIN_UNREACHABLE or a similar fault when the panel does
   * not answer.
   */
  call<Name extends EndpointName>(name: Name, options?: CallOptions<Name>): Promise<ReplyOf<Name>>;
}

export interface OpenPanel {
  /** False: the panel is stopped, and this process does the panel's work while the command runs. */
  readonly runs: boolean;
  readonly api: PanelApi;
  readonly clock: {
    nowMs(): number;
    /** Counts on evenly, even if the machine's clock is changed. Use only differences. */
    steadyMs(): number;
  };
  /** Calls `isSo` again and again until it returns true. Resolves with false when that has not happened within `limitMs`. */
  pollUntil(
    isSo: () => Promise<boolean>,
    limits: { readonly limitMs: number; readonly pauseMs: number },
  ): Promise<boolean>;
  /** Asks another server's health check whether that server takes writes. null: it does not answer. */
  takesWrites(apiUrl: string): Promise<boolean | null>;
  /** If the panel is stopped: starts its loops in this process. */
  act(): void;
  /** If the panel is stopped: lets other servers and this host's scripts call this process. Faults: HOST_FAULT. */
  serveToOthers(): Promise<void>;
}
