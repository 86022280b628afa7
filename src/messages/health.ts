/**
 * Message texts for the health summary in the first lines of `pairbeat status`. Each text is one reason why the pair is
 * DOWN or DEGRADED. In crm mode the field `{group}` holds the ID of a resource. `catalogue.ts` fills in the
 * placeholders.
 */
import type { MessageTable } from './template.ts';

export const healthMessages = {
  'condition-nowhere': {
    what: '{group} is not running on any node, as far as this node knows[: {reason}].',
    // The caller sets the fields of exactly one alternative. The scheduler's `advice` goes with `toExplain`.
    advice:
      '[{remedy}][{advice} ]["crm explain {toExplain}" shows the reason][The log of {node} or {other} has the reason][Fix the cause, then run "pairbeat cleanup {toCleanUp}"][. This node runs other resources and keeps the witness\'s vote, so {outvoted} cannot start it until the nodes have contact again].',
  },
  'condition-other-name': {
    what: '{group} is running under the name {former}, because the first resource of its haresources line differs between the nodes.',
    advice: 'Make haresources the same on both nodes, then run "heartbeat -r" on both.',
  },
  'condition-starting': { what: '{group} is not available yet: it is starting on {node}.' },
  'condition-stopping': { what: '{group} is not available: it is stopping on {node}.' },
  'condition-checking': { what: '{group} is not known to be available: {node} is checking whether it runs there.' },
  'condition-stop-fails': {
    what: '{group} is down: it does not stop on {node} (attempt {attempts} of {attemptsMax} failed: {reason}).',
    meaning: 'The peer does not start it until the stop has succeeded.',
    advice: 'Find and end the process that blocks the stop. For a mount, use "fuser -vm DIRECTORY".',
  },
  'condition-stop-failed': {
    what: '{group} is down: its stop failed on {node}[: {reason}].',
    meaning: 'It may still be partly running there, so neither node starts it.',
    advice: 'Stop it by hand on {node}, then run "pairbeat cleanup {group}" there.',
  },
  'condition-removed-stop-failed': {
    what: '{group} is no longer configured, but its stop failed on {node}[, which keeps these resources there: {pinned}].',
    meaning: 'It may still be partly running there.',
    advice: 'Stop it by hand on {node}, then run "pairbeat cleanup {group}".',
  },
  'condition-removed-stopping': {
    what: '{group} is no longer configured, and is being stopped on {node}.',
    meaning: 'The resources that it depends on stay there until it has stopped.',
    advice: 'Wait until the stop has finished.',
  },
  'condition-removed-running': {
    what: '{group} is no longer configured, but still runs on {node}[, which keeps these resources there: {pinned}].',
    meaning: 'It is unmanaged, stop-orphan-resources is false, or a resource that depends on it has not stopped yet.',
    advice: 'To stop it, end any maintenance and set stop-orphan-resources=true. To keep it, configure it again.',
  },
  'condition-resource-dead': {
    what: '{resource} of {group} should run on {node}, but it is not running.',
    whatOfRole: '{group} should be promoted on {node}, but it is not.',
  },
  'condition-monitor-failed': {
    what: '{group} has failed on {node} and has not recovered.',
    advice: '"crm explain {group}" shows what the cluster does about it.',
  },
  'condition-more': {
    what: 'Further reasons of the same kinds are not listed ({count}).',
    advice: '"pairbeat status" shows the state of each resource.',
  },
  'condition-unchecked': {
    what: 'The state of {resources} is not checked: no monitor runs, so "running" is only the last known state.',
    advice: 'Check the service by hand before you end the maintenance or manage it again.',
  },
  'condition-unmanaged': {
    what: '{resources} would not be restarted after a failure: unmanaged or in maintenance.',
    advice: '"crm status" shows which setting applies.',
  },
  'condition-no-ping-node': {
    what: '{node} reaches no ping node, so clients may not reach it either.',
    advice: 'Check the network of {node}, and that the ping nodes of ha.cf are up.',
  },
  'condition-peer-trouble': { what: '{node} reports: {text}.', advice: 'Run "pairbeat status" on {node}.' },
  'condition-no-resources': {
    what: 'No resource is configured, so the pair serves nothing.',
    advice:
      'If "pairbeat remove --all" is dissolving the pair, let it finish. Otherwise add resources to haresources or, in crm mode, with "crm configure".',
  },
  'condition-resource-degraded': {
    what: '{resource} of {group} runs on {node}, but its agent reports it as degraded[: {reason}].',
    advice: 'Check the resource before it fails.',
  },
  'condition-unreachable': {
    what: 'Clients cannot reach {group}: it runs on {node}, whose network device has no carrier or no working network.',
  },
  'condition-incomplete': {
    what: '{group} runs on {node} without {missing}.',
    advice: 'The reason is shown below. To try again, run "heartbeat -r" or "pairbeat cleanup {group}".',
  },
  'condition-changing': { what: 'A part of {group} is restarting on {node}.' },
  'condition-peer-dead': {
    what: '{peer} is dead or unreachable: if {node} fails too, no node takes over.',
    advice: 'Bring {peer} back. If it is lost for good, install a new host and run "pairbeat replace {peer}".',
  },
  'condition-peer-late': {
    what: '{peer} is silent, and may have failed. It has asked for a longer deadtime, as for a restart of its daemon, and nothing is taken over before that ends.',
    advice: 'Check whether {peer} is running.',
  },
  'condition-peer-left': {
    what: 'heartbeat was stopped on {peer}: if {node} fails, no node takes over.',
    advice: 'Start it there: "systemctl start heartbeat".',
  },
  'condition-peer-never': {
    what: '{peer} has not been heard since this node started or rejoined: if {node} fails, no node takes over.',
    advice:
      'Check that heartbeat runs there, and that the links and authkeys are the same on both nodes. If it is lost for good, see "pairbeat replace".',
  },
  'condition-peer-deaf': {
    what: '{peer} does not receive the keepalives of {node}, so resources cannot move between them.',
    advice: 'Check cables and firewalls in the direction from {node} to {peer}, and compare authkeys.',
  },
  'condition-peer-paused': {
    what: '{peer} has not rejoined {node} yet, so resources cannot move between them.',
    advice: 'If this lasts, "pairbeat status" on {peer} shows the resource that does not stop, or the disk that fails.',
  },
  'condition-joining': { what: '{node} and {peer} are still forming the cluster.' },
  'condition-link-dead': {
    what: 'No keepalives from {peer} arrive on {links}.',
    meaning: 'The nodes communicate over the remaining paths.',
    advice: 'Check that cable. "pairbeat link-test" tests each link.',
  },
} as const satisfies MessageTable;
