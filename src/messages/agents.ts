/**
 * Message texts about running resource agents: errors of the agent host (the process that runs agents), of its guardian
 * (which stops resources when the daemon dies), of the built-in agents such as IPaddr, and of the search for agent
 * scripts. Each key is a problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const agentMessages: MessageTable = {
  'agent-call-unknown': {
    what: 'The agent host does not know the agent and parameters of {resource}.',
    meaning: 'The resource was started under a configuration that no longer exists.',
    advice: 'Stop it by hand, then run "pairbeat cleanup {resource}".',
  },
  'agent-class-unknown': {
    what: '{resource} has the unknown class {class}.',
    advice: 'Use ocf, lsb, systemd, service or heartbeat.',
  },
  'postgresql-event': { what: '{resource}: {text}.' },
  'postgresql-manager-unreachable': {
    what: 'The instance manager of {resource} on this node cannot be reached: {reason}.',
    advice: 'Run the command as root, and check with "pairbeat status" that the resource is started on this node.',
  },
  'hook-failed': {
    what: 'The hook {hook} failed: {how}[, with the output: {said}].',
    meaning: 'Hooks do not affect resources, so nothing else changed.',
    advice: 'Run the script by hand with the variables that docs/configure/hooks.md lists.',
  },
  'hook-dropped': {
    what: 'The hook {hook} was not run: {limit} other hooks are already waiting.',
    meaning: 'Hooks run one after another, so a hook that hangs delays the others. Resources are not affected.',
    advice: 'Find the script in rc.d that does not exit.',
  },
  'hook-done': { what: 'The hook {hook} has run.' },
  'hook-unsafe': {
    what: 'The hook {hook} is not run: {reason}.',
    meaning: 'A user who can change that file could become root through it.',
    advice: 'Run "chown root:root {hook}" and "chmod 755 {hook}", then "heartbeat -r".',
  },
  'program-at-risk': {
    what: 'Another user can influence what {file} runs: {reason}.',
    meaning: 'The program still runs, and that user could gain its rights.',
    advice: 'Move its files to a directory that only root can change, or run it as that user.',
  },
  'address-conflict': {
    what: '{ip} on {nic} is used by two machines: {hardware} answers for it too.',
    meaning: 'Clients reach either machine at random.',
    advice: 'Find the machine with that hardware address and remove {ip} from it.',
  },
  'address-shared': {
    what: 'An address of {group} ({resource}) is used by two machines: {hardwareAddress} answers for it too.',
    meaning: 'Clients reach either machine at random. The peer may not have released the address.',
    advice:
      'Find the machine with that hardware address and remove the address from it. Then run "pairbeat cleanup {group}", which ends this alarm.',
  },
  'address-stray': {
    what: 'Another program has added an address of {group} ({resource}) on {node}, where the group is stopped.',
    meaning: 'Clients may reach {node} instead of the node that runs the service.',
    advice:
      'On {node}, stop the program that added it, such as keepalived or a network manager, and remove the address with "ip address del". That ends this alarm.',
  },
  'address-in-use': {
    what: 'An address is already in use[: {ip}][: {resource}][; {hardware} answers for it][ on {nic}][; {hardwareAddress} answers for it].',
    meaning: 'The address was not added to this node.',
    advice: 'Remove it from that machine, or use another address.',
  },
  'address-lost': {
    what: 'The kernel removed {ip} together with another address of its subnet, and it could not be added again.',
    meaning: 'Clients cannot reach the service at that address.',
    advice: 'Restart the address resource, or set net.ipv4.conf.all.promote_secondaries to 1.',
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
    advice: 'Write a prefix length such as 24, or a mask such as 255.255.255.0.',
  },
  'broadcast-invalid': { what: '"{broadcast}" is not an IPv4 broadcast address.' },
  'nic-invalid': { what: '"{nic}" is not a valid name for a network device.' },
  'label-invalid': {
    what: 'The label "{label}" is not valid: device name and label together may have at most 15 characters.',
  },
  'lifetime-invalid': {
    what: '"{lifetime}" is not a valid preferred lifetime.',
    advice: 'Write a number of seconds, or forever.',
  },
  'network-namespace-unsupported': {
    what: 'Addresses cannot be added in another network namespace ({namespace}).',
    advice: 'Remove the parameter network_namespace.',
  },
  'nic-missing': { what: '{ip} cannot be added: this node has no network device {nic}.' },
  'nic-not-found-by-route': {
    what: 'No connected network contains {ip}, so no device could be chosen.',
    advice: 'Write {ip}/NETMASK/DEVICE.',
  },
  'netmask-not-found-by-route': {
    what: '{nic} has no connected network that contains {ip}, so no netmask could be chosen.',
    advice: 'Write {ip}/NETMASK/{nic}.',
  },
  'cluster-address-invalid': {
    what: '"{word}" is not a valid argument for a CLUSTERIP address.',
    advice: 'Write CLUSTERIP::ADDRESS/PREFIX/DEVICE.',
  },
  'cluster-address-own-missing': {
    what: '{nic} has no address of its own in the network of {ip}.',
    meaning: 'Without such an address, this node cannot resolve the hardware addresses of its clients.',
    advice: 'Give {nic} an address in that network.',
  },
  'cluster-rules-restored': {
    what: 'Another program changed or flushed the packet filter rules of {ip}. The rules have been restored.',
    meaning: 'Without these rules, both nodes answer every client.',
    advice: 'Configure your firewall service to keep the nftables tables named pairbeat_... when it restarts.',
  },
  'packet-filter-refused': {
    what: 'The packet filter rules (nft) could not be set: {reason}.',
    advice: 'Install the package nftables on both nodes. "nft list ruleset" shows the current rules.',
  },
  'source-address-second': {
    what: 'Outgoing connections already use the source address {other}, so {ip} is not used as a source address here.',
    meaning: 'Only one source address can apply. {ip} replaces {other} when that is stopped.',
  },
  'source-address-missing': {
    what: '{ip} is not configured on this node, so it cannot be a source address.',
    advice: 'Start the address before IPsrcaddr: put it earlier in the group.',
  },
  'source-route-missing': {
    what: 'There is no route to the destination through {nic}, the device that has {ip}.',
    advice: 'Check the routes with "ip route".',
  },
  'source-destination-invalid': {
    what: '"{destination}" is not a destination of the same IP version as the address.',
    advice: 'Write an address, or a network such as 10.9.0.0/16.',
  },
  'source-parameter-invalid': {
    what: '"{value}" is not a valid value for the parameter {name} of IPsrcaddr.',
    advice: 'Write the value as a number.',
  },
  'announce-failed': {
    what: 'The address could not be announced on {nic}: {reason}.',
    meaning: 'The address is configured here, but neighbours may send to the previous node until their caches expire.',
  },
  'address-unannounced': {
    what: '{node} could not announce the address {resource}: {reason}.',
    meaning: 'Clients may send to the previous node until their caches expire. The announcement is tried again.',
    advice:
      'Check that the device is up. If Pairbeat lacks the capability CAP_NET_RAW, grant it in the unit or container, then stop and start Pairbeat on {node}.',
  },
  'netlink-refused': { what: 'The kernel refused to {what}: {reason}.' },
  'netlink-unavailable': {
    what: 'A netlink socket cannot be opened: {reason}.',
    meaning: 'Addresses are moved with the ip command instead, which takes milliseconds rather than microseconds.',
  },
  'raw-socket-unavailable': {
    what: 'A raw socket cannot be opened: {reason}.',
    meaning: 'Addresses are announced with the arping command instead, and address conflicts are not detected.',
  },
  'realtime-unavailable': {
    what: 'Real-time priority is not available: {reason}.',
    meaning: 'On a busy machine, keepalives and takeovers may be late by tenths of a second.',
    advice:
      'Run as root, or allow it with LimitRTPRIO in the systemd unit. If root is refused too, the kernel allots real time per cgroup (CONFIG_RT_GROUP_SCHED) and this service has no share: run "sysctl kernel.sched_rt_runtime_us=-1", or set "realtime off".',
  },
  'guardian-acted': {
    what: 'The daemon did not respond for too long, so the guardian released the addresses and stopped the other resources[ ({addresses} of {held} resources were addresses)].',
    meaning: 'The peer may have taken them over.',
    advice:
      'Find in the log why the daemon exited or hung, and start it if it does not run. Then run "pairbeat cleanup", which ends this alarm.',
  },
  'address-release-failed': {
    what: 'The guardian could not release an address: {reason} ({outcome}).',
    meaning: 'The address may now be on both nodes.',
    advice: 'Remove it by hand: ip address delete ADDRESS dev DEVICE.',
  },
  'guardian-stop-failed': {
    what: 'The guardian could not stop {resource} (part of {group}): {reason} ({outcome}).',
    meaning: 'The resource may now run on both nodes.',
    advice: 'Stop it by hand.',
  },
  'operation-reaped': {
    what: 'An operation that the previous agent host left running was killed (processes: {processes}).',
    meaning: 'The state of its resource is unknown until the resource has been stopped.',
  },
  'fencing-reaped': {
    what: 'A fence agent that a previous heartbeat process left running was killed (processes: {processes}).',
    meaning: 'Its result is lost, so it is not known whether it powered the peer off.',
  },
  'agent-background-failed': { what: 'A background task of a started resource failed: {reason}.' },
  'host-inventory-unwritable': {
    what: 'The agent host cannot write its inventory of running resources: {reason}.',
    meaning: 'If the agent host dies, its successor will not know which resources to stop.',
    advice: 'Free space in the run directory.',
  },
  'host-inventory-damaged': {
    what: "The agent host's inventory of running resources is damaged: {file}.",
    meaning: 'Any resource may be running on this node, so all of them are stopped before any is started.',
  },
  'host-fault': {
    what: 'The agent host hit an internal error: {reason}.',
    meaning: 'It releases the addresses, stops the other resources and exits. The daemon then starts a new agent host.',
    advice: 'This is a bug in Pairbeat. Please report it with this line and <run-dir>/guardian.log.',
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
    what: '"{name}" is not a valid name for a resource script.',
    advice: 'Use letters, digits, dot, dash and underscore.',
  },
  'agent-unit-invalid': {
    what: '"{resource}" does not name a systemd unit.',
    advice: 'Write systemd::NAME or systemd::NAME.service, with exactly one name.',
  },
  'agent-not-executable': {
    what: 'The script of {resource} exists but is not executable: {file}.',
    meaning: 'The resource cannot be started on this node.',
    advice: 'chmod 755 {file}',
  },
  'agent-missing': {
    what: 'There is no script for {resource}.',
    meaning: 'The resource cannot be started on this node.',
    advice: 'Install an executable file at one of: {places}.',
  },
  'agent-file-unsafe': {
    what: '{file}, which {resource} would run as root, can be changed by other users.',
    meaning: 'The file is not run.',
    advice: 'chown root:root {file} && chmod go-w {file}',
  },
  'ocf-parameter-invalid': { what: '{file}, line {line}: "{text}" is not name=value.' },
  'ocf-parameters-unreadable': { what: '{file} cannot be read: {reason}.' },
  'ocf-parameters-too-long': { what: '{file} has more than {limit} bytes of parameters.' },
  'command-missing': {
    what: 'The command {command} cannot be run: {reason}.',
    meaning: 'A resource agent needs it.',
    advice: 'Install it on both nodes.',
  },
  'program-not-started': {
    what: '{file} cannot be started: {reason}.',
    advice: 'Correct the parameter "command" of the resource, or install the program on both nodes.',
  },
  'no-answer': {
    what: '{url} does not answer: {reason}.',
  },
  'mail-not-sent': {
    what: 'The mail to {to} was not sent: {reason}.',
    meaning: 'Other resources start and stop as usual.',
    advice: 'Install a mail server that provides the sendmail command, or use alert_mail in pairbeat.conf.',
  },
  'parameter-wrong': {
    what: '{reason}',
    advice: 'docs/reference/agents.md lists the parameters.',
  },
};
