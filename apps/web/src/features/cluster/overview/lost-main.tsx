/** Shown while main is lost. Lists what only a person can check, and says why this server takes over or does not. */
import { healthCommand } from '@proxpanel/contracts/messages/page-commands';
import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Verdict } from '@proxpanel/contracts/health/verdict';
import { Check, CircleHelp, TriangleAlert, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { Badge } from '../../../ui/badge.tsx';
import { Card } from '../../../ui/card.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { Said } from '../said.tsx';
import { shownServers } from './node-words.ts';

interface LostMainProps {
  status: ClusterStatus;
  verdict: Verdict;
}

export function LostMain({ status, verdict }: LostMainProps) {
  return (
    <div className="grid items-start gap-3 md:grid-cols-2">
      <BeforeYou status={status} verdict={verdict} />
      <WhyItTakesOver status={status} verdict={verdict} />
    </div>
  );
}

function BeforeYou({ status, verdict }: LostMainProps) {
  const { main } = shownServers(status);
  if (main === null) return null;
  const { arbiter } = status;
  return (
    <Card title={t`How to check ${{ name: main.display_name }}`}>
      <p className="text-muted">
        {arbiter === null
          ? t`A dead server and a cut link look the same from the other server.`
          : t`The arbiter only knows whether main renews its lease. You can look at main itself.`}
      </p>
      <ul className="mt-2 flex flex-col divide-y divide-line">
        <Line sign={<CircleHelp className="text-muted" />}>
          <p>{t`Is ${{ name: main.display_name }} powered on?`}</p>
          <p className="text-sm text-muted">{t`Hypervisor, remote console, somebody on site`}</p>
        </Line>
        <Line sign={<CircleHelp className="text-muted" />}>
          <p className="mb-1.5">{t`Does it answer from another network?`}</p>
          <CommandLine command={healthCommand(main.api_url)} />
        </Line>
        {/* With the act `pause`, the headline has already given this advice. */}
        {verdict.act?.code === 'pause' ? null : (
          <Line sign={<TriangleAlert className="text-warn" />}>
            <p>{t`If it still serves customers, do not take over`}</p>
            <p className="text-sm text-muted">{t`Two mains would each have rows that the other lacks`}</p>
          </Line>
        )}
      </ul>
    </Card>
  );
}

function WhyItTakesOver({ status, verdict }: LostMainProps) {
  const { failover } = status;
  if (failover === null) return null;
  const { armed: isFree } = failover;
  // The verdict already says one of the reasons, with its command or its button.
  const untold = failover.blockers.filter(({ code }) => code !== verdict.params['blocker']);
  // Main's card counts its silence by the second. This sentence is as old as the last poll, and would disagree.
  const blockers = untold.filter(({ code }) => code !== 'main_not_silent_long_enough');
  if (!isFree && blockers.length === 0) return null;
  const isOneTold = untold.length < failover.blockers.length;
  return (
    <Card
      title={
        isFree
          ? t`Why it takes over`
          : isOneTold
            ? t`Other reasons why it does not take over`
            : t`Why it does not take over`
      }
      beside={isFree ? <Badge tone="good">{t`No blockers`}</Badge> : null}
    >
      <ul aria-label={t`Conditions of automatic failover`} className="flex flex-col divide-y divide-line">
        {isFree
          ? conditionsMet(status).map((text) => (
              <Line key={text} sign={<Check className="text-good" />}>
                {text}
              </Line>
            ))
          : blockers.map((blocker) => (
              <Line key={blocker.code} sign={<X className="text-bad" />}>
                <Said of={blocker} />
              </Line>
            ))}
      </ul>
    </Card>
  );
}

/** What must be true before this server takes over. The server has checked all of it: no blocker is left. */
function conditionsMet({ arbiter }: ClusterStatus): string[] {
  return [
    arbiter === null ? t`No path to main works: API, PostgreSQL’s port, WAL` : t`Main’s lease at the arbiter has ended`,
    t`This copy is whole, and fresh enough`,
    t`Main ran the same version`,
    t`Automatic failover is on and not paused`,
  ];
}

function Line({ sign, children }: { sign: ReactNode; children: ReactNode }) {
  return (
    <li className="flex gap-2.5 py-2">
      <span aria-hidden="true" className="mt-0.5 shrink-0 [&>svg]:size-4">
        {sign}
      </span>
      <div className="min-w-0 flex-1">{children}</div>
    </li>
  );
}
