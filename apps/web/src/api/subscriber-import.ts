/** Checks or imports a CSV file of subscribers (docs/import.md#api). */
import { t } from '@lingui/core/macro';
import type { QueryInputOf } from '@proxpanel/contracts/api/endpoints';
import type { ImportOptions, ImportProgress, ImportReport } from '@proxpanel/contracts/panel/subscriber-import';
import { useEffect, useRef, useState } from 'react';
import { callLines, errorOfReply, keepSignedIn } from './client.ts';
import { ApiError } from './errors.ts';
import { queryKeys } from './query-keys.ts';
import { useChange } from './use-api-action.ts';

/** For the largest file on a slow line. The server ends an upload that stalls. */
const IMPORT_TIMEOUT_MS = 6 * 60 * 60_000;

/** The query parameters. */
export type ImportChoices = Partial<Record<keyof ImportOptions, string>>;

interface ImportRequest {
  file: File;
  choices: ImportChoices;
  isDryRun: boolean;
}

async function sendFile(
  { file, choices, isDryRun }: ImportRequest,
  signal: AbortSignal,
  onProgress: (progress: ImportProgress) => void,
): Promise<ImportReport> {
  await keepSignedIn();
  const query = { ...choices, dry_run: String(isDryRun) } as QueryInputOf<'importSubscribers'>;
  const reports: ImportReport[] = [];
  await callLines('importSubscribers', { file, query, signal, timeout_ms: IMPORT_TIMEOUT_MS }, (line) => {
    signal.throwIfAborted();
    if (line.type === 'fault') throw errorOfReply(line, 200);
    if (line.type === 'progress') onProgress(line);
    else reports.push(line);
  });
  const [report] = reports;
  if (report === undefined)
    throw new ApiError(t`The server ended its reply too early.`, { code: 'NO_ANSWER', status: 0 });
  return report;
}

/** A new request cancels the one before it, and so does leaving the page. */
export function useImport(onReport: (report: ImportReport) => void) {
  const running = useRef<AbortController>(null);
  const [progress, setProgress] = useState<ImportProgress | null>(null);
  useEffect(() => () => running.current?.abort(), []);
  const request = useChange(
    queryKeys.panel,
    (input: ImportRequest) => {
      running.current?.abort();
      running.current = new AbortController();
      setProgress(null);
      return sendFile(input, running.current.signal, setProgress);
    },
    onReport,
  );
  return { request, progress };
}
