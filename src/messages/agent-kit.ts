import type { WordTable } from './words.ts';

/** `pairbeat ra`: what is wrong with a resource agent, for whoever writes or chooses one. */
export const agentKitWords: WordTable = {
  'ra-unknown': {
    what: 'There is no resource agent {agent} on this machine[; the nearest name is {nearest}].',
    advice: '"pairbeat ra list" names those that are there. A file of your own is named with its path: ./NAME.',
  },
  'ra-name': {
    what: '"{name}" cannot be the name of a resource agent.',
    advice: 'Letters, digits, - and _, with a letter in front.',
  },
  'ra-file-there': {
    what: '{path} is there already.',
    meaning: 'Nothing was written.',
    advice: 'Take another name, or another directory with --dir.',
  },
  'ra-no-meta-data': {
    what: 'It prints no meta-data (exit code {exitCode})[: {said}].',
    meaning: 'No cluster manager can tell its parameters and actions.',
    advice: 'For the action meta-data print the XML of the OCF API, whatever else is missing, and exit with 0.',
  },
  'ra-action-untold': {
    what: 'Its meta-data do not name the action {action}.',
    advice: 'Every agent has start, stop, monitor and meta-data.',
  },
  'ra-other-name': {
    what: 'Its meta-data call it {name}, its file {file}.',
    advice: 'Give both the same name.',
  },
  'ra-parameter-untold': {
    what: 'Nothing is said about the parameter {parameter}.',
    advice: 'Write a longdesc: it is what people see who configure it.',
  },
  'ra-no-timeout': {
    what: 'It does not say how long its {action} may take.',
    meaning: '20 s are taken, and the action is killed then.',
    advice: 'Write a timeout into the meta-data that a busy machine can keep.',
  },
  'ra-parameter-unknown': {
    what: 'It has no parameter {parameter}[; the nearest name is {nearest}].',
    meaning: 'A cluster manager would pass it on, and nobody would notice.',
    advice: '"pairbeat ra info AGENT" lists them.',
  },
  'ra-refuses-parameters': {
    what: 'It refuses its parameters with {exitCode} ({meaning})[: {said}].',
    advice:
      'Correct them, or install what it needs. They stand behind the name ("pairbeat ra test AGENT ip=10.0.0.1"); "pairbeat ra info AGENT" lists them.',
  },
  'ra-runs-before-start': {
    what: 'Before its start its monitor says {exitCode} ({meaning}), not 7[: {said}].',
    meaning: 'Either it runs already, and then nothing was touched, or monitor cannot tell what does not run.',
    advice: 'Stop it first. If nothing runs, let monitor exit with 7.',
  },
  'ra-stop-of-stopped': {
    what: 'The stop of what does not run ends with {exitCode} ({meaning})[: {said}].',
    meaning: 'A cluster stops things to be sure. When that fails the node counts as broken, and is fenced.',
    advice: 'Exit with 0 when there is nothing to stop.',
  },
  'ra-start-fails': {
    what: 'It does not start: {exitCode} ({meaning})[: {said}].',
  },
  'ra-not-seen-running': {
    what: 'Its start has succeeded, and its monitor says {exitCode} ({meaning})[: {said}].',
    meaning: 'The cluster would restart it again and again.',
    advice: 'Let start wait until monitor answers 0.',
  },
  'ra-start-of-started': {
    what: 'The start of what runs already ends with {exitCode} ({meaning})[: {said}].',
    advice: 'Exit with 0 and leave alone what runs.',
  },
  'ra-second-start-harms': {
    what: 'After a second start its monitor says {exitCode} ({meaning})[: {said}].',
    advice: 'Let start ask monitor first.',
  },
  'ra-promote-fails': {
    what: 'It cannot be promoted: {exitCode} ({meaning})[: {said}].',
  },
  'ra-not-seen-promoted': {
    what: 'Promoted, its monitor says {exitCode} ({meaning}), not 8[: {said}].',
    meaning: 'The cluster cannot know which side may be written to.',
  },
  'ra-promote-of-promoted': {
    what: 'The promotion of what is promoted already ends with {exitCode} ({meaning})[: {said}].',
    advice: 'Exit with 0.',
  },
  'ra-demote-fails': {
    what: 'It cannot be demoted: {exitCode} ({meaning})[: {said}].',
  },
  'ra-not-seen-demoted': {
    what: 'Demoted, its monitor says {exitCode} ({meaning}), not 0[: {said}].',
  },
  'ra-stop-fails': {
    what: 'It does not stop: {exitCode} ({meaning})[: {said}].',
    meaning: 'A cluster must then fence the node before it may start this elsewhere.',
    advice: 'Let stop go on until nothing is left, by force in the end.',
  },
  'ra-seen-running-after-stop': {
    what: 'Its stop has succeeded, and its monitor says {exitCode} ({meaning}), not 7[: {said}].',
    meaning: 'The other node would start it while it runs here.',
    advice: 'Let stop wait until monitor answers 7.',
  },
  'ra-does-not-end': {
    what: 'Its {action} did not end within the time that its meta-data name[: {said}].',
    advice:
      'What it starts must not keep the agent waiting: put it into the background, with its input and output elsewhere.',
  },
  'ra-accepts-anything': {
    what: 'It answers an action that does not exist with {exitCode} ({meaning}), not 3.',
    advice: 'Exit with 3 for every action that it does not know.',
  },
  'ra-slow-monitor': {
    what: 'Its monitor took {ms} ms.',
    meaning: 'It is called every few seconds for as long as it runs.',
  },
};
