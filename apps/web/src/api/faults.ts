/** Converts errors of API calls for forms and dialogs. */
import { t } from '@lingui/core/macro';
import { ApiError, isNotSignedIn, originalOf, sentenceOf } from './errors.ts';
import { names, refusedBy } from './reasons.ts';

/** Returns what a dialog shows for an error. null: there is no error. */
export function shownFault(error: Error | null) {
  if (error === null) return null;
  const advice = error instanceof ApiError ? adviceOf(error) : [];
  if (error instanceof ApiError && names('cut_off', error.reasons)) {
    // There is no main to which this server could point.
    const reasons = advice.length > 0 ? advice : [t`Nothing was saved.`];
    return { sentence: refusedBy(error).join(' '), original: null, reasons, isReadOnly: false, mainServer: null };
  }
  if (isNotSignedIn(error)) {
    // The sign-in covers the form, so the person reads this only when they are signed in again.
    const sentence = t`Your session had ended. Try again.`;
    return { sentence, original: null, reasons: advice, isReadOnly: false, mainServer: null };
  }
  // This notice says that nothing was saved.
  const isReadOnly = error instanceof ApiError && error.code === 'READ_ONLY' && advice.length === 0;
  const mainServer = isReadOnly ? error.mainServer : null;
  return {
    sentence: sentenceOf(error),
    original: originalOf(error),
    reasons: [...refusedBy(error), ...advice],
    isReadOnly,
    mainServer,
  };
}

function adviceOf({ mayBeSaved, followsUnknownOutcome }: ApiError): string[] {
  if (mayBeSaved) return [t`This may have been saved. Send it again here, unchanged: it is not saved twice.`];
  return followsUnknownOutcome ? [t`An earlier attempt may have been saved.`] : [];
}

/** Says whether the change failed because another person has changed the row since the form was opened. */
export function isRowChanged(error: Error | null): boolean {
  return error instanceof ApiError && error.code === 'ROW_CHANGED';
}
