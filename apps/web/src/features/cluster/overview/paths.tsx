import { t } from '@lingui/core/macro';
import type { ClusterPath } from '@proxpanel/contracts/health/paths';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { CircleHelp, TriangleAlert, X, type LucideIcon } from 'lucide-react';
import { memo } from 'react';
import { runningChange, useLastReply, useStatus } from '../../../api/cluster-status.ts';
import { TimeText } from '../../../ui/server-time.tsx';
import { isJoining, shownServers } from './node-words.ts';
import { pathInChange, pathInJoin, type PathInChange } from './path-in-change.ts';
import { endText, pathNames, pathText } from './path-words.ts';

/** Each state has its own kind of line and its own sign, not only its own colour. */
const looks: Record<
  ClusterPath['state'] | PathInChange['state'],
  { line: string; sign: LucideIcon | null; colour: string }
> = {
  ok: { line: 'border-solid border-good-fill', sign: null, colour: 'text-good-fill' },
  late: { line: 'border-solid border-warn-fill', sign: TriangleAlert, colour: 'text-warn' },
  one_way: { line: 'border-dashed border-warn-fill', sign: TriangleAlert, colour: 'text-warn' },
  dead: { line: 'border-dashed border-bad-fill', sign: X, colour: 'text-bad' },
  unknown: { line: 'border-dotted border-line-strong', sign: CircleHelp, colour: 'text-muted' },
  moving: { line: 'border-solid border-accent', sign: null, colour: 'text-accent' },
  waiting: { line: 'border-dotted border-line-strong', sign: null, colour: 'text-muted' },
};

interface PathProps {
  kind: ClusterPath['kind'];
  secondaryId: number;
}

function pathIn({ paths }: ClusterStatus, { kind, secondaryId }: PathProps): ClusterPath | undefined {
  return paths.find((path) => path.kind === kind && path.node_id === secondaryId);
}

/** Returns the two ends, and what decides how each path is drawn. null: one of the servers has just left. */
function pathsTo(secondaryId: number, status: ClusterStatus) {
  const { main, secondaries } = shownServers(status);
  const secondary = secondaries.find(({ id }) => id === secondaryId);
  if (main === null || secondary === undefined) return null;
  const ends = { main, secondary };
  return {
    names: { main: main.display_name, secondary: secondary.display_name },
    paths: status.paths
      .filter((path) => path.node_id === secondaryId)
      .map((path) => ({
        kind: path.kind,
        state: path.state,
        text: pathText(path, ends),
        isGood: path.state === 'ok' && path.main.works === true && path.secondary.works === true,
        inChange: isJoining(secondary, status) ? pathInJoin(path) : pathInChange(path, runningChange(status), ends),
      })),
  };
}

type ShownPaths = NonNullable<ReturnType<typeof pathsTo>>;

/**
 * The paths between main and one secondary. On a narrow screen, a vertical line beside the texts replaces the horizontal
 * lines.
 */
export function Paths({ secondaryId }: Pick<PathProps, 'secondaryId'>) {
  const shown = useStatus((status) => pathsTo(secondaryId, status));
  if (shown === null) return null;
  const { names, paths } = shown;
  return (
    <ul
      aria-label={t`Paths between ${{ main: names.main }} and ${{ secondary: names.secondary }}`}
      className="flex min-w-0 flex-col justify-center gap-4 @max-3xl:ms-5 @max-3xl:gap-1 @3xl:mx-1.5"
    >
      {paths.map((path) => (
        <PathLine key={path.kind} path={path} names={names} secondaryId={secondaryId} />
      ))}
    </ul>
  );
}

interface PathLineProps extends Pick<ShownPaths, 'names'> {
  path: ShownPaths['paths'][number];
  secondaryId: number;
}

function PathLine({ path: { kind, state: measured, text, isGood, inChange }, names, secondaryId }: PathLineProps) {
  const state = inChange?.state ?? measured;
  const { line, sign: Sign, colour } = looks[state];
  const isAlive = state === 'ok' || state === 'late' || state === 'moving';
  return (
    <li className={`@max-3xl:border-s-2 @max-3xl:ps-4 ${line}`}>
      <div className="flex items-center gap-2.5 @3xl:h-5">
        <Line look={line} colour={colour} start={isAlive ? 'ring' : null} />
        <p className="flex min-w-0 items-center gap-1.5 text-sm @max-3xl:flex-wrap">
          {Sign === null ? null : <Sign aria-hidden="true" className={`size-3.5 shrink-0 ${colour}`} />}
          <span className="font-medium">{pathNames[kind]}</span>
          <span className="min-w-0 text-ink-2 @3xl:truncate">{inChange?.text ?? text}</span>
        </p>
        <Line look={line} colour={colour} end={isAlive ? (kind === 'api' ? 'ring' : 'arrow') : null} />
      </div>
      <p className="flex justify-between gap-3 text-2xs text-muted @max-3xl:justify-start @3xl:min-h-4 @3xl:px-3">
        {/* The ends of a good path only repeat its state. During a change, they say what was true before the present step. */}
        {inChange !== null || isGood ? null : (
          <>
            <End kind={kind} secondaryId={secondaryId} side="main" name={names.main} />
            <End kind={kind} secondaryId={secondaryId} side="secondary" name={names.secondary} />
          </>
        )}
      </p>
    </li>
  );
}

function End({ side, name, ...props }: PathProps & { side: 'main' | 'secondary'; name: string }) {
  const readReply = useLastReply();
  const textAt = (nowMs: number): string => {
    const reply = readReply();
    const path = reply === null ? undefined : pathIn(reply.status, props);
    return path === undefined ? '' : endText(path, side, nowMs);
  };
  return (
    <span>
      <bdi className="sr-only">{name}: </bdi>
      <TimeText read={textAt} />
    </span>
  );
}

interface LineProps {
  look: string;
  colour: string;
  start?: 'ring' | null;
  end?: 'ring' | 'arrow' | null;
}

/** Half of the line, between a server and the words. Hidden from screen readers, because the words say the same. */
const Line = memo(function Line({ look, colour, start = null, end = null }: LineProps) {
  return (
    <span aria-hidden="true" className={`flex min-w-3 flex-1 items-center @max-3xl:hidden ${colour}`}>
      {start === null ? null : <Ring />}
      <span className={`h-0 flex-1 border-t-2 ${look}`} />
      {end === 'ring' ? <Ring /> : null}
      {end === 'arrow' ? (
        <svg viewBox="0 0 8 10" className="h-2.5 w-2 fill-current rtl:rotate-180">
          <path d="M0 0 8 5 0 10z" />
        </svg>
      ) : null}
    </span>
  );
});

function Ring() {
  return <span className="size-2.5 shrink-0 rounded-full border-2 border-current bg-surface" />;
}
