import { t } from '@lingui/core/macro';
import type { Person } from '@proxpanel/contracts/accounts/people';
import { TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { Link } from 'react-router';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { userRoleText } from '../../../api/user-role.ts';
import { useViewerReasons } from '../../../api/viewer.ts';
import { useWrites } from '../../../api/writes.ts';
import { Badge } from '../../../ui/badge.tsx';
import { Banner } from '../../../ui/banner.tsx';
import { buttonClass } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { LeaverReminder } from './leaver-reminder.tsx';
import { PersonDialog } from './person-dialog.tsx';
import { SessionsDialog } from './sessions-dialog.tsx';

type OpenDialog = { kind: 'edit'; person: Person | null } | { kind: 'sessions'; person: Person };

const isActiveAdmin = (person: Person): boolean => person.role === 'admin' && person.is_active;
const needsNewPassword = (person: Person): boolean => person.is_active && person.needs_new_password === true;

/** Lists everybody who may sign in. Admins add people here, change their roles, and switch them off. */
export function PeopleList() {
  const [dialog, setDialog] = useState<OpenDialog | null>(null);
  const [formerAdmins, setFormerAdmins] = useState<readonly string[]>([]);
  const list = useApiQuery('listPeople');
  const { reasons } = useWrites();
  const people = list.data?.people ?? null;
  const close = (): void => {
    setDialog(null);
  };
  const noteSaved = (saved: Person): void => {
    if (dialog?.person != null && isActiveAdmin(dialog.person) && !isActiveAdmin(saved))
      setFormerAdmins([...formerAdmins, saved.username]);
  };
  return (
    <div className="flex flex-col gap-4">
      {people
        ?.filter((person) => person.role !== 'reseller' && !isActiveAdmin(person))
        .map((person) => (
          <LeaverReminder
            key={person.username}
            person={person}
            isJustChanged={formerAdmins.includes(person.username)}
          />
        ))}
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
        {people?.some(needsNewPassword) === true ? <NewPasswordAdvice /> : null}
        {people === null ? <NotLoaded {...notLoaded(list)} /> : <PeopleTable people={people} onOpen={setDialog} />}
        {dialog?.kind === 'edit' ? (
          <PersonDialog
            person={dialog.person}
            olderMembers={list.data?.members_without_staff ?? []}
            onSaved={noteSaved}
            onClose={close}
          />
        ) : null}
        {dialog?.kind === 'sessions' ? <SessionsDialog username={dialog.person.username} onClose={close} /> : null}
      </Card>
    </div>
  );
}

function NewPasswordAdvice() {
  return (
    <div className="mb-2">
      <Banner tone="warn" role="status">
        <p>{t`A marked account cannot sign in on this server, which lacks its last change: set a new password on main, or disable the account again if that was the change.`}</p>
      </Banner>
    </div>
  );
}

function PersonName({ person }: { person: Person }) {
  return (
    <span className="inline-flex flex-wrap items-center gap-1 font-medium break-all">
      <bdi>{person.username}</bdi> {person.is_active ? null : <Badge tone="warn">{t`no sign-in`}</Badge>}
      {needsNewPassword(person) ? (
        <Badge tone="warn">
          <TriangleAlert aria-hidden="true" className="size-3.5 shrink-0" />
          {/* On a phone it wraps, so that the row's buttons stay in view. */}
          <span className="break-normal whitespace-normal">{t`needs a new password`}</span>
        </Badge>
      ) : null}
      {person.has_second_factor ? <Badge tone="good">{t`second factor`}</Badge> : null}
    </span>
  );
}

interface PeopleTableProps {
  people: readonly Person[];
  onOpen: (dialog: OpenDialog) => void;
}

function PeopleTable({ people, onOpen }: PeopleTableProps) {
  const { accountReasons: reasons } = useWrites();
  const viewerReasons = useViewerReasons();
  const columns: Column<Person>[] = [
    { key: 'username', title: t`User name`, cell: (person) => <PersonName person={person} /> },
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
