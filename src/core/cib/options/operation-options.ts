/** What can be said of an operation, as attribute of `<op>`, as its meta attribute or in `<op_defaults>`. */
import type { OptionDefinition } from './option.ts';

export const operationOptions: readonly OptionDefinition[] = [
  { name: 'interval', type: 'duration', default: '0', description: 'How often it runs; 0: only when needed.' },
  {
    name: 'timeout',
    type: 'duration',
    default: '20s',
    description: 'How long it may take before it counts as failed.',
  },
  {
    name: 'on-fail',
    type: 'choice',
    values: ['ignore', 'block', 'demote', 'stop', 'restart', 'standby', 'fence', 'restart-container'],
    description:
      'What follows when it fails. Without a word restart; for stop fence, or block when there is no fencing.',
  },
  {
    name: 'role',
    type: 'choice',
    values: ['Stopped', 'Started', 'Unpromoted', 'Promoted'],
    valueAliases: { Slave: 'Unpromoted', Master: 'Promoted' },
    description: 'Runs only where the resource has that role.',
  },
  { name: 'enabled', type: 'boolean', default: 'true', description: 'Whether it runs at all.' },
  {
    name: 'record-pending',
    isIgnored: true,
    type: 'boolean',
    default: 'true',
    status: 'deprecated',
    description: 'Whether the beginning of an operation is recorded, so that status can show what is under way.',
  },
  {
    name: 'start-delay',
    type: 'duration',
    default: '0',
    status: 'deprecated',
    description: 'How long to wait before it runs first.',
  },
  {
    name: 'interval-origin',
    isIgnored: true,
    type: 'text',
    description: 'A date from which intervals count, so that it runs at a certain hour.',
  },
  {
    name: 'requires',
    type: 'choice',
    values: ['nothing', 'quorum', 'fencing', 'unfencing'],
    status: 'gone',
    description: 'Has no effect on an operation any more: it is a meta attribute of the resource.',
  },
  { name: 'description', type: 'text', description: 'A note for people.' },
];
