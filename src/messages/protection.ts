/** Words: PROTECTED, UNPROTECTED, CANNOT FAIL OVER, each with its reason and what improves it. */
import type { WordTable } from './words.ts';

const askThere = 'Look at its address, its password and its cable, then "pairbeat fence-status" on {node}.';

export const protectionWords: WordTable = {
  'protection-fenced': {
    what: 'Each node is fenced before the other takes over, and both have a device that answers.',
    advice: '',
  },
  'protection-none': {
    what: 'Each node takes over when the other falls silent; nothing proves that the other one has stopped.',
    advice:
      'A fence device would prove it: a stonith_host line in ha.cf, docs/configure/fencing.md. Without one keep two links that share no cable, switch or device.',
  },
  'protection-peer-untold': {
    what: '{self} can fence {peer}; {peer} does not tell whether it can fence {self}, or takes over on silence alone.',
    advice: 'Its version is older: install the same one as here, and see that both have the same fence lines in ha.cf.',
  },
  'protection-rule-remains': {
    what: '{self} has no fence device in ha.cf any more, and {peer} had one when both were last in contact: nothing is started on silence.',
    advice: 'Make ha.cf the same on both nodes.',
  },
  'protection-fence-unconfigured': {
    what: '{node} has no fence device in its ha.cf, and {other} has: nothing of a silent {other} would be started on {node}.',
    advice: 'Make ha.cf the same on both nodes, then "pairbeat reload" on {node}.',
  },
  'protection-fence-none': {
    what: 'ha.cf on {node} names no device with which {node} can switch {other} off: nothing of a silent {other} would be started.',
    advice: 'Give it a stonith_host line, on both nodes; "pairbeat check" on {node} says which lines count there.',
  },
  'protection-fence-unasked': {
    what: '{device}, with which {node} would fence {other}, has not answered yet.',
    advice: 'Wait for it, or ask it: "pairbeat fence-status" on {node}.',
  },
  'protection-fence-failing': {
    what: '{device} does not answer {node}: if {other} died now, nothing of it would be started.',
    advice: askThere,
  },
  'protection-fence-lied': {
    what: '{device} has told {node} that {other} was off, and {other} was alive: {node} does not believe it any more.',
    advice: 'Mend the device, see that it is the right outlet, then "pairbeat cleanup" on {node}.',
  },
  'protection-fencing': {
    what: '{peer} is gone and is being fenced; nothing of it is started before that is confirmed.',
    advice: 'Wait, or see the alarms below for what is missing.',
  },
  'protection-peer-fenced': {
    what: '{peer} is known to be off: nobody would take over from this node.',
    advice: 'Bring {peer} back.',
  },
  'protection-peer-has-power': {
    what: '{peer} was off and has power again, says {device}; it has not been heard since. Nobody would take over from this node.',
    advice: 'See whether heartbeat runs on {peer}, and look at the links.',
  },
  'protection-silent-unconfigured': {
    what: '{peer} is silent. {self} has no fence device in ha.cf, and the pair had one when both were last in contact: nothing of {peer} is started on silence.',
    advice: 'If {peer} is off: "pairbeat confirm-off {peer} --yes". Then make ha.cf the same on both nodes.',
  },
  'protection-peer-was-reset': {
    what: '{device} has switched {peer} off and gives it power again; {peer} has not been heard since. Nobody would take over from this node.',
    advice: 'If {peer} does not come back, look whether it boots, whether heartbeat runs there, and at the links.',
  },
  'protection-waiting-for-peer': {
    what: '{peer} has not been heard since this node started; nothing is started before it is.',
    advice: 'Start heartbeat on {peer}. If it is off, and stays off: "pairbeat confirm-off {peer} --yes".',
  },
  'protection-took-over-on-silence': {
    what: '{groups} was taken over because {peer} fell silent; nothing proved that it had stopped.',
    advice: 'Make sure that {peer} is off or in contact again.',
  },
  'protection-peer-never-seen': {
    what: '{peer} has not been heard since this node started.',
    advice: 'Start heartbeat on {peer}, and see that both nodes have the same links, port and keys.',
  },
  'protection-peer-silent': {
    what: '{peer} is dead: nobody would take over from this node.',
    advice: 'Bring {peer} back.',
  },
  'protection-peer-left': {
    what: 'heartbeat was stopped on {peer}: nobody would take over from this node.',
    advice: 'Start heartbeat on {peer} ("systemctl start heartbeat").',
  },
  'protection-peer-deaf': {
    what: '{peer} is heard here but does not hear this node.',
    advice: 'Look for a firewall or a one-way fault on the links, and for different keys.',
  },
  'protection-joining': { what: '{node} is still joining.', advice: 'Wait some seconds.' },
  'protection-leaving': {
    what: 'heartbeat is being stopped on {node}.',
    advice: 'Wait until it has ended. If it does not, "pairbeat status" on {node} says what cannot be stopped.',
  },
  'protection-paused': {
    what: '{node} stood still or was taken for dead: it stops everything there before it joins again.',
    advice: 'Wait some seconds. If it lasts, "pairbeat status" on {node} says what cannot be stopped.',
  },
  'protection-stop-failed': {
    what: '{group} could not be stopped on {node}, so it cannot be moved.',
    advice: 'Stop it there by hand, make sure that it is off, then "pairbeat cleanup {group}" on {node}.',
  },
  'protection-stuck-at-peer': {
    what: '{group} could not be stopped on {peer}, which has fallen silent: it is not started here, since it may run there.',
    advice: 'Make sure that it is off on {peer}, then "pairbeat cleanup {group}" here.',
  },
  'protection-start-failed': {
    what: '{group} could not be started on {node}.',
    advice: 'Remove the cause there, then "pairbeat cleanup {group}" on {node}.',
  },
};
