/**
 * The address of the person whose call is being answered. `http/` sets it, and the audit log reads it. It is not handed through
 * each operation, so no new operation can forget it.
 */
import asyncHooks from 'node:async_hooks';

export const callerAddress = new asyncHooks.AsyncLocalStorage<string>();
