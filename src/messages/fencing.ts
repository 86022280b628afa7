/**
 * Message texts about fencing: powering off or resetting a peer that has stopped responding, so that its resources can
 * be started here. They also cover manual fence requests and `pairbeat confirm-off`, by which an operator confirms that
 * the peer is off. Each key is a problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

const outcomes = { failed: 'reported a failure', unknown: 'returned no clear result', confirmed: 'confirmed' };

export const fencingMessages: MessageTable = {
  'evidence-peerFenced': {
    what: '{device} confirmed that {peer} is off ({action}[, checked: {verified}]).',
    values: { verified: { true: 'its power status is OFF', false: 'the device cannot report a power status' } },
  },
  'fencing-needed': {
    what: '{peer} is lost and must be fenced before its resources are started here.',
    meaning: 'The first attempt begins after at most {delayMs} ms.',
  },
  'fence-delay-skipped': {
    what: 'The fence device reports that {peer} has no power, so the fencing begins without the delay.',
  },
  'fencing-failed-stop': {
    what: '{peer} failed to stop a resource, and the configuration requires fencing after a failed stop.',
    meaning: 'Its resources start here once a device has confirmed that it is off.',
  },
  'fencing-unresponsive': {
    what: 'Packets of {peer} still arrive, but the nodes can no longer exchange reports, and no watchdog enforces the end of its lease.',
    meaning: "This node has the witness's vote, and fences {peer} before it starts the resources.",
    advice: 'Check for a firewall or a one-way fault on the links to {peer}.',
  },
  'fence-ordered': {
    what: '{who} requested that {node} be fenced ({action}).',
    meaning: 'Its resources start here once a device has confirmed that it is off.',
  },
  'fence-order-no-device': {
    what: '{node} was not fenced: this node has no trusted fence device for it.',
    meaning: 'Nothing was changed.',
    advice: 'Test the devices with "pairbeat fence-status".',
  },
  'fence-order-peer-cannot': {
    what: '{node} was not fenced: a node cannot fence itself, and {peer} is offline or has no working fence device.',
    meaning: 'Nothing was changed.',
    advice: 'To restart this machine, use "reboot": the cluster moves its resources first.',
  },
  'fence-order-under-way': { what: 'Another request to fence {node} is already in progress.' },
  'fence-order-failed': {
    what: '{node} could not be fenced: {detail}.',
    meaning: 'Each device was tried once. If {node} is alive, it keeps running its resources.',
    advice: 'Test the devices with "pairbeat fence-status".',
  },
  'fence-on-failed': {
    what: '{node} could not be powered on[: {detail}].',
    advice: 'Power it on by hand. Test the devices with "pairbeat fence-status".',
  },
  'fence-order-came-back': {
    what: '{node} restarted and rejoined before a device confirmed that it was off.',
    meaning: 'The fence request is cancelled, because it applied to the previous incarnation of {node}.',
  },
  'fence-order-crossed': {
    what: '{node} was not fenced, because it is still trying to fence this node.',
    meaning: 'Both nodes could have been powered off.',
    advice: '"pairbeat status" on {node} shows why it fences. Repeat the command when that has ended.',
  },
  'fencing-waits-for-peer': {
    what: 'The fencing of {peer} waits, because {peer} is fencing this node or has just tried to.',
    meaning: 'Both nodes could otherwise be powered off. If this node keeps running, the fencing continues by itself.',
  },
  'fencing-unacknowledged': {
    what: '{peer} has not acknowledged that this node is about to fence it.',
    meaning: '{peer} hangs or receives no packets, so it is fenced without its answer.',
  },
  'fence-wait-over': {
    what: 'No fence device has confirmed within {seconds} s that {peer} is off, so the end of its lease permits the takeover.',
    meaning: 'If {peer} is a paused virtual machine, it still has its resources when it resumes.',
    advice:
      'Test the devices with "pairbeat fence-status". If they work but need longer, raise fence_wait in pairbeat.conf.',
  },
  'fencing-attempt': { what: 'Fencing {peer} with {device}: {action}, attempt {attempt}.' },
  'fencing-failed': {
    what: '{peer} could not be fenced: {device} {outcome}[ ({detail})].',
    meaning:
      'The resources of {peer} are not started here. The next attempt begins after {nextMs} ms, and attempts continue until one succeeds.',
    advice:
      'Repair the device. Or power {peer} off by hand, then run "pairbeat confirm-off {peer} --yes" on this node.',
    values: { outcome: outcomes },
  },
  'fencing-no-device': {
    what: '{peer} is lost, and this node has no usable fence device for it.',
    meaning: 'The resources of {peer} are not started here.',
    advice:
      'Power {peer} off by hand, then run "pairbeat confirm-off {peer} --yes" on this node. "pairbeat check" shows the configured devices.',
  },
  'fencing-not-configured': {
    what: 'There is no fence device in ha.cf.',
    meaning: 'Unless it has a witness, the pair is UNPROTECTED: a node takes over after the deadtime, without fencing.',
    advice:
      'docs/configure/fencing.md describes how to configure a device, and docs/configure/witness.md how to add a witness.',
  },
  'fence-status-configuration-invalid': {
    what: 'The configuration in {directory} has {errors} error(s), so the list of fence devices is not reliable.',
    meaning: 'No device was tested.',
    advice: 'Run "pairbeat check {directory}": it shows each error with its line.',
  },
  'fence-power-on-done': { what: '{device} has powered {node} on again.' },
  'fence-power-on-failed': {
    what: '{node} was fenced with {device}, but could not be powered on again: {detail}.',
    meaning: 'The takeover is not affected. {node} stays off.',
    advice: 'Power {node} on by hand.',
  },
  'fence-secret-in-arguments': {
    what: '{agent} passes its secrets in process arguments, which every local user can read, because {reason}.',
    advice: 'Put a script into an executable file, reinstall Pairbeat or free space in /run. Then change the secrets.',
  },
  'fence-late-result': {
    what: 'An abandoned attempt to fence {peer} has ended: the device {outcome}[ ({detail})].',
    meaning: 'The result is ignored.',
    values: { outcome: outcomes },
  },
  'peer-fenced': {
    what: '{device} confirmed that {peer} is off ({action}; {verified}).',
    meaning: 'Its resources may now be started here.',
    values: { verified: { true: 'its power status is OFF', false: 'the device cannot report a power status' } },
  },
  'fenced-peer-silent': {
    what: '{peer} has been silent since it was powered off.',
    meaning: 'This node takes over without waiting for the deadtime.',
  },
  'operator-confirmed-off': {
    what: '{who} has confirmed that {peer} is off[; {device} also reports OFF][, overriding the fence device: {reason}].',
    meaning: 'Its resources may now be started here. If it is not off, they run on both nodes.',
  },
  'fenced-peer-heard': {
    what: 'A packet from {peer} arrived after {device} had confirmed that {peer} is off.',
    meaning:
      'A single packet may have been delayed in the network. If {peer} keeps sending, the device reported a wrong result.',
    advice: 'Check {peer}. If it is running, power it off, and repair the device before it is needed again.',
  },
  'fenced-but-alive': {
    what: '{peer} fenced this node and its device reported success, but this node is still running.',
    meaning:
      'This node stops all its resources, because {peer} may have started them. They may have run on both nodes for some time.',
    advice:
      'Check any data that both nodes can write to. Repair the fence device: it reported a success that did not happen.',
  },
  'waiting-for-peer': {
    what: '{peer} has not been seen since this node started, so no resource is started yet.',
    meaning:
      'The peer may be running all resources. This node waits because fencing or a witness is configured and wait_for_all is on.',
    advice:
      'Start heartbeat on {peer}. If it is off and will stay off, run "pairbeat confirm-off {peer} --yes" on this node.',
  },
  'fence-device-failing': {
    what: 'The fence device {device} does not work[: {detail}].',
    meaning: 'If {peer} failed now, its resources could not be started here.',
    advice:
      'Check its address, password and cable, then run "pairbeat fence-status". If "pairbeat add fencing" has added the device, repeat that command to change its password.',
  },
  'fence-device-works': { what: 'The fence device {device} works again.' },
  'start-refused-peer-not-fenced': {
    what: 'Not started: the peer is lost, and it has not been fenced or confirmed to be off.',
    advice: '"pairbeat status" shows the results of the fence devices.',
  },
  'confirm-off-not-the-peer': {
    what: '{node} is not the peer of this node; the peer is {peer}.',
    meaning: 'Nothing was changed.',
    advice: 'If you have powered off {peer}, run "pairbeat confirm-off {peer} --yes".',
  },
  'confirm-off-peer-is-there': {
    what: '{peer} is not off: it is in contact with this node.',
    meaning: 'Nothing was changed.',
    advice: 'To move its resources, run "pairbeat move".',
  },
  'confirm-off-needs-yes': {
    what: 'Nothing was changed: first make sure that {node} is really off.',
    meaning:
      'If it is still running, its resources will run on both nodes, and data that both write to will be damaged.',
    advice: 'Check the machine or cut its power. Then run "pairbeat confirm-off {node} --yes".',
  },
  'fencing-now-waiting': {
    what: '{peer} must be fenced: waiting for the next attempt[; last attempt: {lastFailure}].',
  },
  'fencing-now-attempting': { what: '{peer} is being fenced, attempt {attempts}[; last attempt: {lastFailure}].' },
  'fencing-now-recording': { what: '{peer} was fenced; the result is being written to disk.' },
  'fencing-now-off': {
    what: '{peer} is off: {device} has confirmed it ({verified}).',
    values: { verified: { true: 'its power status is OFF', false: 'the device cannot report a power status' } },
  },
  'fencing-now-power': { what: '{peer} was off, and {device} reports that it is on again; it has not rejoined yet.' },
  'fencing-now-reset': {
    what: '{device} has confirmed the reset of {peer}; it has not rejoined yet.',
  },
  'fencing-now-operator': { what: '{peer} is off: {who} has confirmed it.' },
  'confirm-off-peer-has-power': {
    what: '{device} reports that {node} is ON, although {node} has been fenced or its lease has ended.',
    meaning: 'Nothing was changed, because {node} could still get the vote of the witness.',
    advice:
      'Power {node} off, and repeat the command. If {device} is wrong, run "pairbeat confirm-off {node} --yes --force REASON".',
  },
  'confirm-off-device-says-on': {
    what: '{device} reports that {node} is ON.',
    meaning: 'Nothing was changed, because the resources of {node} would run on both nodes.',
    advice:
      'Check {node}. If it works, do nothing. To fence it, repeat the command within five minutes: {device} then powers {node} off first. If {device} is wrong, run "pairbeat confirm-off {node} --yes --force REASON".',
  },
  'confirm-off-insisted': {
    what: '{who} has confirmed twice that {node} is off, but {device} reports ON, so {device} powers it off now.',
    meaning: 'The resources of {node} are started here once the device has confirmed that.',
  },
  'confirm-off-not-switched-off': {
    what: '{node} is ON and could not be powered off[: {detail}].',
    meaning: 'Its resources are not started here.',
    advice: 'Cut its power by hand, then repeat the command.',
  },
  'confirm-off-being-checked': {
    what: 'Another request is already checking the power status of {node}.',
    meaning: 'Nothing was changed by this request.',
    advice: 'Wait for the result of that request.',
  },
  'fencing-disabled': {
    what: 'The fencing of {peer} has ended without a result, because stonith-enabled is false.',
    meaning: '{peer} may still run its resources. A device that has already accepted a request may still carry it out.',
    advice: 'Make sure that {peer} is off, or restore the links to it.',
  },
  'fencing-called-back': {
    what: '{peer} is sending keepalives again, so the request to {device} to power it off was cancelled.',
    meaning:
      'If {device} had already accepted the request, {peer} may still lose power. Its resources are then started here.',
  },
  'fencing-struck-late': {
    what: '{peer} stopped sending keepalives soon after a request to {device} to power it off was cancelled.',
    meaning:
      'The device probably carried out the request late. {peer} is fenced again before its resources are started.',
  },
  'fence-left-on': {
    what: 'A request to power {node} off was cancelled, and {device} was instructed to keep it powered on.',
  },
  'fence-device-lied': {
    what: '{device} reported that {peer} was off, but {peer} was still running.',
    meaning: 'The device is disabled. Without another device, this node cannot take over if {peer} fails.',
    advice:
      'Check that the device controls the right machine or outlet, repair it, then run "pairbeat cleanup" on this node.',
  },
  'confirm-off-not-needed': {
    what: '{peer} needs no confirmation: it has shut down cleanly or is already known to be off.',
    meaning: 'Nothing was changed.',
  },
};
