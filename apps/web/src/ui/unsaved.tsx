import { t } from '@lingui/core/macro';
import { use, useEffect, useEffectEvent, useState } from 'react';
import { useLocation } from 'react-router';
import { Button } from './button.tsx';
import { Dialog } from './dialog.tsx';
import { DialogIdContext, guards, type Guard } from './unsaved-guards.ts';

interface UnsavedProps {
  /** True: a secret that is shown only once, instead of a typed form. */
  isSecret?: boolean;
  /** Other addresses at which it stays on the page, such as those of the page's dialogs. */
  staysAt?: (pathname: string) => boolean;
}

/**
 * Render it while a form holds unsaved input. A reload, a link, Back, and Escape in the dialog around it then ask first. A
 * button such as Cancel does not, because it says what it does.
 */
export function Unsaved({ isSecret = false, staysAt }: UnsavedProps) {
  const dialog = use(DialogIdContext);
  const { pathname } = useLocation();
  const [question, setQuestion] = useState<{ drop: () => void } | null>(null);
  const stays = useEffectEvent((next: string) => next === pathname || staysAt?.(next) === true);
  useEffect(() => {
    const guard: Guard = { dialog, staysAt: (next) => stays(next), ask: (drop) => setQuestion({ drop }) };
    const askBeforeUnload = (event: Event): void => {
      event.preventDefault();
    };
    guards.add(guard);
    window.addEventListener('beforeunload', askBeforeUnload);
    return () => {
      guards.delete(guard);
      window.removeEventListener('beforeunload', askBeforeUnload);
    };
  }, [dialog]);
  if (question === null) return null;
  const stay = (): void => {
    setQuestion(null);
  };
  return (
    <Dialog
      title={isSecret ? t`Leave without saving it?` : t`Discard what you have typed?`}
      description={isSecret ? t`This secret is shown only once.` : t`It is not saved yet.`}
      onClose={stay}
      footer={
        <>
          <Button onClick={stay}>{isSecret ? t`Stay` : t`Keep editing`}</Button>
          <Button
            kind="danger"
            onClick={() => {
              setQuestion(null);
              question.drop();
            }}
          >
            {isSecret ? t`Leave this page` : t`Discard`}
          </Button>
        </>
      }
    />
  );
}
