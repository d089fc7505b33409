/** Watches the state of the simulated PostgreSQL, as often as the panel's real watch does. */
import { Defect } from '@proxpanel/contracts/defect';
import type { ClockPort, DatabaseView, DatabaseWatchPort } from '@proxpanel/cluster/ports/ports';
import type { Service } from '@proxpanel/cluster/loops/service';
import { say } from '@proxpanel/contracts/messages/say';
import { localCallMs, type Server, type World } from '../world/world.ts';
import type { PanelProcess } from './panel-process.ts';
import { SYSTEM_ID } from './replication-port.ts';

const INTERVAL_MS = 1_000;
const WHILE_DOWN_MS = 250;

const sentences = {
  writable: say('PostgreSQL takes writes.'),
  recovery: say('PostgreSQL is in recovery: read-only.'),
  starting: say('PostgreSQL is starting.'),
  down: say('PostgreSQL does not run.'),
};

export function createDatabaseWatch(
  world: World,
  { postgres, machine }: Server,
  process: PanelProcess,
  clock: ClockPort,
): DatabaseWatchPort & { readonly service: Service } {
  const listeners = new Set<(view: DatabaseView, before: DatabaseView) => void>();
  let isSuspended = false;
  const viewNow = (isSeen: boolean): DatabaseView => {
    const isOutOfRoom = isSeen && !isSuspended && postgres.isOutOfRoom;
    const state = isSeen ? (isSuspended || isOutOfRoom ? 'down' : postgres.state) : 'starting';
    const isUp = state === 'writable' || state === 'recovery';
    return {
      state,
      refused: state === 'down' && !isOutOfRoom,
      isOutOfRoom,
      ...sentences[state],
      lookedAtMs: machine.wallMs(),
      versionNum: isUp ? 150_000 : null,
      versionText: isUp ? '15' : null,
      isSuperuser: isUp ? true : null,
      systemIdentifier: isUp ? SYSTEM_ID : null,
      dataDirectory: null,
      timeline: isUp ? postgres.end.timeline.number : null,
    };
  };
  let view = viewNow(false);
  const look = async (): Promise<DatabaseView> => {
    const before = view;
    view = await process.ask(localCallMs(world), () => viewNow(true));
    if (before.state !== view.state || before.timeline !== view.timeline) {
      for (const listener of listeners) listener(view, before);
    }
    return view;
  };
  return {
    view: () => view,
    look,
    takeCorruption: () => null,
    readAllTables: () => Promise.resolve(),
    crashIfReadOnly: () => Promise.reject(new Defect('No disk is read-only here.')),
    inspectFiles: () => Promise.resolve({ createdAt: new Date(0).toISOString(), checksumFailure: null }),
    suspendConnections() {
      isSuspended = true;
      return Promise.resolve(() => {
        isSuspended = false;
      });
    },
    onChange(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    service: {
      name: 'database watch',
      async run(signal) {
        // An open connection ends with PostgreSQL, and the panel looks at once.
        postgres.onDisconnect.add(() => process.after(1, () => void look()));
        while (!signal.aborted) {
          const { state } = await look();
          await clock.sleep(state === 'writable' || state === 'recovery' ? INTERVAL_MS : WHILE_DOWN_MS, signal);
        }
      },
    },
  };
}
