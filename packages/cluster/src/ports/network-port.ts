/** This machine's network, for the isolation checks (docs/safety.md#isolation). No call throws. */
export interface NetworkPort {
  /** Returns this panel's URL at each address at which another machine may reach this one. */
  ownUrls(): string[];
  /** Returns whether the system lets this process ping. */
  mayPing(): Promise<boolean>;
  /** Returns the gateways of the present default routes. */
  gateways(): Promise<string[]>;
  /**
   * Returns the addresses that answer a ping, or accept or refuse a TCP connection. An address of this machine never counts.
   * Takes at most 4 s.
   */
  answering(addresses: readonly string[], signal: AbortSignal): Promise<string[]>;
}
