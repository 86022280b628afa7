/**
 * The texts of the findings about ping nodes and about the built-in versions of ipfail, pingd and dopd, which the codes
 * call helpers. They are part of the table in `../finding-texts.ts`.
 *
 * `heartbeat` is how Heartbeat 3.0.6 reacts to the same file. A finding with `onlyAsHeartbeat` is shown only by
 * `pairbeat check --as-heartbeat`.
 */
import type { FindingText } from '../finding-texts.ts';

export const pingTexts = {
  'ping-name': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ address, family }) =>
      family === 6
        ? `"${address}" is not an IPv6 address`
        : `"${address}" is neither an IPv4 address nor a name in /etc/hosts`,
    advice: ({ address, directive }) =>
      `${directive ? `Did you mean \`${directive} ${address}\`? ` : ''}Write the address itself, or add the name to /etc/hosts. Pairbeat never queries a name server; Heartbeat does, and fails to start if it gets no answer.`,
  },
  'ping-device-missing': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ address }) => `${address} is link-local and names no device, so it is not pinged and counts as dead`,
    advice: ({ address, device }) => `Add the device: ${address}%${device}`,
  },
  'ping-device-unknown-to-heartbeat': {
    severity: 'note',
    heartbeat: 'refuses',
    onlyAsHeartbeat: true,
    problem: ({ address }) => `Heartbeat does not accept a device after an address (${address})`,
  },
  'ping-is-this-node': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ address }) =>
      `${address} is this machine itself: it always answers, so it does not show whether clients are reachable`,
    advice: () => 'Use an address on the path to the clients, such as the router or the switch.',
  },
  'ping-is-the-other-node': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ address, node }) =>
      `${address} is the peer, ${node}: if the peer dies, this node appears to have lost its network`,
    advice: () => 'Use an address on the path to the clients, such as the router or the switch.',
  },
  'ping-is-a-service-address': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ address }) =>
      `${address} is a service address from haresources: the node that runs it pings itself, which does not show whether clients are reachable`,
    advice: () => 'Use an address on the path to the clients, such as the router or the switch.',
  },
  'ping-member': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ address, group }) =>
      `"${address}" is neither an address nor a name in /etc/hosts, so ping group ${group} ignores it`,
    advice: () => 'Write the address itself, or put the name into /etc/hosts.',
  },
  'pingd-host': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ host }) => `"${host}" is neither an address nor a name in /etc/hosts, so pingd ignores it`,
    advice: () => 'Write the address itself, or put the name into /etc/hosts.',
  },
  'ping-twice': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ name }) => `the ping node ${name} is already defined, so this one is ignored`,
    advice: () => 'Remove one of the two.',
  },
  'ping-too-many': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ limit }) => `more than ${limit} ping addresses; each is pinged at every keepalive`,
    advice: () => 'Keep only the addresses that matter, and put equivalent ones into a ping_group.',
  },
  'helper-not-installed': {
    severity: 'note',
    heartbeat: 'refuses',
    onlyAsHeartbeat: true,
    problem: ({ path }) => `${path} is not an executable program on this machine`,
    advice: () => 'Pairbeat has it built in and does not need the file; Heartbeat would not start with this line.',
  },
  'helper-user': {
    severity: 'note',
    heartbeat: 'refuses',
    onlyAsHeartbeat: true,
    problem: ({ user }) => `there is no user ${user} on this machine`,
    advice: () => 'The built-in program does not need the user; Heartbeat would not start with this line.',
  },
  'helper-option': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ helper, options }) => `the built-in ${helper} does not support "${options}"`,
    advice: () => 'Its options are -m multiplier, -d dampening, -a attribute, -h host, -i interval and -n attempts.',
  },
  'helper-twice': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ helper }) => `${helper} is already enabled by an earlier line`,
    advice: () => 'Remove one of the two.',
  },
  'helper-without-ping': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ helper }) => `${helper} has nothing to ping, because ha.cf has no ping node`,
    advice: () => 'Add a `ping` line with the address of a router that every client goes through.',
  },
  'ipfail-legacy': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: () => 'ipfail has no effect with auto_failback legacy, which does not support standby requests',
    advice: () =>
      'Write `auto_failback on` or `auto_failback off`. With legacy, Heartbeat starts ipfail, which then exits.',
  },
} as const satisfies Record<string, FindingText>;
