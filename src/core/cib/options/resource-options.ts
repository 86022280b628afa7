/** Meta attributes of resources, and what a clone knows besides. Facts of Pacemaker 2.1 and 3.0; the words are ours. */
import type { OptionDefinition } from './option.ts';

export const resourceOptions: readonly OptionDefinition[] = [
  {
    name: 'priority',
    type: 'score',
    default: '0',
    description: 'When not everything can run, what has the higher priority runs.',
  },
  {
    name: 'critical',
    type: 'boolean',
    default: 'true',
    since: '2.1.0',
    description: 'Whether the others of its colocations and its group move rather than let it stop.',
  },
  {
    name: 'target-role',
    type: 'choice',
    default: 'Started',
    values: ['Stopped', 'Started', 'Unpromoted', 'Promoted'],
    valueAliases: { Slave: 'Unpromoted', Master: 'Promoted' },
    description: 'The state it is to be in, at the most.',
  },
  {
    name: 'is-managed',
    type: 'boolean',
    default: 'true',
    description: 'Whether it may be started and stopped; it is still monitored when not.',
  },
  {
    name: 'maintenance',
    type: 'boolean',
    default: 'false',
    description: 'Hands off: neither started nor stopped nor monitored.',
  },
  {
    name: 'resource-stickiness',
    type: 'score',
    default: '0',
    description:
      'Points for the node it runs on: only a place that is better by more is worth an interruption. Instances of clones have 1 unless told otherwise.',
  },
  {
    name: 'requires',
    type: 'choice',
    values: ['nothing', 'quorum', 'fencing', 'unfencing'],
    description:
      'What must be so before it starts. Without a word: fencing with fencing enabled, quorum for fence devices and without.',
  },
  {
    name: 'migration-threshold',
    type: 'score',
    default: 'INFINITY',
    description: 'After how many failures on a node it must leave that node; 0: never.',
  },
  {
    name: 'failure-timeout',
    type: 'duration',
    default: '0',
    description: 'After how long failures are forgotten; 0: never.',
  },
  {
    name: 'multiple-active',
    type: 'choice',
    default: 'stop_start',
    values: ['block', 'stop_only', 'stop_start', 'stop_unexpected'],
    description: 'What is done when it is found running on both nodes.',
  },
  {
    name: 'allow-migrate',
    type: 'boolean',
    description: 'Whether it can move while it runs. Its agent must know how.',
  },
  {
    name: 'allow-unhealthy-nodes',
    type: 'boolean',
    default: 'false',
    since: '2.1.3',
    description: 'Whether it may run on a node whose health forbids it.',
  },
  {
    name: 'container-attribute-target',
    type: 'choice',
    default: '',
    values: ['host', ''],
    description: 'For bundles: where attributes of a container belong.',
  },
  { name: 'container', type: 'text', description: 'The resource that this one runs inside of.' },
  { name: 'remote-node', type: 'text', description: 'Makes it a remote node of that name. There are none here.' },
  { name: 'remote-addr', type: 'text', description: 'The address of that remote node.' },
  { name: 'remote-port', type: 'integer', default: '3121', description: 'The port of that remote node.' },
  {
    name: 'remote-connect-timeout',
    type: 'duration',
    default: '60s',
    description: 'How long connecting to it may take.',
  },
  {
    name: 'remote-allow-migrate',
    type: 'boolean',
    default: 'true',
    description: 'Whether the connection to it may move.',
  },
  {
    name: 'provides',
    type: 'text',
    status: 'gone',
    description: 'Said that a fence device unfences; its agent says so itself now.',
  },
  { name: 'description', type: 'text', description: 'A note for people.' },
  {
    name: 'resource-failure-stickiness',
    type: 'score',
    status: 'gone',
    description: 'Has no effect any more: see migration-threshold.',
  },
];

/** For groups only. */
export const groupOptions: readonly OptionDefinition[] = [
  {
    name: 'ordered',
    type: 'boolean',
    default: 'true',
    status: 'deprecated',
    description: 'Whether members start one after the other. For something else use a set in an order constraint.',
  },
  {
    name: 'collocated',
    type: 'boolean',
    default: 'true',
    status: 'deprecated',
    description: 'Whether members run on the same node. For something else use a set in a colocation constraint.',
  },
];

/** For clones only. */
export const cloneOptions: readonly OptionDefinition[] = [
  {
    name: 'clone-max',
    type: 'integer',
    description: 'How many instances run at the most; without a word one for each node.',
  },
  {
    name: 'clone-min',
    type: 'integer',
    default: '0',
    description: 'How many instances must run before what is ordered after the clone may start.',
  },
  {
    name: 'clone-node-max',
    type: 'integer',
    default: '1',
    description: 'How many instances of a unique clone may run on one node.',
  },
  {
    name: 'globally-unique',
    type: 'boolean',
    default: 'false',
    description:
      'Whether each instance is something of its own, with a number. Without a word so where clone-node-max is above 1.',
  },
  {
    name: 'notify',
    type: 'boolean',
    default: 'false',
    description: 'Whether every instance is told before and after something happens to another.',
  },
  {
    name: 'ordered',
    type: 'boolean',
    default: 'false',
    description: 'Whether instances start one after the other.',
  },
  {
    name: 'interleave',
    type: 'boolean',
    default: 'false',
    description: 'Whether an instance waits only for the instance beside it of the clone it depends on.',
  },
  {
    name: 'promotable',
    type: 'boolean',
    default: 'false',
    since: '2.0.0',
    description: 'Whether instances can be promoted.',
  },
  {
    name: 'promoted-max',
    oldName: 'master-max',
    type: 'integer',
    default: '1',
    since: '2.0.0',
    description: 'How many instances are promoted at the most.',
  },
  {
    name: 'promoted-node-max',
    oldName: 'master-node-max',
    type: 'integer',
    default: '1',
    since: '2.0.0',
    description: 'How many instances are promoted on one node at the most.',
  },
];
