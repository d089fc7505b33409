/**
 * Shows sentences that a server has written, in the reader's language and time zone. For the reasons of a disabled
 * button, see `blockedBy` in `api/reasons.ts`.
 */
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { Said as SaidParts, Sentence } from '@proxpanel/contracts/primitives';
import { englishText, saidText, translationOf, withoutMarks, withPageTimes } from '../../api/said.ts';
import { QuotedText } from '../../ui/quoted-text.tsx';

export { saidText };

/**
 * Takes the sentence from a field with another name: `sentenceIn(join, 'old_database_note')`. Give the whole reply, because
 * the field `old_database_note_said` beside it says what the sentence was made from.
 */
export function sentenceIn<Name extends string>(
  reply: { readonly [Field in Name]?: string | null | undefined } & {
    readonly [Field in `${Name}_said`]?: SaidParts | undefined;
  },
  name: Name,
): Sentence {
  return { sentence: reply[name] ?? '', said: reply[`${name}_said`] as SaidParts | undefined };
}

export function sentenceOfEvent({ message, said }: Pick<ClusterEvent, 'message' | 'said'>): Sentence {
  return { sentence: message, said };
}

/** Returns a time of the server in the reader's time zone. If it is not on the same day as `now`, it has a date. */
export function localTime(at: string | number, now: number = Date.now()): string {
  return withPageTimes(new Date(at).toISOString(), new Date(now));
}

interface SaidProps {
  of: Sentence;
  /** True: names between quotation marks are bold, without the marks. */
  boldNames?: boolean;
}

/** Shows the sentence. If it has no translation, it stays English, and screen readers read it as English. */
export function Said({ of, boldNames = false }: SaidProps) {
  const text = translationOf(of);
  const shown = text ?? englishText(of);
  const marked = boldNames ? <QuotedText text={shown} /> : withoutMarks(shown, of.said);
  if (text !== null) return marked;
  return (
    <bdi lang="en" dir="ltr">
      {marked}
    </bdi>
  );
}
