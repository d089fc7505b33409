import { t } from '@lingui/core/macro';
import { Component, type ReactNode } from 'react';
import { Button } from './button.tsx';
import { StatePage } from './state-page.tsx';

/** Thrown if a part of the page's program could not be loaded. */
export class PartNotLoaded extends Error {
  /** Forgets the failure. So the next render loads the part again. */
  readonly forget: () => void;

  constructor(message: string, forget: () => void) {
    super(message);
    this.name = 'PartNotLoaded';
    this.forget = forget;
  }
}

interface ErrorBoundaryProps {
  /** What fails here, at the start of a sentence: "The topology". The rest of the page stays. Missing: the whole page fails. */
  part?: string;
  children: ReactNode;
}

interface ErrorBoundaryState {
  error: Error | null;
}

/** Shows a message instead of an empty page when a part of the page fails, and lets the person try again. */
export class ErrorBoundary extends Component<ErrorBoundaryProps, ErrorBoundaryState> {
  override state: ErrorBoundaryState = { error: null };

  static getDerivedStateFromError(error: unknown): ErrorBoundaryState {
    return { error: error instanceof Error ? error : new Error(String(error)) };
  }

  readonly #tryAgain = (): void => {
    if (this.state.error instanceof PartNotLoaded) this.state.error.forget();
    this.setState({ error: null });
  };

  override render(): ReactNode {
    const { error } = this.state;
    const { part, children } = this.props;
    if (error === null) return children;
    if (part !== undefined) return <FailedPart part={part} message={error.message} onAgain={this.#tryAgain} />;
    return (
      <div className="px-5" role="alert">
        <StatePage title={t`This page cannot be shown`}>
          <p>{t`The panel may have been updated meanwhile. Reload the page to go on.`}</p>
          <p className="text-sm break-words text-muted">
            <bdi>{error.message}</bdi>
          </p>
          <div>
            <Button
              kind="primary"
              onClick={() => {
                window.location.reload();
              }}
            >
              {t`Reload`}
            </Button>
          </div>
        </StatePage>
      </div>
    );
  }
}

interface FailedPartProps {
  part: string;
  message: string;
  onAgain: () => void;
}

function FailedPart({ part, message, onAgain }: FailedPartProps) {
  return (
    <div
      role="alert"
      className="flex flex-wrap items-center justify-between gap-3 rounded-lg border border-line bg-surface px-5 py-4 max-md:px-3.5"
    >
      <div className="min-w-0">
        <p className="font-medium">{t`${part} cannot be shown.`}</p>
        <p className="text-sm break-words text-muted">
          <bdi>{message}</bdi>
        </p>
      </div>
      <Button onClick={onAgain}>{t`Try again`}</Button>
    </div>
  );
}
