/** A notification as one text. */
import type { OutgoingNotification } from '@proxpanel/cluster/ports/notifier-ports';

/** A text that is too long loses its end, but keeps its link and whole surrogate pairs. */
export function plainText({ title, text, link }: OutgoingNotification, maxLength = Infinity): string {
  const start = `${title}\n\n${text}`.trim();
  const end = link === null ? '' : `\n\n${link}`;
  if (start.length + end.length <= maxLength) return start + end;
  return `${start.slice(0, maxLength - end.length - 1).replace(/\p{Cs}$/u, '')}…${end}`;
}
