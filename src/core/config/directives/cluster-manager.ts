/**
 * The entries of the directive table (`../directives.ts`) for crm mode in ha.cf. Only `crm` and its alias `pacemaker`
 * have an effect; the others configured daemons of Heartbeat 2.
 *
 * `nodeLocal: false` means that both nodes need the same value, and `once` that a second line is an error.
 */
import type { Directive } from '../directives.ts';

const common = { file: 'ha.cf', chapter: 'crm mode', nodeLocal: false } as const;
/** The values that Heartbeat accepts. The first five selected which of its daemons ran; here they all mean `on`. */
const modes = [
  'manual',
  'minimal',
  'ccm-only',
  'respawn',
  'valgrind',
  'on',
  'off',
  'yes',
  'no',
  'true',
  'false',
  'y',
  'n',
  '1',
  '0',
];
const notNeeded = 'It configured daemons of Heartbeat 2 that Pairbeat has built in or does not need.';

export const clusterManagerDirectives: readonly Directive[] = [
  {
    ...common,
    name: 'crm',
    needsRestart: true,
    shape: { kind: 'choice', choices: modes, ignoreCase: true },
    usage: 'off|on|respawn|manual',
    default: 'off',
    status: 'active',
    once: true,
    summary:
      'Enables crm mode, in which the resources come from a Pacemaker CIB that you edit with the crm shell, and haresources is not read. Every value other than a form of "no" enables it. The apiauth and respawn lines that Heartbeat adds for crm mode are not needed.',
  },
  {
    ...common,
    name: 'pacemaker',
    needsRestart: true,
    shape: { kind: 'choice', choices: modes, ignoreCase: true },
    usage: 'off|on|respawn|manual',
    default: 'off',
    status: 'active',
    once: true,
    summary: 'An alias of crm.',
  },
  {
    ...common,
    name: 'crm_daemon_dir',
    shape: { kind: 'word' },
    usage: 'directory',
    status: 'no-effect',
    summary: 'The directory of the crm daemons.',
    reason: notNeeded,
  },
  {
    ...common,
    name: 'crmd_spawns_pengine',
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'on',
    status: 'no-effect',
    summary: 'Whether crmd starts the scheduler process.',
    reason: notNeeded,
  },
  {
    ...common,
    name: 'record_config_changes',
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'on',
    status: 'no-effect',
    summary: 'Whether configuration changes are logged.',
    reason: notNeeded,
  },
  {
    ...common,
    name: 'record_pengine_inputs',
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'on',
    status: 'no-effect',
    summary: 'Whether the inputs of the scheduler are saved.',
    reason: notNeeded,
  },
  {
    ...common,
    name: 'enable_config_writes',
    shape: { kind: 'boolean' },
    usage: 'on|off',
    default: 'on',
    status: 'no-effect',
    summary: 'Whether the configuration is written to disk.',
    reason: notNeeded,
  },
];
