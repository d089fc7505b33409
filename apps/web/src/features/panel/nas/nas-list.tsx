import { t } from '@lingui/core/macro';
import type { Nas } from '@proxpanel/contracts/panel/nas';
import type { CoaStatus } from '@proxpanel/contracts/radius/coa';
import { useState } from 'react';
import { toast } from 'sonner';
import { useCoaStatus } from '../../../api/coa.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import { shownFault } from '../../../api/faults.ts';
import { useHeardRouters } from '../../../api/nas.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { useWrites } from '../../../api/writes.ts';
import { Button } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { countText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { RemoveDialog } from '../../../ui/remove-dialog.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { HeldDisconnects } from './held-disconnects.tsx';
import { RouterCoa } from './router-coa.tsx';
import { LastHeard } from './last-heard.tsx';
import { NasDialog } from './nas-dialog.tsx';
import { nasTypeWords, speedCaveat } from '../../nas-type-words.ts';
import { RadiusServers } from './radius-servers.tsx';
import { RouterLineDialog } from './router-line.tsx';

type OpenDialog = { kind: 'edit'; nas: Nas | null } | { kind: 'remove' | 'line'; nas: Nas };

/** Lists the routers, and shows how to connect each of them to this panel. */
export function NasList() {
  const [dialog, setDialog] = useState<OpenDialog | null>(null);
  const list = useApiQuery('listNas');
  const { reasons } = useWrites();
  const devices = list.data?.devices ?? null;
  const usesCoa = devices?.some((nas) => nas.coa_enabled) ?? false;
  const coa = useCoaStatus({ poll: usesCoa });
  return (
    <div className="flex flex-col gap-5">
      {coa.data === undefined ? null : <HeldDisconnects held={coa.data.held} />}
      <Card
        title={t`All routers`}
        aside={
          <WriteButton
            kind="primary"
            reasons={reasons}
            onClick={() => {
              setDialog({ kind: 'edit', nas: null });
            }}
          >
            {t`Add router`}
          </WriteButton>
        }
      >
        {devices === null ? (
          <NotLoaded {...notLoaded(list)} />
        ) : devices.length === 0 ? (
          <p className="text-muted">{t`There is no router yet.`}</p>
        ) : (
          <div className="flex flex-col gap-3">
            <NasTable rows={devices} targets={coa.data?.targets ?? []} onOpen={setDialog} />
            {usesCoa && coa.isError ? <NotLoaded {...notLoaded(coa)} /> : null}
            {coa.data === undefined ? null : <Queued queued={coa.data.queued} />}
          </div>
        )}
      </Card>
      <RadiusServers routers={devices} />
      <ShownDialog
        dialog={dialog}
        onClose={() => {
          setDialog(null);
        }}
      />
    </div>
  );
}

function Queued({ queued }: Pick<CoaStatus, 'queued'>) {
  if (queued.disconnects + queued.speed_changes === 0) return null;
  const [disconnects, changes] = [countText(queued.disconnects), countText(queued.speed_changes)];
  return (
    <p className="text-sm text-muted">{t`Queued disconnects: ${disconnects}. Queued speed changes: ${changes}.`}</p>
  );
}

function ShownDialog({ dialog, onClose }: { dialog: OpenDialog | null; onClose: () => void }) {
  switch (dialog?.kind) {
    case undefined:
      return null;
    case 'edit':
      return <NasDialog nas={dialog.nas} onClose={onClose} />;
    case 'line':
      return <RouterLineDialog nas={dialog.nas} onClose={onClose} />;
    case 'remove':
      return <RemoveNas nas={dialog.nas} onClose={onClose} />;
  }
}

function RemoveNas({ nas, onClose }: { nas: Nas; onClose: () => void }) {
  const { reasons } = useWrites();
  const remove = useApiAction('removeNas', () => {
    toast.success(t`Removed ${{ name: nas.name }}.`);
    onClose();
  });
  return (
    <RemoveDialog
      what={nas.name}
      description={t`RADIUS no longer answers this router, so nobody connects through it.`}
      busy={remove.isPending}
      reasons={reasons}
      fault={shownFault(remove.error)}
      onRemove={() => {
        remove.mutate({ params: { id: nas.id }, body: { row_version: nas.row_version } });
      }}
      onClose={onClose}
    />
  );
}

function RouterType({ type }: Pick<Nas, 'type'>) {
  return (
    <>
      {nasTypeWords()[type]}
      {type === 'mikrotik' ? null : <p className="text-sm text-muted" title={speedCaveat()}>{t`May ignore speeds`}</p>}
    </>
  );
}

interface NasTableProps {
  rows: readonly Nas[];
  targets: CoaStatus['targets'];
  onOpen: (dialog: OpenDialog) => void;
}

function NasTable({ rows, targets, onOpen }: NasTableProps) {
  const { reasons } = useWrites();
  const heard = useHeardRouters().data;
  const columns: Column<Nas>[] = [
    {
      key: 'name',
      title: t`Name`,
      cell: ({ name }) => <bdi className="inline-block @3xl:min-w-24 font-medium wrap-anywhere">{name}</bdi>,
    },
    {
      key: 'address',
      title: t`Address`,
      cell: ({ address }) => (
        <span dir="ltr" className="font-mono text-sm inline-block @3xl:min-w-32 wrap-anywhere">
          {address}
        </span>
      ),
    },
    { key: 'coa', title: t`Disconnect and CoA`, cell: (nas) => <RouterCoa nas={nas} targets={targets} /> },
    { key: 'heard', title: t`Last heard by`, cell: ({ id }) => <LastHeard servers={heard?.get(id)} /> },
    { key: 'type', title: t`Type`, cell: ({ type }) => <RouterType type={type} /> },
    { key: 'ports', title: t`Ports`, alignEnd: true, cell: ({ ports }) => ports ?? '–' },
    {
      key: 'actions',
      title: t`Actions`,
      hideTitle: true,
      alignEnd: true,
      cell: (nas) => (
        <span className="inline-flex flex-wrap gap-1 @3xl:justify-end xl:flex-nowrap">
          <Button
            compact
            onClick={() => {
              onOpen({ kind: 'line', nas });
            }}
          >
            {t`Single-entry line`} <span className="sr-only">{t`for ${{ name: nas.name }}`}</span>
          </Button>
          <WriteButton
            compact
            reasons={reasons}
            onClick={() => {
              onOpen({ kind: 'edit', nas });
            }}
          >
            {t`Edit`} <bdi className="sr-only">{nas.name}</bdi>
          </WriteButton>
          <WriteButton
            compact
            reasons={reasons}
            onClick={() => {
              onOpen({ kind: 'remove', nas });
            }}
          >
            {t`Remove`} <bdi className="sr-only">{nas.name}</bdi>
          </WriteButton>
        </span>
      ),
    },
  ];
  return <Table stacks label={t`Routers`} columns={columns} rows={rows} rowKey={(row) => row.id} />;
}
