/** What a new pair has and this one lacks. `pairbeat upgrade` turns it on. */

export const featureNames = {
  guard: 'the unit guard',
  health: 'health failover',
  requests: 'request monitoring',
  rehearsal: 'the automatic rehearsal',
  encryption: 'encrypted heartbeats',
  witness: 'authentication at the witness',
  mail: 'verified TLS for alert mails',
  database: 'TLS for PostgreSQL',
  web: "the sign-in for the web page's status and metrics",
  volumes: 'the encryption of volumes on a shared network',
  mounts: 'the check of Compose mounts',
} as const;

export type Feature = keyof typeof featureNames;

export interface UpgradeStatus {
  /** By node, the build that its daemon runs. A node that is offline or runs release 1.2.0 or earlier is absent. */
  readonly builds: Readonly<Record<string, string>>;
  /** The nodes whose agent host or PostgreSQL agent has outlived an upgrade. */
  readonly outdated: readonly string[];
  /** The features that are off, although no command has turned them off. */
  readonly lacks: readonly Feature[];
  readonly note?: string;
}
