import type { DatabaseState, Role } from '@proxpanel/contracts/roles';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

export interface RoleFacts {
  readonly configuredRole: Role;
  readonly databaseState: DatabaseState;
}

/**
 * Returns the effective role (docs/glossary.md#roles). A database in recovery makes the node `secondary`, even if node.json
 * says something else. In all other cases, returns the role in node.json. Two examples:
 *
 * - A database that does not answer proves nothing about the role.
 * - A node that has just joined is already `secondary` in node.json, although its own old database still takes writes.
 */
export function effectiveRole({ configuredRole, databaseState }: RoleFacts): Role {
  return databaseState === 'recovery' ? 'secondary' : configuredRole;
}

const DESCRIPTIONS: Readonly<Record<Role, Readonly<Record<DatabaseState, Sentence>>>> = {
  standalone: {
    writable: say('Standalone: this server belongs to no cluster and accepts writes.'),
    recovery: say('Standalone, but read-only: its database is in recovery and follows no main of this panel.'),
    starting: say('Standalone; its database is starting.'),
    down: say('Standalone; its database does not answer.'),
  },
  main: {
    writable: say('Main: this server accepts the writes of the cluster.'),
    recovery: say(
      'Main, waiting, read-only: its database came up in recovery and is promoted only once it is sure to be main still.',
    ),
    starting: say('Main; its database is starting.'),
    down: say('Main; its database does not answer.'),
  },
  secondary: {
    writable: say(
      'Secondary, not cloned yet: its own database still accepts writes and will be replaced by a copy of main.',
    ),
    recovery: say('Secondary: its database is in recovery, follows main and is read-only.'),
    starting: say('Secondary; its database is starting.'),
    down: say('Secondary; its database does not answer, or is being replaced.'),
  },
};

/**
 * Describes role and database state in one sentence for the admin. "Main, waiting, read-only" is a main after a restart
 * (docs/joining.md#after-the-join).
 */
export function describeEffectiveRole({ configuredRole, databaseState }: RoleFacts): Sentence {
  return DESCRIPTIONS[configuredRole][databaseState];
}
