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
  'unit-stays-with-data': {
    what: 'From now on, {unit} runs only on {node}, because its data in {folder} counts as the current copy.',
  },
  'unit-fails-over-again': { what: '{unit} is no longer tied to the data on one host, so it can fail over.' },
  'unit-data-lost': {
    what: '{resource} is stopped, because the host with its current data[, {holder},] is not there. That data includes {folder}.',
    meaning: 'It starts by itself when that host returns.',
    advice:
      'If that host is lost, run "pairbeat allow old-data {resource}" on {self}. It then starts on the copy of {self}, and clients lose all that it has stored on the other host.',
  },
  'unit-data-parted': {
    what: '{resource} is stopped, because its group runs on {other}, and its current data is in {folder} on {holder}.',
    advice: 'The group returns by itself, unless it was moved by force. In that case, run "pairbeat move {holder}".',
  },
  'unit-awaits-protection': {
    what: '{resource} is stopped, because {peer} may still run it, and the pair has no fence device or witness.',
    advice: 'Make sure that {peer} is off, and then run "pairbeat confirm-off {peer}".',
  },
  'allow-unknown-unit': {
    what: 'The cluster manages no unit {name} that runs on one node.',
    advice: 'Name a unit or resource that "pairbeat status" lists.',
  },
  'allow-unit-runs': {
    what: '{node} is online with the current data, and runs {unit}.',
    meaning: 'Nothing was changed.',
    advice: 'To use the copy of this host instead, first run "pairbeat standby {node} --force".',
  },
  'service-data-elsewhere': {
    what: '{unit} runs on {node} and has its data there, but it would be started on {active}.',
    advice:
      'Run "pairbeat move {node}" first, or give it its own address with --address. If that data is worthless, stop the unit on {node}.',
  },
  'service-data-recorded': {
    what: '{unit} last ran on {node}, and had its data in {folder} there, but it would be started on {active}.',
    advice:
      'Run "pairbeat move {node}" first. To use the copy of {active} instead, run "pairbeat allow old-data {unit}" there.',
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
  'move-leaves-data': {
    what: '{node} cannot run {resource}: {text}.',
    advice:
      'To go on anyway, give --force to "pairbeat", "crm" or the Pacemaker command, and twice to "crm_shadow". Each unit with local data is then stopped until its group returns.',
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
