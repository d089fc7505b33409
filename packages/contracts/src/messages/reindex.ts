/** The remedy for indexes that another version of a library has sorted (docs/joining.md#how-text-is-sorted). */
import { quoted, type HostCommands } from './host-commands.ts';

/** A database with such indexes. */
export interface ForeignOrder {
  readonly database: string;
  /** The collations that such indexes name, as SQL writes them. Empty: only the database's own order is another one. */
  readonly collations: readonly string[];
}

/**
 * Returns the command that makes the indexes again, and then tells PostgreSQL which version has made them. It stops at the
 * first error. Otherwise a unique index that holds a text twice would stay wrong, and nothing would show it any more.
 */
export function remakeIndexesCommand({ psql }: Pick<HostCommands, 'psql'>, orders: readonly ForeignOrder[]): string {
  const commands = orders.map((order) => {
    // Somebody who may create databases or collations chooses their names, and root pastes this command.
    const database = /^[a-z_][a-z0-9_]*$/.test(order.database) ? order.database : 'NAME';
    const collations = order.collations.map((name) => (/^[\w".@-]+$/.test(name) ? name : 'NAME'));
    const statements = [
      `REINDEX DATABASE ${database}`,
      `ALTER DATABASE ${database} REFRESH COLLATION VERSION`,
      ...collations.map((name) => `ALTER COLLATION ${name} REFRESH VERSION`),
    ];
    // PostgreSQL makes the indexes of a database again only from inside this database.
    return [psql, '-v ON_ERROR_STOP=1 -d', database, ...statements.map((sql) => `-c ${quoted(sql)}`)].join(' ');
  });
  return commands.join(' && ');
}
