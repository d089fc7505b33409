/** The staff's own accounts: what people do to them during a split, and who can sign in afterwards. */
import { expect } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { createAuthenticatorApp } from '@proxpanel/testbed/authenticator-app';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { SECRET } from '../support/second-factor.ts';
import type { Account, Ledger } from './ledger.ts';
import type { Desk } from './staff.ts';

const FIRST_PASSWORD = 'the-first-password';

export const passwordAt = ({ main }: Desk, name: string): string => `${name} chose this on ${main}`;

export async function hire(main: TestServer, { panel }: Desk, username: string): Promise<void> {
  const person = { username, role: 'admin', password: FIRST_PASSWORD, own_password: main.adminPassword };
  await panel.expectOk(panel.post('/api/people', person));
}

/** Returns the person's own desk. It works until the account is changed. */
export async function sitDown(desk: Desk, name: string): Promise<Desk> {
  return { ...desk, panel: await new PanelClient(desk.panel.url).signIn(name, FIRST_PASSWORD) };
}

export async function changePassword(desk: Desk, name: string): Promise<Account> {
  const [{ panel }, password] = [await sitDown(desk, name), passwordAt(desk, name)];
  await panel.expectOk(panel.post('/api/auth/password', { current_password: FIRST_PASSWORD, new_password: password }));
  return { password, refused: [FIRST_PASSWORD] };
}

/** Also signs in with one of the recovery codes. */
export async function turnOnSecondFactor(desk: Desk, username: string): Promise<Account> {
  const [{ panel }, app] = [await sitDown(desk, username), createAuthenticatorApp(SECRET)];
  const body = { current_password: FIRST_PASSWORD, secret: SECRET, code: await app.nextCode() };
  const reply = await panel.expectOk(panel.post<ReplyOf<'turnOnSecondFactor'>>('/api/auth/second-factor', body));
  const [usedCode = '', ...unusedCodes] = reply.recovery_codes;
  expect(await trySignIn(panel.url, username, FIRST_PASSWORD, usedCode)).toBe('signed in');
  return { password: FIRST_PASSWORD, refused: [], factor: { app, usedCode, unusedCodes } };
}

export async function expectSignIns({ accounts }: Ledger, server: TestServer): Promise<void> {
  const { url } = server.panel();
  for (const [name, { password, refused, factor }] of accounts) {
    const expectAnswer = async (answer: string, what: string, typed: string, code?: string): Promise<void> => {
      expect(await trySignIn(url, name, typed, code), `${name} on ${server.name}, with ${what}`).toBe(answer);
    };
    for (const former of refused) await expectAnswer('BAD_CREDENTIALS', `"${former}"`, former);
    await expectAnswer(factor === undefined ? 'signed in' : 'SECOND_FACTOR_NEEDED', 'the password', password);
    if (factor === undefined) continue;
    await expectAnswer('WRONG_CODE', 'the used code', password, factor.usedCode);
    await expectAnswer('signed in', 'an unused code', password, factor.unusedCodes.pop());
    await expectAnswer('signed in', 'the app', password, await factor.app.nextCode());
  }
}

/** Returns "signed in", or the code of the refusal. */
async function trySignIn(url: string, username: string, password: string, code?: string): Promise<string> {
  const { status, body } = await new PanelClient(url).post<{ code: string }>('/api/auth/login', {
    username,
    password,
    code,
  });
  return status === 200 ? 'signed in' : body.code;
}
