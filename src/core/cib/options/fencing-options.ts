/**
 * The table of fencing attributes: the parameters of a `stonith` resource that the cluster interprets, instead of
 * passing them to the fence agent.
 *
 * Names and types are those of Pacemaker. The descriptions are shown to users in docs/reference/cluster-options.md.
 * option.ts explains the fields.
 */
import { honoured, type Mark, notNeeded, type OptionDefinition, unsupported } from './option.ts';

const commonTimeout = unsupported('The action has no timeout of its own.');
const retriedFencing = notNeeded('A failed fencing is retried until it succeeds.');
const singleCall = unsupported('A failed call is not repeated at once.');

export const fencingOptions: readonly OptionDefinition[] = [
  {
    name: 'pcmk_host_list',
    mark: honoured,
    type: 'text',
    description: 'The nodes that the device can fence.',
  },
  {
    name: 'pcmk_host_map',
    mark: honoured,
    type: 'text',
    description: "The device's name or outlet for each node, as in node1:1;node2:2.",
  },
  {
    name: 'pcmk_host_check',
    mark: honoured,
    type: 'choice',
    values: ['static-list', 'dynamic-list', 'status', 'none'],
    description: 'How the cluster finds out which nodes the device can fence.',
  },
  {
    name: 'pcmk_host_argument',
    mark: honoured,
    type: 'text',
    description:
      'The parameter in which the agent receives the target. Default: plug or port. With none, it gets none.',
  },
  {
    name: 'pcmk_delay_base',
    mark: honoured,
    type: 'text',
    description:
      'A fixed delay before fencing, which decides a fence race: 5s, or one for each target, as in node1:0;node2:5s.',
  },
  {
    name: 'pcmk_delay_max',
    mark: honoured,
    type: 'duration',
    description:
      'The delay of the node that should lose a fence race. In Pacemaker, it is the limit of a random delay.',
  },
  {
    name: 'pcmk_action_limit',
    mark: notNeeded('A node has only one peer to fence.'),
    type: 'integer',
    description: 'The maximum number of actions that the device performs in parallel.',
  },
  ...optionsOfAction('reboot', honoured, retriedFencing),
  ...optionsOfAction('off', honoured, retriedFencing),
  ...optionsOfAction('on', commonTimeout, singleCall),
  ...optionsOfAction('list', commonTimeout, singleCall),
  ...optionsOfAction('monitor', commonTimeout, singleCall),
  ...optionsOfAction('status', commonTimeout, singleCall),
];

/** Returns the three attributes that each action of a fence agent has. */
function optionsOfAction(action: string, timeout: Mark, retries: Mark): OptionDefinition[] {
  return [
    {
      name: `pcmk_${action}_action`,
      mark: honoured,
      type: 'text',
      default: action,
      description: `The action of the agent that is called in place of ${action}.`,
    },
    {
      name: `pcmk_${action}_timeout`,
      mark: timeout,
      type: 'duration',
      description: `The timeout of the action ${action} on this device.`,
    },
    {
      name: `pcmk_${action}_retries`,
      mark: retries,
      type: 'integer',
      description: `The number of attempts at the action ${action} within its timeout.`,
    },
  ];
}
