/**
 * Things that PostgreSQL does not replicate (docs/joining.md#what-postgresql-does-not-replicate). The panel compares them between servers, but never
 * copies them. This file has the facts of each server and the result of the comparison.
 */
import { z } from 'zod';
import { nodeIdSchema, timestampSchema, sentenceSchema } from '../primitives.ts';
import { sha256Schema } from '../panel/uploads.ts';

/** The libraries by which a server sorts text in its indexes, with their versions. Empty: none, or an older panel. */
export const textOrderSchema = z.record(z.string().max(20), z.string().max(50)).default({});

export const MAX_COMPARED_HOOKS = 50;

/** Facts that a server sends to the others. These facts do not reveal any value of its environment variables. */
export const parityFactsSchema = z.object({
  /** SHA-256 of its list of complete images. null: it cannot read them. */
  uploads: sha256Schema.nullable(),
  /**
   * `environment` contains hashes that were made with the cluster secret (HMACs). This text identifies that secret, because
   * hashes that were made with different secrets cannot be compared.
   */
  keyed_by: z.string().max(64),
  /**
   * For each variable: '' if it is missing. If all servers need the same value: an HMAC (a hash) of this value. Otherwise
   * 'set'.
   */
  environment: z.record(z.string().max(64), z.string().max(64)),
  /** When its TLS certificate expires. null: it has none, or cannot read it. */
  certificate_ends_at: timestampSchema.nullable(),
  /** From that certificate's start to its end. Missing: none, or an older panel. */
  certificate_life_ms: z.number().optional(),
  /** Missing: it has no certificate, or is an older panel. */
  is_self_signed: z.boolean().optional(),
  postgres_version: z.string().max(50).nullable(),
  text_order: textOrderSchema,
  /** Missing, like the next two: an older panel, or not measured yet. */
  has_backup_schedule: z.boolean().optional(),
  has_https: z.boolean().optional(),
  /** The names of its hooks. */
  hooks: z.array(z.string().max(4_096)).max(MAX_COMPARED_HOOKS).optional(),
  /** Its backups would be lost with it. Missing: an older panel. */
  has_local_backups: z.boolean().optional(),
  /** What in its PostgreSQL would keep it from a hand-over at a shutdown. Missing: nothing, or not known. */
  switchover_obstacle: sentenceSchema.optional(),
});
export type ParityFacts = z.infer<typeof parityFactsSchema>;

export const parityLineSchema = sentenceSchema.extend({
  name: z.enum([
    'uploads',
    'environment',
    'certificate',
    'clock',
    'panel_version',
    'postgres_version',
    'backups',
    'hooks',
  ]),
  /** `differs` also means that an admin must act although nothing differs, for example if a certificate expires soon. */
  state: z.enum(['same', 'differs', 'unknown']),
});
export type ParityLine = z.infer<typeof parityLineSchema>;

/** The comparison of one node with main. */
export const nodeParitySchema = z.object({ node_id: nodeIdSchema, lines: z.array(parityLineSchema) });
export type NodeParity = z.infer<typeof nodeParitySchema>;
