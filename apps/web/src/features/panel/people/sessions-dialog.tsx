import { t } from '@lingui/core/macro';
import { useWrites } from '../../../api/writes.ts';
import { Button } from '../../../ui/button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { SessionList } from '../session-list.tsx';

/** Shows an admin where another person is signed in. */
export function SessionsDialog({ username, onClose }: { username: string; onClose: () => void }) {
  const { accountReasons: reasons } = useWrites();
  return (
    <Dialog
      title={t`Sessions of ${{ name: username }}`}
      description={t`A session that you end is refused at once, on all servers.`}
      onClose={onClose}
      footer={<Button onClick={onClose}>{t`Close`}</Button>}
    >
      <SessionList username={username} reasons={reasons} />
    </Dialog>
  );
}
