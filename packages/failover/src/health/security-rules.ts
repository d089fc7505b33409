/** Conditions of the cluster secret, TLS and the arbiter's logins (docs/security.md). */
import { say } from '@proxpanel/contracts/messages/say';
import { seeDetails } from './briefs.ts';
import { check, eachNode } from './check.ts';
import type { VerdictRow } from './rule.ts';

export const ROWS_OF_SECURITY: readonly VerdictRow[] = [
  check({
    code: 'rotation_blocked',
    isRisk: true,
    severity: 'critical',
    when: ({ rotation: { tooOld: names } }) =>
      names.length > 0 && {
        message: say(
          names.length === 1
            ? 'The cluster secret cannot be replaced yet: {names} runs an older panel. Update or remove it; until then a server that left can still speak in its name.'
            : 'The cluster secret cannot be replaced yet: {names} run older panels. Update or remove them; until then a server that left can still speak in their names.',
          { names },
        ),
      },
    brief: seeDetails,
  }),
  check({
    code: 'rotation_waiting',
    severity: 'info',
    when: ({ rotation: { waiting } }) =>
      waiting.length > 0 && { message: say('The new secret waits to be fetched by {waiting}.', { waiting }) },
    brief: seeDetails,
  }),
  check({
    code: 'arbiter_open',
    doctorTopic: 'arbiter',
    when: ({ arbiterGap: gap }) =>
      gap && {
        message: say(
          gap === 'no_login'
            ? "The arbiter asks for no login: everybody who reaches it can stop main's writes. Give each server a login."
            : "The arbiter's logins are sent unencrypted: whoever reads one can stop main's writes. Give the arbiter a certificate.",
        ),
      },
    brief: seeDetails,
  }),
  check({
    code: 'https_failing',
    ignoresPause: true,
    when: ({ https: { problem, isListening, expiresInDays: days }, parity }) => [
      problem && {
        subject: isListening ? 'renewal' : 'port',
        message: problem,
        remedy: isListening
          ? say('Repair the files. The panel reads them again within five minutes.')
          : say('The page is served by http until the port can be opened.'),
      },
      // With a second member, `parity_differs` says it.
      days !== null &&
        parity.length === 0 && {
          subject: 'expiry',
          message:
            days < 0
              ? say('The certificate for https has expired.')
              : say('The certificate for https expires soon. Days left: {days}.', { days }),
          remedy: say('Renew the certificate.'),
        },
    ],
    brief: seeDetails,
  }),
  check({
    code: 'tls_calls',
    isDelayed: true,
    suppressedBy: ['update_pending'],
    when: eachNode(
      ({ name, api_url: url, whyInClear: why }) =>
        why && { message: say('This panel calls "{name}" without TLS, because at {url}, {why}.', { name, url, why }) },
    ),
    brief: seeDetails,
  }),
  check({
    code: 'tls_waiting',
    severity: 'info',
    when: ({ tls: { waiting, isStarting } }) =>
      waiting.length > 0 && {
        message: isStarting
          ? say('TLS between the servers is being switched on. Main waits for {waiting}.', { waiting })
          : say('TLS between the servers is being switched off. Main waits for {waiting}.', { waiting }),
      },
    brief: seeDetails,
  }),
];
