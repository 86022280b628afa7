/** The dimensions of the recovery matrix, which the simulator runs. */

export const states = [
  'healthy',
  'standby',
  'maintenance',
  'peer-stopped',
  'peer-fenced',
  'confirmed-off',
  'restarted-in-place',
  'mixed-releases',
  'full-disk',
  'witness-away',
  'one-way-link',
  'command-half-done',
] as const;

export const accidents = [
  'power-cut',
  'hang',
  'split',
  'short-isolation',
  'switch-reboot',
  'all-killed',
  'service-restart',
  'upgrade',
  'pair-restart',
  'failed-stop',
  'network-restart',
  'silent-name-server',
] as const;

/** The node that the accident strikes, by its role before the state is entered. */
export const targets = ['active', 'passive'] as const;
export const modes = ['haresources', 'crm'] as const;
export const protections = ['none', 'device', 'etcd', 'qnetd', 'device-and-witness'] as const;

export interface RecoveryCase {
  readonly state: (typeof states)[number];
  readonly accident: (typeof accidents)[number];
  readonly target: (typeof targets)[number];
  readonly mode: (typeof modes)[number];
  readonly protection: (typeof protections)[number];
}
