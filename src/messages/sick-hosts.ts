/** The messages about sick hosts, and those of `pairbeat health-failover`. */
import type { MessageTable } from './template.ts';

const inMaintenance = 'takes over nothing that is unmanaged or in maintenance';

/** The obstacles to a failover that also prevent a move, by their codes. */
export const moveObstacles = {
  'survival-standby': 'is in standby',
  'survival-refused': 'may not run it',
  'survival-unmanaged': inMaintenance,
  'survival-not-managed': inMaintenance,
  'survival-node-maintenance': inMaintenance,
  'survival-no-carrier': 'has no carrier for it',
  'protection-start-failed': 'has failed to run it',
  'move-lacks-data': 'lacks its data',
  'move-lacks-witness': 'would get no vote from the witness',
} as const;

export const sickHostMessages = {
  'host-sick': {
    what: 'On {nodes}, {cause}[. That affects {affected}].',
    meaning: 'The host still sends keepalives, but cannot be relied on to run, start or stop a service.',
    advice: 'See the kernel log there, and repair or reboot the host. {setting}.',
    values: {
      setting: {
        on: 'A service that is affected moves if a healthy peer can run it',
        off: 'Nothing moves for this reason until you run "pairbeat health-failover"',
      },
    },
  },
  'survival-sick-host': { what: 'If {lost} fails, only the sick host {survivor} is left for {resources}.' },
  'host-recovered': { what: '{node} passes the probes of its disks, systemd and memory again.' },
  'recovery-decided': {
    what: 'The cluster {action}[ "{group}"], because[ faults have already moved it {count} times. It stays although] {cause}.',
    meaning: '{reason}',
    values: {
      action: {
        restart: 'restarts',
        move: 'tries to move',
        fence: 'fences the host of',
        fencePeer: 'fences the peer',
        wait: 'cannot yet move',
      },
      reason: {
        'may-help': 'If that does not help, the service moves.',
        'better-host': 'It stays if the other node cannot run it.',
        'cannot-stop': 'No stop would work on that host.',
        'stop-overdue': 'The stops on that host have taken too long.',
        'moved-too-often': '"pairbeat status" shows when the wait ends.',
      },
    },
  },
  'recovery-waits': { what: 'The recovery of "{group}" waits, although {cause}.' },
  'wait-stall': {
    what: '"{group}" stays on {node} for at least {seconds} s, because {stalled} has had a symptom that may explain this.',
    advice: 'The wait ends by itself. If it lasts, see the kernel log of {stalled}.',
  },
  'wait-restarting': {
    what: '"{group}" has been restarted on {node}, and has {seconds} s more to recover before it moves.',
    advice: 'The wait ends by itself.',
  },
  'wait-no-better-host': {
    what: '"{group}" stays on {node}, because {other} {obstacle}[: {reason}][. It is restarted in {restartMinutes} min].',
    advice: 'Repair it on {node}. It moves by itself once {other} can serve it, which "pairbeat readiness" tests.',
    values: { obstacle: { absent: 'is not online', unfit: 'could not serve it any better', ...moveObstacles } },
  },
  'move-lacks-data': {
    what: 'Only {node} has the current data in {reason}.',
    advice:
      'Repair it on {node}. To let it move, replicate that folder with "pairbeat add volume", or copy it with "pairbeat add files".',
  },
  'move-lacks-witness': {
    what: '{other} could not take over from the sick host {node}, because it would get no vote from the witness.',
    advice: 'Repair the witness. Or power {node} off, then run "pairbeat confirm-off {node} --yes" on {other}.',
  },
  'wait-cannot-stop': {
    what: '"{group}" stays on {node}, because no stop would work there, and {other} cannot fence that host.',
    advice: 'Reboot {node}, so that {other} takes over. "pairbeat fence-status" shows why nothing can fence it.',
  },
  'wait-moved-too-often': {
    what: '"{group}" moves in {minutes} min at the earliest, because faults have moved it {count} times.',
    advice:
      'Find the cause on both hosts. To move it now, run "pairbeat cleanup {group}"[. That {fencing} fence {node}, which resets it or switches it off].',
  },
  'recovery-left': {
    what: '"{group}" was moved away from {node}, because {cause}.',
    meaning: 'It does not fail back before a cleanup, or a restart of the daemon there.',
    advice: 'Repair it on {node}, and run "pairbeat cleanup {group}".',
  },
  'recovery-paused': {
    what: 'Faults have moved {group} {count} times. For {minutes} min, it moves only after a lost node or a command, or with another service from a sick host[. It does not fail back for {failbackMinutes} min].',
    advice: 'If the cause is repaired, "pairbeat cleanup {group}" ends that wait.',
  },
  'recovery-stays': {
    what: 'Faults have moved {group} {count} times, so it does not fail back for {failbackMinutes} min.',
    advice: 'If the cause is repaired, "pairbeat cleanup {group}" ends that wait.',
  },
  'recovery-held': {
    what: 'No service returns to {node} until that host has been well for 45 s.',
    advice: '"pairbeat move {node}" does not wait.',
  },
  'fencing-sick-peer': {
    what: '{peer} is too sick to stop its resources, and this node can run them.',
    meaning: 'They start here once a device has confirmed that it is off.',
  },
  'monitor-unclear': {
    what: 'The monitor of {group} on {node} keeps returning no clear result.',
    meaning: 'The service may have failed unnoticed.',
    advice:
      'See the log on {node}, and test the agent by hand. With "pairbeat health-failover", two minutes of this count as one failure.',
  },
  'health-failover-unconfirmed': {
    what: '{node} has not confirmed that it has stored the new setting of the health failover.',
    meaning:
      'If you ran the command on {node}, nothing has changed. Otherwise its peer has stored the setting, and {node} keeps trying.',
    advice:
      'Check the disk of {node}. If it has failed, the setting applies to both nodes once you have run the command on the peer.',
  },
} satisfies MessageTable;
