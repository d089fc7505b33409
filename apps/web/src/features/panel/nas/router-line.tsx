import { t } from '@lingui/core/macro';
import type { Nas } from '@proxpanel/contracts/panel/nas';
import { notLoaded } from '../../../api/not-loaded.ts';
import { routerScriptAddress } from '../../../api/nas.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { Button, buttonClass } from '../../../ui/button.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { NotLoaded } from '../../../ui/loaded.tsx';

/** Shows the command that points a router with a single RADIUS entry to main (docs/radius-setup.md#routers). */
export function RouterLineDialog({ nas, onClose }: { nas: Nas; onClose: () => void }) {
  const line = useApiQuery('routerLine', { params: { id: nas.id } });
  return (
    <Dialog
      title={t`Single-entry line for ${{ name: nas.name }}`}
      description={t`Only for a router with a single RADIUS entry: it overwrites every entry with the main server’s address. A router with the recipe needs no change.`}
      wide
      onClose={onClose}
      footer={
        <>
          <a
            className={buttonClass('plain')}
            href={routerScriptAddress}
            download="routers.rsc"
          >{t`Script for all routers`}</a>
          <Button onClick={onClose}>{t`Close`}</Button>
        </>
      }
    >
      {line.data === undefined ? (
        <NotLoaded {...notLoaded(line)} />
      ) : (
        <CommandLine command={line.data.line} what={t`the line for ${{ name: nas.name }}`} />
      )}
    </Dialog>
  );
}
