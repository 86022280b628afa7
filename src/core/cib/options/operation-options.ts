/**
 * The table of the options of an operation, such as a monitor. They can be attributes of `<op>`, its meta attributes,
 * or defaults in `<op_defaults>`.
 *
 * Names, types and defaults are those of Pacemaker. The descriptions are shown to users in
 * docs/reference/cluster-options.md and in warnings. option.ts explains the fields.
 *
 * `isIgnored` marks an option that Pairbeat accepts without effect, and the status `gone` one that Pacemaker has
 * removed.
 */
import type { OptionDefinition } from './option.ts';

export const operationOptions: readonly OptionDefinition[] = [
  {
    name: 'interval',
    type: 'duration',
    default: '0',
    description: 'The interval at which the operation repeats. 0 means that it is not recurring.',
  },
  {
    name: 'timeout',
    type: 'duration',
    default: '20s',
    description: 'The time after which the operation counts as failed.',
  },
  {
    name: 'on-fail',
    type: 'choice',
    values: ['ignore', 'block', 'demote', 'stop', 'restart', 'standby', 'fence', 'restart-container'],
    description: 'The response to a failure. Default: restart; for stop, fence, or block if fencing is disabled.',
  },
  {
    name: 'role',
    type: 'choice',
    values: ['Stopped', 'Started', 'Unpromoted', 'Promoted'],
    valueAliases: { Slave: 'Unpromoted', Master: 'Promoted' },
    description: 'Restricts the operation to instances in this role.',
  },
  { name: 'enabled', type: 'boolean', default: 'true', description: 'Whether the operation is enabled.' },
  {
    name: 'record-pending',
    isIgnored: true,
    type: 'boolean',
    default: 'true',
    status: 'deprecated',
    description: 'Whether the start of an operation is recorded, so that the status shows pending operations.',
  },
  {
    name: 'start-delay',
    type: 'duration',
    default: '0',
    status: 'deprecated',
    description: 'The delay before the operation first runs.',
  },
  {
    name: 'interval-origin',
    isIgnored: true,
    type: 'text',
    description: 'The date from which intervals are counted, so that the operation runs at a fixed time of day.',
  },
  {
    name: 'requires',
    type: 'choice',
    values: ['nothing', 'quorum', 'fencing', 'unfencing'],
    status: 'gone',
    description: 'Obsolete on an operation. Set it as a meta attribute of the resource instead.',
  },
  { name: 'description', type: 'text', description: 'A free-text description.' },
];
