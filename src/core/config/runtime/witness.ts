/**
 * The witness that the `witness` line of pairbeat.conf names: a server outside the pair that gives its vote to one node
 * when the nodes lose contact. The daemon passes `WitnessConfiguration` to the client process that talks to the server.
 * The core sees only `WitnessSettings`, which has no credentials.
 */

export interface WitnessConfiguration {
  readonly kind: 'etcd' | 'qnetd';
  /** The URLs of the etcd members, or the one `HOST:PORT` of qnetd. */
  readonly addresses: readonly string[];
  /** The name of this pair at the witness. No other pair may use it. */
  readonly name: string;
  /**
   * The folder of the credentials, each of which is optional for etcd: `ca.pem`, `cert.pem`, `key.pem`, and `user`,
   * which has the line `NAME:PASSWORD`.
   */
  readonly credentialsDirectory: string;
}

export interface WitnessSettings {
  /** Identifies the server and the pair's name there. A vote counts only if both nodes have the same ID. */
  readonly id: string;
  /** The witness remembers which node has the vote (etcd). Otherwise the vote ends with the connection (qnetd). */
  readonly keepsState: boolean;
  /** `stonith-watchdog-timeout`: the shortest time between the peer's last message and a takeover. */
  readonly minimumWaitMs?: number;
}

export function witnessSettings({ kind, addresses, name }: WitnessConfiguration): WitnessSettings {
  return { id: `${kind} ${[...addresses].sort().join(',')} ${name}`, keepsState: kind === 'etcd' };
}

/** The files that the folder of the credentials may contain. */
export const credentialNames = ['ca.pem', 'cert.pem', 'key.pem', 'user'] as const;
export type CredentialName = (typeof credentialNames)[number];

/** Returns the line of pairbeat.conf for this witness, in the form that the two nodes compare. */
export function witnessLine({ kind, addresses, name }: Omit<WitnessConfiguration, 'credentialsDirectory'>): string {
  return `witness ${kind} ${[...addresses].sort().join(',')} name=${name}`;
}
