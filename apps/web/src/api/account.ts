/** Changes the signed-in user's own account. Both calls end all other sessions, and give this browser a new one. */
import type { BodyInputOf } from '@proxpanel/contracts/api/endpoints';
import { call } from './client.ts';

export const changePassword = (body: BodyInputOf<'changePassword'>) => call('changePassword', { body });

export const endOtherSessions = () => call('endOtherSessions', { body: {} });
