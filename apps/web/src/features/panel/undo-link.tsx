import { t } from '@lingui/core/macro';
import { Link } from 'react-router';
import { isAdmin, useMe } from '../../api/session.ts';

export const undoPage = (): { name: string; address: string } => ({
  name: t`Undo a change`,
  address: '/subscribers/changes',
});

/** Leads admins to the changes that they can undo. Others see nothing. */
export function UndoLink({ className }: { className: string }) {
  const { name, address } = undoPage();
  return isAdmin(useMe().data) ? (
    <Link className={className} to={address}>
      {name}
    </Link>
  ) : null;
}
