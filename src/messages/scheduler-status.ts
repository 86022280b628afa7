/**
 * Texts of the warnings that the scheduler (crm mode) gives while it reads the status section of the CIB: lost nodes,
 * failed operations and orphaned resources. `scheduler.ts` merges them into the scheduler's message table. Each key is
 * a problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const schedulerStatusMessages: MessageTable = {
  'node-will-be-fenced': {
    what: 'Node {node} must be fenced: {reason}.',
    meaning: 'Its resources are not started elsewhere until fencing has succeeded.',
    advice: 'If the node really failed, no action is needed. Otherwise check its log and the links between the nodes.',
  },
  'node-cannot-be-fenced': {
    what: 'Node {node} should be fenced, but cannot be: {reason}.',
    meaning:
      'Fencing is disabled, there is no fence device, or there is no quorum. The resources that may run on the node are not started elsewhere.',
    advice:
      'Make sure that the node is off, then confirm it with "pairbeat confirm-off {node} --yes". Configure a fence device so that recovery is automatic next time.',
  },
  'failure-blocks': {
    what: '{resource} failed on {node}, and the cluster does not recover from this failure automatically.',
    meaning: 'The resource is blocked: it is not stopped, started or moved.',
    advice: 'Repair it on {node}, then clear the failure with "crm resource cleanup {resource}".',
  },
  'stop-not-recoverable': {
    what: '{resource} could not be stopped on {node}, and the node cannot be fenced.',
    meaning: 'It may still run there, so it is blocked and is not started elsewhere.',
    advice: 'Stop it by hand on {node}, then clear the failure with "crm resource cleanup {resource}".',
  },
  'orphan-will-stop': {
    what: '{resource} runs on {node}, but is no longer in the configuration.',
    meaning: 'It will be stopped.',
    advice: 'No action is needed. If it was removed by mistake, add it to the configuration again.',
  },
  'orphan-left-running': {
    what: '{resource} runs on {node}, but is no longer in the configuration.',
    meaning: 'It is left running, because stop-orphan-resources is false.',
    advice: 'Stop it by hand on {node}, or set stop-orphan-resources=true.',
  },
  'no-fence-device': {
    what: 'Fencing is enabled, but no fence device is configured.',
    meaning: 'No resource is started, because without fencing the resources of a lost node might run on both nodes.',
    advice:
      'Configure fence devices ("pairbeat add fencing"), or a witness ("pairbeat add witness"). To run UNPROTECTED instead, use "crm configure property stonith-enabled=false".',
  },
  'no-status-section': {
    what: 'This file has no status section, so the state of the nodes is unknown (--node-up {node} simulates an online node).',
    meaning: 'The result says little without it. The cib.xml that Pacemaker keeps on disk never has a status section.',
    advice:
      'Save the CIB of the running cluster instead ("cibadmin --query"), or name the online nodes with --node-up.',
  },
  'cib-of-heartbeat-2': {
    what: 'This configuration was written by Heartbeat 2 or Pacemaker 0.6: its options are inside <attributes> elements.',
    meaning: 'These options and parameters were not read, so the result is not reliable.',
    advice: 'Convert the file first, with "cibadmin --upgrade" of Pacemaker 1.0 or 1.1.',
  },
  'remote-node-not-run': {
    what: 'The remote node {node} is not used: Pairbeat does not support remote and guest nodes.',
    meaning: 'The resources that run there are unmanaged: they are neither stopped nor started a second time.',
    advice: 'Manage these resources by hand, or run them on the cluster nodes.',
  },
  'resource-active-twice': {
    what: '{resource} is active on more than one node: {nodes}.',
    meaning: 'A resource that runs twice may damage its data. The response depends on multiple-active ({response}).',
    advice:
      'Find out how it was started outside the cluster. Common causes are the service manager at boot, and an agent that reports a wrong state.',
  },
};
