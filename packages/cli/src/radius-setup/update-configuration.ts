/** Gives FreeRADIUS this version's configuration, as a whole or not at all (docs/radius-setup.md#updates). */
import type { ConfigurationFile } from '@proxpanel/adapters/radius/radius-settings';
import { writeConfiguration } from '@proxpanel/adapters/host/account-files';
import type { RadiusService } from '@proxpanel/adapters/radius/setup/radius-service';
import { asAccount } from '../cli-environment.ts';
import {
  beginChange,
  endChange,
  mergeEdits,
  rollBack,
  type ConfigurationDirectory,
} from './configuration-directory.ts';

export type UpdateOutcome =
  | { readonly kind: 'current' }
  | { readonly kind: 'updated'; readonly conflicts: readonly string[] }
  | { readonly kind: 'conflict'; readonly conflicts: readonly string[] }
  | { readonly kind: 'refused'; readonly reason: string };

/** FreeRADIUS' user can change these files and the paths in them. So root works on them with that user's rights. */
export function asOwner<Result>({ owner }: ConfigurationDirectory, work: () => Promise<Result>): Promise<Result> {
  return owner === null ? work() : asAccount(owner, work);
}

/** @param force replace the files whose hand edits conflict. */
export async function updateConfiguration(
  directory: ConfigurationDirectory,
  generated: readonly ConfigurationFile[],
  service: RadiusService,
  force: boolean,
): Promise<UpdateOutcome> {
  const rollBackAsOwner = (): Promise<void> => asOwner(directory, () => rollBack(directory));
  // An interrupted update begins again, because FreeRADIUS may not have read its files.
  await rollBackAsOwner();
  const { files, conflicts, needsReload } = await asOwner(directory, () => mergeEdits(directory.path, generated));
  if (conflicts.length > 0 && !force) return { kind: 'conflict', conflicts };
  try {
    await asOwner(directory, async () => {
      if (needsReload) await beginChange(directory, files);
      await writeConfiguration(directory.path, files, directory.owner);
    });
    if (!needsReload) return { kind: 'current' };
    const reason = await service.reload(rollBackAsOwner);
    if (reason !== null) return { kind: 'refused', reason };
  } catch (error) {
    await rollBackAsOwner();
    throw error;
  }
  await asOwner(directory, () => endChange(directory));
  return { kind: 'updated', conflicts };
}
