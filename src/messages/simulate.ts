/**
 * Error texts of `pairbeat simulate` and `crm_simulate`, which run the scheduler on a CIB without changing the cluster.
 * Each key is a problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const simulateMessages: MessageTable = {
  'simulate-input-unreadable': {
    what: 'The file {file} cannot be read: {reason}.',
    meaning: 'Nothing was simulated.',
    advice: 'Name a file that contains a CIB, or - for standard input.',
  },
  'simulate-time-malformed': {
    what: "'{text}' is not an ISO 8601 time.",
    meaning: 'Nothing was simulated.',
    advice: 'Write it as 2026-11-25T14:30:00Z, 2026-11-25 or 2026-329T14:30.',
  },
  'simulate-operation-malformed': {
    what: "'{text}' is not a valid operation.",
    meaning: 'Nothing was simulated.',
    advice: 'Write RESOURCE_TASK_INTERVALms@NODE=EXITCODE, for example web_monitor_10000@node1=7.',
  },
  'simulate-no-such-node': {
    what: 'The configuration has no node {node}.',
    meaning: 'Nothing was simulated.',
    advice: 'The nodes are: {known}.',
  },
  'simulate-no-such-resource': {
    what: 'The configuration has no primitive {resource}[, and no {kinds} of that name].',
    meaning: 'Nothing was simulated.',
    advice: 'Name a primitive, or an instance of a clone as NAME:0.',
  },
  'crm-simulate-no-live-cluster': {
    what: '-L needs a live cluster in crm mode, and none is running on this node.',
    meaning: 'Nothing was simulated.',
    advice: 'Give a file with -x FILE, or a CIB on standard input with -p.',
  },
  'crm-simulate-output-format': {
    what: "There is no output format '{format}'.",
    meaning: 'Nothing was simulated.',
    advice: 'Use --output-as=text or --output-as=xml.',
  },
  'simulate-only-listed': {
    what: '{resource} will not run on {node}, although `revised` lists it there.',
    meaning:
      '`revised` follows crm_simulate 2.1, which counts a cancelled monitor as proof that the resource is running.',
    advice: 'Rely on this message, or use --as-pacemaker 3.',
  },
  'simulate-too-entangled': {
    what: 'The constraints of this configuration form a chain that is too long to evaluate.',
    meaning: 'Nothing was simulated.',
    advice: 'Put related resources into a group, which shortens the chain. A chain of a thousand still works.',
  },
  'simulate-output-unwritable': {
    what: 'The file {file} cannot be written: {reason}.',
    meaning: 'The simulation ran, but this output was not saved.',
    advice: 'Check that the directory exists and that you may write to it.',
  },
};
