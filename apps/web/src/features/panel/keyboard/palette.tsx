import { i18n } from '@lingui/core';
import { t } from '@lingui/core/macro';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { invoiceIdOf } from '@proxpanel/contracts/panel/invoice-search';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import { useState } from 'react';
import { useNavigate } from 'react-router';
import { toast } from 'sonner';
import { useClusterStatus } from '../../../api/cluster-status.ts';
import { membersOf } from '../../../api/members.ts';
import { isAdmin, useMe } from '../../../api/session.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { CLUSTER_SETTINGS, CLUSTER_TAB, dialogPaths, serverAddress } from '../../../stores/cluster-address.ts';
import { leftToRight } from '../../../stores/language.ts';
import { copyText } from '../../../ui/clipboard.ts';
import { CommandPalette, type PaletteGroup, type PaletteItem } from '../../../ui/command-palette.tsx';
import { typedText } from '../../../ui/typed-text.ts';
import { useDebouncedText } from '../../../ui/use-debounced-text.ts';
import { undoPage } from '../undo-link.tsx';
import { pageKeys } from './shortcut-of.ts';

/** With fewer letters, too many subscribers would match. */
const FEWEST_LETTERS = 2;
const SHOWN_SUBSCRIBERS = 6;

/** These only open a dialog. The person still has to confirm there. */
const actions = () => [
  { name: t`Promote to Main…`, path: dialogPaths.promote },
  { name: t`Rehearse a switchover…`, path: dialogPaths.rehearse },
  { name: t`Pause automatic failover…`, path: dialogPaths.hold },
];

interface PaletteProps {
  seesAll: boolean;
  /** The pages of the panel that this person may open. */
  pages: readonly { name: string; address: string }[];
  onClose: () => void;
}

/** Opens pages, servers, subscribers and dialogs by their names, and copies commands. It never changes anything itself. */
export function Palette({ seesAll, pages, onClose }: PaletteProps) {
  const navigate = useNavigate();
  const { data: status } = useClusterStatus({ enabled: seesAll });
  const allPages = isAdmin(useMe().data) ? [...pages, undoPage()] : pages;
  const [search, setSearch] = useState('');
  const [typed, setTyped] = useDebouncedText(search, setSearch);
  const isSearch = search.trim().length >= FEWEST_LETTERS;
  const subscribers = useApiQuery('listSubscribers', {
    query: { search: search.trim(), with_note: 'true', limit: SHOWN_SUBSCRIBERS },
    enabled: isSearch,
  }).data?.subscribers;
  const found = isSearch ? (subscribers ?? []) : [];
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
  const groups: readonly PaletteGroup[] = [
    {
      name: t`Subscribers`,
      items: found.map(({ id, username, note }) => ({
        ...open(username, `/subscribers/${String(id)}`, note === '' ? undefined : typedText(note)),
        foundBy: search,
      })),
    },
    { name: t`Invoices`, items: seesAll ? invoiceItems(search, open) : [] },
    { name: t`Pages`, items: allPages.map(({ name, address }) => open(name, address)) },
    ...(seesAll && status !== undefined && status.cluster !== null ? groupsOf(status, open, copy) : []),
    { name: t`This page`, items: [{ name: t`Print…`, onChoose: print }] },
  ];
  return (
    <CommandPalette
      title={t`Search, or open a page`}
      typed={typed}
      onType={setTyped}
      groups={groups.filter(({ items }) => items.length > 0)}
      onClose={onClose}
    />
  );
}

type Open = (name: string, address: string, hint?: string) => PaletteItem;

/** Digits alone are more likely a subscriber's phone number. */
function invoiceItems(search: string, open: Open): PaletteItem[] {
  const id = /^\s*inv/i.test(search) ? invoiceIdOf(search) : null;
  return id === null ? [] : [{ ...open(invoiceNumberOf(id), `/invoices/${String(id)}`), foundBy: search }];
}

/** What an admin of a cluster finds besides the pages of the panel. */
function groupsOf(status: ClusterStatus, open: Open, copy: (command: string) => PaletteItem): PaletteGroup[] {
  const restart = status.database.restart_command;
  const commands = [panelCommand(status.server.commands, 'status'), ...(restart === null ? [] : [restart])];
  return [
    {
      name: t`Cluster`,
      items: [
        ...pageKeys.map(({ name, address, letter }) => open(i18n._(name), address, `G ${letter}`)),
        open(t`Notifications`, `${CLUSTER_SETTINGS}#notifications`),
        open(t`Timers and limits`, `${CLUSTER_SETTINGS}#timers`),
      ],
    },
    {
      name: t`Servers`,
      items: membersOf(status).map((node) => open(node.display_name, serverAddress(node.id), node.address)),
    },
    { name: t`Actions`, items: actions().map(({ name, path }) => open(name, `${CLUSTER_TAB}/${path}`)) },
    { name: t`Commands`, items: commands.map(copy) },
  ];
}
