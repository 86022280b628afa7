/**
 * Message texts of `pairbeat ra`, the command that lists, creates and tests OCF resource agents. Most of them are
 * findings of the conformance test (`pairbeat ra test`) and are addressed to the author of an agent. Each key is a
 * problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const agentTestMessages: MessageTable = {
  'ra-unknown': {
    what: 'The resource agent {agent} is not installed on this machine[; the nearest name is {nearest}].',
    advice: '"pairbeat ra list" lists the installed agents. To use a file of your own, give its path: ./NAME.',
  },
  'ra-name': {
    what: '"{name}" is not a valid name for a resource agent.',
    advice: 'Use letters, digits, - and _, and begin with a letter.',
  },
  'ra-file-there': {
    what: '{path} already exists.',
    meaning: 'Nothing was written.',
    advice: 'Choose another name, or another directory with --dir.',
  },
  'ra-no-meta-data': {
    what: 'The agent prints no meta-data (exit code {exitCode})[: {said}].',
    meaning: 'A cluster manager cannot find out its parameters and actions.',
    advice:
      'For the action meta-data, print the XML that the OCF API defines and exit with 0, even if parameters or programs are missing.',
  },
  'ra-action-untold': {
    what: 'The meta-data of the agent do not list the action {action}.',
    advice: 'Every agent must support start, stop, monitor and meta-data.',
  },
  'ra-other-name': {
    what: 'The meta-data name the agent {name}, but its file is named {file}.',
    advice: 'Use the same name for both.',
  },
  'ra-parameter-untold': {
    what: 'The parameter {parameter} has no description.',
    advice: 'Add a longdesc: administrators read it when they configure the resource.',
  },
  'ra-no-timeout': {
    what: 'The meta-data give no timeout for the action {action}.',
    meaning: 'The default of 20 s applies, and the action is killed after that time.',
    advice: 'Add a timeout to the meta-data that is long enough for a busy machine.',
  },
  'ra-parameter-unknown': {
    what: 'The agent has no parameter {parameter}[; the nearest name is {nearest}].',
    meaning: 'A cluster manager would pass it to the agent, which would silently ignore it.',
    advice: '"pairbeat ra info AGENT" lists the parameters.',
  },
  'ra-refuses-parameters': {
    what: 'The agent rejects its parameters with exit code {exitCode} ({meaning})[: {said}].',
    advice:
      'Correct the parameters, or install the programs that the agent needs. Parameters follow the name ("pairbeat ra test AGENT ip=10.0.0.1"); "pairbeat ra info AGENT" lists them.',
  },
  'ra-runs-before-start': {
    what: 'Before the start, monitor returns {exitCode} ({meaning}) instead of 7[: {said}].',
    meaning:
      'Either the resource is already running, in which case the test did not touch it, or monitor does not recognize a stopped resource.',
    advice: 'Stop the resource first. If it is stopped, make monitor exit with 7.',
  },
  'ra-stop-of-stopped': {
    what: 'Stopping the resource when it is already stopped returns {exitCode} ({meaning})[: {said}].',
    meaning: 'A cluster also stops resources as a precaution. If such a stop fails, the node is fenced.',
    advice: 'Exit with 0 if the resource is already stopped.',
  },
  'ra-start-fails': {
    what: 'The start fails with {exitCode} ({meaning})[: {said}].',
  },
  'ra-not-seen-running': {
    what: 'After a successful start, monitor returns {exitCode} ({meaning})[: {said}].',
    meaning: 'The cluster would restart the resource in a loop.',
    advice: 'Make start wait until monitor returns 0.',
  },
  'ra-start-of-started': {
    what: 'Starting the resource when it is already running returns {exitCode} ({meaning})[: {said}].',
    advice: 'If the resource is already running, change nothing and exit with 0.',
  },
  'ra-second-start-harms': {
    what: 'After a second start, monitor returns {exitCode} ({meaning})[: {said}].',
    advice: 'Make start check first whether the resource is already running.',
  },
  'ra-promote-fails': {
    what: 'The promotion fails with {exitCode} ({meaning})[: {said}].',
  },
  'ra-not-seen-promoted': {
    what: 'After a promotion, monitor returns {exitCode} ({meaning}) instead of 8[: {said}].',
    meaning: 'The cluster cannot find out which instance is promoted.',
  },
  'ra-promote-of-promoted': {
    what: 'Promoting the resource when it is already promoted returns {exitCode} ({meaning})[: {said}].',
    advice: 'Exit with 0 if the resource is already promoted.',
  },
  'ra-demote-fails': {
    what: 'The demotion fails with {exitCode} ({meaning})[: {said}].',
  },
  'ra-not-seen-demoted': {
    what: 'After a demotion, monitor returns {exitCode} ({meaning}) instead of 0[: {said}].',
  },
  'ra-stop-fails': {
    what: 'The stop fails with {exitCode} ({meaning})[: {said}].',
    meaning: 'After a failed stop, a cluster must fence the node before it can start the resource elsewhere.',
    advice: 'Make stop continue until no process is left, and kill the processes as a last resort.',
  },
  'ra-seen-running-after-stop': {
    what: 'After a successful stop, monitor returns {exitCode} ({meaning}) instead of 7[: {said}].',
    meaning: 'The peer would start the resource while it still runs here.',
    advice: 'Make stop wait until monitor returns 7.',
  },
  'ra-does-not-end': {
    what: 'The action {action} did not end within the timeout in the meta-data[: {said}].',
    advice:
      'Start long-running programs in the background and redirect their input and output, so that the agent can exit.',
  },
  'ra-accepts-anything': {
    what: 'For an action that does not exist, the agent returns {exitCode} ({meaning}) instead of 3.',
    advice: 'Exit with 3 for every unsupported action.',
  },
  'ra-slow-monitor': {
    what: 'The monitor took {ms} ms.',
    meaning: 'The cluster calls monitor every few seconds for as long as the resource runs, so it should be fast.',
  },
};
