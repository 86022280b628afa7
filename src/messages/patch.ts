/** The messages of `pairbeat patch`. */
import type { MessageTable } from './template.ts';

export const patchMessages = {
  'patch-refused': { what: 'The pair cannot be patched now.', meaning: '{reason}', advice: 'Then repeat the command.' },
  'patch-unguarded': {
    what: 'The unit guard is off, so a package could start its service on the passive host too.',
    advice: 'Run "pairbeat guard-units", and repeat the command.',
  },
  'patch-not-enabled': {
    what: 'heartbeat.service is not enabled on {node}, so that host would not rejoin after its reboot.',
    advice: 'Run "systemctl enable heartbeat" on {node}, and repeat the command.',
  },
  'patch-program-missing': {
    what: '{node} has no program "{name}".',
    advice: `Install it on both hosts, or give its full path. Several commands need a shell, as in "pairbeat patch -- sh -c 'apt update && apt upgrade'".`,
  },
  'patch-program-untrusted': {
    what: 'Another user could change what "{name}" does on {node}: {reason}.',
    advice: 'Put the script into a folder that only root can change, such as /usr/local/sbin, on both hosts.',
  },
  'patch-still-running': {
    what: 'The command of "pairbeat patch" is still running on {node}.',
    meaning: 'Pairbeat does not end it, because that could leave packages half installed.',
    advice:
      'Its output is in /var/log/pairbeat-patch.log there. Wait for it, or run "systemctl stop pairbeat-patch" on {node}.',
  },
  'patch-command-failed': {
    what: 'The command failed on {node} with {how}[: {lastLine}].',
    meaning: 'Its output is in /var/log/pairbeat-patch.log there.',
    advice: 'Fix the cause, and repeat "pairbeat patch". A program that asks questions needs an option such as -y.',
  },
  'patch-command-lost': {
    what: 'The command has twice ended without a result on {node}.',
    meaning: 'The host rebooted, or somebody stopped pairbeat-patch.service.',
    advice: 'The command must not reboot its host. Use "pairbeat patch --reboot" for that.',
  },
  'patch-host-not-ready': {
    what: 'After the patch, {node} could not take over. {reason}.',
    advice: 'Repair {node} or reinstall the earlier packages there, and repeat "pairbeat patch".',
  },
  'patch-rehearsal-failed': {
    what: 'After the patch, the rehearsal[ of {resource}] has failed on {node}, so nothing was moved there.',
    meaning: '{reason}[. The error was "{output}"].',
    advice:
      'Repair {node} or reinstall the earlier packages there, and repeat "pairbeat patch". If the difference is intended, repeat it with --no-rehearsal.',
  },
  'patch-service-failed': {
    what: 'A service[, {resource},] has failed on {node}, so its peer was not patched.',
    meaning: '[{reason} ]"pairbeat timeline" and the journal of {node} show the cause.',
    advice: 'Repair {node} or reinstall the earlier packages there, and repeat "pairbeat patch".',
  },
  'patch-not-moved-back': {
    what: 'The services could not be brought back to {node}, so they may be down.',
    meaning: '{reason}',
    advice: 'Remove the cause. "pairbeat resume" then moves them back.',
  },
} satisfies MessageTable;
