/**
 * Message texts about fencing through shared disks: SBD, where the target's `sbd` daemon resets its own machine, and
 * storage fencing, which takes away the target's access to the disks. Each key is a problem code; `catalogue.ts` fills
 * in the placeholders.
 */
import type { MessageTable } from './template.ts';

const startSbd = (node: string): string =>
  `Set SBD_DEVICE in /etc/default/sbd (or /etc/sysconfig/sbd) on ${node}, then run "systemctl enable --now pairbeat-sbd" there.`;
const giveWatchdog = (node: string): string =>
  `Set SBD_WATCHDOG_DEV on ${node} to a watchdog that nothing else uses, then run "systemctl restart pairbeat-sbd" there.`;
const replaceWatchdog = (node: string): string =>
  `Set SBD_WATCHDOG_DEV on ${node} to another watchdog, such as an i6300esb, or test this one (docs/configure/sbd.md).`;
const checkSlot = (node: string): string =>
  `Check on ${node} that "sbd -d DISK list" works and names ${node}. If sbd uses another name, set SBD_OPTS="-n ${node}".`;

export const diskFencingMessages: MessageTable = {
  'sbd-not-running': {
    what: 'The sbd daemon is not running on {node}.',
    meaning: 'Nothing would read a message to reset {node}, so {other} does not use its SBD device.',
    advice: startSbd('{node}'),
  },
  'sbd-no-watchdog': {
    what: 'The sbd daemon on {node} holds no watchdog.',
    meaning: 'Nothing would reset {node} if it hung or lost the disks, so {other} does not use its SBD device.',
    advice: giveWatchdog('{node}'),
  },
  'sbd-weak-watchdog': {
    what: 'The watchdog of the sbd daemon on {node} may not reset it.',
    meaning:
      'It is an untested TCO timer in a virtual machine, has failed its test, or has no magic close. So {other} does not use its SBD device.',
    advice: replaceWatchdog('{node}'),
  },
  'sbd-second-stage': {
    what: '{device} has reported success, but the watchdog of {peer} may need twice its timeout.',
    meaning: 'The resources of {peer} are started after another {msgwait} s.',
  },
  'sbd-no-slot': {
    what: 'The sbd daemon on {node} is not known to read a slot with the name {node}.',
    meaning: 'This is normal for a moment after a start. While it lasts, {other} does not use its SBD device.',
    advice: checkSlot('{node}'),
  },
  'sbd-timeout-short': {
    what: 'The timeout of the fence device {device}, {seconds} s, is not above the msgwait of its disks, {msgwait} s.',
    meaning: 'Every attempt would reset the peer and then time out, so the device is not used.',
    advice:
      'Set fence_timeout (in the CIB: stonith-timeout), and power_timeout if the device has it, to at least 1.2 times msgwait.',
  },
  'sbd-ended-unannounced': {
    what: 'The sbd daemon of this node has ended, and {peer} has not acknowledged that.',
    meaning: 'This node stops all its resources, because {peer} may take them over in the belief that it has reset it.',
    advice: 'Start sbd again, and repair the links. Stop sbd only while the nodes are in contact, or after heartbeat.',
  },
  'protection-fence-sbd-not-running': {
    what: 'The sbd daemon is not running on {other}, so {node} cannot fence it with {device}.',
    advice: startSbd('{other}'),
  },
  'protection-fence-sbd-no-watchdog': {
    what: 'The sbd daemon on {other} holds no watchdog, so {node} cannot fence it with {device}.',
    advice: giveWatchdog('{other}'),
  },
  'protection-fence-sbd-weak-watchdog': {
    what: 'The watchdog of the sbd daemon on {other} may not reset it, so {node} cannot fence it with {device}.',
    advice: replaceWatchdog('{other}'),
  },
  'protection-fence-sbd-no-slot': {
    what: 'The sbd daemon on {other} is not known to read a slot with that name, so {node} cannot fence it with {device}.',
    advice: checkSlot('{other}'),
  },
  'protection-fence-sbd-unknown': {
    what: '{other} has not told {node} that its sbd daemon runs, so {node} cannot fence it with {device}.',
    advice:
      'If {other} runs an older release, upgrade it. If it is off, run "pairbeat confirm-off {other} --yes" on {node}.',
  },
  'protection-fence-sbd-unreadable': {
    what: '{node} has not been able to read the SBD header on every disk of {device}, so it cannot fence {other} with it.',
    advice: 'Run "sbd -d DISK dump" on {node} for each disk of the device.',
  },
  'protection-fence-sbd-other-disks': {
    what: '{device} on {node} does not write to the same disks that the sbd daemon on {other} reads, so it cannot fence {other}.',
    advice: 'Name the same disks in the device and in SBD_DEVICE on both nodes. "sbd -d DISK dump" shows their UUIDs.',
  },
  'protection-fence-sbd-msgwait-short': {
    what: 'The msgwait on the disks of {device} is too short for their watchdog timeout, so it may report success while {other} still runs.',
    advice:
      'Stop both nodes, and initialise the disks with a msgwait of twice the watchdog timeout, and at least 5 s above it.',
  },
  'protection-fence-sbd-timeout-short': {
    what: 'The timeout of {device} on {node} is not above the msgwait of its disks, so no attempt to fence {other} could succeed.',
    advice:
      'Set fence_timeout (in the CIB: stonith-timeout), and power_timeout if the device has it, to at least 1.2 times msgwait.',
  },
  'sbd-result-early': {
    what: '{device} has reported success before the msgwait of its disks had passed.',
    meaning: '{peer} may still be running, so its resources are started only after another {msgwait} s.',
  },
  'crm-watchdog-no-witness': {
    what: '{option}={value} needs a running node with a witness: two nodes cannot self-fence safely on their own.',
    meaning:
      'Nothing was committed. In a split, either both nodes would reset themselves, or each would take over from a peer that still runs.',
    advice:
      'Run "pairbeat add witness" with "--watchdog auto", then commit again. Or leave the option out, and configure a fence device.',
  },
  'crm-watchdog-no-device': {
    what: '{option}={value} relies on a watchdog, but ha.cf has no watchdog line.',
    meaning: 'Nothing was committed. Nothing would reset a node that hangs.',
    advice: 'Add "watchdog /dev/watchdog" to ha.cf and run "heartbeat -R" on both nodes, then commit again.',
  },
  'crm-watchdog-timeout-short': {
    what: '{option}={value} has no effect: a takeover waits {seconds} s, until the watchdog of the lost node has surely fired.',
    advice: 'To take over sooner, lower deadtime in ha.cf.',
  },
  'fencing-by-watchdog': {
    what: '{peer} must be fenced and there is no fence device, so it is asked to reset itself with its watchdog.',
    meaning: 'Its resources start here once it has fallen silent and its lease has ended.',
  },
  'fencing-no-watchdog': {
    what: '{peer} must be fenced, but there is no fence device, and a reset by its watchdog could not be relied on.',
    meaning:
      'Either {peer} has no armed watchdog, or this node would not get the vote of the witness. Its resources stay blocked.',
    advice:
      'Run "pairbeat witness status". Or stop the failed resource on {peer} by hand, and run "crm resource cleanup".',
  },
  'watchdog-reset-requested': {
    what: 'The peer is fencing this node, so the watchdog {device} is no longer fed.',
    meaning: 'The watchdog resets this machine[ within {seconds} s].',
  },
  unfenced: { what: '{device} has given {node} access to the shared storage.' },
  'unfencing-failed': {
    what: '{device} could not give {node} access to the shared storage[: {detail}].',
    meaning: 'Resources that require unfencing do not start on {node}. The attempt is repeated every 5 s.',
    advice: 'Check the parameters of the device, and the paths from {node} to the disks.',
  },
  'protection-fence-not-unfenced': {
    what: '{device} could not give {node} access to the shared storage, so {node} could not take over.',
    advice: 'Run "pairbeat status" on {node} for the reason. The attempt is repeated every 5 s.',
  },
  'fenced-from-storage': {
    what: 'This node has been fenced: it has lost its access to the shared storage.',
    meaning:
      'It stops all its resources, because {peer} may have started them. It unfences itself once they have stopped and it is in contact with {peer}.',
    advice: 'Repair the links. If a resource has failed to stop, reboot this node.',
  },
  'peer-cut-off': {
    what: '{device} has cut {peer} off from the shared storage.',
    meaning: 'Its resources may now be started here. {peer} may still run, and holds its addresses until it notices.',
  },
  'protection-peer-cut-off': {
    what: '{device} has cut {peer} off from the shared storage, so no node could take over from this node. If {peer} hangs, it may still hold its addresses.',
    advice: 'Repair the links, or reboot {peer}. It unfences itself when it rejoins.',
  },
  'protection-storage': {
    what: 'Each node cuts its peer off from the shared storage with {device} before it takes over. The peer keeps running until it notices, but cannot write there.',
    advice: '',
  },
  'protection-storage-not-addresses': {
    what: '{device} protects the shared storage, but cannot take an address from a node. After a split, an address is on both nodes until the fenced node notices, and for good if it hangs.',
    advice: 'Use a device that cuts the power, alone or in one level with {device}, or SBD (docs/configure/sbd.md).',
  },
};
