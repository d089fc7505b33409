/** The SQL statement of a sign-in. */
import { signInQuery } from '../postgres/migrations/radius-functions.ts';

const USERNAME = `'%{SQL-User-Name}'`;

/** Returns settings of the module `sql`. The module `sql_without_function` refers to the second. */
export function renderSignInQueries(): string {
  return `authorize_check_query = "SELECT * FROM panel_sign_in(${USERNAME})"
query_without_function = "${signInQuery(USERNAME).replaceAll(/\s+/g, ' ').trim()}"
`;
}
