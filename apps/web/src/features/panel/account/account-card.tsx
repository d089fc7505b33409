import { t } from '@lingui/core/macro';
import type { User } from '@proxpanel/contracts/accounts/auth';
import { useState } from 'react';
import { toast } from 'sonner';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { userRoleText } from '../../../api/user-role.ts';
import { useWrites } from '../../../api/writes.ts';
import { Card, Fact } from '../../../ui/card.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { PasswordDialog } from './password-dialog.tsx';

/** Shows who is signed in. This person can change the password, and end the sessions in all other browsers. */
export function AccountCard({ user }: { user: User }) {
  const [isOpen, setIsOpen] = useState(false);
  const { ownReasons: reasons } = useWrites();
  const end = useApiAction('endOtherSessions', () => {
    toast.success(t`You are signed out everywhere else.`);
  });
  return (
    <Card title={t`Account`}>
      <dl className="mb-4 grid gap-x-6 gap-y-3 sm:grid-cols-3">
        <Fact label={t`User name`}>
          <bdi>{user.username}</bdi>
        </Fact>
        <Fact label={t`Role`}>{userRoleText(user.role)}</Fact>
      </dl>
      <div className="flex flex-wrap gap-3">
        <WriteButton
          reasons={reasons}
          onClick={() => {
            setIsOpen(true);
          }}
        >
          {t`Change password`}
        </WriteButton>
        <WriteButton
          reasons={reasons}
          busy={end.isPending}
          onClick={() => {
            end.mutate(undefined);
          }}
        >
          {t`Sign out everywhere else`}
        </WriteButton>
      </div>
      <p className="mt-3 max-w-prose text-muted">
        {t`Did somebody else use your account? Change the password: this also signs you out everywhere else, on all servers.`}
      </p>
      <FormFault fault={shownFault(end.error)} />
      {isOpen ? (
        <PasswordDialog
          onClose={() => {
            setIsOpen(false);
          }}
        />
      ) : null}
    </Card>
  );
}
