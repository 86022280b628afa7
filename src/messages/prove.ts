/**
 * Error texts of `pairbeat prove`, which runs the user's configuration through simulated failures. Each text is
 * a reason why the simulation cannot begin. Each key is a problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const proveMessages: MessageTable = {
  'prove-no-directory': {
    what: 'The directory {directory} does not exist.',
    meaning: 'Nothing was simulated.',
    advice: 'Name the directory that has ha.cf: "pairbeat prove DIR".',
  },
  'prove-configuration-invalid': {
    what: 'The files in {directory} have errors ({errors}).',
    meaning: 'The daemon would not start with these files, so nothing was simulated.',
    advice: 'Fix the errors that "pairbeat check {directory}" lists.',
  },
  'prove-not-crm-mode': {
    what: 'ha.cf in {directory} does not enable crm mode, so the pair would not use the CIB that --cib names.',
    meaning: 'Nothing was simulated.',
    advice: 'Leave out --cib, or name a copy of the directory whose ha.cf has the line "crm on".',
  },
  'prove-cib-invalid': {
    what: 'The CIB in {source} cannot be used: {reason}.',
    meaning: 'The cluster would not accept this configuration, so nothing was simulated.',
    advice: 'Correct it. The file can have XML, or the statements of "crm configure".',
  },
  'prove-cib-unreadable': {
    what: 'There is no CIB to simulate. {reason}.',
    meaning: 'Nothing was simulated.',
    advice: 'Run the command as root on a node of the cluster, or name a readable file with --cib FILE.',
  },
  'prove-no-resources': {
    what: 'There is no resource that could fail over in {source}.',
    meaning: 'Nothing was simulated.',
    advice: 'Add one with "crm configure primitive", or name another CIB with --cib FILE.',
  },
  'prove-nothing-starts': {
    what: 'No resource in {source} starts, even without a failure: {why}.',
    meaning: 'No failure was simulated, because there is no service to interrupt.',
    advice: 'Remove that cause, in the cluster or in a copy that you name with --cib FILE.',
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
