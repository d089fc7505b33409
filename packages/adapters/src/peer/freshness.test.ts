import { randomUUID } from 'node:crypto';
import { Fault } from '@proxpanel/contracts/fault';
import type { ClusterTokenClaims } from '@proxpanel/contracts/cluster/signed-calls';
import { assert, expect, onTestFinished, test } from 'vitest';
import { recordingLog, temporaryNodeFile } from '@proxpanel/cluster/testing/node-file';
import { testClock } from '@proxpanel/cluster/testing/test-clock';
import { createFreshness } from './freshness.ts';

test('calls by a secret of before, however many, take no space from the members', async () => {
  await using temporary = await temporaryNodeFile();
  const clock = testClock({ nowMs: () => 10_000 });
  const freshness = createFreshness({ nodeFile: temporary.file, clock, log: recordingLog() });
  const call = (isOfBefore: boolean): Promise<void> => {
    const claims = { iss: 'node:2', aud: 'a', body_sha256: '', jti: randomUUID(), iat: 11, exp: 41 };
    return freshness.admit(claims, { jti: claims.jti, secret: 's' }, isOfBefore);
  };
  for (let count = 0; count < 50_000; count += 1) await call(true);
  await expect(call(true)).rejects.toMatchObject({ code: 'TOO_MANY_REQUESTS' });
  await expect(call(false)).resolves.toBeUndefined();
  await freshness.close();
});

test.each([-60, -1, 0, 30, 60])(
  'safety.md#signatures: a recorded call is never accepted again, if the caller’s clock is %i s ahead',
  async (aheadSeconds) => {
    await using temporary = await temporaryNodeFile();
    let seconds = 1_000;
    const clock = testClock({ nowMs: () => seconds * 1_000, bootSeconds: () => seconds });
    const freshness = createFreshness({ nodeFile: temporary.file, clock, log: recordingLog() });
    seconds += 100;
    const iat = seconds + aheadSeconds;
    const claims = { iss: 'node:2', aud: 'a', body_sha256: '', jti: randomUUID(), iat, exp: iat + 60 };
    const call = () => freshness.admit(claims, { jti: claims.jti, secret: 's' }, false);
    await call();
    for (const end = seconds + 200; seconds < end; seconds += 1) await expect(call()).rejects.toThrow();
    await freshness.close();
  },
);

/** Creates a server that starts at second 1000. `admit` returns why it refuses a token of this time; null: it accepts it. */
async function aServer(newestBefore: Record<string, number> = {}) {
  const { file } = await temporaryNodeFile();
  await file.update((now) => ({ ...now, newest_iat_by_issuer: newestBefore }));
  const time = { seconds: 1_000 };
  const clock = testClock({ nowMs: () => time.seconds * 1_000, bootSeconds: () => time.seconds });
  const freshness = createFreshness({ nodeFile: file, clock, log: recordingLog() });
  onTestFinished(() => freshness.close());
  const admit = async (iat: number, changes: Partial<ClusterTokenClaims> = {}): Promise<Fault | null> => {
    const claims = { iss: 'node:2', aud: 'a', body_sha256: '', jti: randomUUID(), iat, exp: iat + 60, ...changes };
    return freshness.admit(claims, { jti: claims.jti, secret: 's' }, false).then(
      () => null,
      (error: unknown) => (error instanceof Fault ? error : assert.fail('That is no fault.')),
    );
  };
  const askForNonce = async () => (await admit(0))?.details.nonce ?? assert.fail('There is no nonce.');
  return { time, admit, askForNonce };
}

const needsProof = { code: 'CLOCK_SKEW' };

test('safety.md#signatures: a token counts without a proof only if no earlier process can have accepted it', async () => {
  const { admit } = await aServer({ 'node:3': 1_020 });
  expect([await admit(999), await admit(1_000)]).toMatchObject([needsProof, null]);
  const third = { iss: 'node:3' };
  expect([await admit(1_020, third), await admit(1_021, third)]).toMatchObject([needsProof, null]);
});

test('safety.md#signatures: a token that is more than a minute older than another one of its caller needs a proof', async () => {
  const { time, admit } = await aServer();
  time.seconds = 2_000;
  await admit(2_050);
  expect(await admit(1_990)).toBeNull();
  expect(await admit(1_989)).toMatchObject({ ...needsProof, message: "The caller's clock was set back by 61 s." });
});

test('a token that ends when it begins is no token of a panel', async () => {
  const { admit } = await aServer();
  expect(await admit(1_000, { exp: 1_000 })).toMatchObject({ code: 'BAD_TOKEN' });
});

test('a token is forgotten after 125 s, so that the memory does not fill and stop all calls', async () => {
  const { time, admit } = await aServer();
  const same = { jti: randomUUID() };
  await admit(1_000, same);
  time.seconds = 1_124;
  expect(await admit(1_124, same)).toMatchObject({ code: 'TOKEN_REPLAYED' });
  time.seconds = 1_125;
  expect(await admit(1_125, same)).toBeNull();
});

test('safety.md#signatures: a nonce is worth nothing after 60 s, and to another caller', async () => {
  const { time, admit, askForNonce } = await aServer();
  const [inTime, late, stolen] = [await askForNonce(), await askForNonce(), await askForNonce()];
  time.seconds += 59;
  expect(await admit(0, { nonce: inTime })).toBeNull();
  expect(await admit(0, { nonce: stolen, iss: 'node:3' })).toMatchObject(needsProof);
  time.seconds += 1;
  expect(await admit(0, { nonce: late })).toMatchObject(needsProof);
});

test('a server keeps the newest 1000 nonces, so that no caller fills its memory', async () => {
  const { admit, askForNonce } = await aServer();
  const [oldest, second] = [await askForNonce(), await askForNonce()];
  for (let count = 2; count <= 1_000; count += 1) await askForNonce();
  expect([await admit(0, { nonce: second }), await admit(0, { nonce: oldest })]).toMatchObject([null, needsProof]);
});
