/**
 * Keeps the effective role and the gate in memory and tells listeners about changes. So each request can check without a
 * query whether this server is read-only (docs/glossary.md#roles, docs/api.md#read-only-servers). The gate is the panel's
 * own switch for writes: they pass only when it is open *and* the database accepts them.
 */
import type { Role } from '@proxpanel/contracts/roles';
import { effectiveRole } from '@proxpanel/failover/decision/effective-role';
import { say, type Phrase, type Sentence } from '@proxpanel/contracts/messages/say';
import { shutGateOf, type GateShutBy, type ShutGate } from './gate.ts';
import { configuredRole, mainPeer } from './membership.ts';
import type { DatabaseWatchPort, NodeFilePort } from '../ports/ports.ts';

/** The sentence is for a person: why writes are refused, or that they are accepted. */
export interface RoleView extends Sentence {
  /** The role in node.json. */
  readonly configured: Role;
  /** The configured role, corrected by the database: a server whose PostgreSQL is in recovery is a secondary. */
  readonly effective: Role;
  readonly writesAllowed: boolean;
  /** null: the gate is open. */
  readonly gateShutBy: GateShutBy | null;
  /** Main's API URL, if another server is main: writes must go there. */
  readonly mainApiUrl: string | null;
}

export interface RoleState {
  view(): RoleView;
  /** Shuts the gate. If it is shut already, `by` replaces the earlier code, so only `by` can open it now. */
  shutGate(by: GateShutBy, sentence?: Phrase): void;
  /** Opens the gate if it was last shut with one of these codes. */
  openGate(...shutBy: readonly GateShutBy[]): void;
  onChange(listener: (view: RoleView) => void): () => void;
}

export function createRoleState(
  database: Pick<DatabaseWatchPort, 'view' | 'onChange'>,
  nodeFile: NodeFilePort,
): RoleState {
  let shut: ShutGate | null = null;
  const listeners = new Set<(view: RoleView) => void>();
  let current = compute();

  function compute(): RoleView {
    const file = nodeFile.get();
    const { state } = database.view();
    const configured = configuredRole(file.membership);
    const effective = effectiveRole({ configuredRole: configured, databaseState: state });
    const main = file.membership === null ? null : mainPeer(file.membership);
    const elsewhere = main !== null && configured !== 'main' ? main.api_url : null;
    const base = { configured, effective, gateShutBy: shut?.by ?? null, mainApiUrl: elsewhere };
    if (shut !== null) return { ...base, writesAllowed: false, sentence: shut.sentence, said: shut.said };
    if (state === 'recovery') {
      const why =
        configured === 'secondary'
          ? say('This server is a secondary: its database follows main and is read-only.')
          : say('The database is in recovery and read-only.');
      return { ...base, writesAllowed: false, ...why };
    }
    // A database that is down is not "read-only". The gate lets writes pass, so that they fail with the true error,
    // DATABASE_DOWN. A joined server that has not been cloned yet still has its own database, whose rows the clone will
    // replace.
    if (configured === 'secondary') {
      return {
        ...base,
        writesAllowed: false,
        ...say('This server has joined a main server; its own database is about to be replaced.'),
      };
    }
    const open = state === 'writable';
    return { ...base, writesAllowed: true, ...say(open ? 'Writes are accepted.' : 'The database is not available.') };
  }

  function refresh(): void {
    const next = compute();
    const changed = JSON.stringify(next) !== JSON.stringify(current);
    current = next;
    if (changed) for (const listener of listeners) listener(next);
  }

  database.onChange(refresh);
  nodeFile.onChange(refresh);
  return {
    view: () => current,
    shutGate(by, sentence) {
      shut = shutGateOf(by, sentence);
      refresh();
    },
    openGate(...shutBy) {
      if (shut === null || !shutBy.includes(shut.by)) return;
      shut = null;
      refresh();
    },
    onChange(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}
