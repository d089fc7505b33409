/** The short form of a row, for a fault of one component. */
import type { VerdictParams } from '@proxpanel/contracts/health/verdict';
import type { Severity } from '@proxpanel/contracts/roles';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import { inFields, inTurn } from '@proxpanel/contracts/messages/say';
import type { ComponentFacts, NodeFacts, Problem } from './component-facts.ts';
import type { VerdictFacts } from './facts.ts';
import type { BriefWording, Traits } from './traits.ts';
import type { VerdictRow } from './rule.ts';

interface Urgency {
  /** Default: `warning`. */
  readonly severity?: Severity;
  /** Only `info` until it has lasted `late_after_ms`, because the next heartbeat or retry usually ends it. */
  readonly isDelayed?: boolean;
  /** Default: the condition's code. */
  readonly notice?: string | null;
}

export interface Hit extends Problem, Urgency {
  /** Default: this server. */
  readonly nodeId?: number | null;
  readonly subject?: string;
  readonly params?: VerdictParams;
}

type Hits = Hit | false | null | (Hit | false | null)[];
type When<Of> = (of: Of, facts: VerdictFacts) => Hits;

const LEVELS = { info: null, warning: 'at_risk', critical: 'act_now' } as const;

interface CheckParts extends Urgency, Partial<Traits>, Pick<VerdictRow, 'code' | 'suppressedBy'> {
  readonly brief: BriefWording;
  readonly when: When<ComponentFacts>;
}

/** The default rank is `paperwork`. */
export function check(parts: CheckParts): VerdictRow {
  const {
    when,
    severity: usual = 'warning',
    isDelayed: isUsuallyDelayed = false,
    notice: usualNotice = parts.code,
    ...declared
  } = parts;
  const { code, rank = 'paperwork' } = declared;
  const find: VerdictRow['find'] = (facts, firstSeen) => {
    const { components } = facts;
    if (components === undefined) return [];
    return listOf(when(components, facts)).map((hit): Condition => {
      const { nodeId = facts.nodeIds?.self ?? null, subject = null, command = null } = hit;
      const { severity: full = usual, isDelayed = isUsuallyDelayed, notice = usualNotice } = hit;
      const since = firstSeen(code, nodeId, subject);
      const severity = isDelayed && (since === null || since > components.lateSince) ? 'info' : full;
      return {
        code,
        severity,
        level: LEVELS[severity],
        rank,
        node_id: nodeId,
        subject,
        since,
        ...inTurn(hit.message),
        ...inFields('consequence', hit.remedy ?? ''),
        params: { ...hit.params, node_id: nodeId, command },
        act: command === null ? null : { code: 'copy_command' },
        command,
        notice,
        suppressed_by: null,
      };
    });
  };
  return { ...declared, rank, topic: 'rest', find };
}

export function eachNode(when: When<NodeFacts>): When<ComponentFacts> {
  return ({ nodes }, facts) =>
    nodes.flatMap((node) => listOf(when(node, facts)).map((hit) => ({ ...hit, nodeId: node.id })));
}

function listOf(hits: Hits): Hit[] {
  return [hits].flat().filter((hit) => hit !== null && hit !== false);
}
