/**
 * The addresses of the Cluster tab. Its dialogs have addresses too. So the browser's Back button closes a dialog, and a
 * reload or a link from a colleague opens it. If a poll changes the page behind a dialog, the dialog stays open.
 */
import { useLayoutEffect, useRef } from 'react';
import { NavigationType, useLocation, useNavigate, useNavigationType } from 'react-router';

export const CLUSTER_TAB = '/settings/cluster';

/** Older servers know this address too, so links between members work during an update. */
export const CLUSTER_SETTINGS = `${CLUSTER_TAB}/configure`;

export function serverAddress(nodeId: number): string {
  return `${CLUSTER_TAB}/servers/${String(nodeId)}`;
}

/**
 * Settings without a number: an admin chooses the durability, who decides about a failover, how an old main rejoins,
 * TLS between the servers, write forwarding, and the isolation checks.
 */
export const settingChoices = [
  'sync',
  'async',
  'automatic',
  'by_hand',
  'return',
  'return_always',
  'return_by_hand',
  'keep_data',
  'keep_wal',
  'numbers_skip',
  'numbers_continue',
  'hand_over_on',
  'hand_over_off',
  'tls_on',
  'tls_off',
  'forward_on',
  'forward_off',
  'isolation_on',
  'isolation_off',
] as const;
export type SettingChoice = (typeof settingChoices)[number];

/**
 * Returns the address of the page about one role change. The page shows the progress of the change, and later its report.
 */
export function changeAddress(operationId: string): string {
  return `${CLUSTER_TAB}/change/${operationId}`;
}

/** Returns the address of the checklist after a failover. */
export function afterAddress(promotionId: string): string {
  return `${CLUSTER_TAB}/after/${encodeURIComponent(promotionId)}`;
}

/** The page Recovery has two addresses. */
export function isRecoveryPage(page: string): boolean {
  return page === `${CLUSTER_TAB}/repair` || page.startsWith(`${CLUSTER_TAB}/after/`);
}

export type ClusterDialog =
  | { kind: 'promote' }
  | { kind: 'rehearse' }
  | { kind: 'hold' }
  | { kind: 'claim_main' }
  | { kind: 'demote' }
  | { kind: 'allow_async' }
  | { kind: 'sell_anyway' }
  | { kind: 'rejoin' }
  | { kind: 'clone_again' }
  | { kind: 'leave' }
  | { kind: 'disband' }
  | { kind: 'rotate_secret' }
  | { kind: 'witnesses' }
  | { kind: 'settings'; to: SettingChoice }
  | { kind: 'remove_node'; nodeId: number }
  /** The server of the page on which the dialog opens. */
  | { kind: 'rename_node' }
  /** `lines`: the keys of the lines of the checklist that are left out. */
  | { kind: 'leave_out'; promotionId: string; lines: readonly string[] };

/** The end of each dialog's address. */
export const dialogPaths: Readonly<Record<ClusterDialog['kind'], string>> = {
  promote: 'switch',
  rehearse: 'rehearse',
  hold: 'hold',
  claim_main: 'only-main',
  demote: 'shut-writes',
  allow_async: 'allow-async',
  sell_anyway: 'sell-anyway',
  rejoin: 'rejoin',
  clone_again: 'clone-again',
  leave: 'leave',
  disband: 'disband',
  rotate_secret: 'secret',
  witnesses: 'witnesses',
  settings: 'settings',
  remove_node: 'remove/:id',
  rename_node: 'rename',
  leave_out: 'leave-out',
};

const dialogEnd = new RegExp(
  `/(${Object.values(dialogPaths)
    .join('|')
    .replace(':id', String.raw`\d+`)})?/?$`,
);

/** Returns the address of the page behind a dialog. The address of a page stays as it is. */
export function pageBehind(pathname: string): string {
  return pathname.replace(dialogEnd, '');
}

/**
 * Returns the address of a dialog on the page that is shown now. So the page behind the dialog stays, and its button gets the
 * focus again afterwards.
 */
function addressOn(page: string, dialog: ClusterDialog): string {
  // The page of a server ends with its removal, so the dialog cannot open there.
  if (dialog.kind === 'remove_node')
    return `${page === CLUSTER_TAB ? page : CLUSTER_SETTINGS}/remove/${String(dialog.nodeId)}`;
  // The overview shows the script's command and its progress afterwards.
  if (dialog.kind === 'rejoin' || dialog.kind === 'clone_again') return `${CLUSTER_TAB}/${dialogPaths[dialog.kind]}`;
  if (dialog.kind === 'sell_anyway') return `${CLUSTER_TAB}/${dialogPaths.sell_anyway}`;
  // The recovery page shows a checklist also without its id in the address.
  const base = dialog.kind === 'leave_out' ? afterAddress(dialog.promotionId) : page;
  return `${base}/${dialogPaths[dialog.kind]}${queryOf(dialog)}`;
}

function queryOf(dialog: ClusterDialog): string {
  if (dialog.kind === 'leave_out')
    return `?${new URLSearchParams(dialog.lines.map((key) => ['line', key])).toString()}`;
  return dialog.kind === 'settings' ? `?to=${dialog.to}` : '';
}

/**
 * The browser's history stores this with the address of a dialog. It means that a button has opened the dialog, and not a
 * link.
 */
interface Opened {
  readonly byButton: true;
}

export function useOpenDialog(): (dialog: ClusterDialog) => void {
  const navigate = useNavigate();
  const location = useLocation();
  const { pathname, key } = location;
  const isOpening = useRef(false);
  // A normal effect runs some time after the button is shown. It could run between two clicks, and forget the first one.
  useLayoutEffect(() => {
    isOpening.current = false;
  }, [key]);
  return (dialog) => {
    const opened: Opened = { byButton: true };
    const page = pageBehind(pathname);
    // A dialog may need a moment to load. A second click meanwhile must not add a second entry to the browser's history:
    // Cancel would then lead from the dialog to the same dialog.
    const isAtDialog = page !== pathname;
    const state = isAtDialog ? (location.state as Opened | null) : opened;
    void navigate(addressOn(page, dialog), { state, replace: isAtDialog || isOpening.current });
    isOpening.current = true;
  };
}

/** Says whether a button has just opened this dialog. A link, a reload, and the browser's Back and Forward do not count. */
export function useIsOpenedByButton(): boolean {
  const isAgain = useNavigationType() === NavigationType.Pop;
  return (useLocation().state as Opened | null)?.byButton === true && !isAgain;
}

/**
 * Returns a function that closes the dialog. If a button opened the dialog, the function goes back to the page with this
 * button. If a link opened the dialog, the function goes to the page behind the dialog. If the dialog is already closed, the
 * function does nothing: a slow action may end later, and must not take the person away from another page.
 */
export function useCloseDialog(): () => void {
  const navigate = useNavigate();
  const location = useLocation();
  const { pathname, key } = location;
  const opened = location.state as Opened | null;
  const isOpen = useRef(false);
  // A normal effect runs too late here too: an action may end just after the dialog has gone.
  useLayoutEffect(() => {
    isOpen.current = true;
    return () => {
      isOpen.current = false;
    };
  }, [key]);
  return () => {
    if (!isOpen.current) return;
    isOpen.current = false;
    if (opened?.byButton === true) void navigate(-1);
    else void navigate(pageBehind(pathname), { replace: true });
  };
}
