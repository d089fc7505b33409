/** Finds the successor of the page's certificate (docs/security.md#renewal). */
import { hash, X509Certificate } from 'node:crypto';
import { Fault, sentenceOf } from '@proxpanel/contracts/fault';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import type { HttpsSetting, HttpsState } from './https-files.ts';
import { parseCertificate, type GivenFile } from './parse-certificate.ts';
import { readCertificateFile } from './read-certificate-file.ts';
import { makeSelfSigned } from './self-signed.ts';

/** Before the warning of an expiring certificate begins. */
const RENEW_BEFORE_END_MS = 30 * 86_400_000;
/** Each call of root's agent leaves lines in the journal, and certbot renews weeks ahead. */
const ROOT_INTERVAL_MS = 5 * 60_000;

export interface RenewalParts {
  readonly clock: { nowMs(): number; steadyMs(): number };
  /** The address in a generated certificate. */
  readonly address: string;
  /** null: there is no agent. */
  readonly readAsRoot: ((paths: readonly string[], signal: AbortSignal) => Promise<GivenFile[]>) | null;
}

/** Returns the state with the newest good certificate, or with the reason why the old one stays. */
export type Renew = (state: HttpsState, signal: AbortSignal) => Promise<HttpsState>;

export function createRenewal(setting: HttpsSetting, parts: RenewalParts): Renew {
  if (setting.source === 'files') return followFiles(setting, parts);
  return async (state) => {
    const nowMs = parts.clock.nowMs();
    const isDue = new X509Certificate(state.pem).validToDate.getTime() - nowMs < RENEW_BEFORE_END_MS;
    if (setting.source !== 'generated' || !isDue) return state;
    return { ...state, pem: await makeSelfSigned(parts.address, nowMs) };
  };
}

function followFiles(setting: HttpsSetting, { clock, readAsRoot }: RenewalParts): Renew {
  let loadedHash = '';
  let failures = 0;
  let rootAskedMs = -Infinity;

  /** null: it is too early to ask root again. */
  const read = async (signal: AbortSignal): Promise<GivenFile[] | null> => {
    try {
      return await Promise.all(setting.files.map((path) => readCertificateFile(path)));
    } catch (error) {
      if (!setting.is_copied_by_root || readAsRoot === null) throw error;
      if (failures !== 1 && clock.steadyMs() - rootAskedMs < ROOT_INTERVAL_MS) return null;
      rootAskedMs = clock.steadyMs();
      return readAsRoot(setting.files, signal);
    }
  };

  return async (state, signal) => {
    let follows = state.follows_files;
    try {
      const files = await read(signal);
      if (files === null) return state;
      follows = true;
      const found = files.map(({ bytes }) => hash('sha256', bytes)).join();
      const pem = found === loadedHash ? state.pem : parseCertificate(files, clock.nowMs());
      loadedHash = found;
      failures = 0;
      return { ...state, pem, follows_files: true, renewal_problem: null };
    } catch (error) {
      if (!(error instanceof Fault)) throw error;
      failures += 1;
      // A renewal replaces the two files one after the other, so one failure means nothing.
      if (!follows || failures === 1) return { ...state, follows_files: follows };
      const problem = inTurn(
        say('The certificate for https was not renewed, so the old one stays.'),
        sentenceOf(error),
      );
      return { ...state, follows_files: true, renewal_problem: problem };
    }
  };
}
