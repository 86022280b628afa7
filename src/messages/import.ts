/**
 * Message texts of `pairbeat import haresources`, which converts haresources into a CIB. Some are errors that stop the
 * import, and the others are notes about the result. Each key is a problem code; `catalogue.ts` fills in the
 * placeholders.
 */
import type { MessageTable } from './template.ts';

export const importMessages: MessageTable = {
  'import-file-missing': {
    what: '{path} cannot be read.',
    meaning: 'Nothing was written.',
    advice: 'Name the directory that has ha.cf and haresources: "pairbeat import haresources DIR".',
  },
  'import-nodes': {
    what: 'ha.cf names {count} nodes, but a pair has two.',
    meaning: 'Nothing was written.',
    advice: 'Write both nodes on a node line of ha.cf.',
  },
  'import-haresources-invalid': {
    what: 'Nothing was written: haresources has errors.',
    meaning: '{findings}',
    advice: 'Correct haresources. "pairbeat check" shows each error with its line.',
  },
  'import-configuration-there': {
    what: 'A configuration already exists: {target}.',
    meaning: 'It was not changed.',
    advice: 'Write to another file with --output FILE, or overwrite it with --replace.',
  },
  'import-nothing': {
    what: 'haresources has no group, so the configuration has no resource.',
    advice: 'A line looks like this: "node1 192.168.1.100/24/eth0 nginx".',
  },
  'import-script': {
    what: '{word} is a script in resource.d.',
    meaning: 'Pairbeat calls it as before ({agent}). Pacemaker itself no longer supports such scripts.',
  },
  'import-service': {
    what: 'There is neither a script nor a unit for {word} on this machine.',
    meaning: 'It was imported as {agent}, which uses the init script or the systemd unit of that name.',
    advice: 'Run the import on one of the two nodes, or install the service.',
  },
  'import-arguments-lost': {
    what: '{word} has arguments, but {agent} takes none.',
    meaning: 'The arguments were dropped.',
    advice: 'Write a resource agent for it: "pairbeat ra new NAME".',
  },
  'import-parameters-unread': {
    what: 'The parameters of {word} cannot be read from conf/OCF.',
    meaning: '{resource} was imported without parameters.',
    advice: 'Check conf/OCF in the configuration directory, then import again.',
  },
  'import-cluster-address': {
    what: 'CLUSTERIP::{address} was not imported: the import does not support an address that both nodes answer.',
    advice: 'Stay in haresources mode, or configure the address as an ordinary address on one node.',
  },
  'import-fence-line': {
    what: 'The parameters of the fence device {type} are positional in ha.cf, but the CIB needs their names.',
    meaning: 'The device was not imported. Its line in ha.cf also works in crm mode.',
  },
  'import-ipfail': {
    what: 'ipfail has no effect in crm mode.',
    advice:
      'Replace it with pingd ("respawn hacluster /usr/lib/heartbeat/pingd -m 5000") and a rule for each group: "crm configure location reach-GROUP GROUP rule pingd: defined pingd".',
  },
  'import-pingd': {
    what: 'pingd still sets its attribute, but no constraint uses it yet.',
    advice:
      'To prefer the node with better connectivity, run "crm configure location reach-GROUP GROUP rule pingd: defined pingd".',
  },
  'import-failures': {
    what: 'A resource moves away after {count} failures on a node, and these failures never expire.',
    meaning: 'In haresources mode they expire after monitor_failure_window.',
    advice: 'Clear the failures with "pairbeat cleanup RESOURCE".',
  },
  'import-no-fencing': {
    what: 'No resource will start with this configuration: no fence device is defined, and crm mode requires one.',
    advice:
      'Add a stonith_host line for each node to ha.cf (docs/configure/fencing.md). Or take over without fencing, as in haresources mode, at the risk that both nodes run all resources when the links fail: "{crm} configure property stonith-enabled=false".',
  },
};
