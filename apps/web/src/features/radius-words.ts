import { t } from '@lingui/core/macro';
import type { RadiusState } from '@proxpanel/contracts/radius/status';
import type { Tone } from '../ui/badge.tsx';
import { unknownText } from '../ui/format.ts';

/** The colour and the word for each state of a server's RADIUS. */
export const radiusWords = (): Record<RadiusState, [Tone, string]> => ({
  answering: ['good', t`Answering`],
  no_database: ['bad', t`No database`],
  silent: ['bad', t`Not answering`],
  off: ['warn', t`Turned off`],
  not_set_up: ['neutral', t`Not set up`],
  unknown: ['neutral', unknownText()],
});
