import { t } from '@lingui/core/macro';
import type { Person } from '@proxpanel/contracts/accounts/staff';
import { useState } from 'react';
import { Link } from 'react-router';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { userRoleText } from '../../../api/user-role.ts';
import { useViewerReasons } from '../../../api/viewer.ts';
import { useWrites } from '../../../api/writes.ts';
import { Badge } from '../../../ui/badge.tsx';
import { buttonClass } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { PersonDialog } from './person-dialog.tsx';
import { SessionsDialog } from './sessions-dialog.tsx';

type OpenDialog = { kind: 'edit'; person: Person | null } | { kind: 'sessions'; person: Person };

/** Lists everybody who may sign in. Admins add people here, and switch them off. */
export function PeopleList() {
  const [dialog, setDialog] = useState<OpenDialog | null>(null);
  const list = useApiQuery('listPeople');
  const { reasons } = useWrites();
  const people = list.data?.people ?? null;
  const close = (): void => {
    setDialog(null);
  };
  return (
    <Card
      title={t`People`}
      aside={
        <WriteButton
          kind="primary"
          reasons={reasons}
          onClick={() => {
            setDialog({ kind: 'edit', person: null });
          }}
        >
          {t`Add a person`}
        </WriteButton>
      }
    >
      {people === null ? <NotLoaded {...notLoaded(list)} /> : <PeopleTable people={people} onOpen={setDialog} />}
      {dialog?.kind === 'edit' ? <PersonDialog person={dialog.person} onClose={close} /> : null}
      {dialog?.kind === 'sessions' ? <SessionsDialog username={dialog.person.username} onClose={close} /> : null}
    </Card>
  );
}

interface PeopleTableProps {
  people: readonly Person[];
  onOpen: (dialog: OpenDialog) => void;
}

function PeopleTable({ people, onOpen }: PeopleTableProps) {
  const { reasons } = useWrites();
  const viewerReasons = useViewerReasons();
  const columns: Column<Person>[] = [
    {
      key: 'username',
      title: t`User name`,
      cell: ({ username, is_active: isActive, has_second_factor: hasFactor }) => (
        <span className="inline-flex flex-wrap items-center gap-1 font-medium break-all">
          <bdi>{username}</bdi> {isActive ? null : <Badge tone="warn">{t`no sign-in`}</Badge>}
          {hasFactor ? <Badge tone="good">{t`second factor`}</Badge> : null}
        </span>
      ),
    },
    { key: 'role', title: t`Role`, cell: ({ role }) => userRoleText(role) },
    {
      key: 'actions',
      title: t`Actions`,
      hideTitle: true,
      alignEnd: true,
      cell: (person) => (
        <span className="inline-flex flex-wrap items-center justify-end gap-1 md:flex-nowrap">
          <WriteButton
            compact
            reasons={viewerReasons}
            onClick={() => {
              onOpen({ kind: 'sessions', person });
            }}
          >
            {t`Sessions`} <span className="sr-only">{t`of ${{ name: person.username }}`}</span>
          </WriteButton>
          {person.role === 'reseller' ? (
            <Link className={buttonClass('plain', true)} to="/resellers">
              {t`Resellers`}
            </Link>
          ) : (
            <WriteButton
              compact
              reasons={reasons}
              onClick={() => {
                onOpen({ kind: 'edit', person });
              }}
            >
              {t`Edit`} <bdi className="sr-only">{person.username}</bdi>
            </WriteButton>
          )}
        </span>
      ),
    },
  ];
  return <Table label={t`Who may sign in`} columns={columns} rows={people} rowKey={({ username }) => username} />;
}
