import { t } from '@lingui/core/macro';
import type { Service } from '@proxpanel/contracts/panel/services';
import { useState } from 'react';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useCurrency } from '../../../api/panel-settings.ts';
import { useRight } from '../../../api/session.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { useWrites } from '../../../api/writes.ts';
import { Card } from '../../../ui/card.tsx';
import { bytesText, moneyText, speedText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import type { OpenDialog } from './open-dialog.ts';
import { RemoveRule, RemoveService } from './remove-dialogs.tsx';
import { RuleDialog } from './rule-dialog.tsx';
import { RuleList } from './rule-list.tsx';
import { ServiceDialog } from './service-dialog.tsx';
import { validityText } from './service-values.ts';

/** Lists the services and their bandwidth rules. */
export function ServiceList() {
  const [dialog, setDialog] = useState<OpenDialog | null>(null);
  const services = useApiQuery('listServices');
  const { reasons } = useWrites();
  // Staff only look up speeds and prices here.
  const isComplete = useRight('seeBandwidthRules');
  const rows = services.data?.services ?? null;
  return (
    <div className="flex flex-col gap-5">
      <Card
        title={t`All services`}
        aside={
          isComplete ? (
            <WriteButton
              kind="primary"
              reasons={reasons}
              onClick={() => {
                setDialog({ kind: 'service', service: null });
              }}
            >
              {t`Add service`}
            </WriteButton>
          ) : null
        }
      >
        {rows === null ? (
          <NotLoaded {...notLoaded(services)} />
        ) : rows.length === 0 ? (
          <p className="text-muted">{t`There is no service yet.`}</p>
        ) : (
          <ServiceTable rows={rows} hasActions={isComplete} onOpen={setDialog} />
        )}
      </Card>
      {!isComplete || rows === null || rows.length === 0 ? null : <RuleList services={rows} onOpen={setDialog} />}
      <ShownDialog
        dialog={dialog}
        onClose={() => {
          setDialog(null);
        }}
      />
    </div>
  );
}

function ShownDialog({ dialog, onClose }: { dialog: OpenDialog | null; onClose: () => void }) {
  switch (dialog?.kind) {
    case undefined:
      return null;
    case 'service':
      return <ServiceDialog service={dialog.service} onClose={onClose} />;
    case 'remove_service':
      return <RemoveService service={dialog.service} onClose={onClose} />;
    case 'rule':
      return <RuleDialog service={dialog.service} rule={dialog.rule} onClose={onClose} />;
    case 'remove_rule':
      return <RemoveRule rule={dialog.rule} onClose={onClose} />;
  }
}

const quotaText = (bytes: number | null): string => (bytes === null ? t`unlimited` : bytesText(bytes));

interface ServiceTableProps {
  rows: readonly Service[];
  hasActions: boolean;
  onOpen: (dialog: OpenDialog) => void;
}

function ServiceTable({ rows, hasActions, onOpen }: ServiceTableProps) {
  const currency = useCurrency();
  const { reasons } = useWrites();
  const columns: Column<Service>[] = [
    {
      key: 'name',
      title: t`Name`,
      cell: ({ name }) => <bdi className="inline-block @3xl:min-w-24 font-medium wrap-anywhere">{name}</bdi>,
    },
    {
      key: 'speed',
      title: t`Down / up`,
      cell: ({ download_kbps, upload_kbps }) => (
        <>
          <span className="whitespace-nowrap">{speedText(download_kbps)}</span> /{' '}
          <span className="whitespace-nowrap">{speedText(upload_kbps)}</span>
        </>
      ),
    },
    {
      key: 'quota',
      title: t`Quota by day / by month`,
      cell: (row) => `${quotaText(row.daily_quota_bytes)} / ${quotaText(row.monthly_quota_bytes)}`,
    },
    { key: 'price', title: t`Price`, alignEnd: true, cell: ({ price_minor }) => moneyText(price_minor, currency) },
    { key: 'validity', title: t`Valid for`, cell: validityText },
    { key: 'pool', title: t`Pool`, cell: ({ pool }) => (pool === '' ? '–' : <bdi>{pool}</bdi>) },
    {
      key: 'actions',
      title: t`Actions`,
      hideTitle: true,
      alignEnd: true,
      cell: (service) => (
        <span className="inline-flex gap-1">
          <WriteButton
            compact
            reasons={reasons}
            onClick={() => {
              onOpen({ kind: 'service', service });
            }}
          >
            {t`Edit`} <bdi className="sr-only">{service.name}</bdi>
          </WriteButton>
          <WriteButton
            compact
            reasons={reasons}
            onClick={() => {
              onOpen({ kind: 'remove_service', service });
            }}
          >
            {t`Remove`} <bdi className="sr-only">{service.name}</bdi>
          </WriteButton>
        </span>
      ),
    },
  ];
  return (
    <Table
      stacks
      label={t`Services`}
      columns={columns.filter(({ key }) => hasActions || key !== 'actions')}
      rows={rows}
      rowKey={(row) => row.id}
    />
  );
}
