/**
 * Message texts of the transport: the state of the heartbeat links (UDP and serial), and packets that are refused, lost
 * or cannot be sent. Each key is a problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

/** The whole directory goes, because its other records also describe the original, such as which database is current. */
export const adviceOnClone: string =
  'Give the clone the name and addresses of the node that it replaces. In crm mode, then run "pairbeat replace HOST" on the original. In haresources mode, stop heartbeat on the clone, remove /var/lib/heartbeat/* there, and start heartbeat again.';

const links: MessageTable = {
  'link-up': { what: 'The link {link} to {peer} is up.' },
  'link-dead': {
    what: 'The link {link} is down: no keepalives from {peer} arrive on it.',
    meaning: 'If this was the last link and {peer} has not shut down, it will be declared dead.',
    advice: 'Check the cable, switch, firewall and address of that link on both nodes.',
  },
  'heartbeat-links-dead': {
    what: '{peer} is alive, but all heartbeat links to it are down ({links}).',
    meaning:
      'The nodes still reach each other over another network, so there is no takeover. If that network fails too, each node declares the other dead.',
    advice: 'Check the cable, switch, firewall and address of these links on both nodes soon.',
  },
  'heartbeat-links-back': { what: 'A heartbeat link to {peer} works again.' },
  'detour-unavailable': {
    what: 'The fallback path over other networks (the detour) is not available ({call} on UDP port {port}: {error}).',
    meaning: 'The links are not affected. If all of them fail, each node declares the other dead.',
    advice: 'Find the program that uses the port ("ss -ulpn").',
  },
  'links-follow-addresses': {
    what: 'The addresses of this machine have changed, and the heartbeat links are now {links}.',
    meaning: "A ucast line with one of this machine's addresses is meant for the peer, and makes no link here.",
  },
  'link-recovered': { what: 'The link {link} works again.' },
  'link-send-failed': {
    what: 'Packets cannot be sent on {link}: {error} ({lost} lost).',
    advice: 'Check the device and its address.',
  },
  'late-heartbeat': {
    what: 'Late heartbeat: the interval between two keepalives from {node} was {intervalMs} ms.',
    meaning: 'If the interval reaches the deadtime, {node} is declared dead.',
    advice:
      'If this is frequent, look for high load or packet loss, or use a longer deadtime ("pairbeat observe" suggests one).',
  },
  'device-missing': {
    what: 'There is no network device {device}.',
    meaning: 'That link does not work; it is tried again when the device appears.',
    advice: 'Correct the name in ha.cf ("ip link" lists the devices).',
  },
  'device-without-broadcast': {
    what: '{device} has no IPv4 address with a broadcast address.',
    advice: 'Give it an address, or use ucast or mcast.',
  },
  'port-in-use': {
    what: 'Port {port} on {device} is used by another program.',
    advice: 'Find the program ("ss -ulpn"), or choose another udpport on both nodes.',
  },
  'port-forbidden': {
    what: 'Permission to open port {port} on {device} was denied.',
    advice: 'Start heartbeat as root.',
  },
  'socket-failed': { what: 'A network socket failed[ on {device}][ on {link}] ({call}): {error}.' },
  'socket-option-refused': {
    what: 'The kernel refused the socket option {option} on {device}: {error}.',
    meaning: 'The link works without it.',
  },
  'link-test-running': {
    what: 'A link test is already running.',
    advice: 'Wait a few seconds until it has finished.',
  },
  'link-test-nobody': {
    what: 'No packet from {peer} arrived on any link, on UDP port {port}.',
    meaning: 'Without a daemon, the test must run on both nodes at the same time.',
    advice:
      'Start "pairbeat link-test" on {peer} too, within a minute. If it is running there, then a firewall blocks that port (--port selects another), the nodes have different authkeys or links, or the network carries no broadcasts or multicast and needs ucast lines.',
  },
  'serial-open-failed': {
    what: 'The serial line {device} cannot be opened: {error}.',
    meaning: 'That link does not work; it is tried again every second.',
    advice: 'Check that the device exists and belongs to root ("ls -l {device}").',
  },
  'serial-in-use': {
    what: 'The serial line {device} is used by another program.',
    meaning: 'That link does not work; it is tried again every second.',
    advice:
      'Find the program ("fuser -v {device}"). It is often a getty, which you can disable with "systemctl disable".',
  },
  'serial-lost': {
    what: 'The serial line {device} has disappeared: {error}.',
    meaning: 'The daemon opens it again as soon as it is back.',
    advice: 'Check whether the adapter was unplugged.',
  },
  'no-link-opens': {
    what: 'None of the {links} links can be opened: {first}[ on {device}].',
    meaning: 'heartbeat does not start without a link.',
    advice: 'Correct the links in ha.cf, then run "pairbeat check".',
  },
  'native-calls-unavailable': {
    what: 'This system lacks a required feature: {needed}.',
    advice: 'Install Pairbeat on a platform that the koffi library supports (Linux on x64, arm64 and others).',
  },
};

const packets: MessageTable = {
  'packet-refused': {
    what: 'Packets are refused on {link}[ (from {source})]: {reason}. {suppressed} more since the last such message.',
    meaning: 'These packets are ignored.',
    advice:
      'If the reason is bad-mac or unknown-key, the authkeys files of the nodes differ, or another machine sends to this port.',
  },
  'unknown-node': {
    what: 'A correctly signed packet came from a node that ha.cf does not name: {node} (on {link}).',
    meaning: 'The packet is ignored.',
    advice:
      'If that node is the peer, correct its name on the node line of ha.cf: use the name that "uname -n" prints there. Another cluster on this network needs its own keys or port.',
  },
  'cloned-machine': {
    what: 'Another machine uses the name or UUID of this node (seen on {link} with generation {generation}; this node has {ownGeneration}).',
    meaning: 'Its packets are ignored. It is probably a clone of this machine.',
    advice: adviceOnClone,
  },
  'replaced-host': {
    what: 'The former {node}, which "pairbeat replace" has retired, is running at {address}.',
    meaning: 'Its packets are ignored.',
    advice:
      'Power it off, and erase its disk or its /etc/ha.d. To use that machine again, remove its UUID {uuid} from replaced_uuids in pairbeat.conf, and run "pairbeat reload".',
  },
  'messages-lost': {
    what: 'So many messages from {node} were lost that they cannot be requested again.',
    meaning: 'The next keepalive of {node} brings its current state.',
    advice: 'If this repeats, run "pairbeat link-test" and check the load of both nodes.',
  },
  'link-drops-large-packets': {
    what: 'Link {link} drops UDP packets of {bytes} bytes on the way to {node}.',
    meaning: 'This node now sends at most {small} bytes per packet on it. The link works, but needs more packets.',
    advice: 'Run "pairbeat link-test" to see which size passes, and raise the MTU of the path to 1280 or more.',
  },
  'send-rate-limited': {
    what: 'This node has had more to send than its rate limit allows for {seconds} s (next message: {messageType}).',
    meaning: 'Updates reach the peer with a delay. Keepalives are not affected.',
    advice: 'Look for a script or agent that changes attributes in a loop. If there is none, report this as a bug.',
  },
  'peer-does-not-hear-us': {
    what: '{node} does not receive the keepalives of this node, although this node receives those of {node}.',
    meaning: 'After its deadtime it will declare this node dead and take over the resources that run here.',
    advice: 'Check for a firewall or a one-way fault on the links, and for different keys.',
  },
  'peer-uuid-changed': {
    what: 'The UUID of {node} has changed from {from} to {to}.',
    meaning: 'The node was reinstalled, or another machine has taken its name.',
  },
  'peer-generation-not-durable': {
    what: "The peer's new generation number cannot be written to disk.",
    meaning:
      "Until it is written, the peer's packets are refused, because they could be replayed after a restart of this node.",
    advice: 'Free space in /var/lib/heartbeat, or check the disk.',
  },
  'message-not-sent': { what: 'A message of type {messageType} could not be sent: {reason}.' },
  'message-too-large': { what: 'A message does not fit into a packet.' },
  'authentication-self-test-failed': {
    what: 'The self-test of packet authentication failed: {method}, {reason}.',
    meaning: 'The daemon does not start, because it might accept forged packets or reject valid ones.',
    advice: 'Check whether the configuration of OpenSSL on this host disables {method}, as FIPS mode does.',
    values: {
      reason: {
        'wrong-result': 'it computes a wrong signature for a test packet',
        'right-key-rejected': 'it rejects a signature made with the right key',
        'wrong-key-accepted': 'it accepts a signature made with another key',
        'changed-packet-accepted': 'it accepts a modified packet',
      },
    },
  },
  'no-sending-key': { what: 'authkeys has no key with the number on its "auth" line.' },
  'unknown-key': { what: 'A packet is signed with a key number that authkeys does not have.' },
  'bad-mac': { what: 'The signature of a packet is not valid.' },
  oversized: { what: 'A packet is too long.' },
  truncated: { what: 'A packet is truncated.' },
  malformed: { what: 'A packet is not a heartbeat message.' },
  'too-many-fields': { what: 'A packet has too many fields.' },
};

export const linkMessages: MessageTable = { ...links, ...packets };
