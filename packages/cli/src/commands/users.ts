/** `proxpanel-cluster user …`: the panel's accounts, also for somebody who cannot sign in to the page any more. */
import { buffer } from 'node:stream/consumers';
import { personRoleSchema } from '@proxpanel/contracts/accounts/people';
import { userRoleSchema } from '@proxpanel/contracts/roles';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { Fault } from '@proxpanel/contracts/fault';
import { createUser, newPassword } from '@proxpanel/panel/accounts/create-user';
import { requireKnownRole } from '@proxpanel/panel/accounts/staff-role';
import type { StoredUser } from '@proxpanel/panel/ports';
import { idOfCredentials } from '@proxpanel/panel/revocation-ids';
import type { DatabasePool } from '@proxpanel/adapters/postgres/connections/pool';
import { createRevocationStore } from '@proxpanel/adapters/postgres/panel-store/revocations';
import { membersWithoutStaff } from '@proxpanel/adapters/postgres/panel-store/staff-offer';
import { createUserStore } from '@proxpanel/adapters/postgres/panel-store/users';
import { actorOfHost } from '../cli-environment.ts';
import { withDatabase } from '../with-database.ts';
import { parsePasswordFile } from './password-file.ts';

/** Prints each user with the role, and whether this user may sign in and has a second factor. */
export async function listUsers(environment: Environment): Promise<void> {
  const work = { environment, program: 'proxpanel-cluster user list', readOnlySentence: null };
  const users = await withDatabase(work, ({ panel }) => createUserStore(panel).list());
  for (const { username, role, isActive, secondFactor } of users) {
    const words = [
      username,
      role,
      ...(isActive ? [] : ['disabled']),
      ...(secondFactor === null ? [] : ['second factor']),
    ];
    process.stdout.write(`${words.join('\t')}\n`);
  }
}

/**
 * Lets a user sign in with the password alone again, if the phone and the recovery codes are lost. Ends all sessions of this
 * user. Faults: NOT_FOUND; READ_ONLY on a secondary.
 */
export async function turnOffSecondFactor(environment: Environment, username: string): Promise<void> {
  const work = {
    environment,
    program: 'proxpanel-cluster user second-factor',
    readOnlySentence: 'This server is a secondary; change the user on the main server.',
    isNoSale: true,
  };
  await withDatabase(work, async ({ panel }, copyWait) => {
    const user = await createUserStore(panel).change(username, { secondFactor: null }, actorOfHost());
    await copyWait.requireCopy();
    process.stdout.write(`${username} signs in with the password alone.\n`);
    await warnIfOutdated(panel, user);
  });
}

/**
 * Sets a new password, allows or forbids the sign-in, or only ends the sessions. Each call ends all sessions of this user
 * within about a second.
 * Faults: NOT_FOUND; IN_USE for the last admin; READ_ONLY on a secondary.
 */
export async function changeUser(
  environment: Environment,
  username: string,
  change: 'password' | 'disable' | 'enable' | 'sign-out',
): Promise<void> {
  const actor = actorOfHost();
  const work = {
    environment,
    program: `proxpanel-cluster user ${change}`,
    readOnlySentence: 'This server is a secondary; change the user on the main server.',
    isNoSale: true,
  };
  await withDatabase(work, async ({ panel }, copyWait) => {
    const users = createUserStore(panel);
    if (change === 'password') {
      const { passwordHash, madePassword } = await newPassword(await passwordFromInput());
      await users.change(username, { passwordHash }, actor);
      await (madePassword === null ? copyWait.requireCopy() : copyWait.awaitCopyBriefly());
      process.stdout.write(`${username} has a new password${shownOnce(madePassword)}.\n`);
      return;
    }
    const user = await users.change(username, change === 'sign-out' ? {} : { isActive: change === 'enable' }, actor);
    await copyWait.requireCopy();
    const done = {
      disable: 'can no longer sign in',
      enable: 'can sign in again',
      'sign-out': 'is signed out everywhere',
    };
    process.stdout.write(`${username} ${done[change]}.\n`);
    await warnIfOutdated(panel, user);
  });
}

/** Also ends all sessions of this user. Faults: INVALID_REQUEST, NOT_FOUND, NOT_AVAILABLE; IN_USE for the last admin; READ_ONLY on a secondary. */
export async function changeRole(environment: Environment, username: string, roleText: string): Promise<void> {
  const { data: role } = personRoleSchema.safeParse(roleText);
  if (role === undefined)
    throw new Fault('INVALID_REQUEST', `The role must be admin, staff or viewer, not "${roleText}".`);
  const work = {
    environment,
    program: 'proxpanel-cluster user role',
    readOnlySentence: 'This server is a secondary; change the user on the main server.',
    isNoSale: true,
  };
  await withDatabase(work, async ({ panel, cluster }, copyWait, nodeFile) => {
    await requireKnownRole({ membersWithoutStaff: () => membersWithoutStaff(cluster, nodeFile) }, role);
    const user = await createUserStore(panel).change(username, { role }, actorOfHost());
    await copyWait.requireCopy();
    process.stdout.write(`${username} has the role ${role}.\n`);
    await warnIfOutdated(panel, user);
  });
}

async function warnIfOutdated(panel: DatabasePool, user: StoredUser): Promise<void> {
  const id = idOfCredentials(user);
  if (!user.isActive || !(await createRevocationStore(panel).list()).some(({ jti }) => jti === id)) return;
  process.stderr.write(
    `But this server has missed a change of ${user.username}, who needs a new password first: proxpanel-cluster user password NAME\n`,
  );
}

function shownOnce(madePassword: string | null): string {
  return madePassword === null ? '' : `: ${madePassword} (it is not shown again)`;
}

/**
 * Adds a user. Faults: INVALID_REQUEST for an unknown role; READ_ONLY on a secondary, because its users
 * come from main; DUPLICATE for a name that is taken.
 */
export async function addUser(environment: Environment, username: string, roleText: string): Promise<void> {
  const role = userRoleSchema.safeParse(roleText);
  if (!role.success)
    throw new Fault('INVALID_REQUEST', `The role must be admin, staff, viewer or reseller, not "${roleText}".`);
  const work = {
    environment,
    program: 'proxpanel-cluster user add',
    readOnlySentence: 'This server is a secondary; add the user on the main server, and it appears here.',
  };
  await withDatabase(work, async (connections, copyWait, nodeFile) => {
    await requireKnownRole(
      { membersWithoutStaff: () => membersWithoutStaff(connections.cluster, nodeFile) },
      role.data,
    );
    const password = await passwordFromInput();
    const created = await createUser(
      { users: createUserStore(connections.panel) },
      { username, role: role.data, password },
    );
    await (created.madePassword === null ? copyWait.requireCopy() : copyWait.awaitCopyBriefly());
    const shown =
      created.madePassword === null ? '' : ` with the password ${created.madePassword} (it is not shown again)`;
    process.stdout.write(`Added ${role.data} ${created.username}${shown}.\n`);
  });
}

/**
 * Reads the password from a pipe, never from an argument: every user of the machine can read arguments. Returns null on a
 * terminal, or when the pipe is empty. The panel then makes a password.
 */
async function passwordFromInput(): Promise<string | null> {
  if (process.stdin.isTTY) return null;
  return parsePasswordFile(await buffer(process.stdin));
}
