import type { WordTable } from './words.ts';

/** What the agent host, the guardian, own agents and the lookup of scripts report. */
export const agentWords: WordTable = {
  'agent-call-unknown': {
    what: 'The agent host does not know with what {resource} is called.',
    meaning: 'It was started by a configuration that is gone.',
    advice: 'Stop it by hand, then "pairbeat cleanup {resource}".',
  },
  'agent-class-unknown': {
    what: '{resource} is of the class {class}, which is not known.',
    advice: 'Use ocf, lsb, systemd, service or heartbeat.',
  },
  'hook-failed': {
    what: 'The hook {hook} failed: {how}[, saying: {said}].',
    meaning: 'A hook has no influence on resources: nothing else was changed by this.',
    advice: 'Run the script by hand with the variables that docs/configure/hooks.md lists.',
  },
  'hook-dropped': {
    what: 'The hook {hook} was not run: {limit} others wait already.',
    meaning: 'A hook that hangs holds up those behind it. Resources are not affected.',
    advice: 'See which script of rc.d does not end.',
  },
  'hook-done': { what: 'The hook {hook} has run.' },
  'hook-unsafe': {
    what: 'The hook {hook} is not run: {reason}.',
    meaning: 'Whoever can change that file could become root through it.',
    advice: 'chown root:root {hook} and chmod 755 {hook}, then "heartbeat -r".',
  },
  'address-conflict': {
    what: '{ip} on {nic} is used by two machines: {hardware} answers for it too.',
    meaning: 'Clients reach one or the other by chance.',
    advice: 'Find the machine with that hardware address and take {ip} away from it.',
  },
  'address-shared': {
    what: 'An address of {group} ({resource}) is used by two machines: {hardwareAddress} answers for it too.',
    meaning: 'Clients reach one or the other by chance. The other node may not have let go of it.',
    advice: 'Find the machine with that hardware address and take the address away from it.',
  },
  'address-in-use': {
    what: 'An address is in use already[: {ip}][: {resource}][; {hardware} answers for it][ on {nic}][; {hardwareAddress} answers for it].',
    meaning: 'It was not configured here.',
    advice: 'Take it from that machine, or use another address.',
  },
  'address-lost': {
    what: 'The kernel removed {ip} together with another address of its subnet, and it could not be configured again.',
    meaning: 'The group it belongs to is without its address.',
    advice: 'Stop and start that group, or set net.ipv4.conf.all.promote_secondaries to 1.',
  },
  'address-missing': {
    what: 'No address is given.',
    advice: 'Write IPaddr::ADDRESS/NETMASK/DEVICE (crm mode: ip=ADDRESS).',
  },
  'address-invalid': { what: '"{ip}" is not an IP address.' },
  'address-argument-invalid': {
    what: '"{argument}" has too many parts.',
    advice: 'Write ADDRESS/NETMASK/DEVICE[:LABEL]/BROADCAST.',
  },
  'netmask-invalid': {
    what: '"{netmask}" is not a netmask.',
    advice: 'Write a prefix length like 24, or 255.255.255.0.',
  },
  'broadcast-invalid': { what: '"{broadcast}" is not an IPv4 broadcast address.' },
  'nic-invalid': { what: '"{nic}" cannot be the name of a network device.' },
  'label-invalid': { what: 'The label "{label}" is not possible: at most 15 characters together with the device.' },
  'lifetime-invalid': {
    what: '"{lifetime}" is no preferred lifetime.',
    advice: 'Write a number of seconds, or forever.',
  },
  'network-namespace-unsupported': {
    what: 'Addresses cannot be put into another network namespace ({namespace}).',
    advice: 'Leave out network_namespace.',
  },
  'nic-missing': { what: 'There is no network device {nic} on this node to put {ip} on.' },
  'nic-not-found-by-route': {
    what: 'No connected network contains {ip}, so no device could be chosen.',
    advice: 'Write {ip}/NETMASK/DEVICE.',
  },
  'netmask-not-found-by-route': {
    what: '{nic} has no connected network that contains {ip}, so no netmask could be chosen.',
    advice: 'Write {ip}/NETMASK/{nic}.',
  },
  'cluster-address-invalid': {
    what: '"{word}" is not possible for an address that both nodes answer.',
    advice: 'Write CLUSTERIP::ADDRESS/PREFIX/DEVICE.',
  },
  'cluster-address-own-missing': {
    what: '{nic} has no address of its own in the network of {ip}.',
    meaning: 'Without one this node cannot find the clients that it is to answer.',
    advice: 'Give {nic} an address of that network.',
  },
  'cluster-rules-restored': {
    what: 'Somebody has changed or flushed the packet filter rules of {ip}: they are in place again.',
    meaning: 'Without them both nodes answer every client.',
    advice: 'Let what restarts the packet filter leave the tables named pairbeat_... alone.',
  },
  'packet-filter-refused': {
    what: 'The packet filter (nft) could not be set: {reason}.',
    advice: 'Install the package nftables on both nodes; "nft list ruleset" shows what is there.',
  },
  'source-address-second': {
    what: 'Connections that this node opens leave from {other} already, so {ip} is not used for that here.',
    meaning: 'They can leave from one address only. {ip} takes its place when {other} has gone.',
  },
  'source-address-missing': {
    what: '{ip} is not configured on this node, so nothing can leave from it.',
    advice: 'Name the address before IPsrcaddr in the line.',
  },
  'source-route-missing': {
    what: 'No route leads through {nic}, which has {ip}, to where connections are to leave from it.',
    advice: 'See "ip route".',
  },
  'source-destination-invalid': {
    what: '"{destination}" is no destination of the same kind as the address.',
    advice: 'Write an address or a network like 10.9.0.0/16.',
  },
  'source-parameter-invalid': {
    what: '"{value}" is not possible for the parameter {name} of IPsrcaddr.',
    advice: 'Write its number.',
  },
  'announce-failed': {
    what: 'The address could not be announced on {nic}: {reason}.',
    meaning: 'It works here, but neighbours may send to its former place until their caches expire.',
  },
  'netlink-refused': { what: 'The kernel refused to {what}: {reason}.' },
  'netlink-unavailable': {
    what: 'The kernel gives no netlink socket: {reason}.',
    meaning: 'Addresses are moved by the command ip, which takes milliseconds instead of microseconds.',
  },
  'raw-socket-unavailable': {
    what: 'The kernel gives no raw socket: {reason}.',
    meaning: 'Addresses are announced by the command arping, and address conflicts are not noticed.',
  },
  'realtime-unavailable': {
    what: 'Real-time priority is not possible: {reason}.',
    meaning: 'On a busy machine keepalives and takeovers may be late by tenths of a second.',
    advice:
      'Run as root, or allow it (LimitRTPRIO in the systemd unit). If root is refused too, the kernel gives real time to groups of processes (CONFIG_RT_GROUP_SCHED), and the group of this service has no share: "sysctl kernel.sched_rt_runtime_us=-1", or write "realtime off".',
  },
  'guardian-acted': {
    what: 'The daemon was silent for too long: the guardian released the addresses and stopped the rest[ ({addresses} of {held} resources were addresses)].',
    meaning: 'The peer takes over.',
    advice: 'See the log for why the daemon ended or hung, and start it again.',
  },
  'address-release-failed': {
    what: 'The guardian could not release an address: {reason} ({outcome}).',
    meaning: 'The address may be on both nodes now.',
    advice: 'Remove it by hand: ip address delete ADDRESS dev DEVICE.',
  },
  'guardian-stop-failed': {
    what: 'The guardian could not stop {resource} of group {group}: {reason} ({outcome}).',
    meaning: 'It may run on both nodes now.',
    advice: 'Stop it by hand.',
  },
  'operation-reaped': {
    what: 'An operation that the agent host before this one had under way was ended (processes: {processes}).',
    meaning: 'Its resource counts as unknown until it has been stopped.',
  },
  'fencing-reaped': {
    what: 'What a fence device had been told by a process of heartbeat that is gone was ended (processes: {processes}).',
    meaning: 'Nobody waits for it any more. Whether it has switched the other node off is not known.',
  },
  'agent-background-failed': { what: 'Work after the start of a resource failed: {reason}.' },
  'host-inventory-unwritable': {
    what: 'The agent host cannot write down what it runs: {reason}.',
    meaning: 'If it dies, the next one does not know what to stop.',
    advice: 'Make room in the run directory.',
  },
  'host-inventory-damaged': {
    what: 'What the agent host had written down of the things that run here is damaged: {file}.',
    meaning: 'Everything that heartbeat manages may run here, so it is all stopped first, before anything is started.',
  },
  'host-fault': {
    what: 'The agent host is broken: {reason}.',
    meaning: 'It releases the addresses, stops the rest and ends; the daemon starts a new one.',
    advice: 'This is a fault of Pairbeat: keep this line and <run-dir>/guardian.log for a report.',
  },
  'host-start-failed': {
    what: 'The agent host does not start: {reason}.',
    meaning:
      'No resource can be started or stopped without it. A running daemon keeps trying. A daemon that is starting exits with an error.',
  },
  'host-slow': {
    what: 'The agent host is alive but slow to answer.',
    meaning: 'The daemon waits for it. Starts, stops and monitors are delayed until it gets enough CPU time.',
    advice: 'Check the load of this machine and any CPU limit on the service.',
  },
  'realtime-dropped': {
    what: 'The {subject} stayed busy at real-time priority and now runs at normal priority.',
    meaning:
      'Within 10 s it used at least 5 s of CPU time, or used half as much and hardly ever slept. That can starve other programs. On a busy machine keepalives and takeovers may now be late. It returns to real-time priority after a quiet minute, or longer if this has happened before.',
    advice:
      'Check the log for a flood of messages or operations. If there is none, send the output of "pairbeat report".',
  },
  'realtime-restored': { what: 'The {subject} is no longer busy and runs at real-time priority again.' },
  'agent-name-invalid': {
    what: '"{name}" cannot be the name of a resource script.',
    advice: 'Use letters, digits, dot, dash and underscore.',
  },
  'agent-unit-invalid': {
    what: '"{resource}" names no unit of systemd.',
    advice: 'The form is systemd::NAME or systemd::NAME.service, with one name.',
  },
  'agent-not-executable': {
    what: 'The script of {resource} is there, but not executable: {file}.',
    meaning: 'It cannot be started here.',
    advice: 'chmod 755 {file}',
  },
  'agent-missing': {
    what: 'There is no script for {resource}.',
    meaning: 'It cannot be started here.',
    advice: 'Put an executable file at one of: {places}.',
  },
  'agent-file-unsafe': {
    what: '{file}, which {resource} would run as root, can be changed by others.',
    meaning: 'It is not run.',
    advice: 'chown root:root {file} && chmod go-w {file}',
  },
  'ocf-parameter-invalid': { what: '{file}, line {line}: "{text}" is not name=value.' },
  'ocf-parameters-unreadable': { what: '{file} cannot be read: {reason}.' },
  'ocf-parameters-too-long': { what: '{file}: more than {limit} bytes of parameters.' },
  'command-missing': {
    what: 'The command {command} cannot be run: {reason}.',
    meaning: 'A resource agent needs it.',
    advice: 'Install it on both nodes.',
  },
  'program-not-started': {
    what: '{file} cannot be started: {reason}.',
    advice: 'Correct the parameter command of the resource, or install the program on both nodes.',
  },
  'no-answer': {
    what: '{url} does not answer: {reason}.',
  },
  'mail-not-sent': {
    what: 'The mail to {to} was not sent: {reason}.',
    meaning: 'The group is not held up by it.',
    advice: 'Install a mail server that has the command sendmail, or use alert_mail in pairbeat.conf.',
  },
  'parameter-wrong': {
    what: '{reason}',
    advice: 'The parameters are in docs/reference/agents.md.',
  },
};
