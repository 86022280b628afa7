/** The messages of `pairbeat watchdog-test`, and the reasons why the peer does not rely on a watchdog. */
import { doubtAdvice, doubtClauses } from '../core/config/messages/watchdog-doubts.ts';
import type { MessageTable } from './template.ts';

const noResult = 'The test has no result. That of an earlier test stays in force.';

export const watchdogTestMessages = {
  'watchdog-untested': { what: `The watchdog of {node} ${doubtClauses.untested}.`, advice: doubtAdvice.untested },
  'watchdog-no-magic-close': {
    what: `The watchdog of {node} ${doubtClauses['no-magic-close']}.`,
    advice: doubtAdvice['no-magic-close'],
  },
  'watchdog-ineffective': {
    what: `The watchdog of {node} ${doubtClauses['test-failed']}.`,
    advice: doubtAdvice['test-failed'],
  },
  'watchdog-test-no-device': {
    what: '{node} has no armed watchdog with a known timeout, so there is nothing to test.',
    advice:
      'Add "watchdog /dev/watchdog" to ha.cf and run "heartbeat -R". "pairbeat status" shows the state of the device.',
  },
  'watchdog-test-old-host': {
    what: 'The daemon or the agent host of {node} is from a release that cannot test the watchdog.',
    advice: 'Run "systemctl restart heartbeat" on {node}, and then the test.',
  },
  'watchdog-test-node-busy': {
    what: 'The test would reset {node}, where {group} may be running.',
    advice: 'Move all resources to the peer first, with "pairbeat standby".',
  },
  'watchdog-test-no-peer': {
    what: '{peer} cannot measure the test: it is offline, or runs an earlier release.',
    advice: 'Start or upgrade Pairbeat on {peer}.',
  },
  'watchdog-test-peer-depends': {
    what: 'The test would reset {node}, and {peer} would lose its quorum or its lease.',
    advice: 'Run "pairbeat quorum" on {peer}. It needs the witness, or "two_node on" in a pair without one.',
  },
  'watchdog-test-running': {
    what: 'A test of the watchdog is already running.',
    advice: 'Wait for its end, or interrupt its command.',
  },
  'watchdog-test-not-confirmed': {
    what: 'The test was not confirmed, so nothing was reset.',
    advice: 'Answer the question on a terminal, or add --yes.',
  },
  'watchdog-test-begun': {
    what: 'The watchdog {device} is no longer fed, for a test by {who}.',
    meaning: 'It must reset this machine within {limit} s.',
  },
  'watchdog-test-cancelled': {
    what: 'The test of the watchdog was cancelled, because {cause}.',
    meaning: noResult,
    advice: 'Repeat it when the pair is healthy and this node runs nothing.',
    values: {
      cause: {
        command: 'the command or the daemon has ended',
        peer: 'the peer is lost or could not continue alone',
        host: 'the agent host has a resource to run or was replaced',
      },
    },
  },
  'watchdog-test-passed': {
    what: 'The watchdog has passed its test: it reset this machine after {seconds} s, and {limit} s are allowed.',
  },
  'watchdog-test-failed': {
    what: 'The watchdog did not reset this machine within {limit} s.',
    meaning: 'It is fed again, but the peer does not rely on it until it passes a test.',
    advice: doubtAdvice['test-failed'],
  },
  'watchdog-test-early': {
    what: 'This node fell silent after only {seconds} s of its test, which is too early for the watchdog.',
    meaning: noResult,
    advice: 'Repeat "pairbeat watchdog-test".',
  },
  'watchdog-test-unmeasured': {
    what: 'The peer has no measurement of the watchdog test, probably because its daemon has restarted.',
    meaning: noResult,
    advice: 'Repeat "pairbeat watchdog-test".',
  },
} as const satisfies MessageTable;
