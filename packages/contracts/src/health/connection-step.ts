/** The steps of a connection, in their order. Each fails for other causes (docs/troubleshooting.md#the-step-that-failed). */
export const connectionSteps = ['lookup', 'connect', 'handshake', 'reply'] as const;
export type ConnectionStep = (typeof connectionSteps)[number];
