/** The parts of a preview or a result. */
import type { ReactNode } from 'react';

export function Lines({ texts }: { texts: readonly string[] }) {
  if (texts.length === 0) return null;
  return (
    <ul className="list-disc ps-5 wrap-anywhere">
      {texts.map((text) => (
        <li key={text}>{text}</li>
      ))}
    </ul>
  );
}

export function Section({ title, children }: { title: string; children: ReactNode }) {
  return (
    <div className="flex flex-col gap-2">
      <h3 className="font-semibold">{title}</h3>
      {children}
    </div>
  );
}

export function Username({ name }: { name: string }) {
  return (
    <span className="block min-w-16 wrap-anywhere max-md:max-w-28">
      <bdi>{name}</bdi>
    </span>
  );
}

/** Scrolls on its own, so that what follows stays within reach. */
export function LongList({ children }: { children: ReactNode }) {
  return <div className="*:max-h-80">{children}</div>;
}
