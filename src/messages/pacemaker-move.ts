/**
 * Message texts of `pairbeat import pacemaker` and `pairbeat export pacemaker`: the reasons for a refusal, and the
 * remarks on what will behave differently. Each key is a problem code.
 */
import type { MessageTable } from './template.ts';

const stayOrRemove = 'Remove it from the configuration first, or stay with Pacemaker.';

const refusals: MessageTable = {
  'pacemaker-file-unreadable': {
    what: '{path} cannot be read: {reason}.',
    advice: 'Run the command as root on one of the nodes, or name the files ("--help" shows how).',
  },
  'pacemaker-output-there': {
    what: '{path} exists already.',
    meaning: 'Nothing was written.',
    advice: 'Name another directory with --output, or overwrite the files with --replace.',
  },
  'corosync-malformed': { what: 'corosync.conf has an error in line {line}: {fault}.', advice: 'Correct the line.' },
  'corosync-value': {
    what: 'corosync.conf has an invalid value for {setting}: {value}.',
    advice: 'Correct the value.',
  },
  'corosync-no-rings': {
    what: 'corosync.conf names no network: it has neither ring0_addr nor bindnetaddr.',
    advice: 'Use the file of one of the nodes.',
  },
  'corosync-ring-members': {
    what: 'Ring {ring} of corosync.conf needs the addresses of two nodes, but has {count}.',
    advice: 'Give each of the two nodes one address on that ring.',
  },
  'pacemaker-node-count': {
    what: 'Pairbeat runs exactly two nodes. {file} has {count}.',
    advice: 'Reduce the cluster to two nodes first. A third node that only votes can become a witness.',
  },
  'pacemaker-node-names': {
    what: 'Neither corosync.conf nor the CIB gives two different host names for the nodes.',
    advice: 'Add "name:" to each node of corosync.conf.',
  },
  'pacemaker-other-cluster': {
    what: 'corosync.conf has the nodes {nodes}, but the CIB has {inCib}.',
    advice: 'Use the files of one cluster.',
  },
  'pacemaker-needs-dlm': {
    what: '{id} needs the distributed lock manager (DLM).',
    meaning: 'DLM, and with it GFS2, OCFS2 and shared LVM, works only with Corosync.',
    advice: stayOrRemove,
  },
  'pacemaker-remote-node': {
    what: '{id} defines a remote or guest node, and Pairbeat has none.',
    advice: stayOrRemove,
  },
  'pacemaker-bundle': {
    what: '{id} is a bundle, and Pairbeat runs no bundles.',
    advice: 'Run the container as a resource of ocf:heartbeat:podman or docker first.',
  },
  'pacemaker-ticket': {
    what: 'The constraint {id} needs a ticket, and Pairbeat is never granted one.',
    meaning: 'Its resources would stop.',
    advice: stayOrRemove,
  },
  'pacemaker-scsi-key': {
    what: 'The fence device {id} has no key, and fence_scsi cannot derive one without Corosync.',
    advice: 'Define one device for each node, with its present key and pcmk_host_list.',
  },
  'pacemaker-cib-secret': {
    what: 'A parameter of {id} is stored with cibsecret, which Pairbeat does not read.',
    advice: 'Put the value back into the CIB with "cibsecret unstash".',
  },
  'pacemaker-sbd-no-qdevice': {
    what: 'The pair fences by watchdog alone (diskless SBD), but has no quorum device.',
    meaning: 'In Pairbeat that needs a witness, which picks the one survivor of a split.',
    advice: 'Add a quorum device or a fence device first.',
  },
  'export-agent-unknown': {
    what: '{id} uses {agent}, for which Pacemaker has no equivalent.',
    advice: 'Replace it by an OCF agent or a systemd unit first.',
  },
};

const importRemarks: MessageTable = {
  'pacemaker-deadtime': {
    what: 'A silent node counts as lost after {deadtime} ms.',
    meaning: 'Corosync took about {before} ms, for the token and then for the consensus.',
    advice: 'If the nodes can stall for that long, raise deadtime in ha.cf.',
  },
  'pacemaker-device-guessed': {
    what: 'The network device of ring {ring} is not known on this machine, so ha.cf says {device}.',
    advice: 'Run the import on one of the nodes, or name the devices with --devices.',
  },
  'pacemaker-ttl': {
    what: 'Ring {ring} has the TTL {ttl}, and ha.cf allows at most 4.',
    advice: 'Across more routers, use ucast lines.',
  },
  'pacemaker-no-group': { what: 'Ring {ring} names no multicast address, so it becomes a {kind} link.' },
  'pacemaker-port': {
    what: 'Ring {ring} uses UDP port {port} instead of {before}, like the first ring.',
    advice: 'Check that the firewall passes it on that network.',
  },
  'pacemaker-sctp': { what: 'Ring {ring} uses UDP instead of SCTP.', advice: 'Open UDP port {port} in the firewall.' },
  'pacemaker-setting-ignored': {
    what: '{setting} in line {line} of corosync.conf has no equivalent, and is left out.',
  },
  'pacemaker-logs': { what: 'The log goes to the journal of heartbeat.service[, and to {file}].' },
  'pacemaker-no-two-node': {
    what: 'corosync.conf has neither two_node nor a quorum device, so a lone node has no quorum.',
    meaning: 'Pairbeat has no tie breaker and no weighted votes, so nothing fails over.',
    advice: 'With fencing, write "two_node on" in pairbeat.conf. Otherwise add a witness.',
  },
  'pacemaker-wait-for-all': {
    what: 'wait_for_all has no effect without a fence device.',
    meaning: 'A node that boots alone starts the resources after initdead.',
  },
  'pacemaker-qdevice': {
    what: 'The quorum device {address} becomes a witness.',
    meaning:
      'It gives its vote to the node that serves. A node without the vote stops its resources, whatever no-quorum-policy says, and a node that boots alone waits for its peer.',
    advice:
      'The switch runs "{command}", which needs an ssh login on that server, and restarts it if it does not require certificates. Until then a lone node has no quorum.',
  },
  'pacemaker-sbd-disk': {
    what: 'SBD keeps its disks[ ({disks})], and the switch replaces sbd.service by pairbeat-sbd.',
    meaning:
      'sbd no longer asks the cluster, so a node that loses most of the disks resets itself. A node that boots alone cannot fence its peer.',
    advice: 'With a single disk, consider three.',
  },
  'pacemaker-sbd-diskless': {
    what: 'Diskless SBD is replaced by the witness and the watchdog {watchdog}.',
    meaning:
      'The sbd daemon no longer runs, and the wait before a takeover follows from the deadtime, not from stonith-watchdog-timeout.',
  },
  'pacemaker-sbd-dropped': {
    what: 'Without a quorum device, fencing by watchdog is left out. Only the fence devices count.',
    advice: 'To have it again, run "pairbeat add witness" with "--watchdog auto".',
  },
  'pacemaker-no-fencing': {
    what: 'Fencing is off, as before.',
    meaning: 'Without a witness, both nodes run the resources after a split, and the status says UNPROTECTED.',
  },
  'pacemaker-fence-sequence': {
    what: 'A node is reset with "off", "status" and "on" instead of "reboot", and either node uses a device without starting it.',
    advice: 'After the switch, run "pairbeat fence-status" on both nodes.',
  },
  'pacemaker-fence-delay': {
    what: 'Fencing delays are neither random nor added up.',
    meaning:
      'In a split, the node with the lower priority or with fewer resources waits, unless pcmk_delay_base names one.',
  },
  'pacemaker-storage-fencing': {
    what: 'A node that has lost its access to the disks stops its resources and rejoins, without a reboot.',
  },
  'pacemaker-device-unused': {
    what: 'The fence device {id} is not used, because {type} does not prove that a node has stopped.',
    advice: 'Make sure that there is another device, or a witness. Otherwise nothing fails over.',
  },
  'pacemaker-own-agent': {
    what: "{id} uses ocf:pacemaker:{type}, which is part of Pacemaker's packages and is not built into Pairbeat.",
    advice: 'Keep a copy of the agent before you remove those packages.',
  },
  'pacemaker-drbd-handler': {
    what: "If {id} has a fence handler, DRBD calls it with Pacemaker's cibadmin, which finds no cluster after the switch.",
    advice: 'Install the package pairbeat-crm on both nodes right after the switch.',
  },
  'pacemaker-commands': {
    what: "While Pacemaker is installed, Pairbeat's crm_mon and the other commands are only in /usr/lib/pairbeat/bin.",
    meaning: 'Agents find them. The package pairbeat-crm puts them into /usr/sbin, also for pcs and your scripts.',
  },
  'pacemaker-everyday': {
    what: 'A move with the crm shell leaves no constraint, and parallel actions are not limited by the load.',
    advice: 'See docs/reference/pacemaker-differences.md for the rarer situations.',
  },
  'pacemaker-fail-counts': { what: 'The fail counts begin again at 0.' },
  'pacemaker-former-node': { what: 'The node {node} is in the CIB but not in corosync.conf, and is left out.' },
  'pacemaker-node-renamed': {
    what: 'The node {node} is called {name}, because node names are in lower case.',
    advice: 'Check the parameters and files of resources that contain the name.',
  },
};

const exportRemarks: MessageTable = {
  'export-haresources': {
    what: 'The CIB was converted from haresources.',
    meaning: 'The pair must be in crm mode before --switch can move it.',
  },
  'export-token': {
    what: 'The token timeout is {token} ms, so a silent node counts as lost after about {total} ms.',
    advice: 'Check that the firewall passes these UDP ports: {ports}.',
  },
  'export-link-unknown': {
    what: 'The link on {device} is left out, because Corosync needs a routable address of each node there.',
    advice: 'Name the peer with --peer, or add the addresses to corosync.conf.',
  },
  'export-link-by-name': {
    what: 'corosync.conf has the node names in the place of addresses.',
    advice: 'Check that no name resolves to a loopback address.',
  },
  'export-directive-ignored': {
    what: 'The directive {directive} has no equivalent in corosync.conf, and is left out.',
  },
  'export-wait-for-all': { what: 'A node that boots alone waits for its peer, although there is no fencing.' },
  'export-qdevice': {
    what: 'The witness {host} becomes a quorum device, which needs certificates of its own.',
    meaning: 'Until corosync-qdevice runs, a lone node has no quorum, and nothing fails over.',
    advice:
      'Before the switch, install corosync-qdevice on both nodes, and create the certificates with corosync-qdevice-net-certutil. The switch then starts the service.',
  },
  'export-etcd': {
    what: 'Corosync cannot use etcd, so the witness is left out.',
    meaning: 'Without a fence device, a lone node then has no quorum.',
    advice: 'Add a quorum device or a third node.',
  },
  'export-agent-replaced': {
    what: '{id} uses {stock} instead of {agent}.',
    advice: 'Install the package resource-agents (on Ubuntu: resource-agents-extra) on both nodes.',
  },
  'export-sbd': {
    what: 'The fence device {id} needs sbd.service, which the switch enables in the place of pairbeat-sbd.',
  },
  'export-no-fence-device': {
    what: 'Fencing is enabled, but there is no fence device.',
    meaning: 'Pacemaker starts no resource with this CIB. A witness does not count as a device there.',
    advice: 'Add a fence device, or set stonith-enabled=false.',
  },
};

export const pacemakerMoveMessages: MessageTable = {
  ...refusals,
  ...importRemarks,
  ...exportRemarks,
};
