/** Turns the checklist after a failover into steps: one for each kind of task, so one for all routers. */
import type { Checklist, ChecklistLine } from '@proxpanel/contracts/cluster/checklist';
import { useState } from 'react';
import type { Step } from '../../../ui/step.tsx';
import { lineText } from '../words.ts';
import { Task } from './task.tsx';

/** The repair has steps of its own for these. */
const REPEATED: ReadonlySet<string> = new Set(['old_main', 'kept_rows']);

/** A task that the panel has found done never needed anybody. */
const needsPerson = ({ state, settled }: ChecklistLine): boolean => state === 'open' || settled?.by != null;

/** A task that was open on this page keeps its line when the panel finds it done. */
export function useTaskSteps(list: Checklist | undefined): Step[] {
  const [seen, setSeen] = useState<readonly string[]>([]);
  const lines = list?.lines.filter(
    (line) => !REPEATED.has(line.kind) && (needsPerson(line) || seen.includes(line.kind)),
  );
  const kinds = [...new Set(lines?.map(({ kind }) => kind))];
  if (kinds.some((kind) => !seen.includes(kind))) setSeen(kinds);
  return list === undefined ? [] : kinds.map((kind) => stepOf(list, kind));
}

/** Empty: no task of this kind needs a person. */
export function taskStep(list: Checklist | undefined, kind: string): Step[] {
  return list?.lines.some((line) => line.kind === kind && needsPerson(line)) === true ? [stepOf(list, kind)] : [];
}

function stepOf(list: Checklist, kind: string): Step {
  const lines = list.lines.filter((line) => line.kind === kind);
  const title = lineText({ kind, name: lines.length === 1 ? (lines[0]?.name ?? null) : null });
  const state = (['open', 'waived'] as const).find((each) => lines.some((line) => line.state === each)) ?? 'done';
  return { key: kind, title, state, mayWait: true, content: <Task title={title} lines={lines} list={list} /> };
}
