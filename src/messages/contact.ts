/** Message texts for the likely reasons why the nodes have not met (src/daemon/contact/diagnosis.ts). */
import { adviceOnClone } from './links.ts';
import type { MessageTable } from './template.ts';

const sameFiles = 'then run "pairbeat reload" on both nodes';
const useUnicast = '[. If the network carries no {traffic}, as in most clouds, use ucast lines in ha.cf].';

export const contactMessages: MessageTable = {
  'no-contact': { what: '{cause}', meaning: '{advice}' },
  'contact-other-key': {
    what: 'The nodes probably have different keys: packets[ from {source}] are signed with a key or method that the authkeys of {node} does not have.',
    advice:
      'On the node with the right authkeys, run "pairbeat push-config --yes". Or copy the file with "scp -p", and run "pairbeat reload" on the node that received it.',
  },
  'contact-other-name': {
    what: 'A node with the right key calls itself {name}, but the ha.cf of {node} names the peer {peer}.',
    advice:
      'Write the names that "uname -n" prints into the node line of ha.cf on both nodes, then run "heartbeat -R".',
  },
  'contact-same-identity': {
    what: 'Another machine has the name or UUID of {node}, so {peer} is probably a copy of it.',
    advice: adviceOnClone,
  },
  'contact-packets-rejected': {
    what: 'The packets of {peer} arrive, but {node} rejects them.',
    advice: '"pairbeat status" and the log show the reason.',
  },
  'contact-device-down': {
    what: 'The network devices of all links of {node} are down, or have no carrier or address: {devices}.',
    advice: 'Check the cables and "ip address".',
  },
  'contact-firewall': {
    what: 'The firewall of {node} ({firewall}[, zone {zone}]) blocks UDP port {port}, on which the packets of {peer} arrive.',
    advice: 'Run "{command}" on {node}, and "pairbeat check" on {peer}.',
  },
  'contact-dropped-here': {
    what: 'The packets of {peer} reach {device} of {node}, but not the daemon. A firewall on {node} probably blocks UDP port {port}.',
    advice:
      'Find the rule with "nft list ruleset" or "iptables -S", and allow the port. If there is none, compare the networks in "ip address show {device}" on both nodes.',
  },
  'contact-other-port': {
    what: '{peer} sends to UDP port {theirs}, but {node} uses port {port}.',
    advice: `Use the same udpport in both ha.cf files, above the links, and the same port in mcast lines; ${sameFiles}.`,
  },
  'contact-other-link': {
    what: '{peer} sends to {destination} on {device}, but {node} has no such link.',
    advice: `Use the same bcast, mcast and ucast lines in both ha.cf files, ${sameFiles}.`,
  },
  'contact-wrong-address': {
    what: 'The {kind} link of {node} on {device} sends to {address}, but {peer} has the address {actual}.',
    advice: `Write "{kind} {device} {actual}" in ha.cf instead, ${sameFiles}.`,
  },
  'contact-not-sent': {
    what: 'A firewall on {node} blocks outgoing packets to UDP port {port} of {peer} ({address}).',
    advice: 'Find the rule with "nft list ruleset" or "iptables -S", and allow the port.',
  },
  'contact-rejected-there': {
    what: 'A firewall on {peer} ({address}) or on the way there rejects UDP port {port}.',
    advice: 'Run "pairbeat check" on {peer}. For firewalld and ufw, it prints the command that opens the port.',
  },
  'contact-one-way': {
    what: 'Packets pass only from {peer} to {node}. Probably [a firewall blocks UDP port {port} towards {peer}, or ]the nodes have different links, keys or node names. A hung or failed disk on {peer} can have the same effect.',
    advice:
      'Run "pairbeat status" on {peer}, which shows what arrives there. "pairbeat push-config" compares the files.',
  },
  'contact-not-running': {
    what: 'heartbeat is probably not running on {peer}: {address} answers that UDP port {port} is closed.',
    advice: 'Run "systemctl start heartbeat" there. If it is running, check its address, its udpport and its firewall.',
  },
  'contact-no-broadcast': {
    what: '{peer} answers a ping at {address}, but its keepalives do not arrive. The network probably carries no {traffic}, as in most clouds, and needs {kind} links.',
    advice: `Write "{kind} {device} {ownAddress}" and "{kind} {device} {address}" in both ha.cf files, ${sameFiles}. If that does not help, check that heartbeat runs on {peer}, and that no firewall blocks UDP port {port}.`,
  },
  'contact-port-blocked': {
    what: '{address} answers a ping, but no keepalive of {peer} arrives. Probably a firewall or security group blocks UDP port {port}, or {peer} sends to a wrong ucast address. A hung or failed disk on {peer} can have the same effect.',
    advice: 'Run "pairbeat status" on {peer}, and allow the port in both directions.',
  },
  'contact-unreachable': {
    what: '{peer} does not answer a ping at {addresses}. It is off, has another address, or a firewall or the network blocks the packets.',
    advice: `Start {peer}, compare its "ip address" with the links in ha.cf, and allow UDP port {port}${useUnicast}`,
  },
  'contact-nothing-arrives': {
    what: 'No packet of {peer} arrives. Perhaps heartbeat is not running there[, the network carries no {traffic}], or a firewall blocks UDP port {port}.',
    advice: `Run "pairbeat status" on {peer}, and compare the links and udpport with "pairbeat push-config"${useUnicast}`,
  },
  'contact-serial-silent': {
    what: 'No packet of {peer} arrives on a serial link.',
    advice:
      'Run "pairbeat status" on {peer}. Check that the cable is a null-modem cable, and that baud is the same on both nodes.',
  },
};
