import { t } from '@lingui/core/macro';
import { dropSlotCommand } from '@proxpanel/contracts/messages/host-commands';
import { createSlotCommand } from '@proxpanel/contracts/messages/page-commands';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { ForeignSlot } from '@proxpanel/contracts/cluster/own-replication';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Card } from '../../../ui/card.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { bytesText, durationText } from '../../../ui/format.ts';

interface ForeignSlotsProps {
  node: StatusNode;
  status: ClusterStatus;
}

/** Lists the replication slots that other programs have on this server (docs/backup.md#slots-of-other-programs). */
export function ForeignSlots({ node, status }: ForeignSlotsProps) {
  const slots = node.foreign_slots ?? [];
  if (slots.length === 0) return null;
  return (
    <Card title={t`Slots of other programs`}>
      <ul className="flex flex-col divide-y divide-line">
        {slots.map((slot) => (
          <SlotRow key={slot.name} slot={slot} node={node} status={status} />
        ))}
      </ul>
    </Card>
  );
}

function SlotRow({ slot, node, status }: ForeignSlotsProps & { slot: ForeignSlot }) {
  const { name, active, full_in_ms: fullInMs } = slot;
  const size = bytesText(slot.kept_bytes);
  const main = status.nodes.find(({ is_main: isMain }) => isMain);
  // Only its program can make a logical slot: it knows the database and the plugin.
  const lacksIt =
    main !== undefined && !slot.is_logical && main.foreign_slots?.some((its) => its.name === name) !== true;
  const usual = status.server.commands;
  return (
    <li className="flex flex-col gap-2 py-3 first:pt-0 last:pb-0">
      <p className="font-medium break-words">
        <bdi dir="ltr">{name}</bdi>
      </p>
      <p>
        {active ? t`A program reads it. It keeps ${size} of WAL.` : t`Nobody reads it. It keeps ${size} of WAL.`}{' '}
        {fullInMs === null
          ? null
          : t`At the present rate, the disk is full in ${{ duration: durationText(fullInMs) }}.`}
      </p>
      {lacksIt ? (
        <>
          <p className="text-sm text-muted">{t`If its program shall read from main, run this on ${{ name: main.display_name }}. Then give the program that address.`}</p>
          <CommandLine command={createSlotCommand(main.commands ?? usual, name)} />
        </>
      ) : null}
      {active ? null : (
        <>
          <p className="text-sm text-muted">{t`If no program needs it here, run this on ${{ name: node.display_name }}:`}</p>
          <CommandLine command={dropSlotCommand(node.commands ?? usual, name)} />
        </>
      )}
    </li>
  );
}
