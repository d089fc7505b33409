/** Gets the admin's choice for each conflict of a row (docs/failover.md#conflicts). */
import type { ConflictChoice, RowConflict } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { hideSecrets, type RowTask } from './row-task.ts';
import type { Answers } from './suspect-duplicate.ts';

type Question = Omit<RowConflict, 'id'>;

/** The row waits for an admin. */
export class OpenConflicts extends Fault {
  readonly conflicts: readonly RowConflict[];

  constructor(sentence: Sentence, conflicts: readonly RowConflict[]) {
    super('ROW_CHANGED', sentence, { field: 'keep' });
    this.conflicts = conflicts;
  }
}

/** @throws OpenConflicts unless each has a choice; Fault INVALID_REQUEST for a renewal that is not offered. */
export function requireChoices<Asked extends Question>(
  task: RowTask,
  questions: readonly Asked[],
  { keep }: Answers,
): (Asked & { readonly choice: ConflictChoice })[] {
  const idOf = ({ main }: Question): string => hideSecrets(task)(JSON.stringify([task.row.number, main]));
  const ids = questions.map(idOf);
  const refuse = (sentence: Sentence): OpenConflicts =>
    new OpenConflicts(
      sentence,
      questions.map((question) => {
        const { earlier, old, main, renews_to: renewsTo, renews, renewals, renews_all_to: renewsAllTo } = question;
        return {
          ...{ id: idOf(question), earlier, old, main },
          ...(renewsTo === undefined ? {} : { renews_to: renewsTo, renews }),
          ...(renewsAllTo === undefined ? {} : { renews_all_to: renewsAllTo, renewals }),
        };
      }),
    );
  if (Object.keys(keep ?? {}).some((id) => !ids.includes(id)))
    throw refuse(say('Main has changed this row again. Compare the values once more.'));
  return questions.map((question) => {
    const choice = keep?.[idOf(question)];
    if (choice === undefined) throw refuse(sayConflict(question));
    const offers = { old: true, main: true, renew: question.renews_to, renew_all: question.renews_all_to };
    if (offers[choice] === undefined)
      throw new Fault('INVALID_REQUEST', say('This conflict offers no further renewal.'), { field: 'keep' });
    return { ...question, choice };
  });
}

function sayConflict({ old, main, renews_to: renewsTo }: Question): Sentence {
  if (old === null) return say('Deleted on the old main, but changed on main.');
  if (main === null) return say('Changed on the old main, but deleted on main.');
  return renewsTo === undefined ? say('Changed differently on both servers.') : say('Renewed on both servers.');
}
