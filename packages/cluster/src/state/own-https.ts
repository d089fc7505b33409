import type { StateContext } from './context.ts';

/**
 * Says whether this server's page has https: by TLS_CERT_PATH, by the open listener of `proxpanel-cluster https on`, or by a
 * proxy, which an https URL without either must lead through.
 */
export function hasHttps({ own, memory }: Pick<StateContext, 'own' | 'memory'>): boolean {
  return own.certificatePath !== null || memory.https?.isListening === true || own.apiUrl.startsWith('https:');
}
