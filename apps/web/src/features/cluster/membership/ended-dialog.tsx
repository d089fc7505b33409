import { t } from '@lingui/core/macro';
import type { Sentence } from '@proxpanel/contracts/primitives';
import type { ReactNode } from 'react';
import { useNavigate } from 'react-router';
import { CLUSTER_TAB } from '../../../stores/cluster-address.ts';
import { Button } from '../../../ui/button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { Said } from '../said.tsx';

/** The result of Leave or Disband. It closes to the Overview, because the page behind it belonged to the cluster. */
export function EndedDialog({ title, reply, children }: { title: string; reply: Sentence; children: ReactNode }) {
  const navigate = useNavigate();
  const close = (): void => void navigate(CLUSTER_TAB, { replace: true });
  return (
    <Dialog
      title={title}
      description={<Said of={reply} />}
      wide
      onClose={close}
      footer={<Button onClick={close}>{t`Close`}</Button>}
    >
      {children}
    </Dialog>
  );
}
