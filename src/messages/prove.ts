/**
 * Error texts of `pairbeat prove`, which runs the user's ha.cf and haresources through simulated failures. Each text is
 * a reason why the simulation cannot begin. Each key is a problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const proveMessages: MessageTable = {
  'prove-no-directory': {
    what: 'The directory {directory} does not exist.',
    meaning: 'Nothing was simulated.',
    advice: 'Name the directory that has ha.cf and haresources: "pairbeat prove DIR".',
  },
  'prove-configuration-invalid': {
    what: 'The files in {directory} have errors ({errors}).',
    meaning: 'The daemon would not start with these files, so nothing was simulated.',
    advice: 'Fix the errors that "pairbeat check {directory}" lists.',
  },
  'prove-crm-mode': {
    what: 'ha.cf in {directory} enables crm mode, but "pairbeat prove" supports only haresources mode.',
    meaning: 'Nothing was simulated.',
    advice:
      'To simulate a CIB, use "pairbeat simulate --cib FILE". To test haresources, copy the directory, remove the crm line from the copy, and name the copy.',
  },
  'prove-no-pair': {
    what: 'ha.cf in {directory} names {nodes} node(s), but a pair has two.',
    meaning: 'Nothing was simulated.',
    advice: 'Name both machines on the node line of ha.cf.',
  },
  'prove-no-groups': {
    what: 'haresources in {directory} has no group that could fail over.',
    meaning: 'Nothing was simulated.',
    advice: 'Add a line such as "node1 192.168.1.100 httpd".',
  },
};
