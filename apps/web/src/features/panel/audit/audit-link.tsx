import { t } from '@lingui/core/macro';
import { Link } from 'react-router';
import { buttonClass } from '../../../ui/button.tsx';

/** Opens the audit log with the entries of one record. */
export function AuditLink({ entity, id }: { entity: 'subscriber' | 'invoice'; id: number }) {
  return (
    <Link className={buttonClass('plain')} to={`/audit-log?entity=${entity}&entity_id=${String(id)}`}>
      {t`Who changed this?`}
    </Link>
  );
}
