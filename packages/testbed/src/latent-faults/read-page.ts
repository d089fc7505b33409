import type { PanelClient } from '../panel-client.ts';
import type { Page } from './evaluate-row.ts';

interface Message {
  code: string;
  sentence: string;
  consequence?: string;
}

interface Status {
  verdict: Message & { level: string; also: Message[] };
  notices: Message[];
}

/**
 * Reads the conditions as the page shows them: the verdict and the notices. Leaves out those that `healthy` had.
 *
 * @returns null if the panel gives no status.
 */
export async function readPage(panel: PanelClient, healthy?: Page | null): Promise<Page | null> {
  // Some faults stop the panel.
  const reply = await panel.get<Status>('/api/cluster/status', { timeoutMs: 10_000 }).catch(() => null);
  if (reply?.status !== 200) return null;
  const { verdict, notices } = reply.body;
  const findings = [verdict, ...verdict.also, ...notices]
    .filter(({ code }) => !healthy?.findings.some((known) => known.code === code))
    .map(({ code, sentence, consequence = '' }) => ({ code, text: `${sentence} ${consequence}` }));
  return { level: verdict.level, code: verdict.code, findings };
}
