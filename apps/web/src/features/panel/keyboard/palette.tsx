import { i18n } from '@lingui/core';
import { t } from '@lingui/core/macro';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { invoiceIdOf } from '@proxpanel/contracts/panel/invoice-search';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import { useState } from 'react';
import { useNavigate } from 'react-router';
import { toast } from 'sonner';
import { useClusterStatus } from '../../../api/cluster-status.ts';
import { membersOf } from '../../../api/members.ts';
import { isAdmin, seesImport, useMe } from '../../../api/session.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { CLUSTER_SETTINGS, CLUSTER_TAB, dialogPaths, serverAddress } from '../../../stores/cluster-address.ts';
import { leftToRight } from '../../../stores/language.ts';
import { copyText } from '../../../ui/clipboard.ts';
import { CommandPalette, type PaletteGroup, type PaletteItem, type SearchState } from '../../../ui/command-palette.tsx';
import { typedText } from '../../../ui/typed-text.ts';
import { useDebouncedText } from '../../../ui/use-debounced-text.ts';
import { undoPage } from '../undo-link.tsx';
import { matchingGroups } from './matching-groups.ts';
import { pageKeys } from './shortcut-of.ts';

/** With fewer letters, too many subscribers would match. */
const FEWEST_LETTERS = 2;
const SHOWN_SUBSCRIBERS = 6;
const RANKED_SUBSCRIBERS = 50;

/** These only open a dialog. The person still has to confirm there. */
const actions = () => [
  { name: t`Promote to Main…`, path: dialogPaths.promote },
  { name: t`Rehearse a switchover…`, path: dialogPaths.rehearse },
  { name: t`Pause automatic failover…`, path: dialogPaths.hold },
];

const importPage = () => ({ name: t`Import subscribers`, address: '/subscribers/import' });

type Pages = readonly { name: string; address: string }[];

interface PaletteProps {
  seesAll: boolean;
  /** The pages of the menu that this person may open. */
  pages: Pages;
  /** The tabs of the settings that this person may open. */
  tabs: Pages;
  onClose: () => void;
}

/** Opens pages, servers, subscribers and dialogs by their names, and copies commands. It never changes anything itself. */
export function Palette({ seesAll, pages, tabs, onClose }: PaletteProps) {
  const navigate = useNavigate();
  const { data: status } = useClusterStatus({ enabled: seesAll });
  const me = useMe().data;
  const allPages = [...pages, ...(seesImport(me) ? [importPage()] : []), ...(isAdmin(me) ? [undoPage()] : [])];
  const { typed, setTyped, found, state, searchNow } = useSubscriberSearch();
  const open: Open = (name, address, hint) => ({
    name,
    hint,
    onChoose: () => {
      onClose();
      void navigate(address);
    },
  });
  const copy = (command: string): PaletteItem => ({
    name: command,
    hint: t`Copy`,
    onChoose: () => {
      void copyText(command, document.activeElement as HTMLElement).then((isCopied) => {
        onClose();
        if (isCopied) toast.success(t`Copied: ${{ command: leftToRight(command) }}`);
        else toast.error(t`The browser does not allow copying. The command is: ${{ command: leftToRight(command) }}`);
      });
    },
  });
  const print = (): void => {
    onClose();
    window.print();
  };
  const named: readonly PaletteGroup[] = [
    { name: t`Pages`, items: allPages.map(({ name, address }) => open(name, address)) },
    { name: t`Settings`, items: tabs.map(({ name, address }) => open(name, address)) },
    ...(seesAll ? [clusterPages(status, open)] : []),
    ...(seesAll && status !== undefined && status.cluster !== null ? groupsOf(status, open, copy) : []),
    { name: t`This page`, items: [{ name: t`Print…`, onChoose: print }] },
  ];
  const seesInvoices = pages.some(({ address }) => address === '/invoices');
  // The subscribers arrive last, so they stand last. The first result is then the same however fast a person types.
  const groups: readonly PaletteGroup[] = [
    ...matchingGroups(named, typed),
    { name: t`Invoices`, items: seesInvoices ? invoiceItems(typed, open) : [] },
    {
      name: t`Subscribers`,
      items: found.map(({ id, username, note }) =>
        open(username, `/subscribers/${String(id)}`, note === '' ? undefined : typedText(note)),
      ),
    },
  ];
  return (
    <CommandPalette
      title={t`Search, or open a page`}
      typed={typed}
      onType={setTyped}
      groups={groups.filter(({ items }) => items.length > 0)}
      search={state}
      onSearchNow={searchNow}
      onClose={onClose}
    />
  );
}

function useSubscriberSearch() {
  const [search, setSearch] = useState('');
  const [typed, setTyped, commit] = useDebouncedText(search, setSearch);
  const query = useApiQuery('listSubscribers', {
    query: { search: search.trim(), with_note: 'true', sort: 'username', limit: RANKED_SUBSCRIBERS },
    enabled: search.trim().length >= FEWEST_LETTERS,
  });
  const stateOf = (): SearchState => {
    if (typed.trim().length < FEWEST_LETTERS) return 'too_short';
    // Until the reply arrives, the query still has the subscribers of the previous text.
    if (typed.trim() !== search.trim() || query.isPending || query.isPlaceholderData) return 'running';
    if (query.isError) return query.isFetching ? 'running' : 'failed';
    return 'done';
  };
  const state = stateOf();
  const searchNow = (): void => {
    commit();
    if (state === 'failed') void query.refetch();
  };
  const found = state === 'done' ? bestOf(query.data?.subscribers ?? [], search) : [];
  return { typed, setTyped, state, searchNow, found };
}

/** Enter opens the first one. So the typed name itself comes first, then the names that begin with it. */
function bestOf(subscribers: readonly Subscriber[], search: string): Subscriber[] {
  const wanted = search.trim().toLowerCase();
  const rankOf = ({ username }: Subscriber): number => {
    const name = username.toLowerCase();
    if (name === wanted) return 0;
    return name.startsWith(wanted) ? 1 : 2;
  };
  return subscribers.toSorted((one, other) => rankOf(one) - rankOf(other)).slice(0, SHOWN_SUBSCRIBERS);
}

type Open = (name: string, address: string, hint?: string) => PaletteItem;

/** Digits alone are more likely a subscriber's phone number. */
function invoiceItems(search: string, open: Open): PaletteItem[] {
  const id = /^\s*inv/i.test(search) ? invoiceIdOf(search) : null;
  return id === null ? [] : [open(invoiceNumberOf(id), `/invoices/${String(id)}`)];
}

/** A standalone server has these pages too, but no timers. */
function clusterPages(status: ClusterStatus | undefined, open: Open): PaletteGroup {
  const isMember = status !== undefined && status.cluster !== null;
  return {
    name: t`Cluster`,
    items: [
      ...pageKeys.map(({ name, address, letter }) => open(i18n._(name), address, `G ${letter}`)),
      open(t`Notifications`, `${CLUSTER_SETTINGS}#notifications`),
      ...(isMember
        ? [open(t`Timers and limits`, `${CLUSTER_SETTINGS}#timers`), open(t`Recovery`, `${CLUSTER_TAB}/repair`)]
        : []),
    ],
  };
}

/** What an admin of a cluster finds besides the pages of the panel. */
function groupsOf(status: ClusterStatus, open: Open, copy: (command: string) => PaletteItem): PaletteGroup[] {
  const restart = status.database.restart_command;
  const commands = [panelCommand(status.server.commands, 'status'), ...(restart === null ? [] : [restart])];
  return [
    {
      name: t`Servers`,
      items: membersOf(status).map((node) => open(node.display_name, serverAddress(node.id), node.address)),
    },
    { name: t`Actions`, items: actions().map(({ name, path }) => open(name, `${CLUSTER_TAB}/${path}`)) },
    { name: t`Commands`, items: commands.map(copy) },
  ];
}
