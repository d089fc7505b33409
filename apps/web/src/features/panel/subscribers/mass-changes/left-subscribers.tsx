import { t } from '@lingui/core/macro';
import { usualCommands } from '@proxpanel/contracts/messages/host-commands';
import { previewUndoCommand } from '@proxpanel/contracts/messages/page-commands';
import { MAX_LISTED_LEFT, type LeftRow, type UndoReply } from '@proxpanel/contracts/panel/undo';
import { Link } from 'react-router';
import { useClusterStatus } from '../../../../api/cluster-status.ts';
import { CommandLine } from '../../../../ui/copy.tsx';
import { countText } from '../../../../ui/format.ts';
import { Table, type Column } from '../../../../ui/table.tsx';
import { LongList, Section, Username } from './report-parts.tsx';
import { fieldsText, reasonWords } from './undo-words.ts';

interface LeftSubscribersProps {
  changeId: string;
  addsRenewals: boolean;
  reply: UndoReply;
}

/** A subscriber who may not exist has no page, but the audit log tells what has happened to that name. */
function addressOf({ id, username, reason, fields }: LeftRow): string {
  const exists = reason === 'in_use' || (fields.length > 0 && reason !== 'deleted_since');
  return exists ? `/subscribers/${String(id)}` : `/audit-log?${String(new URLSearchParams({ name: username }))}`;
}

/** Names the subscribers whom an undo leaves, and says why. */
export function LeftSubscribers({ changeId, addsRenewals, reply: { left } }: LeftSubscribersProps) {
  if (left.length === 0) return null;
  const reasons = reasonWords();
  const columns: Column<LeftRow>[] = [
    {
      key: 'name',
      title: t`User name`,
      // A new tab, so that this one keeps the list.
      cell: (row) => (
        <Link className="text-accent underline" target="_blank" to={addressOf(row)}>
          <Username name={row.username} />
        </Link>
      ),
    },
    {
      key: 'reason',
      title: t`Reason`,
      cell: ({ reason, fields }) => (
        <>
          <p>{reasons[reason]}</p>
          {fields.length === 0 ? null : (
            <p className="text-sm wrap-anywhere text-muted">{t`Not put back: ${{ fields: fieldsText(fields) }}`}</p>
          )}
        </>
      ),
    },
  ];
  return (
    <Section title={t`Left as they are`}>
      <LongList>
        <Table
          label={t`Left as they are`}
          columns={columns}
          rows={left}
          rowKey={({ id, reason, fields }) => [id, reason, ...fields].join(' ')}
        />
      </LongList>
      {left.length < MAX_LISTED_LEFT ? null : <WholeList changeId={changeId} addsRenewals={addsRenewals} />}
    </Section>
  );
}

function WholeList({ changeId, addsRenewals }: Omit<LeftSubscribersProps, 'reply'>) {
  const commands = useClusterStatus().data?.server.commands ?? usualCommands;
  return (
    <>
      <p className="text-sm text-muted">{t`Only the first ${{ count: countText(MAX_LISTED_LEFT) }} are listed. This command on the main server lists all:`}</p>
      <CommandLine command={previewUndoCommand(commands, changeId, addsRenewals)} />
    </>
  );
}
