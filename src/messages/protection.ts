/**
 * Message texts for the protection state that `pairbeat status` shows: PROTECTED, UNPROTECTED or CANNOT FAIL OVER. Each
 * entry gives one reason for a state, and advice on how to improve it. Each key is a problem code; `catalogue.ts` fills
 * in the placeholders.
 */
import type { MessageTable } from './template.ts';

const checkDeviceAdvice =
  'Check the device\'s address, password and cable, then run "pairbeat fence-status" on {node}. If "pairbeat add fencing" has added the device, repeat that command to change its password.';

const withoutFencing =
  'Each node takes over after the deadtime without fencing, so a network failure can make resources run on both nodes.';
const fencingDisabled =
  'With stonith-enabled=false, {node} uses no fence device and takes over after the deadtime, so a network failure can make resources run on both nodes.';

export const protectionMessages: MessageTable = {
  'protection-fenced': {
    what: 'Each node fences its peer before it takes over, and both nodes have a working fence device.',
    advice: '',
  },
  'protection-none': {
    what: withoutFencing,
    advice:
      'Add a witness (docs/configure/witness.md) or fence devices ("pairbeat add fencing" in crm mode; docs/configure/fencing.md). Without either, use two links that share no cable, switch or device.',
  },
  'protection-fencing-disabled': {
    what: fencingDisabled,
    advice: 'When the fence devices work, run "crm configure property stonith-enabled=true".',
  },
  'protection-fencing-awaited': {
    what: fencingDisabled,
    advice: 'Fencing turns on by itself once each node has a working fence device (docs/configure/fencing.md).',
  },
  'protection-links-only': {
    what: withoutFencing,
    advice:
      'Add a witness (docs/configure/witness.md) or fence devices ("pairbeat add fencing" in crm mode; docs/configure/fencing.md).',
  },
  'protection-units-wait': { what: 'But these are taken over only after "pairbeat confirm-off": {resources}.' },
  'protection-wrong-outlet': {
    what: 'The fence device {device} of {node} reports {other} as off although it runs, so it could confirm a fencing that has not happened.',
    advice: 'Correct the address or the outlet in the parameters of {device}.',
  },
  'protection-peer-untold': {
    what: '{self} can fence {peer}, but {peer} does not report whether it can fence {self} or would take over without fencing.',
    advice:
      'The peer runs an older release. Upgrade it, and check that both nodes have the same stonith lines in ha.cf.',
  },
  'protection-rule-remains': {
    what: '{self} no longer has a fence device in ha.cf, but {peer} had one at the last contact, so {self} does not take over without fencing.',
    advice: 'Make ha.cf the same on both nodes.',
  },
  'protection-fence-unconfigured': {
    what: '{other} has a fence device in its ha.cf and {node} has none, so {node} would not take over if {other} failed.',
    advice: 'Make ha.cf the same on both nodes, then run "pairbeat reload" on {node}.',
  },
  'protection-fence-none': {
    what: '{node} has no fence device that can fence {other}, so it would not take over if {other} failed.',
    advice:
      'Configure a fence device for {other} (in ha.cf: a stonith_host line on both nodes). "pairbeat check" on {node} shows the lines that apply there.',
  },
  'protection-fence-none-in-cib': {
    what: '{node} has no fence device that can fence {other}, so it would not take over if {other} failed.',
    advice:
      'Add a device for {other} with "pairbeat add fencing" (docs/configure/fencing.md), or a witness (docs/configure/witness.md). "crm doctor" checks the existing devices.',
  },
  'protection-fence-unasked': {
    what: '{device}, with which {node} would fence {other}, has not answered yet.',
    advice: 'Wait for the first check, or run "pairbeat fence-status" on {node}.',
  },
  'protection-fence-failing': {
    what: '{device} does not answer {node}, so {node} could not take over if {other} failed now.',
    advice: checkDeviceAdvice,
  },
  'protection-fence-lied': {
    what: '{device} reported to {node} that {other} was off while {other} was in contact, so {node} has disabled the device.',
    advice:
      'Repair the device, check that it controls the right machine or outlet, then run "pairbeat cleanup" on {node}.',
  },
  'protection-fencing': {
    what: '{peer} is lost and is being fenced. Its resources start here after fencing has succeeded.',
    advice: 'Wait. If fencing fails, the alarms below give the reason.',
  },
  'protection-peer-fenced': {
    what: '{peer} is confirmed to be off, so no node could take over from this node.',
    advice: 'Bring {peer} back.',
  },
  'protection-peer-has-power': {
    what: '{peer} was off, and {device} reports that it is on again, but it has not rejoined. No node could take over from this node.',
    advice: 'Check whether heartbeat runs on {peer}, and check the links.',
  },
  'protection-silent-unconfigured': {
    what: '{peer} is silent. {self} has no fence device in ha.cf, but the pair had one at the last contact, so {self} does not take over without fencing.',
    advice: 'If {peer} is off, run "pairbeat confirm-off {peer} --yes". Then make ha.cf the same on both nodes.',
  },
  'protection-peer-was-reset': {
    what: '{device} has confirmed the reset of {peer}, but {peer} has not rejoined. No node could take over from this node.',
    advice:
      'If {peer} does not come back, check that it is switched on and boots, that heartbeat runs there, and that the links work.',
  },
  'protection-waiting-for-peer': {
    what: '{peer} has not been seen since this node started, so no resource is started yet.',
    advice: 'Start heartbeat on {peer}. If it is off and will stay off, run "pairbeat confirm-off {peer} --yes".',
  },
  'protection-took-over-on-silence': {
    what: '{groups} was taken over without fencing when {peer} fell silent, and may still run there.',
    advice: 'Make sure that {peer} is off, or restore the links to it.',
  },
  'protection-peer-never-seen': {
    what: '{peer} has not been seen since this node started.',
    advice: 'Start heartbeat on {peer}, and check that both nodes have the same links, port and keys.',
  },
  'protection-peer-silent': {
    what: '{peer} is dead or unreachable, so no node could take over from this node.',
    advice: 'Bring {peer} back.',
  },
  'protection-peer-left': {
    what: 'heartbeat was stopped on {peer}, so no node could take over from this node.',
    advice: 'Start heartbeat on {peer} ("systemctl start heartbeat").',
  },
  'protection-peer-deaf': {
    what: 'This node receives the keepalives of {peer}, but {peer} does not receive those of this node.',
    advice: 'Check for a firewall or a one-way fault on the links, and for different keys.',
  },
  'protection-joining': { what: '{node} is still joining.', advice: 'Wait a few seconds.' },
  'protection-leaving': {
    what: 'heartbeat is shutting down on {node}.',
    advice:
      'Wait until it has exited. If it does not exit, "pairbeat status" on {node} shows the resource that does not stop, or its log shows a disk that cannot be written.',
  },
  'protection-paused': {
    what: '{node} stalled or was declared dead, so it stops all its resources before it rejoins.',
    advice:
      'Wait a few seconds. If this continues, "pairbeat status" on {node} shows the resource that does not stop, or the disk that fails.',
  },
  'protection-stop-failed': {
    what: '{group} could not be stopped on {node}, so it cannot be moved.',
    advice: 'Stop it there by hand, make sure that it has stopped, then run "pairbeat cleanup {group}" on {node}.',
  },
  'protection-stuck-at-peer': {
    what: '{group} could not be stopped on {peer}, which is now silent. It may still run there, so it is not started here.',
    advice: 'Make sure that it has stopped on {peer}, then run "pairbeat cleanup {group}" on this node.',
  },
  'protection-start-failed': {
    what: '{group} could not be started on {node}.',
    advice: 'Fix the cause there, then run "pairbeat cleanup {group}" on {node}.',
  },
  'survival-refused': {
    what: 'If {lost} fails, {survivor} does not serve {resources}: {reason}.',
    advice: '[{advice}]',
  },
  'survival-unknown': {
    what: 'It is not known whether the loss of a node would be survived[ by {resources}]: the scheduler has not answered.',
    advice: 'If this lasts for more than a few seconds, look for messages about the planner in the log.',
  },
  'survival-unmanaged': {
    what: '{resource} is unmanaged, so it is not monitored, and its failure would not move it to {survivor}.',
    advice: 'When you are done: "pairbeat maintenance off", or "pairbeat manage {resource}".',
  },
  'survival-not-managed': {
    what: '{resource} is unmanaged or in maintenance, so {survivor} does not take it over if {lost} fails.',
    advice: 'When you are done: "{command}".',
  },
  'survival-node-maintenance': {
    what: 'If {lost} fails, {survivor} does not take over {resources}: {node} is in maintenance.',
    advice: 'When you are done: "crm node ready {node}".',
  },
  'survival-standby': {
    what: 'If {lost} fails, {survivor} does not serve {resources}: {survivor} is in standby.',
    advice: 'Run "pairbeat online {survivor}" to use it again.',
  },
  'survival-no-agent-host': { what: '{node} cannot start or stop resources: its agent host is not running.' },
  'survival-no-planner': { what: '{node} cannot plan a takeover: its planner does not answer.' },
  'survival-no-script': { what: '{node} cannot start {group}: the script {script} is missing or cannot be run there.' },
  'survival-node-trouble': { what: '{text}.', advice: 'See "pairbeat status" and the log on {node}.' },
  'survival-no-carrier': {
    what: 'If {lost} fails, clients cannot reach {resources} on {survivor}: its network device there has no carrier or no working network.',
    advice: 'Check the cable of {survivor} and the switch port at its other end.',
  },
  'survival-no-ping-node': {
    what: 'If {lost} fails, clients may not reach {resources} on {survivor}, which reaches no ping node.',
    advice: 'Check the network of {survivor}, and that the ping nodes of ha.cf are up.',
  },
};
