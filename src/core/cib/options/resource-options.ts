/**
 * The tables of meta attributes: those of every resource, and the additional ones of groups and of clones.
 *
 * Names, types and defaults are those of Pacemaker 2.1 and 3.0. The descriptions are shown to users in
 * docs/reference/cluster-options.md and in warnings. option.ts explains the fields.
 *
 * `since` is the Pacemaker version that introduced the option. The status `gone` means that Pacemaker has removed it.
 */
import { honoured, notNeeded, type OptionDefinition, unsupported } from './option.ts';

export const resourceOptions: readonly OptionDefinition[] = [
  {
    name: 'priority',
    mark: honoured,
    type: 'score',
    default: '0',
    description: 'If not all resources can run, those with a higher priority are placed first.',
  },
  {
    name: 'critical',
    mark: honoured,
    type: 'boolean',
    default: 'true',
    since: '2.1.0',
    description:
      'Whether the resources that it is colocated or grouped with move to another node so that it can keep running.',
  },
  {
    name: 'target-role',
    mark: honoured,
    type: 'choice',
    default: 'Started',
    values: ['Stopped', 'Started', 'Unpromoted', 'Promoted'],
    valueAliases: { Slave: 'Unpromoted', Master: 'Promoted' },
    description: 'The highest role that the resource may have.',
  },
  {
    name: 'is-managed',
    mark: honoured,
    type: 'boolean',
    default: 'true',
    description: 'Whether the cluster may start and stop the resource. An unmanaged resource is still monitored.',
  },
  {
    name: 'maintenance',
    mark: honoured,
    type: 'boolean',
    default: 'false',
    description: 'Whether the resource is in maintenance mode, in which it is not started, stopped or monitored.',
  },
  {
    name: 'resource-stickiness',
    mark: honoured,
    type: 'score',
    default: '0',
    description:
      'The score that is added to the node where the resource runs. It moves only to a node that scores higher. Default for clone instances: 1.',
  },
  {
    name: 'requires',
    mark: honoured,
    type: 'choice',
    values: ['nothing', 'quorum', 'fencing', 'unfencing'],
    description:
      'The condition for starting the resource. Default: unfencing if a device fences storage, and otherwise fencing; quorum for fence devices, and if fencing is disabled.',
  },
  {
    name: 'migration-threshold',
    mark: honoured,
    type: 'score',
    default: 'INFINITY',
    description: 'The number of failures on a node after which the resource is banned from it. 0 disables this.',
  },
  {
    name: 'failure-timeout',
    mark: honoured,
    type: 'duration',
    default: '0',
    description: 'The time after which failures expire. 0 means never.',
  },
  {
    name: 'multiple-active',
    mark: honoured,
    type: 'choice',
    default: 'stop_start',
    values: ['block', 'stop_only', 'stop_start', 'stop_unexpected'],
    unsupportedValues: {
      values: ['block', 'stop_only'],
      consequence: 'The copy that the cluster started keeps running, and the second copy is stopped.',
    },
    description:
      'The response when the resource is found running on both nodes. Unless stop_start is set explicitly, a running pair keeps the copy that it started and stops the other one. block and stop_only apply only in simulations, and cause a warning.',
  },
  {
    name: 'allow-migrate',
    mark: honoured,
    type: 'boolean',
    description: 'Whether the resource is moved by live migration. Its agent must support that.',
  },
  {
    name: 'allow-unhealthy-nodes',
    mark: honoured,
    type: 'boolean',
    default: 'false',
    since: '2.1.3',
    description: 'Whether the resource may run on a node that its health attributes would exclude.',
  },
  {
    name: 'container-attribute-target',
    mark: notNeeded('It applies only inside bundles, which Pairbeat does not run.'),
    type: 'choice',
    default: '',
    values: ['host', ''],
    description: 'For bundles: whether node attributes are stored for the container or for its host.',
  },
  { name: 'container', mark: honoured, type: 'text', description: 'The resource that this resource runs inside.' },
  {
    name: 'remote-node',
    mark: unsupported(
      'Pairbeat has no guest nodes, so resources that are meant for the guest could start on its host.',
      { isUnsafe: true },
    ),
    type: 'text',
    description: 'The name of the guest node that the resource provides.',
  },
  {
    name: 'remote-addr',
    mark: unsupported('Pairbeat has no guest nodes.'),
    type: 'text',
    description: 'The address of the guest node.',
  },
  {
    name: 'remote-port',
    mark: unsupported('Pairbeat has no guest nodes.'),
    type: 'integer',
    default: '3121',
    description: 'The port of the guest node.',
  },
  {
    name: 'remote-connect-timeout',
    mark: unsupported('Pairbeat has no guest nodes.'),
    type: 'duration',
    default: '60s',
    description: 'The timeout for connecting to the guest node.',
  },
  {
    name: 'remote-allow-migrate',
    mark: unsupported('Pairbeat has no guest nodes.'),
    type: 'boolean',
    default: 'true',
    description: 'Whether the connection to the guest node may be migrated.',
  },
  {
    name: 'provides',
    mark: honoured,
    type: 'text',
    description:
      'With the value unfencing, the fence device cuts off storage, and each node unfences itself with it before it runs resources.',
  },
  {
    name: 'unidentified',
    mark: honoured,
    type: 'boolean',
    default: 'false',
    description:
      'Keeps a fence device from being used. "pairbeat restore" and "pairbeat replace" set it if they cannot identify its machine.',
  },
  {
    name: 'skip-silent-devices',
    mark: honoured,
    type: 'boolean',
    default: 'false',
    description:
      'Whether this fence device is tried first if the devices before it do not answer a status query. Only Pairbeat has this attribute.',
  },
  {
    name: 'description',
    mark: notNeeded('It is a note for people, and is kept in the configuration.'),
    type: 'text',
    description: 'A free-text description.',
  },
  {
    name: 'resource-failure-stickiness',
    mark: unsupported('Set migration-threshold instead.'),
    type: 'score',
    status: 'gone',
    description: 'Obsolete. Use migration-threshold instead.',
  },
];

/** The meta attributes that only groups have. */
export const groupOptions: readonly OptionDefinition[] = [
  {
    name: 'ordered',
    mark: honoured,
    type: 'boolean',
    default: 'true',
    status: 'deprecated',
    description: 'Whether the members start in order. Instead of false, use a resource set in a colocation constraint.',
  },
  {
    name: 'collocated',
    mark: honoured,
    type: 'boolean',
    default: 'true',
    status: 'deprecated',
    description:
      'Whether the members run on the same node. Instead of false, use a resource set in an order constraint.',
  },
];

/** The meta attributes that only clones have. */
export const cloneOptions: readonly OptionDefinition[] = [
  {
    name: 'clone-max',
    mark: honoured,
    type: 'integer',
    description: 'The maximum number of instances. Default: the number of nodes.',
  },
  {
    name: 'clone-min',
    mark: honoured,
    type: 'integer',
    default: '0',
    description: 'The number of instances that must run before resources that are ordered after the clone may start.',
  },
  {
    name: 'clone-node-max',
    mark: honoured,
    type: 'integer',
    default: '1',
    description: 'The maximum number of instances of a globally unique clone on one node.',
  },
  {
    name: 'globally-unique',
    mark: honoured,
    type: 'boolean',
    default: 'false',
    description:
      'Whether the instances are distinct, each with its own number. The default is true if clone-node-max is above 1.',
  },
  {
    name: 'notify',
    mark: honoured,
    type: 'boolean',
    default: 'false',
    description:
      'Whether all instances are notified before and after an instance is started, stopped, promoted or demoted.',
  },
  {
    name: 'ordered',
    mark: honoured,
    type: 'boolean',
    default: 'false',
    description: 'Whether the instances start one after another instead of in parallel.',
  },
  {
    name: 'interleave',
    mark: honoured,
    type: 'boolean',
    default: 'false',
    description:
      "Whether an instance that is ordered after another clone waits only for that clone's instance on the same node.",
  },
  {
    name: 'promotable',
    mark: honoured,
    type: 'boolean',
    default: 'false',
    since: '2.0.0',
    description: 'Whether instances can be promoted.',
  },
  {
    name: 'promoted-max',
    mark: honoured,
    oldName: 'master-max',
    type: 'integer',
    default: '1',
    since: '2.0.0',
    description: 'The maximum number of promoted instances.',
  },
  {
    name: 'promoted-node-max',
    mark: honoured,
    oldName: 'master-node-max',
    type: 'integer',
    default: '1',
    since: '2.0.0',
    description: 'The maximum number of promoted instances on one node.',
  },
];
