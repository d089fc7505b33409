/**
 * Changes the settings of the whole cluster. Members get them by replication, in the table cluster_config, and in heartbeat
 * replies (docs/settings.md#the-clusters-settings).
 */
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { contradictionIn, type ClusterSettings, type SettingsPatch } from '@proxpanel/contracts/cluster/settings';
import { settingNames, settingOf } from '@proxpanel/contracts/cluster/settings-table';
import { Fault } from '@proxpanel/contracts/fault';
import { isSetupName } from '@proxpanel/contracts/health/setup-list';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { tlsIdentityOf } from './advance-tls.ts';
import { requireWritableMain } from './answer-preflight.ts';
import type { MembershipContext } from './context.ts';
import { canonicalAddress, memberAddresses } from '../observing/witness-addresses.ts';
import type { Membership } from '../ports/node-file.ts';
import { makeEvent } from '../state/record-event.ts';
import { changeMembership } from '../state/change-membership.ts';
import { withSettings } from '../state/member-list.ts';
import { otherPeers } from '../state/membership.ts';

/**
 * Changes only the settings that `patch` contains.
 *
 * @returns all settings.
 * @throws Fault INVALID_REQUEST if two settings contradict each other, for example if a server were offline before it is
 * late. HOST_FAULT if TLS is to be switched on, and main's PostgreSQL cannot offer it.
 */
export async function changeSettings(
  context: MembershipContext,
  patch: SettingsPatch,
  actor: string,
): Promise<ClusterSettings> {
  return context.lock.run(say('a change of settings'), async () => {
    const membership = requireWritableMain(context);
    // `undefined` means that the caller did not send this setting. So the setting stays as it is.
    const named = Object.fromEntries(Object.entries(patch).filter(([, value]) => value !== undefined));
    const settings: ClusterSettings = {
      ...membership.settings,
      ...named,
      tls: nextTls(membership, patch.tls),
    };
    const contradiction = contradictionIn(settings);
    if (contradiction !== null) {
      throw new Fault('INVALID_REQUEST', contradiction.sentence, { field: contradiction.field });
    }
    if (patch.forward_writes === true || patch.tls === 'off') refuseForwardingInClear(settings, membership.peers);
    refuseMembersAsWitnesses(membership, patch.witness_addresses ?? []);
    refuseUnknownLines(membership.settings.setup_declined, patch.setup_declined ?? []);
    if (patch.tls === 'on') await context.replication.keepTls(tlsIdentityOf(withSettings(membership, settings)));
    await context.rows.transaction(async (rows) => {
      await rows.patchConfig({ settings });
      const message = say('{actor} changed {changes}.', { actor, changes: changesInWords(patch) });
      await rows.appendEvents([makeEvent(context, { type: 'settings_changed', message, actor, details: named })]);
    });
    await changeMembership(context, (now) => withSettings(now, settings));
    return settings;
  });
}

function refuseForwardingInClear({ forward_writes: forwards, tls }: ClusterSettings, peers: readonly Peer[]): void {
  if (!forwards || tls === 'on' || tls === 'starting') return;
  if (peers.every((peer) => peer.status === 'removed' || peer.api_url.startsWith('https:'))) return;
  const why = say('Write forwarding needs TLS between the servers. Turn TLS on, or write forwarding off.');
  throw new Fault('INVALID_REQUEST', why, { field: 'forward_writes' });
}

function refuseMembersAsWitnesses(membership: Membership, witnesses: readonly string[]): void {
  const address = witnesses.find((each) => memberAddresses(membership).has(canonicalAddress(each)));
  if (address === undefined) return;
  const why = say('{address} belongs to a server of this cluster, so it cannot be a witness.', { address });
  throw new Fault('INVALID_REQUEST', why, { field: 'witness_addresses' });
}

function refuseUnknownLines(before: readonly string[], declined: readonly string[]): void {
  const name = declined.find((each) => !isSetupName(each) && !before.includes(each));
  if (name === undefined) return;
  throw new Fault('INVALID_REQUEST', say('The set-up list has no line "{name}".', { name }), {
    field: 'setup_declined',
  });
}

/** Every member must follow first, so main begins with a step between `off` and `on` (`advance-tls.ts`). */
function nextTls(membership: Membership, wanted: SettingsPatch['tls']): ClusterSettings['tls'] {
  const now = membership.settings.tls;
  // Without other members there is nobody to wait for. A server that joins next must be cloned by TLS.
  if (wanted === 'on') return now === 'on' || otherPeers(membership).length === 0 ? 'on' : 'starting';
  if (wanted === 'off') return now === 'off' ? 'off' : 'ending';
  return now;
}

/** Returns each change as a part of a sentence: "automatic failover to off". */
export function changesInWords(patch: SettingsPatch): Sentence[] {
  return settingNames.filter((name) => patch[name] !== undefined).map((name) => settingOf(name).event(patch[name]));
}
