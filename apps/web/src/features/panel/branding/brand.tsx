import { useImage, imageAddress } from '../../../api/uploads.ts';
import { Logo } from '../../../ui/logo.tsx';

/** Shows the logo. If there is none, shows the name. */
export function Brand({ name }: { name: string }) {
  const logo = useImage('logo');
  if (logo === null) return <bdi>{name}</bdi>;
  return <Logo src={imageAddress(logo)} alt={name} className="max-h-12 max-w-full" />;
}

/** The image behind the sign-in form. It is only decoration, so screen readers skip it. */
export function LoginBackground() {
  const image = useImage('login_background');
  if (image === null) return null;
  return <img src={imageAddress(image)} alt="" className="pointer-events-none fixed inset-0 size-full object-cover" />;
}
