/**
 * Texts of the warnings that the scheduler (crm mode) gives about a configuration. The scheduler never stops at such a
 * warning; each `meaning` states what it does instead. The table also includes the scheduler's warnings about the
 * status and about actions. Each key is a problem code; `catalogue.ts` fills in the placeholders.
 */
import { schedulerActionMessages } from './scheduler-actions.ts';
import { schedulerStatusMessages } from './scheduler-status.ts';
import type { MessageTable } from './template.ts';

export const schedulerMessages: MessageTable = {
  ...schedulerStatusMessages,
  ...schedulerActionMessages,
  'cluster-option-not-understood': {
    what: 'The value "{value}" of the cluster option {option} is not valid.',
    meaning: 'The default applies instead[: {default}].',
    advice: 'Correct it with "crm configure property {option}=...".',
  },
  'suicide-without-fencing': {
    what: 'no-quorum-policy=suicide is set, but fencing is disabled.',
    meaning: 'A node without quorum stops its resources, as with the policy "stop".',
    advice: 'Configure a fence device and set stonith-enabled=true.',
  },
  'node-type-unknown': {
    what: 'Node {node} has the invalid type "{type}".',
    meaning: 'No resource will run on it.',
    advice: 'Remove the type, or write type="member".',
  },
  'target-role-not-valid': {
    what: 'The target-role "{role}" is not valid for {resource}.',
    meaning: 'The target-role is ignored, so the resource may start.',
    advice: 'Use Started or Stopped; Promoted and Unpromoted are for promotable clones only.',
  },
  'requires-fencing-without-fencing': {
    what: '{resource} requires fencing, but fencing is disabled.',
    meaning: 'It is started even if it may still run on a lost node, which can damage its data.',
    advice: 'Configure a fence device and set stonith-enabled=true.',
  },
  'clone-not-promotable': {
    what: 'The clone {clone} is promotable, but its resource {resource} does not use an OCF agent.',
    meaning: 'Only OCF agents support promote and demote. The clone is ignored, and its running instances are stopped.',
    advice: 'Remove promotable=true from the clone, or use an OCF agent.',
  },
  'clone-max-too-large': {
    what: 'The clone {clone} requests more instances than the limit of {limit}.',
    meaning: 'The number of instances is reduced to the limit.',
    advice: 'Set clone-max to the number of instances that you need. The default is the number of nodes.',
  },
  'clone-cannot-be-unique': {
    what: 'The clone {clone} is globally unique, but its agent cannot distinguish instances.',
    meaning: 'It runs as an anonymous clone, with at most one instance on each node.',
    advice: 'Remove globally-unique=true from the clone, or use an OCF agent.',
  },
  'clone-node-max-ignored': {
    what: 'clone-node-max of {clone} is ignored.',
    meaning: 'An anonymous clone has at most one instance on a node.',
    advice: 'Remove clone-node-max, or set globally-unique=true if the agent can distinguish instances.',
  },
  'bundle-not-run': {
    what: 'The bundle {resource} is not started: Pairbeat does not support bundles.',
    meaning: 'It is kept in the configuration and otherwise ignored.',
    advice: 'Run the container as a primitive (ocf:heartbeat:docker or podman) instead.',
  },
  'template-missing': {
    what: 'The template of {resource} does not exist.',
    meaning: 'The resource is ignored.',
    advice: 'Create the template with "crm configure rsc_template", or correct the name in {resource}.',
  },
  'operation-cannot-recur': {
    what: 'The operation {operation} of {resource} has an interval ({interval}), but this operation cannot recur.',
    meaning: 'The interval is ignored.',
    advice: 'Remove the interval, or set it to 0.',
  },
  'operation-duplicate': {
    what: '{resource} has the operation {operation} with the interval {interval} more than once.',
    meaning: 'None of these operations is run, because their results could not be distinguished.',
    advice: 'Give them different intervals (one second is enough).',
  },
  'on-fail-not-for-operation': {
    what: 'on-fail={value} is not allowed for the operation {operation} of {resource}.',
    meaning: 'The default on-fail applies.',
    advice:
      'stop and standby are not allowed for stop. demote is allowed only for promote and for recurring monitors of the Promoted role.',
  },
  'on-fail-fence-without-fencing': {
    what: 'on-fail={value} is set for the operation {operation} of {resource}, but fencing is disabled.',
    meaning: 'After such a failure, the resource is stopped and stays stopped.',
    advice: 'Configure a fence device and set stonith-enabled=true.',
  },
  'on-fail-not-understood': {
    what: 'on-fail={value} of the operation {operation} of {resource} is not a valid value.',
    meaning: 'The default on-fail applies.',
    advice: 'Use ignore, block, stop, restart, standby, fence or demote.',
  },
  'constraint-resource-unknown': {
    what: 'The constraint {constraint} names {resource}, which is not a resource, template or tag.',
    meaning: 'The constraint is ignored. If it has resource sets, only the part from that name on is ignored.',
    advice: 'Correct the name, or create the missing resource.',
  },
  'location-without-rules': {
    what: 'The location constraint {constraint} has neither a node with a score nor a rule.',
    meaning: 'The constraint is ignored.',
    advice: 'Give it a node and a score, or a rule.',
  },
  'location-rule-for-started': {
    what: 'A rule of the location constraint {constraint} is for the role Started.',
    meaning:
      'The rule has no effect in Pacemaker 2.1, which wrote this configuration: it assigns nodes before any resource has the role Started.',
    advice: 'If the rule should apply, remove its role. Otherwise remove the rule.',
  },
  'location-pattern-malformed': {
    what: 'The resource pattern "{pattern}" of {constraint} is not a valid regular expression.',
    meaning: 'The constraint is ignored.',
    advice: 'Correct the pattern.',
  },
  'colocation-of-two-tags': {
    what: 'The colocation {constraint} has a template or tag on both sides.',
    meaning: 'The constraint is ignored, because it does not define which resources are colocated with which.',
    advice: 'Name a resource on one side, or use resource sets.',
  },
  'ticket-fence-without-fencing': {
    what: 'loss-policy=fence is set in {constraint}, but fencing is disabled.',
    meaning: 'When the ticket is lost, the resources are stopped instead.',
    advice: 'Configure a fence device and set stonith-enabled=true.',
  },
};
