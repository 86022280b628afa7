import type { WordTable } from './words.ts';

/** `pairbeat prove`: why a configuration cannot be taken through failures. */
export const proveWords: WordTable = {
  'prove-no-directory': {
    what: 'There is no directory {directory}.',
    meaning: 'Nothing was tried.',
    advice: 'Name the one with ha.cf and haresources: "pairbeat prove DIR".',
  },
  'prove-configuration-invalid': {
    what: 'The files in {directory} have errors ({errors}).',
    meaning: 'Heartbeat would not start with them, so nothing was tried.',
    advice: 'Mend what "pairbeat check {directory}" names.',
  },
  'prove-crm-mode': {
    what: 'ha.cf in {directory} asks for crm mode, and only groups of haresources can be tried.',
    meaning: 'Nothing was tried.',
    advice:
      'To see how a CIB would be carried out: "pairbeat simulate --cib FILE". To try haresources, copy the directory, remove the crm line there, and name the copy.',
  },
  'prove-no-pair': {
    what: 'ha.cf in {directory} names {nodes} node(s), and a pair has two.',
    meaning: 'Nothing was tried.',
    advice: 'Name both machines on the node line of ha.cf.',
  },
  'prove-no-groups': {
    what: 'haresources in {directory} names nothing that could fail over.',
    meaning: 'Nothing was tried.',
    advice: 'Add a line such as "node1 192.168.1.100 httpd".',
  },
};
