import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Failure } from './banner.tsx';
import { Button } from './button.tsx';

interface LoadedProps {
  isPending: boolean;
  /** Why the data could not be loaded. null: no error. */
  failure: string | null;
  /** The server's own sentence in English, if `failure` is a translation. */
  original?: string | null;
  onAgain: () => void;
  /** Given if only a new sign-in helps. */
  onSignIn?: (() => void) | undefined;
  /** Shown while the data is loading. */
  skeleton?: ReactNode;
}

/** Shown in place of data that is still loading or could not be loaded. */
export function NotLoaded({ isPending, failure, original, onAgain, onSignIn, skeleton }: LoadedProps) {
  if (onSignIn !== undefined) {
    return (
      <div className="flex flex-col items-start gap-3">
        <p>{t`This server has joined a cluster, and now uses the main server’s accounts.`}</p>
        <Button kind="primary" onClick={onSignIn}>{t`Sign in again`}</Button>
      </div>
    );
  }
  if (failure !== null) {
    return (
      <div className="flex flex-col items-start gap-3">
        <Failure sentence={failure} original={original} />
        <Button onClick={onAgain}>{t`Try again`}</Button>
      </div>
    );
  }
  return isPending ? (skeleton ?? <p className="text-muted">{t`Loading…`}</p>) : null;
}
