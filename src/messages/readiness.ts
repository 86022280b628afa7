/** The messages about whether a node could serve, and those of `pairbeat readiness`. */
import type { MessageTable } from './template.ts';

/** `toCorrect` is empty if the finding has its own remedy. */
const findingAdvice = '[Correct that on {toCorrect}. ]Then run "pairbeat readiness" to check it.';

export const readinessMessages = {
  'survival-not-ready': {
    what: 'If {lost} fails, {survivor} cannot serve {resources}[, nor could {alsoOn} after a restart]: {text}.',
    advice: findingAdvice,
  },
  'readiness-finding': {
    what: '[{resource} on ][{nodes}: ]{text}.',
    advice: findingAdvice,
  },
  'readiness-data': {
    what: '[{resource} on ]{nodes}: {text}.',
    advice: 'Choose once, on the host that runs the service.',
  },
  'readiness-difference': {
    what: 'The hosts differ for {resource}: {text}.',
    meaning: 'After a failover, clients may get another result.',
    advice:
      'Make both hosts equal, and reload the service. In crm mode, "pairbeat add files PATH" keeps files equal. If the difference is intended, run "pairbeat readiness accept".',
  },
  'readiness-finding-ended': { what: 'This finding[ about {resource}] has ended: {text}.' },
  'move-target-not-ready': {
    what: '{node} is not ready for {resource}: {text}.',
    advice: 'Repeat the command when {node} is ready, or now with --force.',
  },
  'readiness-unfinished': {
    what: 'The readiness checks have not finished on both nodes.',
    meaning: 'A node is starting or overloaded, or its disk or systemd does not answer.',
    advice: 'Run "pairbeat status" to see the cause, and then repeat the command.',
  },
  'rehearsal-interrupted': {
    what: 'The rehearsal has no result, because a resource is starting or stopping, or a node has left.',
    meaning: 'A rehearsal gives way to every real change. It has changed nothing on either host.',
    advice: 'Repeat the command when "pairbeat status" shows both nodes online and no change under way.',
  },
  'rehearsal-not-planned': {
    what: '--no-rehearsal skips no rehearsal, because this pair does not rehearse by itself.',
  },
  'rehearsal-needs-systemd': {
    what: '{node} does not run systemd, and a rehearsal starts only systemd units.',
    advice: 'Test a real takeover with "pairbeat drill".',
  },
  'readiness-needs-peer': {
    what: '{node} is offline or runs an earlier release, so the hosts cannot be compared.',
    advice: 'Repeat the command when {node} is online with this release.',
  },
  'readiness-no-such-difference': {
    what: 'No difference between the hosts has the name {name}.',
    meaning: 'Nothing was accepted.',
    advice: 'Run "pairbeat readiness" to list the differences. Give the full path of a file, or the name of a setting.',
  },
} satisfies MessageTable;
