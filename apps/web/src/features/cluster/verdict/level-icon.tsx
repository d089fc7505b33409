import type { VerdictLevel } from '@proxpanel/contracts/health/verdict-levels';
import {
  ArrowLeftRight,
  CircleDashed,
  Hand,
  OctagonAlert,
  ShieldCheck,
  ShieldOff,
  TriangleAlert,
  type LucideIcon,
} from 'lucide-react';

/** Each level has its own shape, so that people recognise it without its colour. */
const icons: Record<VerdictLevel, LucideIcon> = {
  protected: ShieldCheck,
  by_hand: Hand,
  at_risk: TriangleAlert,
  act_now: OctagonAlert,
  unprotected: ShieldOff,
  changing: ArrowLeftRight,
  no_news: CircleDashed,
};

/** Colour of the level's word and icon. */
export const levelColours: Record<VerdictLevel, string> = {
  protected: 'text-good',
  by_hand: 'text-ink-2',
  at_risk: 'text-warn',
  act_now: 'text-bad',
  unprotected: 'text-ink-2',
  changing: 'text-accent',
  no_news: 'text-muted',
};

/** The sign of a level. Always shown with its word, so screen readers skip it. */
export function LevelIcon({ level }: { level: VerdictLevel }) {
  const Icon = icons[level];
  return <Icon aria-hidden="true" className={`size-4 shrink-0 ${levelColours[level]}`} />;
}
