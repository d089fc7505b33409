import { t } from '@lingui/core/macro';
import type { Reseller } from '@proxpanel/contracts/panel/resellers';
import { useState } from 'react';
import { Link } from 'react-router';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { useWrites } from '../../../api/writes.ts';
import { Badge } from '../../../ui/badge.tsx';
import { Card } from '../../../ui/card.tsx';
import { countText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { balanceTexts } from './balance-texts.ts';
import { PaymentDialog } from './payment-dialog.tsx';
import { ResellerDialog } from './reseller-dialog.tsx';

type OpenDialog = { kind: 'edit'; reseller: Reseller | null } | { kind: 'payment'; reseller: Reseller };

/** Lists the resellers, each with balance and number of subscribers. */
export function ResellerList() {
  const [dialog, setDialog] = useState<OpenDialog | null>(null);
  const list = useApiQuery('listResellers');
  const { reasons } = useWrites();
  const rows = list.data?.resellers ?? null;
  const close = (): void => {
    setDialog(null);
  };
  return (
    <Card
      title={t`All resellers`}
      aside={
        <WriteButton
          kind="primary"
          reasons={reasons}
          onClick={() => {
            setDialog({ kind: 'edit', reseller: null });
          }}
        >
          {t`Add reseller`}
        </WriteButton>
      }
    >
      {rows === null ? (
        <NotLoaded {...notLoaded(list)} />
      ) : rows.length === 0 ? (
        <p className="text-muted">{t`There is no reseller yet.`}</p>
      ) : (
        <ResellerTable rows={rows} onOpen={setDialog} />
      )}
      {dialog?.kind === 'edit' ? <ResellerDialog reseller={dialog.reseller} onClose={close} /> : null}
      {dialog?.kind === 'payment' ? <PaymentDialog reseller={dialog.reseller} onClose={close} /> : null}
    </Card>
  );
}

interface ResellerTableProps {
  rows: readonly Reseller[];
  onOpen: (dialog: OpenDialog) => void;
}

function ResellerTable({ rows, onOpen }: ResellerTableProps) {
  const { reasons, accountReasons } = useWrites();
  const columns: Column<Reseller>[] = [
    {
      key: 'username',
      title: t`User name`,
      cell: (row) => (
        <span className="inline-flex flex-wrap items-center gap-1 font-medium wrap-anywhere">
          <bdi>{row.username}</bdi> {row.is_active ? null : <Badge tone="warn">{t`no sign-in`}</Badge>}
        </span>
      ),
    },
    { key: 'name', title: t`Name`, cell: (row) => <bdi className="wrap-anywhere">{row.display_name}</bdi> },
    {
      key: 'subscribers',
      title: t`Subscribers`,
      alignEnd: true,
      cell: (row) => (
        <Link className="text-accent underline" to={`/subscribers?reseller_id=${String(row.id)}`}>
          {countText(row.subscriber_count)}
          <span className="sr-only"> {t`subscribers of ${{ name: row.username }}`}</span>
        </Link>
      ),
    },
    {
      key: 'balance',
      title: t`Balance`,
      alignEnd: true,
      cell: (row) => (
        <div>
          {balanceTexts(row).map((text) => (
            <p key={text}>{text}</p>
          ))}
        </div>
      ),
    },
    {
      key: 'actions',
      title: t`Actions`,
      hideTitle: true,
      alignEnd: true,
      cell: (reseller) => (
        <span className="inline-flex gap-1">
          <WriteButton
            compact
            reasons={reasons}
            onClick={() => {
              onOpen({ kind: 'payment', reseller });
            }}
          >
            {t`Payment`} <span className="sr-only">{t`of ${{ name: reseller.username }}`}</span>
          </WriteButton>
          <WriteButton
            compact
            reasons={accountReasons}
            onClick={() => {
              onOpen({ kind: 'edit', reseller });
            }}
          >
            {t`Edit`} <bdi className="sr-only">{reseller.username}</bdi>
          </WriteButton>
        </span>
      ),
    },
  ];
  return <Table stacks label={t`Resellers`} columns={columns} rows={rows} rowKey={(row) => row.id} />;
}
