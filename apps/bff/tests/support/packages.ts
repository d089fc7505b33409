import { runChecked } from '@proxpanel/testbed/command';

/** Makes a package with the same program and a higher version. */
export async function withHigherVersion(file: string, directory: string): Promise<string> {
  const version = (await runChecked(['dpkg-deb', '--field', file, 'Version'])).stdout.trim();
  await runChecked(['dpkg-deb', '--raw-extract', file, directory]);
  // Only our own mentions: a release's plain number, such as 2.1.0, also occurs in Node and in libraries.
  const raise = `cd "$2" && sed -i "s/$1/$1.1/g" DEBIAN/* &&
    sed -i "s/package_default={version:\\"$1\\"/package_default={version:\\"$1.1\\"/g" usr/lib/proxpanel/apps/bff/dist/*.js`;
  await runChecked(['sh', '-c', raise, 'sh', version, directory]);
  await runChecked(['dpkg-deb', '--root-owner-group', '-Znone', '--build', directory, `${directory}.deb`]);
  return `${directory}.deb`;
}
