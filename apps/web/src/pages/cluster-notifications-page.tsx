import { notLoaded } from '../api/not-loaded.ts';
import { useNotificationSettings } from '../api/notifications.ts';
import { ChannelsCard } from '../features/cluster/notifications/channels-card.tsx';
import { DeliveryLog } from '../features/cluster/notifications/delivery-log.tsx';
import { HeartbeatCard } from '../features/cluster/notifications/heartbeat-card.tsx';
import { NotLoaded } from '../ui/loaded.tsx';
import { ClusterContent } from './cluster-content.tsx';

/** Where the servers send their messages, and whether these arrived. */
export function ClusterNotificationsPage() {
  const settings = useNotificationSettings();
  return (
    <ClusterContent>
      {settings.data === undefined ? (
        <NotLoaded {...notLoaded(settings)} />
      ) : (
        <>
          <ChannelsCard channels={settings.data.channels} />
          <HeartbeatCard settings={settings.data} />
          <DeliveryLog />
        </>
      )}
    </ClusterContent>
  );
}
