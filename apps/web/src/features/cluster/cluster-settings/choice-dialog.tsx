import { t } from '@lingui/core/macro';
import type { SettingsPatch } from '@proxpanel/contracts/cluster/settings';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { toast } from 'sonner';
import { useState } from 'react';
import { shownFault } from '../../../api/faults.ts';
import { blockedBy, blockedOnAnyMember } from '../../../api/reasons.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useCloseDialog, type SettingChoice } from '../../../stores/cluster-address.ts';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { SelectField } from '../../../ui/field.tsx';

interface Choice {
  title: string;
  patch: SettingsPatch;
  meaning: string;
  /** What an admin should know before the change. */
  effects: readonly string[];
}

const choices = (status: ClusterStatus): Record<SettingChoice, Choice> => ({
  sync: {
    title: t`Switch to sync`,
    patch: { durability: 'sync' },
    meaning: t`Every write, also of accounting and other programs, counts as saved only when a second server has it on disk. So a lost main loses none.`,
    effects: [
      t`Each write takes one round trip to the second server longer.`,
      t`If no second server answers, writes wait: with an arbiter for seconds, without one until you allow async.`,
    ],
  },
  async: {
    title: t`Switch to async`,
    patch: { durability: 'async' },
    meaning: t`The panel confirms a sale when a second server has it on disk. Accounting and other programs do not wait.`,
    effects: [
      t`If main is lost, their newest writes may be lost with it.`,
      t`A second server that is away no longer stops writes: main goes on alone, and those sales may be lost too.`,
    ],
  },
  automatic: {
    title: t`Switch on automatic failover`,
    patch: { auto_failover: true },
    meaning: t`If main is lost, a secondary becomes main by itself.`,
    effects: [
      t`It does so only if it has enough of what main wrote. The limits are in Settings, under Advanced.`,
      t`Without an arbiter, a cut link looks like a lost main. Then two servers may write until the link is back.`,
    ],
  },
  by_hand: {
    title: t`Switch off automatic failover`,
    patch: { auto_failover: false },
    meaning: t`If main is lost, nobody can write until a person promotes another server.`,
    effects: [t`For maintenance, pause it instead: a pause ends by itself.`],
  },
  return: {
    title: t`Rejoin automatically`,
    patch: { auto_rejoin: 'on' },
    meaning: t`After a failover, the old main rejoins by itself, so there soon is a spare server again.`,
    effects: [
      t`Both servers first keep the rows that only the old main has in a list.`,
      t`If these are only RADIUS rows, they are added to main.`,
      status.arbiter === null
        ? t`It waits for you if it has other rows, or very many.`
        : t`It waits for you if it has acknowledged other rows, or has very many.`,
    ],
  },
  return_always: {
    title: t`Always rejoin automatically`,
    patch: { auto_rejoin: 'always' },
    meaning: t`An old main rejoins even if it has acknowledged writes that the new main lacks. They are kept in a list.`,
    effects: [
      t`Look at the list of these rows soon, and bring back what is missing.`,
      t`If the list cannot be made, the old main waits for you.`,
    ],
  },
  return_by_hand: {
    title: t`Rejoin manually`,
    patch: { auto_rejoin: 'off' },
    meaning: t`After a failover, the old main stays read-only until you rejoin it.`,
    effects: [t`Until then, no other server can take over.`],
  },
  ...oldDataChoices(),
  ...numberChoices(),
  ...rebootChoices(),
  ...isolationChoices(),
  ...tlsChoices(),
  ...forwardingChoices(status),
});

const oldDataChoices = (): Record<'keep_data' | 'keep_wal', Choice> => ({
  keep_data: {
    title: t`Keep all old data`,
    patch: { keep_old_data: true },
    meaning: t`An old main that repairs itself keeps its whole old database beside the new one.`,
    effects: [
      t`Each copy is as large as the database, and stays until you delete it.`,
      t`If the disk has too little space, only the WAL of its last writes is kept.`,
    ],
  },
  keep_wal: {
    title: t`Keep only the last writes`,
    patch: { keep_old_data: false },
    meaning: t`An old main that repairs itself keeps the list of its own rows, and the WAL of its last writes.`,
    effects: [t`Copies that exist already stay until you delete them.`],
  },
});

const numberChoices = (): Record<'numbers_skip' | 'numbers_continue', Choice> => ({
  numbers_skip: {
    title: t`Skip invoice numbers`,
    patch: { skip_invoice_numbers: true },
    meaning: t`The new main skips 100 000 numbers, unless sync was in force. So no number is issued twice.`,
    effects: [t`The audit log explains each gap.`],
  },
  numbers_continue: {
    title: t`Continue the invoice numbers`,
    patch: { skip_invoice_numbers: false },
    meaning: t`The new main may issue a number that the lost main has issued already.`,
    effects: [t`The lost main’s invoice then gets a new number when you add it.`],
  },
});

const rebootChoices = (): Record<'hand_over_on' | 'hand_over_off', Choice> => ({
  hand_over_on: {
    title: t`Hand over at a shutdown`,
    patch: { hand_over_on_shutdown: true },
    meaning: t`Main hands over before it reboots or powers off.`,
    effects: [
      t`It does so only while automatic failover is armed and no check warns.`,
      t`Main then has the other server’s address, until the role returns by itself.`,
    ],
  },
  hand_over_off: {
    title: t`Keep the role at a shutdown`,
    patch: { hand_over_on_shutdown: false },
    meaning: t`Nobody can save while main reboots.`,
    effects: [t`A reboot that takes too long ends in an automatic failover.`],
  },
});

const isolationChoices = (): Record<'isolation_on' | 'isolation_off', Choice> => ({
  isolation_on: {
    title: t`Switch on isolation checks`,
    patch: { isolation_checks: true },
    meaning: t`A secondary that is itself cut off then does not take over from a healthy main.`,
    effects: [
      t`Each server regularly pings its witnesses, or connects to their ports 80 and 443.`,
      t`If all witnesses fail together with main, you have to promote the secondary.`,
      t`If they fail together with the secondary, main stops selling until you override that.`,
    ],
  },
  isolation_off: {
    title: t`Switch off isolation checks`,
    patch: { isolation_checks: false },
    meaning: t`A secondary then takes over whenever main is silent, also if only its own cable is out.`,
    effects: [
      t`When it is back, it replaces a healthy main, and lacks what that one wrote meanwhile.`,
      t`A main that has lost its network goes on selling, and the next main lacks those sales.`,
    ],
  },
});

const tlsChoices = (): Record<'tls_on' | 'tls_off', Choice> => ({
  tls_on: {
    title: t`Switch on TLS`,
    patch: { tls: 'on' },
    meaning: t`PostgreSQL, Redis and the panels then encrypt what they send each other.`,
    effects: [
      t`Replication connects once more on each secondary. No write is lost, and nobody is signed out.`,
      t`Programs that check the certificate of PostgreSQL see a new one, from the cluster.`,
    ],
  },
  tls_off: {
    title: t`Switch off TLS`,
    patch: { tls: 'off' },
    meaning: t`A person who can listen between the servers can then read every row that main writes.`,
    effects: [t`Replication connects once more on each secondary. No write is lost.`],
  },
});

function forwardingChoices(status: ClusterStatus): Record<'forward_on' | 'forward_off', Choice> {
  const tls = status.cluster?.settings.tls;
  const on: Choice = {
    title: t`Switch on forwarding`,
    patch: { forward_writes: true },
    meaning: t`With forwarding, staff and programs can use the address of any server, also during a switchover.`,
    effects: [
      t`A secondary passes each write to main, as the same person.`,
      t`During a switchover, writes wait for the new main.`,
    ],
  };
  const withTls: Choice = {
    ...on,
    title: t`Switch on forwarding and TLS`,
    patch: { ...on.patch, tls: 'on' },
    effects: [
      ...on.effects,
      t`Writes are forwarded only encrypted, so TLS between the servers is switched on too.`,
      ...tlsChoices().tls_on.effects,
    ],
  };
  return {
    forward_on: tls === 'on' || tls === 'starting' ? on : withTls,
    forward_off: {
      title: t`Switch off forwarding`,
      patch: { forward_writes: false },
      meaning: t`A secondary then refuses writes, and links to main.`,
      effects: [t`After a switchover, staff and programs must use the address of the new main.`],
    },
  };
}

/** With an arbiter, this setting has three values, so its dialog asks which. */
const REJOIN_CHOICES: readonly SettingChoice[] = ['return', 'return_always', 'return_by_hand'];

/** Explains one setting of the whole cluster, and then changes it. */
export function ChoiceDialog({ status, to }: { status: ClusterStatus; to: SettingChoice }) {
  const close = useCloseDialog();
  const [chosen, setChosen] = useState(to);
  const all = choices(status);
  const { title, patch, meaning, effects } = all[chosen];
  // The end of a join and the set-up list offer these on a secondary too.
  const isOffered = 'forward_writes' in patch || patch.tls === 'on' || patch.hand_over_on_shutdown === true;
  const reasonsOf = isOffered ? blockedOnAnyMember : blockedBy;
  const change = useApiAction('changeSettings', () => {
    toast.success(t`The setting is saved.`);
    close();
  });
  return (
    <ConfirmDialog
      title={title}
      description={meaning}
      kind="primary"
      busy={change.isPending}
      reasons={reasonsOf(status.actions.change_settings)}
      fault={shownFault(change.error)}
      onConfirm={() => {
        change.mutate({ body: patch });
      }}
      onClose={close}
    >
      {status.arbiter !== null && REJOIN_CHOICES.includes(to) ? (
        <SelectField
          label={t`Rejoin of an old main`}
          value={chosen}
          onChange={(event) => setChosen(REJOIN_CHOICES[event.currentTarget.selectedIndex] ?? to)}
        >
          {REJOIN_CHOICES.map((each) => (
            <option key={each} value={each}>
              {all[each].title}
            </option>
          ))}
        </SelectField>
      ) : null}
      <ul className="list-disc ps-5">
        {effects.map((effect) => (
          <li key={effect}>{effect}</li>
        ))}
      </ul>
    </ConfirmDialog>
  );
}
