/** What to check when a connection fails at a known step (docs/troubleshooting.md#the-step-that-failed). */
import type { ConnectionStep } from '@proxpanel/contracts/health/connection-step';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

/** @param ifClosed what opens this port. Only a connection that is never made can be a firewall's fault. */
export function sayStepRemedy(step: ConnectionStep, ifClosed: Sentence): Sentence {
  switch (step) {
    case 'lookup':
      return say('The name look-up fails. Check the name and DNS, or use the IP address.');
    case 'connect':
      return ifClosed;
    case 'handshake':
      return say(
        'The port is open, but the TLS handshake does not end. Check whether the link loses large packets (MTU).',
      );
    case 'reply':
      return say('The port is open. Check that the right program has it, and that it works.');
  }
}

export function sayOpenPostgres(name: string): Sentence {
  return say("Check the network, that the firewall of {name} opens PostgreSQL's port, and listen_addresses there.", {
    name,
  });
}
