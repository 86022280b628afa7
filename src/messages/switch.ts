/** Message texts of the switch between Pacemaker and Pairbeat. Each key is a problem code. */
import type { MessageTable } from './template.ts';

const accept = 'Correct the cause, or add --accept-actions to let it happen.';

export const switchMessages: MessageTable = {
  'switch-needs-root': { what: 'Only root can switch the cluster manager.', advice: 'Run the command as root.' },
  'switch-haresources': {
    what: 'A pair in haresources mode cannot leave its resources running for Pacemaker.',
    advice:
      'Move to crm mode first, with "pairbeat import haresources". The export without --switch works in both modes.',
  },
  'switch-running': { what: 'Another switch is running on this node.', advice: 'Wait until it has ended.' },
  'switch-unfinished': { what: 'An earlier switch is unfinished.', advice: 'Continue it with "{command}".' },
  'switch-on-peer': { what: 'A switch that began on {node} is unfinished.', advice: 'Continue it there, or go back.' },
  'switch-instead-of-start': {
    what: 'A switch of the cluster manager that began on {node} is unfinished.',
    advice:
      'Do not start heartbeat by hand. On {node}, run the same command again, or with --back instead of --switch.',
  },
  'switch-done': { what: 'This node already runs {manager}.', meaning: 'There is nothing to switch.' },
  'switch-none': {
    what: 'This node has no unfinished switch.',
    advice: 'Run --back on the node on which the switch began. To undo a finished one, run "{command} --switch".',
  },
  'switch-record-unreadable': {
    what: 'The record of the switch, {path}, cannot be read.',
    advice:
      'Find out which manager runs, and finish the switch by hand. Then remove the file, and switch-begun-on beside it on both nodes.',
  },
  'switch-interrupted': { what: 'The switch was interrupted.' },
  'switch-wrong-node': {
    what: 'The node that answers is {found}, but it should be {expected}.',
    advice: 'Run the command on one of the nodes, and name the other with --peer.',
  },
  'switch-not-installed': {
    what: '{manager} is not installed on {node}.',
    advice: 'Install it on both nodes, without starting it.',
  },
  'switch-manager-stopped': {
    what: '{manager} does not run on {node}.',
    advice: 'A switch needs a running pair. For a stopped one, leave out --switch and install the files by hand.',
  },
  'switch-manager-runs': {
    what: '{manager} runs on {node}, but only one cluster manager may run.',
    advice: 'Make sure that it manages no resource, and stop it.',
  },
  'switch-command-failed': {
    what: '"{command}" failed on {node}: {reason}.',
    advice: 'Correct the cause, and run the command again.',
  },
  'switch-not-at-rest': {
    what: '{manager} is not at rest: {reasons}.',
    advice: 'Bring both nodes online, clean up failed resources, and run the command again.',
  },
  'switch-unconfirmed': {
    what: 'A commit is not confirmed, and its rollback would change the configuration during the switch.',
    advice: 'Run "{crm} confirm", or wait for the rollback. Then run the command again.',
  },
  'switch-watchdog-stays': {
    what: 'The watchdog {device} of {node} cannot be disarmed (nowayout), so stopping {manager} would reset the node.',
    advice: 'Load its driver with nowayout=0, and reboot one node after the other. Then run the command again.',
  },
  'switch-qdevice-missing': {
    what: '{node} is not connected to the quorum device.',
    meaning: 'If its peer fails, it has no quorum, and nothing fails over.',
    advice:
      'Install corosync-qdevice, create its certificates with corosync-qdevice-net-certutil, and run "systemctl enable --now corosync-qdevice". Check it with "corosync-qdevice-tool -s".',
  },
  'switch-found-elsewhere': {
    what: '{manager} does not find the resources as they were[; missing: {lost}][; new: {added}].',
    advice: accept,
  },
  'switch-would-act': { what: '{manager} would not leave the resources as they are: {actions}.', advice: accept },
};
