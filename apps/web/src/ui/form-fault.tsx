import { t } from '@lingui/core/macro';
import { Banner, Failure, Original } from './banner.tsx';
import { SamePageLink } from './same-page-link.tsx';

/** Why an action failed, in words for people. */
export interface ShownFault {
  sentence: string;
  /** The server's own sentence in English, if `sentence` is a translation. */
  original?: string | null;
  reasons: readonly string[];
  /** The server refused the action because it is read-only (docs/api.md#read-only-servers). */
  isReadOnly: boolean;
  /** Only with `isReadOnly`: the address of main, which takes writes. null: not known. */
  mainServer: string | null;
}

export function FormFault({ fault }: { fault: ShownFault | null }) {
  if (fault === null) return null;
  if (fault.isReadOnly) return <ReadOnlyNotice {...fault} />;
  return <Failure sentence={fault.sentence} original={fault.original} reasons={fault.reasons} />;
}

/** Shown if a read-only server refuses a change. This is no error, so it links to main (docs/api.md#read-only-servers). */
function ReadOnlyNotice({ sentence, original, mainServer }: ShownFault) {
  return (
    <Banner tone="info" role="status">
      <p>{t`Nothing was saved. ${sentence}`}</p>
      <Original text={original} />
      {mainServer === null ? (
        <p>{t`Make the change on the main server.`}</p>
      ) : (
        <p>
          {t`Make the change on the main server:`} {/* A new tab, so that this one keeps what was typed. */}
          <SamePageLink server={mainServer} target="_blank" />
        </p>
      )}
    </Banner>
  );
}
