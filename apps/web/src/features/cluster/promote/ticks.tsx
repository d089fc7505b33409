import { healthCommand } from '@proxpanel/contracts/messages/page-commands';
import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { CommandLine } from '../../../ui/copy.tsx';
import { CheckField } from '../../../ui/field.tsx';
import { mainName, type Tick } from '../promote-facts.ts';

interface TicksProps {
  status: ClusterStatus;
  ticks: readonly Tick[];
  ticked: readonly Tick[];
  onChange: (ticked: readonly Tick[]) => void;
}

/** The checkboxes for the server's warnings. The admin must tick all of them. */
export function Ticks({ status, ticks, ticked, onChange }: TicksProps) {
  if (ticks.length === 0) return null;
  const main = mainName(status);
  const labels: Record<Tick, string> = {
    loss: t`I accept this loss.`,
    main_off: t`I have made sure that ${main} is off, or that no router and no person can reach it.`,
    no_arbiter: t`Promote without the arbiter: I have made sure that ${main} is down.`,
  };
  return (
    <div className="flex flex-col gap-2.5 rounded-lg border border-bad/40 bg-bad-soft px-4 py-3">
      {ticks.map((tick) => (
        <CheckField
          key={tick}
          label={labels[tick]}
          checked={ticked.includes(tick)}
          onChange={(event) => {
            onChange(event.currentTarget.checked ? [...ticked, tick] : ticked.filter((other) => other !== tick));
          }}
        />
      ))}
      {ticks.some((tick) => tick !== 'loss') ? <HowToCheck status={status} /> : null}
    </div>
  );
}

/** Two servers alone cannot find out whether main is dead or only the link is cut. A person can. */
function HowToCheck({ status: { nodes } }: { status: ClusterStatus }) {
  const main = nodes.find((node) => node.is_main);
  if (main === undefined) return null;
  return (
    <ul aria-label={t`How to check`} className="flex list-disc flex-col gap-1.5 ps-5 text-sm text-ink-2">
      <li>{t`Look at its power: hypervisor, remote console, or somebody on site.`}</li>
      <li>{t`Ask a customer or a router behind it whether it still serves them.`}</li>
      <li>
        {t`Ask it from another network:`}
        <div className="mt-1.5">
          <CommandLine command={healthCommand(main.api_url)} />
        </div>
      </li>
    </ul>
  );
}
