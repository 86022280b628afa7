/**
 * Message texts of a daemon in crm mode: a missing or unusable CIB, resources that Pairbeat cannot run, and the planner
 * (the process that stores the CIB and runs the scheduler). Each key is a problem code; `catalogue.ts` fills in the
 * placeholders.
 */
import type { MessageTable } from './template.ts';

export const crmMessages: MessageTable = {
  'crm-configuration-missing': {
    what: 'Crm mode has no configuration: there is no cib.xml in the state directory.',
    meaning: 'The nodes form a cluster, but no resource is started.',
    advice:
      'Create one with "crm configure", or convert haresources with "pairbeat import haresources". You can also copy a cib.xml into /var/lib/heartbeat/crm on one node and run "heartbeat -r".',
  },
  'crm-configuration-invalid': {
    what: 'The cluster configuration has {errors} errors and is not used.',
    meaning: 'The first error is: {first} Resources keep running under the last valid configuration, if there was one.',
    advice: 'To list all errors, run "pairbeat simulate --check --cib /var/lib/heartbeat/crm/cib.xml".',
  },
  'crm-option-unsafe': {
    what: '{option}={value}[ of {owner}] is not supported, and ignoring it would be unsafe.',
    meaning: '{consequence} Nothing was changed.',
    advice: 'Remove the option, and commit again.',
  },
  'crm-configuration-too-many': {
    what: 'The cluster configuration has {resources} resource instances, and the limit is {limit}.',
    meaning:
      'The configuration is not used. Each instance of a clone and each Promoted role counts as one. Resources keep running under the last valid configuration, if there was one.',
    advice:
      'Remove resources, or combine related services into one systemd target or one script. If a clone has more instances than it needs, lower its clone-max.',
  },
  'standby-incomplete': {
    what: 'These resources do not leave {node}: {resources}[. {reason}].',
    advice: 'They move once the cause is removed. To end the standby instead, run "hb_takeover".',
  },
  'crm-whole-node': {
    what: 'In crm mode, a handover always moves all resources of a node.',
    meaning: 'Nothing was changed.',
    advice: 'Use the scope "all". To move a single resource, use "pairbeat move".',
  },
  'crm-configurations-differ': {
    what: 'This node and {peer} have different cluster configurations.',
    meaning:
      'Running resources keep running. Until the configurations match, no resource is started or moved, not even after a failure.',
    advice:
      'A commit may not have reached the peer. Run "pairbeat link-test" on both nodes to find lost packets or a low MTU, and check the peer\'s log for a full or failing disk. Commits also need a strong key: see "pairbeat rotate-key". If the difference remains, copy crm/cib.xml to both nodes, then run "heartbeat -r" on both.',
  },
  'crm-left-out-clone': {
    what: '{resource} is not started: Pairbeat does not support a globally unique, promotable clone in which several but not all instances may be promoted.',
    meaning: 'The other resources are not affected.',
    advice: 'Set its promoted-max to 1 or to its clone-max.',
  },
  'crm-left-out-bundle': {
    what: '{resource} is not started: Pairbeat does not support bundles.',
    meaning: 'The other resources are not affected.',
    advice: 'Run the container as a primitive (ocf:heartbeat:docker or podman) instead.',
  },
  'crm-left-out-fence-no-proof': {
    what: 'The fence device {resource} is not used: its result does not prove that the peer is off.',
    meaning: 'Without another device, the resources of a lost node are not started here.',
    advice: 'Configure a device that cuts the power. docs/configure/fencing.md lists the unsuitable types.',
  },
  'crm-left-out-fence-type': {
    what: 'The fence device {resource} is not used: its type is not a valid name for a fence agent.',
    meaning: 'Without another device, the resources of a lost node are not started here.',
    advice: 'Write the type as "stonith_admin -I" lists it, for example stonith:fence_ipmilan.',
  },
  'crm-resource-failed': {
    what: '{resource} {said}[ ({reason})].',
    whatOfRole: '{group} is no longer promoted: its monitor returned {exitCode}[ ({reason})].',
    values: {
      said: {
        'not-running': 'is no longer running',
        failed: 'has failed',
        timeout: 'counts as failed, because its monitor has timed out',
        stray: 'has failed its monitor of the Stopped role',
      },
      exitCode: {
        '-1': 'no result',
        0: '0, running unpromoted',
        1: '1, error',
        7: '7, not running',
        9: '9, failed while promoted',
      },
    },
    meaning: 'The cluster recovers it according to its on-fail and migration-threshold settings.',
  },
  'cleanup-node-offline': {
    what: 'Nothing was cleared or probed: {node} is offline.',
    meaning: 'A node loses its failures when it leaves the cluster, and probes all resources when it joins.',
    advice:
      'To confirm that a resource whose stop failed on {node} no longer runs there, repeat the command without the node.',
  },
  'planner-gone': {
    what: 'The planner (the process that stores the cluster configuration) exited before it answered.',
    meaning: 'Nothing was changed.',
    advice: 'Try again in a moment. If this repeats, check the log.',
  },
  'cib-root-needed': {
    what: 'This change needs root.',
    meaning:
      'Nothing was changed. Members of haclient may change only meta attributes, node attributes and location constraints, because a user who can change agents or their parameters has root access to both nodes. Templates, references (id-ref, value-source), rsc-pattern, existing secrets and rules on them, and the node attributes terminate and shutdown need root too.',
    advice: 'Run the command with sudo.',
  },
  'cib-read-only': {
    what: 'This change needs root, because the cluster property enable-acl is true.',
    meaning: 'Nothing was changed. Pairbeat does not evaluate ACLs, so with enable-acl all other users can only read.',
    advice: 'Run the command with sudo.',
  },
  'cib-directory-unusable': {
    what: 'The configuration directory {directory} cannot be used: {error}.',
    meaning:
      'The cluster is not running on this node, so the command has to read the configuration from that directory.',
    advice: 'Run the command as root.',
  },
  'planner-lost': {
    what: 'The planner (the process that runs the scheduler) has exited ({reason}).',
    meaning: 'Resources keep running. The daemon starts a new planner, with a delay if this repeats.',
    advice: 'If this repeats, read the log lines before this one and send them with the output of "pairbeat report".',
  },
};
