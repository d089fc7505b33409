/** A notification as one text. */
import type { OutgoingNotification } from '@proxpanel/cluster/ports/notifier-ports';

/** The link follows the title, which ends with the action. A text that is too long loses its end, but keeps its link. */
export function plainText({ title, text, link }: OutgoingNotification, maxLength = Infinity): string {
  const linkLine = link === null ? '' : `\n${link}`;
  const start = shortened(title, maxLength / 2) + linkLine;
  return shortened(`${start}\n\n${text}`.trim(), maxLength);
}

/** Keeps surrogate pairs whole. */
function shortened(text: string, maxLength: number): string {
  return text.length <= maxLength ? text : `${text.slice(0, maxLength - 1).replace(/\p{Cs}$/u, '')}…`;
}
