import { t } from '@lingui/core/macro';
import type { Verdict } from '@proxpanel/contracts/health/verdict';
import type { VerdictLevel } from '@proxpanel/contracts/health/verdict-levels';
import { useServerTime } from '../../../ui/server-time.tsx';
import { useFavicon } from '../../../ui/use-favicon.ts';
import { useTitleState } from '../../../ui/use-title.ts';
import { useVisible } from '../../../ui/use-visible.ts';
import { localTime } from '../said.tsx';
import { findingLevelText, levelText } from '../words.ts';
import { countdownText, takesOverAtMs } from './shown-verdict.ts';

/** Six shapes, 32 × 32. In a row of tabs, people recognise the level by its shape, even without the colour. */
const signs: Record<VerdictLevel, string> = {
  protected: '<circle cx="16" cy="16" r="13" fill="#12925b"/>',
  at_risk: '<path d="M16 3 31 29H1z" fill="#b96b00"/>',
  act_now: '<path d="M10 2h12l8 8v12l-8 8H10l-8-8V10z" fill="#d32f2a"/>',
  by_hand: '<circle cx="16" cy="16" r="11" fill="none" stroke="#7f8796" stroke-width="6"/>',
  unprotected: '<circle cx="16" cy="16" r="11" fill="none" stroke="#7f8796" stroke-width="6"/>',
  changing: '<path d="M12 3 3 11l9 8v-5h17V8H12zM20 13v5H3v6h17v5l9-8z" fill="#3450d1"/>',
  no_news: '<circle cx="16" cy="16" r="12" fill="none" stroke="#7f8796" stroke-width="5" stroke-dasharray="8 7"/>',
};

interface TabSignProps {
  /** null: this server is in no cluster, or the reader is no admin. */
  verdict: Verdict | null;
  panelName: string;
  /** True if the Cluster tab is open. Then the title also shows a good state. */
  isClusterTab: boolean;
}

/** Shows the verdict in the browser's tab, by title and icon, for people who work in another tab. */
export function TabSign({ verdict, panelName, isClusterTab }: TabSignProps) {
  const isVisible = useVisible();
  const state = useServerTime((nowMs) =>
    verdict === null ? null : stateText(verdict, nowMs, { isVisible, isClusterTab }),
  );
  useTitleState(state, panelName);
  useFavicon(verdict === null ? null : signs[verdict.level]);
  return null;
}

function stateText(
  verdict: Verdict,
  nowMs: number,
  { isVisible, isClusterTab }: { isVisible: boolean; isClusterTab: boolean },
): string | null {
  const { level } = verdict;
  const untilMs = takesOverAtMs(verdict);
  if (untilMs !== null) {
    // Browsers slow down the timers of hidden tabs, so a countdown would be wrong. A time of day stays right.
    const at = localTime(untilMs, nowMs);
    const left = countdownText(untilMs, nowMs);
    return isVisible ? t`(${left}) Main lost` : t`Main lost, takes over ${at}`;
  }
  switch (level) {
    case 'act_now':
      return `(!) ${findingLevelText(verdict)}`;
    case 'no_news':
      return `(?) ${levelText(level)}`;
    case 'changing':
    case 'at_risk':
      return levelText(level);
    case 'protected':
    case 'by_hand':
      return isClusterTab ? levelText(level) : null;
    case 'unprotected':
      return null;
  }
}
