import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useNavigate } from 'react-router';
import { blockedBy } from '../api/reasons.ts';
import { CLUSTER_TAB } from '../stores/cluster-address.ts';
import { ReasonedButton } from '../ui/button.tsx';
import { Card } from '../ui/card.tsx';

/** Two cards: make this server main, or join an existing main. */
export function SetUpWays({ status: { actions } }: { status: ClusterStatus }) {
  const navigate = useNavigate();
  return (
    <div className="grid gap-3 md:grid-cols-2">
      <Card title={t`This is the first server`}>
        <div className="flex flex-col gap-4">
          <p className="min-h-15 text-muted">
            {t`Make it the main server. It keeps its data and goes on as before; a second server can then join it and hold a live copy.`}
          </p>
          <ReasonedButton
            kind="primary"
            reasons={blockedBy(actions.setup_main)}
            onClick={() => void navigate(`${CLUSTER_TAB}/set-up/main`)}
          >
            {t`Configure as Main Server`}
          </ReasonedButton>
        </div>
      </Card>
      <Card title={t`There is a main server already`}>
        <div className="flex flex-col gap-4">
          <p className="min-h-15 text-muted">
            {t`Make this one its live copy, ready to take over. You need the main server’s address and its cluster secret.`}
          </p>
          <ReasonedButton
            kind="primary"
            reasons={blockedBy(actions.join)}
            onClick={() => void navigate(`${CLUSTER_TAB}/set-up/join`)}
          >
            {t`Join as Secondary`}
          </ReasonedButton>
        </div>
      </Card>
    </div>
  );
}
