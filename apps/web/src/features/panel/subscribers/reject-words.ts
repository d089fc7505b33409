/** Says in plain words why a sign-in was refused, and why a server's refusals are unknown. */
import { t } from '@lingui/core/macro';
import type { Reject, RejectLogState, RejectReason } from '@proxpanel/contracts/radius/rejects';

const reasonTexts = (): Record<RejectReason, string> => ({
  wrong_password: t`The modem sent a wrong password.`,
  expired: t`The account had expired.`,
  inactive: t`The account was inactive.`,
  unknown_name: t`No subscriber had this name at that time.`,
  no_password_stored: t`The account had no password that the server could read.`,
  no_password_sent: t`The modem sent no password.`,
  eap: t`The modem used ${{ method: 'EAP' }}, which is not supported.`,
  router_login: t`Somebody tried to log in to the router itself, which this account may not do.`,
  unusable_name: t`The name has characters that RADIUS cannot use.`,
  other: t`The server gave a reason that this version does not know.`,
});

interface RejectWords {
  readonly cause: string;
  readonly remedy: string | null;
}

/** @param name the subscriber's own. The page's first line has the remedies for the account's state. */
export function rejectWords({ reason, username: sent, method }: Reject, name: string): RejectWords {
  if (sent !== name) {
    const remedy = t`Letter case and spaces count. Type “${name}” into the modem.`;
    // For any other reason, RADIUS has found an account with the name that was sent.
    const isTaken = !['unknown_name', 'unusable_name', 'router_login', 'other'].includes(reason);
    return isTaken
      ? { cause: t`A modem sent the name “${sent}”, which belongs to another subscriber.`, remedy: null }
      : { cause: t`The modem sent the name “${sent}”.`, remedy };
  }
  const cause = reasonTexts()[reason];
  if (reason === 'eap')
    return { cause, remedy: t`Set the modem to one of these: ${{ methods: 'PAP, CHAP, MS-CHAP' }}.` };
  if (reason !== 'wrong_password') return { cause, remedy: null };
  const remedy = t`Correct it in the modem, or edit the account to set the modem’s password.`;
  // With PAP, the router's secret encrypts the password.
  const caveat = t`If this router’s other subscribers are refused too, its secret is wrong.`;
  return { cause, remedy: method === 'PAP' ? `${remedy} ${caveat}` : remedy };
}

export function unknownLogText(state: Exclude<RejectLogState, 'read'>, name: string): string {
  switch (state) {
    case 'no_answer':
      return t`${name} does not answer, so its refusals are unknown.`;
    case 'unreadable':
      return t`${name} cannot read its reject log, so refusals may be missing.`;
    case 'outdated':
      return t`${name} runs an older version, so its refusals are unknown until it is updated.`;
    case 'not_set_up':
      return t`${name} keeps no reject log, because the panel has not set up RADIUS there.`;
  }
}
