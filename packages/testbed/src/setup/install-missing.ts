/** Gets what a command needs (packages/testbed/README.md#programs). */
import { TestbedError } from '../errors.ts';
import { findAptPackage, hasApt, installWithApt, installWithMicromamba, type Installer } from './installers.ts';
import { requirements, type Requirement, type RequirementGroup } from './requirements.ts';

interface InstallOptions {
  /** Installed if possible. The caller can do without them. */
  optional?: readonly Requirement[];
  installers?: readonly Installer[];
}

/**
 * Tries one installer after the other until nothing is missing.
 *
 * @throws TestbedError `MISSING_PROGRAM` with one line that says what to do.
 */
export async function installMissing(
  required: readonly Requirement[],
  { optional = [], installers = [installWithApt, installWithMicromamba] }: InstallOptions = {},
): Promise<void> {
  const isMissing = ({ isInstalled }: Requirement): boolean => !isInstalled();
  let missing = [...new Set([...required, ...optional])].filter(isMissing);
  for (const install of installers) {
    if (missing.length === 0) return;
    await install(missing);
    missing = missing.filter(isMissing);
  }
  missing = missing.filter((each) => required.includes(each));
  if (missing.length > 0) throw new TestbedError('MISSING_PROGRAM', await describeMissing(missing));
}

/** For commands: ends the process with one line if something cannot be had. */
export async function installOrExit(
  groups: readonly RequirementGroup[],
  optional: readonly RequirementGroup[] = [],
): Promise<void> {
  const unfold = (names: readonly RequirementGroup[]): Requirement[] => names.flatMap((name) => requirements[name]);
  try {
    await installMissing(unfold(groups), { optional: unfold(optional) });
  } catch (error) {
    if (!(error instanceof TestbedError)) throw error;
    process.stderr.write(`${error.message}\n`);
    process.exit(1);
  }
}

async function describeMissing(missing: readonly Requirement[]): Promise<string> {
  const names = missing.map(({ name }) => name).join(', ');
  const conda = missing.every((each) => each.conda) ? ' (with micromamba installed, this command gets it)' : '';
  const packages = hasApt() ? await Promise.all(missing.map(findAptPackage)) : [undefined];
  const remedy = packages.includes(undefined)
    ? 'Install it, then run this command again.'
    : `Run: sudo apt-get update && sudo apt-get install --no-install-recommends ${[...new Set(packages)].join(' ')}`;
  return `Missing: ${names}${conda}. ${remedy}`;
}
