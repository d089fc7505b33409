/** The admin's programs that run after a change of role (docs/hooks.md). */
import { z } from 'zod';
import type { Sentence } from '@proxpanel/contracts/messages/say';
import { sentenceSchema } from '@proxpanel/contracts/primitives';

/** The last transition, and the hooks that belong to it. */
export const hookStateSchema = z.object({
  format: z.literal(1),
  transition: z.string(),
  role: z.string(),
  previous_role: z.string(),
  /** `version` is that of the file that ran. null: it is still due. */
  runs: z.array(z.object({ name: z.string(), version: z.string().nullable(), failure: sentenceSchema.nullable() })),
});
export type HookState = z.infer<typeof hookStateSchema>;

export interface Hook {
  readonly name: string;
  /** Changes whenever the file or its refusal does. */
  readonly version: string;
  readonly refusal: Sentence | null;
}

export interface HookResult {
  readonly failure: Sentence | null;
  /** The end of stdout and stderr. */
  readonly output: string;
}

/** No method throws. */
export interface HookPort {
  /** In the order in which they run. */
  list(): Promise<Hook[]>;
  run(name: string, variables: Readonly<Record<string, string>>, signal: AbortSignal): Promise<HookResult>;
  load(): Promise<HookState | null>;
  save(state: HookState): Promise<void>;
}
