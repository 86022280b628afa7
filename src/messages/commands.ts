/**
 * Texts of the errors that `pairbeat` and the Heartbeat-compatible commands detect themselves, without the daemon:
 * wrong usage, unknown names, and files or programs that are missing. Each key is a problem code; `catalogue.ts` fills
 * in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const commandMessages = {
  usage: { what: '{reason}', advice: 'Run the command with --help to see its usage.' },
  'file-exists': {
    what: '{path} already exists.',
    meaning: 'It was not overwritten, because the peer may still be using that key.',
    advice: 'To replace the key of a running pair without an outage, use "pairbeat rotate-key".',
  },
  'file-not-writable': {
    what: '{path} cannot be written: {error}.',
    advice: 'Run it as root, and check that the directory exists.',
  },
  'no-such-node': { what: 'This cluster has no node named {node}.', advice: 'The nodes are: {nodes}.' },
  'no-such-link': { what: 'The node {node} has no heartbeat link {link}.', advice: 'Its links are: {links}.' },
  'parameter-unset': {
    what: 'The parameter {parameter} has no value.',
    advice: '[Did you mean {nearest}? ]"heartbeat -v" shows all parameters that have a value.',
  },
  'report-failed': {
    what: 'The report could not be created[: {reason}].',
    advice: 'Run it as root, and check that the temporary directory has free space.',
  },
  'serve-address-unusable': {
    what: 'The server cannot listen on {address}, port {port}: {reason}.',
    advice:
      'Another program may be using the port, or this machine does not have that address. Choose another with --listen.',
  },
  'gmetric-missing': {
    what: 'The program {program} is not installed on this machine.',
    meaning: 'No metrics were sent to Ganglia.',
    advice: "Install Ganglia's gmetric (Debian package ganglia-monitor), or give its path with --program.",
  },
  'gmetric-failed': {
    what: '{program} could not send a metric: {reason}.',
    advice: 'Check that gmond is running and that gmetric finds its gmond.conf (--conf).',
  },
  'capture-unavailable': {
    what: 'Packets cannot be captured on this machine: {reason}.',
    advice: 'Run it as root (it needs CAP_NET_RAW).',
  },
  'observe-configuration-invalid': {
    what: 'The configuration in {directory} has {errors} error(s), so its links and keys are not reliable.',
    meaning: 'Nothing was observed or changed.',
    advice: 'Run "pairbeat check {directory}": it shows each error with its line.',
  },
  'observe-no-links': {
    what: 'The configuration in {directory} names no link to listen on.',
    advice:
      'Give the directory of a running pair with --ha-dir. Only IPv4 bcast, mcast and ucast links can be observed, not IPv6 or serial links.',
  },
  'groups-not-known': {
    what: 'The configuration in {directory} has {errors} error(s), so its list of groups is not reliable.',
    meaning: 'No resource was checked or changed.',
    advice: 'Run "pairbeat check {directory}": it shows each error with its line.',
  },
  'group-unknown': {
    what: 'haresources has no group or resource {group}.',
    advice: '[Did you mean {nearest}? ]The groups are: {groups}.',
  },
  'shared-address-unknown': {
    what: '{address} is not a CLUSTERIP address[; the CLUSTERIP addresses are {addresses}].',
    advice:
      'A CLUSTERIP address, which both nodes answer, is a line "NODE CLUSTERIP::ADDRESS/PREFIX/DEVICE" in haresources.',
  },
  'share-unknown': {
    what: '{address} has no share {share}.',
    advice: '"pairbeat shares" lists the shares.',
  },
  'share-of-clone': {
    what: 'Share {share} of {address} is the clone instance {instance}, which the scheduler places.',
    meaning: 'Nothing was changed.',
    advice: 'Move it like any other resource: "crm resource move {instance} NODE".',
  },
  'share-change-invalid': {
    what: '"{change}" is not a valid change of shares.',
    advice: 'Write +3 to take over share 3, -3 to hand it over to the peer, +director or -director.',
  },
  'share-here-already': { what: 'This node already has share {share} of {address}.' },
  'share-not-here': { what: 'This node does not have share {share} of {address}.' },
  'mach-down-alive': {
    what: '{node} is not dead: its status is {status}.',
    meaning: 'Nothing was changed, because its resources would then run on both nodes.',
    advice:
      'To take over the resources of a live node, use "hb_takeover". If a node dies, the daemon takes over automatically after the deadtime.',
  },
  'take-without-daemon': {
    what: '{group} was not started: heartbeat is not running here.',
    meaning:
      'Without the daemon it is not known whether the peer runs it, and running it on both nodes can destroy its data.',
    advice: 'Start heartbeat ("heartbeat"). It starts the group if that is safe.',
  },
  'give-without-daemon': {
    what: '{group} was not handed over: heartbeat is not running here.',
    meaning:
      'Without the daemon the group can only be stopped. The peer starts it if its own daemon runs and has declared this node dead.',
    advice: 'To stop it here anyway, add --force.',
  },
  'resource-active': {
    what: '{resource} is already running here.',
    meaning:
      'No resource in haresources may run before heartbeat starts, because only heartbeat may start and stop them.',
    advice: 'Stop it and disable it at boot ("systemctl disable", or the links in rc.d).',
  },
  'resource-status-unknown': { what: 'The status of {resource} is unknown: {reason}.' },
  'resource-not-stopped': {
    what: '{resource} could not be stopped: {reason}.',
    meaning: 'The resources before it in its group were left running.',
    advice: "Check the resource's log, stop it by hand, then repeat the command.",
  },
  'explain-nothing': {
    what: 'No Pairbeat message contains these words: {words}.',
    advice:
      'Give a problem code, a log line in quotes, or fewer words. To learn why a resource runs where it does, run "pairbeat status", or in crm mode "crm explain RESOURCE".',
  },
  'manual-missing': {
    what: 'The manual in {folder} cannot be read: {error}.',
    meaning: 'Some minimal systems leave out /usr/share/doc when they install a package.',
    advice: 'Install Pairbeat again with its documentation. "pairbeat help --all" lists the commands without it.',
  },
  'no-split': { what: 'There is no SPLIT to acknowledge.' },
  'option-not-built': { what: '{reason}.' },
  'no-peer-configured': {
    what: 'ha.cf names no node other than {node}.',
    advice: 'Add "node NAME" with the name that "uname -n" prints on the other machine.',
  },
  'stop-refused': {
    what: 'The stop signal could not be sent to process {pid}: {error}.',
    meaning: 'heartbeat is still running.',
    advice: 'Run it as root.',
  },
} as const satisfies MessageTable;
