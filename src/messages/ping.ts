/**
 * Message texts about network connectivity (ping nodes and lost carrier), and about the Heartbeat programs that are
 * built into the daemon: ipfail, pingd and dopd (the DRBD outdate-peer daemon). Each key is a problem code;
 * `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const pingMessages: MessageTable = {
  'ping-node-up': { what: 'Ping node {name} answers ({live} of {count} do).' },
  'ping-node-dead': {
    what: 'Ping node {name} has not answered for {deadMs} ms ({live} of {count} still do).',
    meaning: 'Either the ping node is down, or this node has lost its network connection to it.',
    advice:
      'Check the cable, switch and routes of this node. "pairbeat status" shows which ping nodes each node reaches.',
  },
  'ping-node-never-up': {
    what: 'Ping node {name} does not answer ({live} of {count} do).',
    meaning: 'It counts as dead until it answers. Some devices never answer pings.',
    advice: 'Try "ping {name}" on this machine. If it never answers, replace it in ha.cf with a host that does.',
  },
  'ping-by-command': {
    what: 'An {family} socket for pings cannot be opened ({error}).',
    meaning:
      'The daemon runs the ping command instead, which costs one process and a few milliseconds of CPU time per ping.',
    advice: 'Run the daemon as root, or allow its group to use ping sockets (sysctl net.ipv4.ping_group_range).',
  },
  'ping-socket-failed': { what: 'A socket for pings could not be opened ({error}).' },
  'ipfail-gives': {
    what: '{peer} reaches {theirs} ping nodes and this node only {ours}, so this node hands its resources over.',
  },
  'carrier-gives': {
    what: '{device} has had no carrier for two seconds, so this node hands {groups} over to {peer}, where clients can reach it.',
    advice: 'Check the cable of {device} and the switch port at its other end.',
  },
  'service-network-lost': {
    what: '{node} has lost the network on {device}: it gets no reply from {targets}, which answered {peer}.',
    meaning:
      'Clients probably cannot reach {node} there. The addresses of that network run on {peer} if it can take them.',
    advice:
      'Check the switch port, the VLAN and the firewall of {node}. If only its pings are blocked, allow them, or set "network_check off" in pairbeat.conf.',
  },
  'service-network-back': { what: 'The network on {device} no longer counts as lost.' },
  'service-network-gives': {
    what: 'Only {peer} reaches the network of {device}, so this node hands {groups} over to it.',
    advice: 'Check the switch port and the VLAN of {device}.',
  },
  'carrier-lost': {
    what: '{node} has no carrier or no working network[ on {devices}] for the address {groups}.',
    meaning: 'Clients cannot reach it on {node}. It runs on the other node if that node can take it.',
    advice: 'Check the cable of {node} and the switch port at its other end.',
  },
  'address-unreachable': {
    what: 'Clients cannot reach {group}: it runs here, {device} has no carrier or no working network, and {peer} cannot run it now.',
    meaning: 'It stays here, and moves as soon as {peer} reports that clients can reach it there.',
    advice: 'Check the cable of {device} and the switch port at its other end, on both nodes.',
  },
  'no-carrier': {
    what: 'This node is disconnected: no carrier on {devices}.',
    meaning: 'This node does not take over even if {peer} fails, because clients could not reach it.',
    advice: 'Check the cables of {devices} and the switch ports at their other ends.',
  },
  'network-unknown': {
    what: 'The daemon cannot read the state of the network devices ({reason}).',
    meaning: 'An unplugged cable causes no failover, except through ipfail.',
    advice: 'Allow the daemon to use netlink sockets (RestrictAddressFamilies in its unit).',
  },
  'dopd-off': {
    what: 'dopd is not enabled.',
    meaning: 'No request was sent to the peer.',
    advice: 'Add "respawn hacluster /usr/lib/heartbeat/dopd" to ha.cf on both nodes and restart heartbeat.',
  },
  'dopd-resource': {
    what: '"{resource}" is not a valid name for a DRBD resource.',
    meaning: 'No request was sent to the peer.',
    advice: 'A name has only letters, digits and _ . + -. DRBD passes the name to its handlers in $DRBD_RESOURCE.',
  },
  'dopd-answer': {
    what: '{resource} on {peer}: {code}.',
    values: {
      code: {
        3: 'the data is already inconsistent and cannot be used (3)',
        5: 'the node cannot be reached (5)',
        6: 'it is primary there and was not changed (6)',
        7: 'the node was fenced (7)',
        20: 'it could not be marked outdated, or the result is unknown (20)',
      },
    },
  },
  'dopd-outdated-here': {
    what: 'At the request of {peer}, this node ran "drbdadm outdate" for {resource} (exit code: {exitCode}), and replied {code}.',
    values: {
      code: {
        20: '20, because the copy is not known to be outdated. Writes on the peer may wait until DRBD reconnects. Check "drbdadm status" on both nodes',
      },
    },
  },
  'dopd-refused': {
    what: '{peer} asked this node to mark its copy of {resource} outdated, and the request was refused.',
    meaning:
      'dopd is not enabled on this node, the resource name is not valid, or too many such requests are in progress.',
    advice: 'Add "respawn hacluster /usr/lib/heartbeat/dopd" to ha.cf on both nodes.',
  },
};
