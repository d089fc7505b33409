import { t } from '@lingui/core/macro';
import { recipeServers } from '@proxpanel/contracts/radius/router-recipe';
import type { ClusterStatus, JoinProgress } from '@proxpanel/contracts/health/status';
import { Link } from 'react-router';
import { CLUSTER_TAB } from '../../../stores/cluster-address.ts';
import { buttonClass } from '../../../ui/button.tsx';
import { Fact } from '../../../ui/card.tsx';
import { bytesText } from '../../../ui/format.ts';
import { StepFoot } from '../../../ui/wizard.tsx';
import { RouterRecipe } from '../../router-recipe.tsx';
import { SetupCard } from '../setup-card.tsx';
import { Said, sentenceIn } from '../said.tsx';

const offers = () => [
  {
    name: t`Rehearse a switchover`,
    text: t`Checks everything that a switchover needs, and changes nothing.`,
    to: `${CLUSTER_TAB}/rehearse`,
  },
  {
    name: t`Choose how it is protected`,
    text: t`Who takes over, after how long, and whether a write waits for the copy.`,
    to: `${CLUSTER_TAB}/protection`,
  },
];

/** The last step of a join. This server follows main now, and the page suggests what to do next. */
export function DoneStep({ status, join }: { status: ClusterStatus; join: JoinProgress }) {
  const own = status.nodes.find((node) => node.is_self);
  return (
    <>
      <dl className="grid grid-cols-[repeat(auto-fit,minmax(11rem,1fr))] gap-x-6 gap-y-3">
        <Fact label={t`Behind main`}>{bytesText(own?.replication_lag_bytes ?? null)}</Fact>
        <Fact label={t`Accounts`}>{t`Those of the main server are valid here now.`}</Fact>
        <Fact label={t`Long reports`}>{t`They may read this server's database, for up to two hours each.`}</Fact>
      </dl>
      <p className="text-sm text-muted">
        <Said of={sentenceIn(join, 'old_database_note')} />
      </p>
      <h3 className="font-semibold">{t`Router recipe`}</h3>
      <RouterRecipe servers={recipeServers(status)} />
      <SetupCard shownFor="open" />
      <ul aria-label={t`Useful next`} className="grid gap-3 md:grid-cols-2">
        {offers().map(({ name, text, to }) => (
          <li key={name}>
            <Link to={to} className="block h-full rounded-md border border-line p-3.5 hover:border-line-strong">
              <span className="font-medium">{name}</span>
              <span className="mt-1 block text-sm text-muted">{text}</span>
            </Link>
          </li>
        ))}
      </ul>
      <StepFoot>
        <Link to={CLUSTER_TAB} className={buttonClass('primary')}>
          {t`Open the Overview`}
        </Link>
      </StepFoot>
    </>
  );
}
