/**
 * Two versions of a C library, or of ICU, may sort text differently. PostgreSQL's indexes are in the order of main's library. On
 * a server with another version, a search in such an index may miss rows, and a unique index may accept a text twice.
 */
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';

/** The libraries that sort text, with their versions: `{ c: 'glibc 2.36', icu: 'ICU 153.120' }`. */
export type TextOrder = Readonly<Record<string, string>>;

export interface OrderedServer {
  readonly name: string;
  /** null: not known. */
  readonly order: TextOrder | null;
}

export interface OtherLibrary {
  readonly mains: string;
  readonly others: string;
}

/** Returns the first kind of library in which the servers differ. null: there is none, or it is not known. */
export function findOtherLibrary(main: TextOrder | null, other: TextOrder | null): OtherLibrary | null {
  for (const [library, mains] of Object.entries(main ?? {})) {
    const others = other?.[library];
    if (others !== undefined && others !== mains) return { mains, others };
  }
  return null;
}

/** Says that the indexes of main may be wrong on the other server. null: see `findOtherLibrary`. */
export function sayOtherTextOrder(main: OrderedServer, other: OrderedServer): Sentence | null {
  const found = findOtherLibrary(main.order, other.order);
  if (found === null) return null;
  const values = { ...found, main: main.name, other: other.name };
  return inTurn(
    say('"{main}" sorts text with {mains}, "{other}" with {others}.', values),
    say('If "{other}" becomes main, a search may miss rows until the indexes are made again.', values),
  );
}
