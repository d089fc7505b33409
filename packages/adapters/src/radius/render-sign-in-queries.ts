/** The SQL statements of a sign-in. */
import { checkQuery, replyQuery } from '../postgres/migrations/sign-in-functions.ts';

const USERNAME = `'%{SQL-User-Name}'`;

const oneLine = (query: string): string => query.replaceAll(/\s+/g, ' ').trim();

/** Returns settings of the module `sql`. The module `sql_without_functions` refers to the last two. */
export function renderSignInQueries(): string {
  return `authorize_check_query = "SELECT * FROM panel_sign_in_check(${USERNAME})"
authorize_reply_query = "SELECT * FROM panel_sign_in_reply(${USERNAME})"
plain_check_query = "${oneLine(checkQuery(USERNAME))}"
plain_reply_query = "${oneLine(replyQuery(USERNAME))}"
`;
}
