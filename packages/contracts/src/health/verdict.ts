/** The verdict: how the cluster is, what this means, and what to do next (docs/verdict.md). */
import { z } from 'zod';
import { nodeIdSchema, timestampSchema, saidSchema, sentenceSchema } from '../primitives.ts';
import { ranks, verdictLevels } from './verdict-levels.ts';

/** The next thing that a person can do. The page has one button or link for each. */
export const verdictActs = [
  'promote',
  'claim_main',
  'allow_async',
  'sell_anyway',
  'acknowledge_failover',
  'go_on_with_list',
  'pause',
  'end_hold',
  'switch_on',
  'compare',
  'look_at_server',
  'look_at_arbiter',
  'look_at_updates',
  'copy_command',
  'show_join',
  'leave',
  'set_up',
] as const;

export const findingSchema = sentenceSchema.extend({
  /** One of the codes in docs/verdict.md. */
  code: z.string(),
  level: z.enum(verdictLevels),
  /** Missing: an older panel. */
  rank: z.enum(ranks).optional(),
  /** The node id of the server that has found it. Missing: this server. */
  seen_by: nodeIdSchema.optional(),
  /** Since when this finding has applied, as far as this server knows. */
  since: timestampSchema.nullable(),
  /** The facts, for programs. Their names end with the unit. None of them is a sentence. */
  params: z.record(z.string(), z.union([z.string(), z.number(), z.array(z.string()).readonly(), z.null()])),
  /** What it means for the reader. Empty: the sentence already says everything. */
  consequence: z.string(),
  consequence_said: saidSchema.optional(),
  act: z.object({ code: z.enum(verdictActs) }).nullable(),
});
export type Finding = z.infer<typeof findingSchema>;
export type VerdictAct = (typeof verdictActs)[number];
export type VerdictParams = Finding['params'];

/** The most urgent finding. `also` contains all other findings that apply now, the most urgent first. */
export const verdictSchema = findingSchema.extend({ also: z.array(findingSchema) });
export type Verdict = z.infer<typeof verdictSchema>;

/** The questions under "If main is lost", in its order (docs/verdict.md#what-holds-now). */
export const questions = ['data_lost', 'two_writers', 'without_writes', 'who_decides', 'not_covered'] as const;

export const answerSchema = z.object({
  question: z.enum(questions),
  /** Which of the possible answers this is. A program needs only the code and the params. */
  code: z.string(),
  params: findingSchema.shape.params,
  /** The answer in a few words. */
  answer: z.string(),
  answer_said: saidSchema.optional(),
  /** Why this is the answer. */
  reason: z.string(),
  reason_said: saidSchema.optional(),
});
export type Answer = z.infer<typeof answerSchema>;
