import type { WordTable } from './words.ts';

/** `pairbeat import haresources`: why it cannot, and what the administrator has to know of the result. */
export const migrationWords: WordTable = {
  'import-file-missing': {
    what: '{path} cannot be read.',
    meaning: 'Nothing was written.',
    advice: 'Name the directory with both files: "pairbeat import haresources DIR".',
  },
  'import-nodes': {
    what: 'ha.cf names {count} nodes, and a pair has two.',
    meaning: 'Nothing was written.',
    advice: 'Write both nodes on a node line of ha.cf.',
  },
  'import-haresources-invalid': {
    what: 'Nothing was written: haresources has errors.',
    meaning: '{findings}',
    advice: 'Correct the line. "pairbeat check" shows them all.',
  },
  'import-configuration-there': {
    what: 'There is a configuration already: {target}.',
    meaning: 'It was left as it is.',
    advice: 'Write to another file with --output FILE, or say --replace.',
  },
  'import-nothing': {
    what: 'haresources has no group, so the configuration has no resource.',
    advice: 'A line looks like this: "node1 192.168.1.100/24/eth0 nginx".',
  },
  'import-script': {
    what: '{word} is a script of resource.d.',
    meaning: 'It is called as before ({agent}); Pacemaker itself has no such scripts any more.',
  },
  'import-service': {
    what: 'There is neither a script nor a unit for {word} on this machine.',
    meaning: 'It has become {agent}: the init script or the unit of that name, whichever a node has.',
    advice: 'Run the import on one of the two nodes, or install the service.',
  },
  'import-arguments-lost': {
    what: '{word} has arguments, which {agent} does not take.',
    meaning: 'It is called without them.',
    advice: 'Write a resource agent for it: "pairbeat ra new NAME".',
  },
  'import-parameters-unread': {
    what: 'The parameters of {word} cannot be read in conf/OCF.',
    meaning: '{resource} has none.',
    advice: 'See conf/OCF in the configuration directory, and import again.',
  },
  'import-cluster-address': {
    what: 'Crm mode has no address that both nodes answer: CLUSTERIP::{address} was left out.',
    advice: 'Keep haresources mode for it, or give the address to one node.',
  },
  'import-fence-line': {
    what: 'The parameters of the fence device {type} have no names in ha.cf, and the CIB needs them.',
    meaning: 'The device was left out of the CIB. Its line in ha.cf works in crm mode too.',
  },
  'import-ipfail': {
    what: 'ipfail moves nothing in crm mode.',
    advice:
      'Write pingd in its place ("respawn hacluster /usr/lib/heartbeat/pingd -m 5000") and a rule for each group: "crm configure location reach-GROUP GROUP rule pingd: defined pingd".',
  },
  'import-pingd': {
    what: 'pingd goes on keeping its attribute, and no constraint uses it yet.',
    advice:
      'To prefer the node that reaches more: "crm configure location reach-GROUP GROUP rule pingd: defined pingd".',
  },
  'import-failures': {
    what: 'After {count} failures a resource leaves its node, however long ago the first ones were.',
    meaning: 'haresources mode forgets them after monitor_failure_window.',
    advice: 'Forget them with "pairbeat cleanup RESOURCE".',
  },
  'import-no-fencing': {
    what: 'Nothing may run with this configuration: no fence device is defined, and crm mode starts nothing without one.',
    advice:
      'Write a stonith_host line for each node into ha.cf (docs/configure/fencing.md). Or take over on silence, as in haresources mode, with the risk that both nodes run everything when only the cables are cut: "{crm} configure property stonith-enabled=false".',
  },
};
