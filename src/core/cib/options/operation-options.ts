/**
 * The table of the options of an operation, such as a monitor. They can be attributes of `<op>`, its meta attributes,
 * or defaults in `<op_defaults>`.
 *
 * Names, types and defaults are those of Pacemaker. The descriptions are shown to users in
 * docs/reference/cluster-options.md and in warnings. option.ts explains the fields.
 *
 * The `mark` says what Pairbeat does with an option. The status `gone` means that Pacemaker has removed it.
 */
import { honoured, notNeeded, type OptionDefinition, unsupported } from './option.ts';

export const operationOptions: readonly OptionDefinition[] = [
  {
    name: 'interval',
    mark: honoured,
    type: 'duration',
    default: '0',
    description:
      'The interval at which the operation repeats. 0 means that it is not recurring. Repeating another action than monitor is unsupported.',
  },
  {
    name: 'timeout',
    mark: honoured,
    type: 'duration',
    default: '20s',
    description: 'The time after which the operation counts as failed.',
  },
  {
    name: 'on-fail',
    mark: honoured,
    type: 'choice',
    values: ['ignore', 'block', 'demote', 'stop', 'restart', 'standby', 'fence', 'restart-container'],
    description: 'The response to a failure. Default: restart; for stop, fence, or block if fencing is disabled.',
  },
  {
    name: 'role',
    mark: honoured,
    type: 'choice',
    values: ['Stopped', 'Started', 'Unpromoted', 'Promoted'],
    valueAliases: { Slave: 'Unpromoted', Master: 'Promoted' },
    description: 'Restricts the operation to instances in this role.',
  },
  {
    name: 'enabled',
    mark: honoured,
    type: 'boolean',
    default: 'true',
    description: 'Whether the operation is enabled.',
  },
  {
    name: 'record-pending',
    mark: notNeeded('The status always shows the starts and stops in progress.'),
    type: 'boolean',
    default: 'true',
    status: 'deprecated',
    description: 'Whether the start of an operation is recorded, so that the status shows pending operations.',
  },
  {
    name: 'start-delay',
    mark: honoured,
    type: 'duration',
    default: '0',
    status: 'deprecated',
    description:
      'The delay before a start, a promotion or the first run of a recurring monitor. It is unsupported for other actions.',
  },
  {
    name: 'interval-origin',
    mark: unsupported('Intervals are counted from the start of the resource.'),
    type: 'text',
    description: 'The date from which intervals are counted, so that the operation runs at a fixed time of day.',
  },
  {
    name: 'requires',
    mark: unsupported('Set it as a meta attribute of the resource instead.'),
    type: 'choice',
    values: ['nothing', 'quorum', 'fencing', 'unfencing'],
    status: 'gone',
    description: 'Obsolete on an operation. Set it as a meta attribute of the resource instead.',
  },
  {
    name: 'description',
    mark: notNeeded('It is a note for people, and is kept in the configuration.'),
    type: 'text',
    description: 'A free-text description.',
  },
];
