/** All that a member does about a caller before it answers. The server and the simulator share it. */
import type { PeerAuthPort } from '../ports/peer-ports.ts';
import type { PeersContext } from './context.ts';
import { hearFormerMain } from './hear-former-main.ts';
import { noteMainsSource } from './hear-mains-calls.ts';
import { withCurrentMemberList } from './hear-who-left.ts';
import { withCopyCheck } from './refuse-copies.ts';

export function withCallerChecks(signatures: PeerAuthPort, context: PeersContext): PeerAuthPort {
  const auth = withCopyCheck(withCurrentMemberList(signatures, context), context);
  return {
    ...auth,
    async verify(request) {
      const caller = await auth.verify(request);
      noteMainsSource(context, caller, request.remoteAddress);
      await hearFormerMain(context, caller.nodeId, caller.startId);
      return caller;
    },
  };
}
