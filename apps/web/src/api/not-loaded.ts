/** Converts the state of a query into the props of `NotLoaded`. */
import type { UseQueryResult } from '@tanstack/react-query';
import { call } from './client.ts';
import { ApiError, originalOf, sentenceOf } from './errors.ts';

export function notLoaded(query: Pick<UseQueryResult, 'isPending' | 'isError' | 'error' | 'refetch'>) {
  const onAgain = (): void => void query.refetch();
  const needsSignIn =
    query.error instanceof ApiError && query.error.reasons.some(({ code }) => code === 'session_before_join');
  return {
    isPending: query.isPending,
    failure: query.isError ? sentenceOf(query.error) : null,
    original: query.isError ? originalOf(query.error) : null,
    onAgain,
    // A read without a session opens the sign-in over this page.
    onSignIn: needsSignIn ? () => void call('logout', { body: {} }).then(onAgain, onAgain) : undefined,
  };
}
