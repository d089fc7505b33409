import { usualCommands } from '@proxpanel/contracts/messages/host-commands';
import { expect, test } from 'vitest';
import { loweredSettingsIn, loweredProblem, putBackCommand } from './lowered-settings.ts';

test('safety.md#fail-safe: a needed setting that a restart would lower is told, with the command that puts it back', () => {
  const pending = [
    { name: 'max_connections', wanted: '100', running: '200' },
    { name: 'max_wal_senders', wanted: '20', running: '10' },
    { name: 'max_replication_slots', wanted: '5', running: '10' },
  ];
  const command = `${usualCommands.psql} -c "ALTER SYSTEM SET max_connections = 200"`;
  expect(putBackCommand(usualCommands, loweredSettingsIn(pending))).toBe(command);
  expect(loweredProblem(usualCommands, loweredSettingsIn(pending))).toMatchObject({
    command,
    // Without English words in the values: the page translates only the texts.
    message: { said: [{ values: { name: 'max_connections', running: '200', wanted: '100' } }] },
  });
  expect(loweredProblem(usualCommands, loweredSettingsIn(pending.slice(1)))).toBeNull();
});
