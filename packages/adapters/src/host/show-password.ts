/** Shows a new password to the person who has started this server, but not to those who read the log of a service. */
import { join } from 'node:path';
import { writeFileAtomically } from './state/atomic-file.ts';

export interface ShowPasswordDeps {
  /** Where the person looks. `isTTY` is true only on a terminal: a service's output stays in the system's log for months. */
  readonly output: { readonly isTTY?: boolean; write(text: string): unknown };
  readonly stateDir: string;
}

/** Writes the password to the terminal. Without a terminal, writes it into a file that only this account can read. */
export async function showPassword(
  { output, stateDir }: ShowPasswordDeps,
  username: string,
  password: string,
): Promise<void> {
  if (output.isTTY === true) {
    output.write(`First start: sign in as ${username} with the password ${password} (it is not shown again).\n`);
    return;
  }
  const path = join(stateDir, 'first-password');
  await writeFileAtomically(path, `${password}\n`, 0o600);
  output.write(`First start: sign in as ${username} with the password in ${path}. Then delete this file.\n`);
}
