/** The messages about systemd units that start outside the cluster, and those of `pairbeat guard-units`. */
import type { MessageTable } from './template.ts';

const secondCopy = {
  what: '{unit} runs on {node} although the cluster has not started it there, so it may be running on both nodes.',
  meaning:
    'Two copies can damage shared or replicated data. The cluster stops this copy only if the unit guard is on and the peer runs the unit.',
};

export const unitGuardMessages = {
  'timer-run-not-stored': {
    what: 'The time of the last run of {unit} could not be stored: {reason}.',
    meaning: 'When this node starts the timer, it may repeat a finished run or omit a missed one.',
    advice: 'Make /var/lib/systemd/timers writable, or free some space on its file system.',
  },
  'unit-runs-unguarded': {
    ...secondCopy,
    advice:
      'Run "systemctl stop {unit}" on {node}. Then run "pairbeat guard-units", so that systemd refuses such starts.',
  },
  'unit-runs-outside-cluster': { ...secondCopy, advice: 'Run "systemctl stop {unit}" on {node}.' },
  'unit-unordered': {
    what: '{unit} requires {required}, but the cluster does not start {required} first.',
    meaning: 'Only the cluster may start {required}, so {unit} may start without it.',
    advice: 'Put both units into one group or haresources line, with {required} before {unit}.',
  },
  'unit-guard-failed': {
    what: 'The drop-ins of the managed systemd units could not be updated: {reason}.',
    meaning: 'systemd may start a managed unit outside the cluster, or refuse a unit that is no longer managed.',
    advice:
      'Check that /etc and /var/lib are writable, and that systemctl answers. The daemon tries again by itself, but a failed command must be repeated.',
  },
  'unit-guard-unconfirmed': {
    what: '{node} has not confirmed the new setting of the unit guard.',
    meaning:
      'If you ran the command on {node}, nothing has changed. Otherwise its peer has stored the setting, and {node} keeps trying.',
    advice: 'Run "pairbeat status" on {node} to see the cause, and then repeat the command.',
  },
  'unit-guard-no-systemd': {
    what: 'The daemon has found no systemd, so it cannot guard any unit.',
    advice: 'The unit guard needs a host that was booted with systemd, and a run directory directly below /run.',
  },
} satisfies MessageTable;
