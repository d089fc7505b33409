/** What an admin does on the page Recovery. */
import { screen, waitFor, within } from '@testing-library/react';
import type { UserEvent } from '@testing-library/user-event';
import { expect } from 'vitest';

/** Clicks a button as soon as it takes clicks. */
export async function press(user: UserEvent, name: string | RegExp): Promise<void> {
  await waitFor(() => expect(screen.getByRole('button', { name }).closest('[disabled]')).toBeNull());
  await user.click(screen.getByRole('button', { name }));
}

/** Opens a step out of turn. */
export const openStep = (user: UserEvent, title: string): Promise<void> => press(user, new RegExp(`^${title} \\(`));

export async function unfold(
  user: UserEvent,
  title: 'All rows' | 'About the failover' | 'The script and its steps',
): Promise<void> {
  await user.click(await screen.findByText(title));
}

export const stepLines = (): string[] =>
  within(screen.getByRole('list', { name: 'Steps' }))
    .getAllByRole('listitem')
    .map((line) => line.textContent);
