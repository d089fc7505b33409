import { useLocation } from 'react-router';

/** Links to the present page on another server. An invalid address is shown as text. */
export function SamePageLink({ server, target }: { server: string; target?: '_blank' }) {
  const { pathname, search, hash } = useLocation();
  const base = /^https?:\/\//.test(server) ? server : `http://${server}`;
  if (!URL.canParse(base)) return <strong dir="ltr">{server}</strong>;
  const href = `${base.replace(/\/$/, '')}${pathname}${search}${hash}`;
  return (
    <a dir="ltr" className="font-medium underline" href={href} target={target}>
      {server}
    </a>
  );
}
