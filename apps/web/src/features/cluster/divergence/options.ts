/**
 * The three choices of an admin if two servers hold different rows, and what is lost with each choice
 * (docs/failover.md#the-old-main-returns).
 */
import { t } from '@lingui/core/macro';
import type { Divergence } from '@proxpanel/contracts/change-of-main';
import type { Parting } from '@proxpanel/contracts/lost-rows';
import type { ClusterStatus } from '@proxpanel/contracts/status';
import { CLUSTER_TAB } from '../../../stores/cluster-address.ts';
import { bytesText } from '../../../ui/format.ts';
import { listText } from '../words.ts';
import { rowsText, sidesOf, type Difference } from './sides.ts';

export interface Option {
  /** The server whose rows stay, or `later`. */
  key: 'here' | 'there' | 'later';
  label: string;
  cost: string;
  /** Set if this option cannot be chosen on this page. Says why, and where an admin can choose it. */
  elsewhere: { sentence: string; link: { to: string; label: string } | null } | null;
  /** The server that loses its own rows. null: no server does. */
  leaves: string | null;
  act: 'rejoin' | 'claim_main' | null;
  /** What happens after the admin has pressed the button. */
  steps: string;
}

const repairs = (): Record<Divergence['repair'], string> => ({
  rewind: t`pg_rewind takes this server’s database back to the point where the histories part, and copies what differs from main. If it cannot, a fresh copy is made.`,
  base_backup: t`A fresh copy of main’s database is made. The two timelines have the same number, so pg_rewind must not be used.`,
});

/**
 * Returns one option for each server, and then "later". The servers have the same order as in the table above. So main does
 * not come first only because it is main.
 */
export function optionsOf(status: ClusterStatus, difference: Difference, parting: Parting | null): Option[] {
  const sides = sidesOf(status, parting);
  const here = sides.find(({ isHere }) => isHere)?.name ?? t`this server`;
  const there = sides.find(({ isHere }) => !isHere)?.name ?? t`the other server`;
  const ofSides = sides.map(({ isHere }) => {
    const names = { here, there, isHere, leaving: sides.find((side) => side.isHere !== isHere)?.rows ?? null };
    return difference === 'split' ? afterSplit(status, names) : afterDivergence(status, names);
  });
  const isSplit = difference === 'split';
  const later: Option = {
    key: 'later',
    label: t`Decide later`,
    elsewhere: null,
    leaves: null,
    act: null,
    steps: '',
    cost: isSplit
      ? t`Both stay read-only, and nobody can save until you choose.`
      : t`${here} stays read-only and keeps its rows. It is no copy of ${there} until then.`,
  };
  return [...ofSides, later];
}

interface Names {
  here: string;
  there: string;
  /** True if the option keeps the rows of this server. */
  isHere: boolean;
  /** The listed rows that leave with this option. */
  leaving: string | null;
}

function afterDivergence(status: ClusterStatus, { here, there, isHere, leaving }: Names): Option {
  const { divergence } = status;
  if (isHere) {
    const sentence = t`Not while ${there} is main: it has gone on since. If ${there} is lost, Promote to Main makes ${here} main.`;
    const label = t`Keep ${here}’s rows`;
    return {
      key: 'here',
      label,
      cost: '',
      elsewhere: { sentence, link: null },
      leaves: there,
      act: null,
      steps: '',
    };
  }
  const bytes = divergence?.bytes_past_fork ?? null;
  const rows = leaving ?? rowsText(status);
  const written = bytes === null ? null : t`${{ size: bytesText(bytes) }} of writes`;
  const lost = listText([written, rows].filter((part) => part !== null));
  const kept = t`This server’s present data directory is kept beside the new one: look there for those rows afterwards.`;
  return {
    key: 'there',
    label: t`Keep ${there}’s rows`,
    elsewhere: null,
    leaves: here,
    act: 'rejoin',
    cost:
      lost === ''
        ? t`${here} starts anew from them. What only ${here} holds leaves its database.`
        : t`${here} starts anew from them. What only ${here} holds leaves its database: ${lost}.`,
    steps: divergence === null ? kept : `${repairs()[divergence.repair]} ${kept}`,
  };
}

function afterSplit({ nodes }: ClusterStatus, { here, there, isHere, leaving }: Names): Option {
  const withRows = (text: string): string => (leaving === null ? text : `${text} ${t`Rows that leave: ${leaving}.`}`);
  if (isHere) {
    return {
      key: 'here',
      label: t`Keep ${here}’s rows`,
      elsewhere: null,
      leaves: there,
      act: 'claim_main',
      cost: withRows(
        t`${here} takes writes again at once. ${there} keeps its rows aside until it is repaired from ${here}.`,
      ),
      steps: t`${here} becomes the only main. After that, open this page on ${there}: it shows what only ${there} holds, and repairs it.`,
    };
  }
  const url = nodes.find((node) => !node.is_self && node.display_name === there)?.api_url;
  const sentence = withRows(t`${there} has to say itself that it is the only main.`);
  const link = url === undefined ? null : { to: `${url}${CLUSTER_TAB}/repair`, label: t`Open ${there}` };
  return {
    key: 'there',
    label: t`Keep ${there}’s rows`,
    cost: '',
    leaves: here,
    act: null,
    steps: '',
    elsewhere: { sentence, link },
  };
}
