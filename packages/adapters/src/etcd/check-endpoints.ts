/** Finds out, for a person, whether this server can use each endpoint of the arbiter, and who else can. */
import type { ArbiterEndpointFacts } from '@proxpanel/cluster/ports/arbiter-ports';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { readAuthority, sentenceOf } from './arbiter.ts';
import { CHECK_KEY as key, isUncompacted } from './compact-history.ts';
import { createLoneClient, EtcdRefusal, type EtcdAccess } from './etcd-client.ts';
import { createEtcdHttp, type EtcdHttp } from './etcd-http.ts';
import { emptyReply } from './etcd-replies.ts';

const TIMEOUT_MS = 5_000;

/**
 * Writes and deletes a key at each endpoint, one after another.
 *
 * @param isHere says whether a host name or an address is this machine.
 * @throws Fault HOST_FAULT when the file in ARBITER_CA_PATH contains no certificate.
 */
export async function checkEndpoints(
  access: EtcdAccess & { readonly caPath: string | null },
  clock: { steadyMs(): number },
  isHere: (host: string) => boolean,
): Promise<ArbiterEndpointFacts[]> {
  const http = createEtcdHttp(access.caPath === null ? null : await readAuthority(access.caPath));
  const facts: ArbiterEndpointFacts[] = [];
  try {
    for (const url of access.urls) {
      const client = createLoneClient({ access: { ...access, urls: [url] }, http, timeoutMs: TIMEOUT_MS }, () =>
        clock.steadyMs(),
      );
      const fault = await refusalOf(async () => {
        await client.call('/v3/kv/put', { key, value: '' }, emptyReply);
        await client.call('/v3/kv/deleterange', { key }, emptyReply);
      });
      // The first write may have included the sign-in. So measure another one.
      const begunMs = clock.steadyMs();
      if (fault === null) await refusalOf(() => client.call('/v3/kv/deleterange', { key }, emptyReply));
      const writeMs = clock.steadyMs() - begunMs;
      const isOpen = await isOpenToAll(http, url);
      facts.push({ url, isHere: isHere(new URL(url).hostname), fault, writeMs, isOpen });
    }
    return facts;
  } finally {
    await http.close();
  }
}

/**
 * Says whether nobody compacts the arbiter's history. null: the arbiter does not say.
 *
 * @throws Fault HOST_FAULT when the file in ARBITER_CA_PATH contains no certificate.
 */
export async function lacksCompaction(
  access: EtcdAccess & { readonly caPath: string | null },
  clock: { steadyMs(): number },
): Promise<boolean | null> {
  const http = createEtcdHttp(access.caPath === null ? null : await readAuthority(access.caPath));
  try {
    return await isUncompacted(createLoneClient({ access, http, timeoutMs: TIMEOUT_MS }, () => clock.steadyMs()));
  } catch (error) {
    if (error instanceof EtcdRefusal || error instanceof Fault) return null;
    throw error;
  } finally {
    await http.close();
  }
}

async function refusalOf(work: () => Promise<unknown>): Promise<string | null> {
  try {
    await work();
    return null;
  } catch (error) {
    if (error instanceof EtcdRefusal) return sentenceOf(error);
    // Equivalent mutant (ConditionalExpression 1): A call without a signal throws only a refusal or a fault.
    if (error instanceof Fault) return messageOf(error);
    throw error;
  }
}

/** Asks for the key without a login. */
async function isOpenToAll(http: EtcdHttp, url: string): Promise<boolean | null> {
  try {
    const { status } = await http.post({
      url,
      path: '/v3/kv/range',
      body: { key },
      token: null,
      timeoutMs: TIMEOUT_MS,
    });
    return status === 200;
  } catch {
    // It does not answer. The write has found the reason already.
    return null;
  }
}
