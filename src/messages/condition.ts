/** Words: how the pair is, for the first lines of `pairbeat status`. */
import type { WordTable } from './words.ts';

export const conditionWords = {
  'condition-nowhere': {
    what: '{group} runs nowhere, as far as this node knows[: {reason}].',
    // One of the three.
    advice:
      '["crm explain {toExplain}" says more][The log of {node} or {other} has the reason][Mend that, then "pairbeat cleanup {toCleanUp}"].',
  },
  'condition-other-name': {
    what: '{group} serves under the name {former}: the first word of its line differs between the nodes.',
    advice: 'Make haresources the same on both, then "heartbeat -r" on both.',
  },
  'condition-starting': { what: '{group} serves nobody yet: it is being started on {node}.' },
  'condition-stopping': { what: '{group} serves nobody now: it is being stopped on {node}.' },
  'condition-stop-fails': {
    what: '{group} is down: it does not stop on {node} (attempt {attempts} of {attemptsMax} failed: {reason}).',
    meaning: 'The other node does not start it before this one has stopped it.',
    advice: 'Find out what holds it, a mount for example with "fuser -vm DIRECTORY", and end that.',
  },
  'condition-stop-failed': {
    what: '{group} is down: its stop failed on {node}[: {reason}].',
    meaning: 'A part of it may still run there, so nobody starts it.',
    advice: 'Stop it by hand on {node}, then "pairbeat cleanup {group}" there.',
  },
  'condition-resource-dead': { what: '{resource} of {group} does not run on {node}, where it should.' },
  'condition-resource-degraded': {
    what: '{resource} of {group} runs on {node}, but its agent calls it degraded[: {reason}].',
    advice: 'Look after it while it still serves.',
  },
  'condition-unreachable': {
    what: 'Nobody can reach {group}: it runs on {node}, and the cable or the switch there is dead.',
  },
  'condition-incomplete': {
    what: '{group} runs on {node} without {missing}.',
    advice: 'Why is said below. "heartbeat -r" or "pairbeat cleanup {group}" tries again.',
  },
  'condition-changing': { what: 'A part of {group} is being started again on {node}.' },
  'condition-peer-dead': {
    what: '{peer} is dead or cut off: if {node} fails too, nothing takes over.',
    advice: 'Bring {peer} back.',
  },
  'condition-peer-left': {
    what: 'heartbeat was stopped on {peer}: if {node} fails, nothing takes over.',
    advice: 'Start it there: "systemctl start heartbeat".',
  },
  'condition-peer-never': {
    what: '{peer} was not heard yet: if {node} fails, nothing takes over.',
    advice: 'See that heartbeat runs there, and that the links and authkeys are the same on both.',
  },
  'condition-peer-deaf': {
    what: '{peer} does not hear {node}: nothing moves between them.',
    advice: 'Look at cables and firewalls in the direction from {node} to {peer}, and compare authkeys.',
  },
  'condition-joining': { what: '{node} and {peer} are still meeting.' },
  'condition-link-dead': {
    what: 'Nothing of {peer} arrives over {links}.',
    meaning: 'The nodes meet over what is left.',
    advice: 'Look at that cable: "pairbeat link-test" tries each link.',
  },
} as const satisfies WordTable;
