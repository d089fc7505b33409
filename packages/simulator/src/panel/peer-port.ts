/** Calls between the panels of the simulated world. The real operations send them and answer them. */
import { logIfDefect } from '@proxpanel/contracts/defect';
import { memberAnswers, type AnsweredName } from '@proxpanel/cluster/member-api/answer-member';
import type { PromiseAnswer } from '@proxpanel/cluster/lease/promises';
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { formerSecrets } from '@proxpanel/cluster/ports/cluster-secrets';
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import type { PeerAuthPort, PeerCallOptions, PeerPort, PeerTarget } from '@proxpanel/cluster/ports/peer-ports';
import { endpoints } from '@proxpanel/contracts/api/endpoints';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { noteMember, noteOtherPath, noteProbe } from '../sales/heard.ts';
import { notePromise } from '../sales/sale.ts';
import type { Network } from '../world/network.ts';
import { isUnreachable, otherAddressOf, sourceAddressOf } from '../world/surroundings.ts';
import type { Panel, Sent, Server, World } from '../world/world.ts';
import type { PanelProcess } from './panel-process.ts';

/** A real panel refuses every call that it has seen before. Only these calls need that: each of them appends rows to a list. */
const ONLY_ONCE: ReadonlySet<AnsweredName> = new Set(['takeLostRows', 'takeComparedRows']);

export function createPeerPort(world: World, server: Server, process: PanelProcess, startId: string): PeerPort {
  let isProbeChecked = false;
  const send = async (
    name: AnsweredName,
    { apiUrl, secret, issuer }: PeerTarget,
    body: unknown,
    options: PeerCallOptions,
  ): Promise<unknown> => {
    const { promise, resolve, reject } = Promise.withResolvers<unknown>();
    const text = body === undefined ? undefined : JSON.stringify(body);
    const sent = { name, issuer, fromAddress: sourceAddressOf(world, server), secret, startId, body: text, options };
    const stopTimer = process.after(options.timeoutMs, () => reject(new Fault('MAIN_TIMEOUT', `${apiUrl} is silent.`)));
    const { signal } = options;
    const onAbort = (): void => reject(signal?.reason as Error);
    signal?.addEventListener('abort', onAbort);
    if (signal?.aborted === true) onAbort();
    const { receiver, network } = routeTo(world, apiUrl);
    const answer = (settle: () => void): void =>
      network.send(receiver?.id ?? 0, server.id, () => process.after(0, settle));
    const noteArrival = (at: PanelProcess): void => {
      if (network === world.network) noteMember(at, world.time.nowMs);
    };
    const askedMs = world.time.nowMs;
    const noteEnd = (reply: unknown): void => {
      if (reply !== null) noteArrival(process);
      if (name !== 'peerStatus') return;
      const note = network === world.network ? noteProbe : noteOtherPath;
      const probe = { askedMs, reply: reply as PeerStatusReply | null };
      note(process, ownerOf(world, apiUrl)?.id ?? 0, probe, world.time.nowMs);
    };
    void promise.then(noteEnd, () => noteEnd(null));
    let hasArrived = false;
    const arrive = (): void => {
      if (receiver?.machine.state !== 'running' || (hasArrived && ONLY_ONCE.has(name))) return;
      hasArrived = true;
      if (receiver.panel === null) answer(() => reject(refused(apiUrl)));
      else deliver(receiver.panel, sent, { answer, resolve, reject, noteArrival });
    };
    if (receiver !== undefined) process.send(() => network.send(server.id, receiver.id, arrive));
    return promise.finally(() => {
      stopTimer();
      signal?.removeEventListener('abort', onAbort);
    });
  };
  return {
    async call(name, target, body, options) {
      const [askedMs, askedWorldMs] = [server.machine.bootMs(), world.time.nowMs];
      const asked = name as AnsweredName;
      const said = await send(asked, target, body, options).catch((error: unknown) => {
        const isOtherSecret = error instanceof Fault && error.code === 'SECRET_MISMATCH';
        if (!isOtherSecret || target.nextSecret == null) throw error;
        return send(asked, { ...target, secret: target.nextSecret }, body, options);
      });
      // Two of three calls are probes, and their schema changes nothing. So it checks only the first reply: this saves time.
      const reply = name === 'peerStatus' && isProbeChecked ? said : endpoints[name].reply.parse(said);
      isProbeChecked ||= name === 'peerStatus';
      if (name === 'promise' && (reply as PromiseAnswer).promised)
        notePromise(process, routeTo(world, target.apiUrl).receiver?.id ?? 0, askedWorldMs);
      return { body: reply as never, roundTripMs: server.machine.bootMs() - askedMs };
    },
    candidateUrls: (address) => [`http://${address}`],
    // The preflight, which comes next, meets the faults of the network.
    findServer: ([apiUrl = '']) => Promise.resolve({ apiUrl, roundTripMs: 1, version: server.version, role: 'main' }),
    localAddressTowards: () => Promise.resolve(server.address),
  };
}

function ownerOf({ servers }: World, url: string): Server | undefined {
  return servers.find((each) => url === `http://${each.address}` || url === `http://${otherAddressOf(each)}`);
}

function routeTo(world: World, url: string): { receiver: Server | undefined; network: Network } {
  const receiver = ownerOf(world, url);
  if (receiver === undefined || url !== `http://${receiver.address}`)
    return { receiver, network: world.surroundings.otherPath };
  return { receiver: isUnreachable(world, receiver) ? undefined : receiver, network: world.network };
}

interface Waiting {
  readonly answer: (settle: () => void) => void;
  readonly resolve: (reply: unknown) => void;
  readonly reject: (error: Error) => void;
  readonly noteArrival: (at: PanelProcess) => void;
}

function deliver(
  { process, context, answer: answerCall }: Panel,
  sent: Sent,
  { answer, resolve, reject, noteArrival }: Waiting,
): void {
  process.after(0, () => {
    noteArrival(process);
    answerCall(sent).then(
      (reply) => answer(() => resolve(reply)),
      // Over the wire come the code and the sentence, not the error itself.
      (error: unknown) => {
        logIfDefect(context.log, error, 'a request failed');
        answer(() => {
          const { code, details } = error instanceof Fault ? error : new Fault('INTERNAL', messageOf(error));
          reject(new Fault(code, messageOf(error), { reasons: details.reasons }));
        });
      },
    );
  });
}

function refused(apiUrl: string): Fault {
  const cause = Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' });
  return new Fault('MAIN_UNREACHABLE', `${apiUrl} refuses the connection.`, { cause });
}

/** Creates what answers the calls of other members. `auth` has checked the caller before any operation hears of it. */
export function createAnswer(context: ClusterContext, auth: PeerAuthPort): Panel['answer'] {
  return async ({ name, body, options, fromAddress, ...caller }) => {
    const endpoint = endpoints[name];
    const token = JSON.stringify(caller);
    const request = {
      token,
      method: endpoint.method,
      path: endpoint.path,
      body: new Uint8Array(),
      remoteAddress: fromAddress,
    };
    const peer = await auth.verify(request);
    const call = {
      body: 'body' in endpoint && body !== undefined ? endpoint.body.parse(JSON.parse(body)) : undefined,
      query: options.query ?? {},
      params: options.params ?? {},
      peer,
      remoteAddress: fromAddress,
    };
    const reply = await memberAnswers[name](context, call as never);
    // The caller only reads the reply to a probe, so a copy is not needed.
    return name === 'peerStatus' ? reply : (JSON.parse(JSON.stringify(reply)) as unknown);
  };
}

/** Knows the callers by their secret, as the panel's real check does. Here nobody forges, so there is no signature. */
export function createPeerAuth(
  context: Pick<ClusterContext, 'nodeFile'>,
  onNextSecret: () => Promise<void>,
): PeerAuthPort {
  return {
    async verify({ token }) {
      const { issuer, secret, startId } = JSON.parse(token ?? '') as Pick<Sent, 'issuer' | 'secret' | 'startId'>;
      const { membership } = context.nodeFile.get();
      if (membership === null) throw new Fault('NOT_CONFIGURED', 'This server is in no cluster.');
      const [prefix, id = ''] = issuer.split(':');
      if (prefix === 'server') {
        if (!membership.is_active) throw new Fault('NOT_CONFIGURED', 'This server is in no cluster.');
        if (secret !== (membership.next_secret ?? membership.secret))
          throw new Fault('SECRET_MISMATCH', 'cluster secret mismatch');
        return { nodeId: null, serverId: id, jti: '', secret, usedPreviousSecret: false, startId };
      }
      const fromNodeId = Number(id);
      const kind = kindOfSecret(membership, fromNodeId, secret);
      if (kind === 'next') await onNextSecret();
      return { nodeId: fromNodeId, serverId: null, jti: '', secret, usedPreviousSecret: kind === 'previous', startId };
    },
    signReply: () => Promise.resolve(''),
  };
}

function kindOfSecret(membership: Membership, nodeId: number, secret: string): 'current' | 'next' | 'previous' {
  const { removed_nodes: removed, peers } = membership;
  if (removed.some((node) => node.node_id === nodeId && node.secret === secret)) {
    throw new Fault('NODE_REMOVED', 'This server was removed from the cluster.');
  }
  const isPrevious = formerSecrets(membership).some(
    (known) => known.secret === secret && known.waiting_node_ids.includes(nodeId),
  );
  if (secret !== membership.secret && secret !== membership.next_secret && !isPrevious) {
    throw new Fault('SECRET_MISMATCH', 'cluster secret mismatch');
  }
  if (!peers.some(({ node_id: id, status }) => id === nodeId && status !== 'removed')) {
    throw new Fault('NODE_UNKNOWN', `Node ${String(nodeId)} is not a member of this cluster.`);
  }
  if (secret === membership.secret) return 'current';
  return secret === membership.next_secret ? 'next' : 'previous';
}
