import type { WordTable } from './words.ts';

/** Crm mode: the planner, the configuration that it reads, and what is not run. */
export const crmWords: WordTable = {
  'crm-configuration-missing': {
    what: 'Crm mode has no configuration: there is no cib.xml in the state directory.',
    meaning: 'Both nodes see each other, and no resource is started.',
    advice:
      '"pairbeat import haresources" makes one of the groups of haresources, "crm configure" a new one. Or put a cib.xml into /var/lib/heartbeat/crm on one node, then "heartbeat -r".',
  },
  'crm-configuration-invalid': {
    what: 'The configuration of the cluster has {errors} errors and is not used.',
    meaning: 'The first is: {first} What runs goes on running by the last one that was good, if there was one.',
    advice: 'See "pairbeat simulate --check --cib /var/lib/heartbeat/crm/cib.xml".',
  },
  'crm-configuration-too-many': {
    what: 'The configuration of the cluster makes {resources} resources, and two nodes can tell each other of {limit}.',
    meaning:
      'It is not used. Each instance of a clone and each Promoted role counts. What runs goes on running by the last one that was good, if there was one.',
    advice: 'Lower clone-max, or put services that belong together into one systemd target or one script.',
  },
  'crm-whole-node': {
    what: 'In crm mode a node gives away everything or nothing.',
    meaning: 'Nothing was changed.',
    advice: 'Say "all", or write a location constraint for a single resource.',
  },
  'crm-configurations-differ': {
    what: 'This node and {peer} go by different configurations of the cluster.',
    meaning:
      'What runs goes on running. Nothing is started or moved, also not after a failure, until they are the same.',
    advice:
      'A commit may not have reached the other node. Run "pairbeat link-test" on both nodes to find lost packets or a low MTU, and check the log of the other node for a full or failing disk. Commits also need a good key: see "pairbeat rotate-key". If the difference remains, copy crm/cib.xml to both nodes, then run "heartbeat -r" on both.',
  },
  'crm-left-out-clone': {
    what: '{resource} is promotable and globally unique, and some of its instances may be promoted, but not all: such a clone is not run.',
    meaning: 'Everything else in the configuration is.',
    advice: 'Set its promoted-max to 1 or to its clone-max.',
  },
  'crm-left-out-bundle': {
    what: '{resource} is a bundle, and bundles are not run.',
    meaning: 'Everything else in the configuration is.',
    advice: 'Run the container as a primitive (ocf:heartbeat:docker or podman) instead.',
  },
  'crm-left-out-fence-no-proof': {
    what: 'The fence device {resource} is not used: what it says does not prove that the other node is off.',
    meaning: 'Without another device nothing of a lost node is started here.',
    advice: 'Configure one that cuts the power (docs/configure/fencing.md lists those that prove nothing).',
  },
  'crm-left-out-fence-type': {
    what: 'The fence device {resource} is not used: its type is none that could be installed.',
    meaning: 'Without another device nothing of a lost node is started here.',
    advice: 'Write the type as "stonith_admin -I" lists it, such as stonith:fence_ipmilan.',
  },
  'crm-resource-failed': {
    what: '{resource} does not run any more: {said}[ ({reason})].',
    meaning: 'The configuration of the cluster says what is done about it.',
  },
  'planner-gone': {
    what: 'The planner, which has the configuration of the cluster, ended before it answered.',
    meaning: 'Nothing was changed.',
    advice: 'Try again in a moment. If it comes again, see the log.',
  },
  'cib-root-needed': {
    what: 'This change takes root.',
    meaning:
      'Members of haclient change meta attributes of resources, attributes of nodes and location constraints. Whoever may write agents and their parameters has root on both nodes. Nothing was changed.',
    advice: 'Run the command with sudo.',
  },
  'cib-directory-unusable': {
    what: 'The directory of the configuration, {directory}, cannot be used: {error}.',
    meaning: 'No cluster runs here, so this is the only place where its configuration could be.',
    advice: 'Run the command as root.',
  },
  'planner-lost': {
    what: 'The planner, which decides what runs where, has ended ({reason}).',
    meaning: 'What runs goes on running. Another planner is started, after a pause if this keeps happening.',
    advice: 'If it comes again, see the lines before this one, and send them with "pairbeat report".',
  },
};
