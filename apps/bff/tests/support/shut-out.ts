/** Shuts people out in six ways, and tries everything that they still hold. */
import type { LoginReply } from '@proxpanel/contracts/accounts/auth';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { ErrorReply } from '@proxpanel/contracts/fault';
import { createAuthenticatorApp } from '@proxpanel/testbed/authenticator-app';
import type { PanelReply } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { SECRET } from './second-factor.ts';
import { sessionOf, signIn, signOut, type SignedIn } from './sessions.ts';

const PASSWORD = 'a-long-password';
const TOKENS = '/api/cluster/tokens';

/** The admin who does the work. With `isAlone`, all other staff are viewers, and the new password is this admin's own. */
export interface Admin {
  readonly isAlone: boolean;
  password: string;
  session: SignedIn;
}

/** Something with which a person or a program got in before. */
export interface Key {
  readonly name: string;
  readonly isPassword?: true;
  readonly ask: (server: TestServer) => Promise<PanelReply>;
}

export interface ShutOut {
  readonly oldKeys: readonly Key[];
  /** Opened with the new password, and with the new second factor. */
  readonly newKeys: readonly Key[];
}

const bearer = (token: string) => ({ headers: { authorization: `Bearer ${token}` } });

export function keysOf(name: string, { token, refreshToken }: SignedIn): Key[] {
  return [
    { name: `${name}: session`, ask: (server) => server.panel().get('/api/auth/me', bearer(token)) },
    { name: `${name}: refresh`, ask: (server) => server.panel().post('/api/auth/refresh', {}, bearer(refreshToken)) },
  ];
}

export function passwordKey(username: string, password: string): Key {
  const ask = (server: TestServer) => server.panel().post('/api/auth/login', { username, password });
  return { name: `${username}: password`, isPassword: true, ask };
}

/** A password that is no longer enough is refused too. */
function statusOf({ status, body }: PanelReply): number {
  return (body as Partial<ErrorReply>).code === 'SECOND_FACTOR_NEEDED' ? 401 : status;
}

/** Returns the names of the keys that get another answer than `wanted`, each with its answer. */
export async function otherAnswers(server: TestServer, keys: readonly Key[], wanted: number): Promise<string[]> {
  const answers = await Promise.all(keys.map(async ({ name, ask }) => ({ name, status: statusOf(await ask(server)) })));
  return answers.flatMap(({ name, status }) => (status === wanted ? [] : [`${name}: ${String(status)}`]));
}

/** Starts the panel, and asks like `otherAnswers` from the first moment in which it listens. */
export async function answersWhileStarting(
  server: TestServer,
  keys: readonly Key[],
  wanted: number,
): Promise<string[]> {
  const eager = keys.map((key) => ({
    ...key,
    ask: () => waitFor(() => key.ask(server), { describe: 'the first answer', intervalMs: 10 }),
  }));
  const [answers] = await Promise.all([otherAnswers(server, eager, wanted), server.bff.start()]);
  return answers;
}

/** Adds the people and the API token of one round, and signs each in on both servers. Returns the function that shuts them out. */
export async function hire(admin: Admin, round: string, servers: readonly [main: TestServer, other: TestServer]) {
  const [first] = servers;
  const panelOn = (server: TestServer) => server.panel().useToken(admin.session.token);
  const panel = panelOn(first);
  const names = { staff: `staff.${round}`, shop: `shop.${round}`, factor: `factor.${round}`, out: `out.${round}` };
  const changer = admin.isAlone ? 'admin' : `password.${round}`;
  const own = { own_password: admin.password };
  for (const username of [names.staff, names.factor, names.out, ...(admin.isAlone ? [] : [changer])]) {
    const role = admin.isAlone ? 'viewer' : 'admin';
    await panel.expectOk(panel.post('/api/people', { username, role, password: PASSWORD, ...own }));
  }
  const shop = await panel.expectOk(
    panel.post<ReplyOf<'createReseller'>>('/api/resellers', {
      username: names.shop,
      display_name: 'Shop',
      password: PASSWORD,
    }),
  );
  const made = await panel.expectOk(
    panel.post<ReplyOf<'createToken'>>(TOKENS, { name: round, scopes: ['cluster:read'], ...own }),
  );
  const ask = (server: TestServer) => server.panel().get('/api/cluster/status', bearer(made.token));
  const oldKeys: Key[] = [{ name: 'API token', ask }];
  for (const server of servers)
    await waitFor(() => ask(server), { describe: 'the newest row', until: ({ status }) => status === 200 });
  const sessions = new Map<string, SignedIn[]>();
  const signInOn = async (username: string, password: string, places: readonly TestServer[]): Promise<SignedIn> => {
    const opened: SignedIn[] = [];
    for (const server of places) opened.push(await signIn(server, username, password));
    sessions.set(username, opened);
    oldKeys.push(...opened.flatMap((session, index) => keysOf(`${username} (${String(index)})`, session)));
    if (username !== names.out) oldKeys.push(passwordKey(username, password));
    return opened[0] as SignedIn;
  };
  for (const username of [...Object.values(names), ...(admin.isAlone ? [] : [changer])])
    await signInOn(username, PASSWORD, servers);
  const asPerson = (main: TestServer, username: string) =>
    main.panel().useToken(sessions.get(username)?.[0]?.token ?? '');

  return async function shutOut(main: TestServer): Promise<ShutOut> {
    // The only admin's password is that of the round before.
    if (admin.isAlone) await signInOn(changer, admin.password, [main]);
    const boss = panelOn(main);
    await boss.expectOk(boss.patch(`/api/people/${names.staff}`, { is_active: false, own_password: admin.password }));
    await boss.expectOk(
      boss.patch(`/api/resellers/${String(shop.id)}`, { is_active: false, row_version: shop.row_version }),
    );
    await boss.expectOk(boss.delete(`${TOKENS}/${made.id}`));
    for (const session of sessions.get(names.out) ?? []) await signOut(main, session);
    const factor = {
      current_password: PASSWORD,
      secret: SECRET,
      code: await createAuthenticatorApp(SECRET).nextCode(),
    };
    const withFactor = await sessionOf(
      main,
      asPerson(main, names.factor).post<LoginReply>('/api/auth/second-factor', factor),
    );
    const change = {
      current_password: admin.isAlone ? admin.password : PASSWORD,
      new_password: `password of ${round}`,
    };
    const withPassword = await sessionOf(main, asPerson(main, changer).post<LoginReply>('/api/auth/password', change));
    if (admin.isAlone) {
      oldKeys.push(...keysOf('the first session of admin', admin.session));
      Object.assign(admin, { password: change.new_password, session: withPassword });
    }
    return { oldKeys, newKeys: [...keysOf('new factor', withFactor), ...keysOf('new password', withPassword)] };
  };
}
