import { t } from '@lingui/core/macro';
import type { IsolationStatus, OwnChecks } from '@proxpanel/contracts/cluster/isolation';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { blockedBy } from '../../../api/reasons.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { Badge, type Tone } from '../../../ui/badge.tsx';
import { Fact } from '../../../ui/card.tsx';
import { RowButton, switchLabel } from '../row-button.tsx';
import { serverText } from '../words.ts';

/** Shows whether a secondary can tell its own isolation from a dead main, and by which addresses (docs/safety.md#isolation). */
export function IsolationRows({ status }: { status: ClusterStatus }) {
  const { cluster, isolation: members, nodes } = status;
  if (cluster === null || members === undefined || members.length < 2) return null;
  const { isolation_checks: isOn, witness_addresses: chosen } = cluster.settings;
  const secondaries = members.filter(({ node_id: id }) => id !== cluster.main_node_id);
  const { tone, word, meaning } = describe(isOn, secondaries);
  const nameOf = (nodeId: number): string => nodes.find(({ id }) => id === nodeId)?.display_name ?? serverText(nodeId);
  const reasons = blockedBy(status.actions.change_settings);
  return (
    <>
      <ActRow
        title={t`Isolation checks`}
        anchor="isolation"
        help={t`A secondary does not take over by itself if it reaches no witness, or if main answers at another address. You can always promote it. A main that reaches neither a witness nor a member stops selling.`}
        act={
          <RowButton opens={isOn ? 'isolation_off' : 'isolation_on'} reasons={reasons}>
            {switchLabel(isOn)}
          </RowButton>
        }
      >
        <Badge tone={tone}>{word}</Badge> {meaning}
      </ActRow>
      {isOn ? (
        <ActRow
          title={t`Witnesses`}
          act={<RowButton opens={{ kind: 'witnesses' }} reasons={reasons} />}
          details={
            <>
              <p className="text-muted">{t`Machines outside the cluster. If one answers, the server has a network.`}</p>
              <dl className="grid gap-3 md:grid-cols-2">
                {members.map((member) => (
                  <Fact key={member.node_id} label={nameOf(member.node_id)}>
                    <MemberChecks member={member} nameOf={nameOf} />
                  </Fact>
                ))}
              </dl>
            </>
          }
        >
          {chosen.length === 0 ? t`Gateway and routers` : <bdi dir="ltr">{chosen.join(', ')}</bdi>}
        </ActRow>
      ) : null}
    </>
  );
}

function describe(
  isOn: boolean,
  secondaries: readonly IsolationStatus[],
): { tone: Tone; word: string; meaning?: string } {
  if (!isOn) return { tone: 'neutral', word: t`off` };
  if (secondaries.some(({ is_current: isCurrent }) => !isCurrent)) {
    return { tone: 'neutral', word: t`unknown`, meaning: t`A secondary does not answer.` };
  }
  if (secondaries.some(({ checks }) => (checks?.witnesses.length ?? 0) === 0)) {
    return {
      tone: 'warn',
      word: t`not armed`,
      meaning: t`A secondary has no witness.`,
    };
  }
  const isIsolated = secondaries.some(({ checks }) => checks?.is_isolated === true);
  return isIsolated
    ? { tone: 'warn', word: t`cut off`, meaning: t`A secondary reaches no witness, so it does not take over.` }
    : { tone: 'good', word: t`armed` };
}

interface MemberChecksProps {
  member: IsolationStatus;
  nameOf: (nodeId: number) => string;
}

function MemberChecks({ member: { checks, is_current: isCurrent }, nameOf }: MemberChecksProps) {
  if (checks === null) {
    return isCurrent
      ? t`No checks: its panel is older, or has ISOLATION_CHECKS=false.`
      : t`Not known now: it does not answer.`;
  }
  const line = (label: string, { address, answers }: OwnChecks['witnesses'][number]) => (
    <li key={`${label} ${address}`} className="flex flex-wrap items-center gap-x-2">
      {label} <bdi dir="ltr">{address}</bdi> <Answer answers={isCurrent ? answers : null} />
    </li>
  );
  return (
    <ul className="flex flex-col gap-1">
      {checks.witnesses.map((witness) => line(t`Witness`, witness))}
      {checks.witnesses.length > 0 ? null : <li>{t`No witness has answered steadily.`}</li>}
      {checks.witnesses.length > 0 || checks.may_ping ? null : (
        <li>{t`Its system allows no ping, so a witness must accept or refuse TCP on port 80 or 443.`}</li>
      )}
      {checks.other_paths.map((path) => line(t`Other path to ${{ name: nameOf(path.node_id) }}`, path))}
    </ul>
  );
}

function Answer({ answers }: { answers: boolean | null }) {
  if (answers === null) return <Badge>{t`unknown`}</Badge>;
  return answers ? <Badge tone="good">{t`answers`}</Badge> : <Badge>{t`silent`}</Badge>;
}
