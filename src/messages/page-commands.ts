/**
 * Message texts about the commands that the web page runs, and about the parts of `crm` that serve it. Each key is a
 * problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const pageCommandMessages = {
  'page-name-unknown': {
    what: 'The cluster has no such {kind}.',
    advice: 'Reload the page. The configuration may have changed.',
  },
  'page-name-ambiguous': {
    what: 'The name "{name}" would be read as an option of the command.',
    meaning: 'The command was not run.',
    advice: 'Rename the object, or use crm_resource or crm_standby in a shell.',
  },
  'page-no-cluster-maintenance': {
    what: 'Haresources mode has no maintenance of the whole cluster.',
    meaning: 'Nothing was changed.',
    advice: 'Start maintenance for each group, on the node that runs it.',
  },
  'page-no-undo': {
    what: 'Haresources mode has no undo, because its actions do not change the configuration.',
    meaning: 'Nothing was changed.',
    advice: 'Use the opposite action, such as a move back.',
  },
  'page-commands-busy': {
    what: 'Too many commands of the web page are waiting.',
    meaning: 'This one was not run.',
    advice: 'Try again in a few seconds.',
  },
  'page-action-running': {
    what: 'Another action of the web page is still running.',
    meaning: 'This one was not run.',
    advice: 'Wait until it has ended, or run the command in a shell.',
  },
  'page-preview-changed': {
    what: 'The action would no longer do what its preview showed.',
    meaning: 'Nothing was changed.',
    advice: 'Open the action again, and read the new preview.',
  },
  'page-command-refused': { what: '{reason}', advice: '[{advice}]' },
  'page-command-timeout': {
    what: '"{command}" did not finish within {seconds} s, and was stopped.',
    meaning: 'An action may have taken effect nevertheless.',
    advice: 'Check the status before you try again.',
  },
  'page-command-broke': {
    what: '"{command}" gave no usable answer: {reason}.',
    advice: 'Check the status, and run the command in a shell to see its output.',
  },
  'versions-not-served': {
    what: 'The running cluster is from an earlier release, which does not list its configuration versions.',
    advice: 'Restart it with "heartbeat -R", which keeps the resources running.',
  },
  'versions-not-kept': {
    what: '{source} is a single file, and has no earlier versions.',
    advice: '"crm history changes" lists your own changes to it.',
  },
  'version-not-listed': {
    what: 'This node has no version {version} of the configuration.',
    advice: '"crm history versions" lists the versions that it has.',
  },
  'version-without-predecessor': {
    what: 'The version before {version} is no longer stored, so the two cannot be compared.',
  },
} as const satisfies MessageTable;
