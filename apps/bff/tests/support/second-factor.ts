/** People with a second factor on a real pair. */
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { AuthenticatorApp } from '@proxpanel/testbed/authenticator-app';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import type { Pair } from '@proxpanel/testbed/pair';

export const SECRET = 'GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ';
const PASSWORD = 'a-long-password';

/** Signs in, and returns "signed in" or the code of the refusal. */
export async function signInWithCode(server: TestServer, username: string, code?: string): Promise<string> {
  const { body } = await server
    .panel()
    .post<{ code?: string }>('/api/auth/login', { username, password: PASSWORD, code });
  return body.code ?? 'signed in';
}

/** Adds an admin with a second factor, and returns the recovery codes. */
export async function addAdminWithFactor(
  { one: main, other, onePanel: admin }: Pair,
  username: string,
  own: AuthenticatorApp,
): Promise<string[]> {
  const person = { password: PASSWORD, username, role: 'admin', own_password: main.adminPassword };
  await admin.expectOk(admin.post('/api/people', person));
  const panel = await main.panel().signIn(username, PASSWORD);
  const body = { current_password: PASSWORD, secret: SECRET, code: await own.nextCode() };
  const reply = await panel.expectOk(panel.post<ReplyOf<'turnOnSecondFactor'>>('/api/auth/second-factor', body));
  await waitFor(() => signInWithCode(other, username), {
    describe: 'the secondary to know of it',
    until: (answer) => answer === 'SECOND_FACTOR_NEEDED',
  });
  return reply.recovery_codes;
}
