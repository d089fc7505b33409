/** Describes the settings that `standby.signal` activates (docs/safety.md#recovery-settings). */
import type { RecoverySetting } from '@proxpanel/contracts/cluster/own-replication';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';

/** A command that can be run is allowed: a standby may need its archive. */
export function isHarmful({ effect }: RecoverySetting): boolean {
  return effect !== 'runs';
}

export function sayEffect({ name, effect }: RecoverySetting): Sentence {
  switch (effect) {
    case 'breaks':
      return say(
        'PostgreSQL has {name} set. A cluster member starts as a standby, where this setting breaks its start, its replication or its promotion.',
        { name },
      );
    case 'broken_command':
      return say(
        'PostgreSQL cannot run its {name}: the program is missing, or a % placeholder is invalid. A cluster member starts as a standby, which runs this command.',
        { name },
      );
    case 'runs':
      return say(
        'PostgreSQL has {name} set. A cluster member starts as a standby, which runs this command. If it hangs, or its archive holds the history of another server, PostgreSQL may not start.',
        { name },
      );
  }
}

export function sayRemedy({ name, effect, source }: RecoverySetting): Sentence {
  if (source === null) return say('{name} is in no file any more, but still active. Restart PostgreSQL.', { name });
  return say(
    effect === 'runs'
      ? 'If you do not need {name}, remove it ({source}), and reload PostgreSQL.'
      : 'Remove {name} ({source}), then restart PostgreSQL.',
    { name, source },
  );
}

export function sayRecoverySetting(setting: RecoverySetting): Sentence {
  return inTurn(sayEffect(setting), sayRemedy(setting));
}
