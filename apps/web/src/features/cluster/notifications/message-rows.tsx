import { notLoaded } from '../../../api/not-loaded.ts';
import type { useNotificationSettings } from '../../../api/notifications.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { ChannelRows } from './channel-rows.tsx';
import { DeliveryLog } from './delivery-log.tsx';
import { HeartbeatRow } from './heartbeat-row.tsx';

/** Where the servers send their messages, and whether these arrived. */
export function MessageRows({ settings }: { settings: ReturnType<typeof useNotificationSettings> }) {
  if (settings.data === undefined) return <NotLoaded {...notLoaded(settings)} />;
  return (
    <>
      <ChannelRows channels={settings.data.channels} />
      <HeartbeatRow settings={settings.data} />
      <DeliveryLog />
    </>
  );
}
