import { plural, t } from '@lingui/core/macro';
import {
  setupPages,
  setupTitles,
  withDeclined,
  type SetupLine,
  type SetupName,
} from '@proxpanel/contracts/health/setup-list';
import { CircleCheck, CircleDashed, CircleHelp, CircleMinus } from 'lucide-react';
import { Link } from 'react-router';
import { useStatus } from '../../api/cluster-status.ts';
import { shownFault } from '../../api/faults.ts';
import { blockedOnAnyMember } from '../../api/reasons.ts';
import { useApiAction } from '../../api/use-api-action.ts';
import { useOpenDialog, type SettingChoice } from '../../stores/cluster-address.ts';
import { Badge } from '../../ui/badge.tsx';
import { Button, buttonClass } from '../../ui/button.tsx';
import { firstClickOnly } from '../../ui/click-guard.tsx';
import { CommandLine } from '../../ui/copy.tsx';
import { FoldedCard } from '../../ui/folded-card.tsx';
import { FormFault } from '../../ui/form-fault.tsx';
import { saidText } from './said.tsx';

const choices: Readonly<Partial<Record<SetupName, SettingChoice>>> = {
  tls: 'tls_on',
  forwarding: 'forward_on',
  reboots: 'hand_over_on',
};

const pageLabels = (): Partial<Record<SetupName, string>> => ({
  routers: t`Open Routers`,
  notifications: t`Open Notifications`,
  witness: t`View witnesses`,
});

/** The set-up list, folded to its next step. It is shown only while a line is in the state `shownFor`. */
export function SetupCard({ shownFor }: { shownFor: 'open' | 'declined' }) {
  const list = useStatus(({ setup = [], cluster, actions }) =>
    cluster === null || !setup.some(({ state }) => state === shownFor)
      ? null
      : {
          lines: setup,
          declined: cluster.settings.setup_declined,
          mayChange: blockedOnAnyMember(actions.change_settings).length === 0,
        },
  );
  const change = useApiAction('changeSettings');
  if (list === null) return null;
  const { lines, declined, mayChange } = list;
  return (
    <FoldedCard
      label={t`Set-up list`}
      anchor={shownFor === 'declined' ? 'set-up-list' : undefined}
      summary={<Summary lines={lines} />}
    >
      <ul aria-label={t`Set-up list`} className="@container flex flex-col divide-y divide-line">
        {lines.map((line) => (
          <Line
            key={line.name}
            line={line}
            mayChange={mayChange}
            onDecline={(isDeclined) => {
              if (change.isPending) return;
              change.mutate({ body: { setup_declined: withDeclined(declined, [line.name], isDeclined) } });
            }}
          />
        ))}
      </ul>
      <div className="mb-3 empty:hidden">
        <FormFault fault={shownFault(change.error)} />
      </div>
    </FoldedCard>
  );
}

function Summary({ lines }: { lines: readonly SetupLine[] }) {
  const left = lines.filter(({ state }) => state === 'open');
  const [next] = left;
  return (
    <span className="flex flex-wrap items-center gap-x-2">
      <span className="font-semibold">{t`Set-up list`}</span>{' '}
      {next === undefined ? null : (
        <>
          <Badge>{plural(left.length, { one: '# task open', other: '# tasks open' })}</Badge>{' '}
          <span className="text-ink-2">{t`Next: ${{ step: saidText(setupTitles[next.name]) }}`}</span>
        </>
      )}
    </span>
  );
}

interface LineProps {
  line: SetupLine;
  mayChange: boolean;
  onDecline: (isDeclined: boolean) => void;
}

function Line({ line, mayChange, onDecline }: LineProps) {
  const { name, state } = line;
  const title = saidText(setupTitles[name]);
  const { Icon, colour, word } = {
    open: { Icon: CircleDashed, colour: 'text-warn', word: t`not yet` },
    done: { Icon: CircleCheck, colour: 'text-good', word: t`done` },
    declined: { Icon: CircleMinus, colour: 'text-muted', word: t`declined` },
    unknown: { Icon: CircleHelp, colour: 'text-muted', word: t`unknown` },
  }[state];
  return (
    <li aria-label={title} className="flex flex-wrap items-start gap-x-3 gap-y-2 py-2.5">
      <Icon aria-hidden="true" className={`size-5 shrink-0 ${colour}`} />
      <div className="grid min-w-0 flex-1 basis-60 gap-x-4 @3xl:grid-cols-[15rem_minmax(0,1fr)]">
        <p>
          <span className="font-medium">{title}</span>{' '}
          <span className="text-sm whitespace-nowrap text-muted">{word}</span>
        </p>
        <div className="flex min-w-0 flex-col gap-1.5">
          <p className="break-words text-muted max-md:text-sm">{saidText(line)}</p>
          {choices[name] === undefined ? <Commands line={line} /> : null}
        </div>
      </div>
      <div className="flex flex-wrap items-center justify-end gap-1.5 empty:hidden max-md:ps-8 md:-my-1.5">
        {state === 'open' ? <Act line={line} title={title} mayChange={mayChange} /> : null}
        {/* One button for both directions, so that it keeps the focus. */}
        {mayChange && state !== 'done' ? (
          <Button
            compact
            kind="quiet"
            className="text-ink-2!"
            onClick={firstClickOnly(() => onDecline(state !== 'declined'))}
          >
            {state === 'declined' ? t`Reopen` : t`Decline`} <span className="sr-only">{title}</span>
          </Button>
        ) : null}
      </div>
    </li>
  );
}

function Commands({ line: { commands } }: Pick<LineProps, 'line'>) {
  return [...new Set(commands.map(({ command }) => command))].map((command) => {
    const servers = commands.flatMap((each) => (each.command === command ? [each.server] : [])).join(', ');
    return (
      <div key={command}>
        <p className="mb-1 text-sm text-muted">{t`As root on ${servers}:`}</p>
        <CommandLine command={command} />
      </div>
    );
  });
}

function Act({ line, title, mayChange }: Omit<LineProps, 'onDecline'> & { title: string }) {
  const open = useOpenDialog();
  const page = setupPages[line.name];
  if (page !== undefined) {
    return (
      <Link to={page} className={buttonClass('plain', true)}>
        {pageLabels()[line.name]}
      </Link>
    );
  }
  const to = choices[line.name];
  if (to === undefined || !mayChange || line.commands.length === 0) return null;
  return (
    <Button compact onClick={() => open({ kind: 'settings', to })}>
      {t`Switch it on…`} <span className="sr-only">{title}</span>
    </Button>
  );
}
