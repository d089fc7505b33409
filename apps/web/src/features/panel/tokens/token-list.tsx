import { t } from '@lingui/core/macro';
import type { ApiToken } from '@proxpanel/contracts/accounts/api-tokens';
import { useState } from 'react';
import { shownFault } from '../../../api/faults.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { useViewerReasons } from '../../../api/viewer.ts';
import { useWrites } from '../../../api/writes.ts';
import { Badge } from '../../../ui/badge.tsx';
import { Card } from '../../../ui/card.tsx';
import { dateText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { RemoveDialog } from '../../../ui/remove-dialog.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { CreateTokenDialog } from './create-token-dialog.tsx';
import { scopeText } from '../../scope-text.ts';

/** Lists the API tokens. Admins create them on main, and revoke them on any server. */
export function TokenList() {
  const [dialog, setDialog] = useState<ApiToken | 'create' | null>(null);
  const list = useApiQuery('listTokens');
  const { reasons } = useWrites();
  const close = (): void => {
    setDialog(null);
  };
  return (
    <Card
      title={t`API tokens`}
      aside={
        <WriteButton
          kind="primary"
          reasons={reasons}
          onClick={() => {
            setDialog('create');
          }}
        >{t`Create token`}</WriteButton>
      }
    >
      {list.data === undefined ? (
        <NotLoaded {...notLoaded(list)} />
      ) : (
        <TokenTable tokens={list.data.tokens} onRevoke={setDialog} />
      )}
      {dialog === 'create' ? <CreateTokenDialog onClose={close} /> : null}
      {dialog === 'create' || dialog === null ? null : <RevokeDialog token={dialog} onClose={close} />}
    </Card>
  );
}

function TokenTable({ tokens, onRevoke }: { tokens: readonly ApiToken[]; onRevoke: (token: ApiToken) => void }) {
  const reasons = useViewerReasons();
  if (tokens.length === 0)
    return <p className="text-muted">{t`No tokens yet. Programs use them instead of a password.`}</p>;
  const columns: Column<ApiToken>[] = [
    { key: 'name', title: t`Name`, cell: (token) => <TokenName token={token} /> },
    { key: 'scopes', title: t`Scopes`, onlyWide: true, cell: scopesText },
    { key: 'creator', title: t`Created by`, onlyWide: true, cell: (token) => <bdi>{token.created_by}</bdi> },
    { key: 'expires', title: t`Expires`, onlyWide: true, cell: (token) => dateText(token.expires_at) },
    {
      key: 'actions',
      title: t`Actions`,
      hideTitle: true,
      alignEnd: true,
      cell: (token) => (
        <WriteButton
          compact
          reasons={reasons}
          onClick={() => {
            onRevoke(token);
          }}
        >
          {t`Remove`} <bdi className="sr-only">{token.name}</bdi>
        </WriteButton>
      ),
    },
  ];
  return <Table label={t`Programs with access`} columns={columns} rows={tokens} rowKey={({ id }) => id} />;
}

const scopesText = ({ scopes }: ApiToken): string => scopes.map(scopeText).join(' · ');

/** On a phone, the other columns stand below the name. Beside it, they would squeeze it until its words break. */
function TokenName({ token }: { token: ApiToken }) {
  const { name, state } = token;
  return (
    <div className="wrap-anywhere md:min-w-40">
      <p className="flex flex-wrap items-center gap-1 font-medium">
        <bdi>{name}</bdi>
        {state === 'active' ? null : (
          <Badge tone="warn">{state === 'expired' ? t`expired` : t`creator disabled`}</Badge>
        )}
      </p>
      <div className="text-sm text-muted md:hidden">
        <p>{scopesText(token)}</p>
        <p>
          {t`Created by`}: <bdi>{token.created_by}</bdi>
        </p>
        <p>
          {t`Expires`}: {dateText(token.expires_at)}
        </p>
      </div>
    </div>
  );
}

function RevokeDialog({ token, onClose }: { token: ApiToken; onClose: () => void }) {
  const reasons = useViewerReasons();
  const revoke = useApiAction('revokeToken', onClose);
  return (
    <RemoveDialog
      what={token.name}
      description={t`The token is revoked on all servers. This cannot be undone.`}
      busy={revoke.isPending}
      reasons={reasons}
      fault={shownFault(revoke.error)}
      onRemove={() => {
        revoke.mutate({ params: { id: token.id } });
      }}
      onClose={onClose}
    />
  );
}
