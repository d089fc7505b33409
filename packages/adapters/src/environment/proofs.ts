/** Describes the variables that both servers of a cluster need, without showing a value (docs/joining.md#what-postgresql-does-not-replicate). */
import type { Environment } from './environment.ts';

/**
 * Returns a text for each variable:
 * - '': the variable is absent.
 * - `set`: the variable has a value. The servers may have different values.
 * - Result of `prove`: the variable has a value, which must be the same on all servers.
 *
 * `prove` gets the variable's name together with its value. So two variables with the same value do not look alike.
 */
export function proveEnvironment(
  environment: Pick<Environment, 'panelEncryptionKey' | 'arbiter' | 'tls'>,
  postgresControlKnown: boolean,
  prove: (text: string) => string,
): Record<string, string> {
  const { panelEncryptionKey, arbiter, tls } = environment;
  const proof = (name: string, value: string | null | undefined): string =>
    value == null ? '' : prove(`${name}=${value}`);
  const presence = (isSet: boolean): string => (isSet ? 'set' : '');
  return {
    PANEL_ENCRYPTION_KEY: proof('PANEL_ENCRYPTION_KEY', panelEncryptionKey),
    // The same endpoints in another order are the same arbiter.
    ARBITER_URL: proof('ARBITER_URL', arbiter?.urls.toSorted().join(',')),
    ARBITER_USERNAME: presence(arbiter?.username != null),
    ARBITER_CA_PATH: presence(arbiter?.caPath != null),
    TLS_CERT_PATH: presence(tls !== null),
    POSTGRES_CONTROL: presence(postgresControlKnown),
  };
}
