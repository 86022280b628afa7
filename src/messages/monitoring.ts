/**
 * Message texts about monitoring in haresources mode: failed resources, restarts on the same node, and groups that an
 * operator has unmanaged with `pairbeat unmanage`. Each key is a problem code; `catalogue.ts` fills in the
 * placeholders.
 */
import type { MessageTable } from './template.ts';

const statusResults = { 'not-running': 'reports that it is not running', failed: 'reports that it has failed' };

export const monitoringMessages = {
  'resource-failed': {
    what: '{resource} in {group} {said}[: {reason}] (failure {failures} of {failuresMax}).',
    values: {
      said: {
        'not-running': 'is no longer running',
        failed: 'has failed',
        timeout: 'counts as failed, because its status keeps timing out',
        unknown: 'counts as failed, because its status stays unclear',
      },
    },
    meaning:
      'Unless the failure limit is reached, it is restarted on this node, together with the resources after it in the group.',
  },
  'resource-degraded': {
    what: '{resource} in {group} runs, but its agent reports it as degraded[: {reason}].',
    meaning: 'The cluster takes no action, but the resource may fail soon.',
    advice: 'Check the resource before it fails.',
  },
  'resource-well-again': { what: 'The agent of {resource} in {group} no longer reports it as degraded.' },
  'group-restarting': { what: 'Restarting {group} on this node, beginning with {resource}.' },
  'group-restarted': { what: '{group} runs again, {tookMs} ms after its restart began.' },
  'status-unreliable': {
    what: 'The status of {resource} in {group} {said} right after a successful start[: {reason}].',
    values: { said: statusResults },
    meaning: 'Its status is unreliable, so {resource} is not monitored.',
    advice:
      'For "status", the script must print "running" while the service runs, and exit with 3 (LSB) or print "stopped" when it does not. Test the script by hand.',
  },
  'status-reliable': {
    what: 'The status of {resource} in {group} now reports "running", so it is monitored from now on.',
  },
  'status-unknown': {
    what: 'The status of {resource} in {group} returned no clear result ({said})[: {reason}].',
    meaning: 'This does not count as a failure. The status is checked again at the next interval.',
    advice:
      'Test the agent by hand. If it is slow, raise status_timeout in pairbeat.conf, or in crm mode the timeout of its monitor.',
  },
  'status-known-again': { what: 'The status of {resource} in {group} works again and reports that it is running.' },
  'monitor-gave-up': {
    what: '{group} has failed {failures} times within {windowMs} ms on this node; last failure: {reason}.',
    meaning: 'It is stopped on this node, and {peer} may run it.',
    advice:
      'Find the cause of the failures, then run "pairbeat cleanup {group}" here. Until then it runs here only if {peer} cannot run it.',
  },
  'monitor-nobody-else': {
    what: '{group} has failed {failures} times within {windowMs} ms on this node, and {peer} cannot run it; last failure: {reason}.',
    meaning: 'This node keeps restarting it, with pauses of up to 30 s, until {peer} can take it over.',
    advice: 'Find the cause of the failures, and bring {peer} back.',
  },
  'group-runs-nowhere': {
    what: '{group} is not running on any node: it has failed here[ ({reason})] and on {peer}.',
    advice: 'Fix the cause. To retry it at once, run "pairbeat cleanup {group}".',
  },
  'earlier-start-failed': {
    what: 'The last {kind} of {resource} on {node} failed, so a takeover by {node} might fail too.',
    advice: 'Fix the cause, then test it with "pairbeat drill". "pairbeat cleanup" clears the record without a test.',
  },
  'earlier-drill-failed': {
    what: 'In a drill or after a patch, {resource} did not serve on {node}, so a takeover by {node} might fail too.',
    advice: 'Fix the cause, then repeat that command. "pairbeat cleanup" clears the record without a test.',
  },
  'group-runs-in-part': {
    what: '{resource} does not start on {node}, so only the resources before it in {group} are running.',
    meaning: 'The peer cannot run the group either. The start is retried in place, with pauses of up to 30 s.',
    advice: 'Fix the cause on {node}. If you have repaired only the other node, run "pairbeat cleanup".',
  },
  'failure-waived': {
    what: '{group} has failed on this node before, but may start here again because the peer is sick.',
  },
  'group-retried': { what: '{group} is not running on any node, so this node tries it again.' },
  'network-resource-lost': {
    what: '{resources} of {group} has vanished from the network configuration of this node.',
    meaning: 'It is restored as soon as its device is usable. This does not count as a failure.',
  },
  'network-resource-restored': { what: '{resource} of {group} has been restored.' },
  'network-resource-waits': {
    what: '{resources} of {group} cannot be restored: its device is missing or down, or lacks the necessary network.',
    meaning: 'It is restored as soon as that is possible.',
    advice: 'Check the device with "ip address show", and the log of the network manager.',
  },
  'device-returned': {
    what: 'The device of {group} is usable again, so its failed start on this node no longer counts.',
  },
  'group-unmanaged': {
    what: '{who} has made {group} unmanaged. The cluster does not monitor or move it until "pairbeat manage {group}".',
  },
  'group-managed': { what: '{who} has made {group} managed again. Its current state is being probed.' },
  'unmanage-over': {
    what: '{group} no longer runs here, so it is no longer unmanaged (as {who} had requested).',
    meaning: 'This node had to stop it. It is started again, here or on the peer, by the usual rules.',
  },
  'unmanage-at-peer': {
    what: '{group} runs on {peer}, not here.',
    meaning: 'Nothing was changed. Only the node that runs a group can unmanage it.',
    advice: 'Run "pairbeat unmanage {group}" on {peer}.',
  },
  'unmanage-not-running': {
    what: '{group} does not run here.',
    meaning: 'Nothing was changed: only a running group can be unmanaged.',
    advice: 'Check "pairbeat status".',
  },
  'manage-at-peer': {
    what: '{group} is unmanaged on {peer}, not here.',
    advice: 'Run "pairbeat manage {group}" on {peer}.',
  },
  'not-unmanaged': { what: '{group} is already managed.', meaning: 'Nothing was changed.' },
  'only-unmanaged': {
    what: 'Every group that this node could hand over to {peer} is unmanaged.',
    meaning: 'Nothing was changed: an unmanaged group is not moved.',
    advice: 'Run "pairbeat manage GROUP" first.',
  },
  'class-unmanaged': {
    what: '{group} is unmanaged here, and {peer} runs Heartbeat 3, which can take over only a whole class of groups ({scope}).',
    meaning: 'Nothing was changed.',
    advice: 'Run "pairbeat manage {group}" first.',
  },
  'unmanaged-at-peer': {
    what: 'Every group that could be taken over from {peer} is unmanaged there.',
    meaning: 'Nothing was changed, because an operator may be working on them.',
    advice: 'When that work is done, run "pairbeat manage GROUP" on {peer}.',
  },
} as const satisfies MessageTable;
