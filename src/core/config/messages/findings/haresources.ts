/** Findings about haresources. */
import type { FindingText } from '../finding-texts.ts';

export const haresourcesTexts = {
  'resource-node-unknown': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ node }) => `a line begins with the node that should run the group; "${node}" is not a node of ha.cf`,
    advice: ({ nodes, nearest }) =>
      `Nodes are: ${nodes}.${nearest ? ` Did you mean ${nearest}?` : ' To go on with the line above end that one with a blank and \\, with nothing behind.'}`,
  },
  'group-empty': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ node }) => `the line names no resource for ${node} and has no effect`,
  },
  'groups-missing': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: () => 'no group is defined: the nodes watch each other, and there is nothing to take over',
    advice: () => 'A line looks like this: `node1 192.168.1.100/24/eth0 nginx`.',
  },
  'group-twice': {
    severity: 'error',
    heartbeat: 'misreads',
    problem: ({ key, line }) =>
      `the group ${key} is defined in line ${line} already: Heartbeat would start and stop only one of the two`,
    advice: () => 'A group is known by its first resource. Join the lines, or begin one with another resource.',
  },
  'group-ambiguous': {
    severity: 'warning',
    heartbeat: 'misreads',
    problem: ({ key, line }) =>
      `Heartbeat looks for the group ${key} as a pattern anywhere in the file and also finds line ${line}`,
    advice: () => 'This version is not misled. For the way back begin the group with another resource.',
  },
  'resource-twice': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ resource, line }) =>
      `${resource} is part of the group in line ${line} too: stopping one group stops it for the other`,
    advice: () => 'Put what belongs together into one group.',
  },
  'address-in-two-groups': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ address, line }) =>
      `${address} is also in the group of line ${line}, which has another node: both nodes would have the same address`,
    advice: () => 'Remove one of them.',
  },
  'address-invalid': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ address, reason }) => `${address}: ${reason}; the group could not start`,
    advice: ({ meant }) =>
      `${meant ? `Did you mean ${meant}? ` : ''}The form is \`address[/prefix[/device[:label][/broadcast]]]\`.`,
  },
  'cluster-address-invalid': {
    severity: 'error',
    heartbeat: 'misreads',
    problem: ({ resource, reason }) => `${resource} names no address for both nodes: ${reason}`,
    advice: () =>
      'The form is `CLUSTERIP::ADDRESS/PREFIX/DEVICE`; behind it may follow `::8` (shares, 2 to 16), `::sourceip-sourceport` and `::mac`.',
  },
  'cluster-address-heartbeat': {
    severity: 'warning',
    heartbeat: 'misreads',
    onlyAsHeartbeat: true,
    problem: ({ address }) =>
      `Heartbeat knows no address that both nodes answer: it would look for a script CLUSTERIP for ${address}`,
    advice: () => 'Give the address to one node before you go back: `node1 ADDRESS/PREFIX/DEVICE`.',
  },
  'cluster-address-alone': {
    severity: 'error',
    heartbeat: 'misreads',
    problem: ({ resource }) =>
      `${resource} stands beside an address that both nodes answer: it would run on one of them only, and the other one's clients would be refused`,
    advice: () =>
      'Let what answers the clients run on both nodes, started at boot. What runs once goes into a line of its own.',
  },
  'source-address-invalid': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ address, reason }) => `${address}: ${reason}; the group could not start`,
    advice: () => 'The form is `IPsrcaddr::ADDRESS`, behind the address itself.',
  },
  'source-address-before': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ address }) =>
      `connections are to leave from ${address}, which no resource before this one brings to the node: the group could not start`,
    advice: ({ address }) => {
      const before = `${address}`.includes(':') ? `IPv6addr::${address}/64/eth0` : `${address}/24/eth0`;
      return `Write the address first: \`${before} IPsrcaddr::${address}\`.`;
    },
  },
  'address-is-the-machines-own': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ address, device }) =>
      `${address} is the address of this machine itself (${device}): when the group leaves, the machine is off its network`,
    advice: () => 'A service address is one that no machine has, in the same network. Clients use that one.',
  },
  'resource-type': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ type }) => `"${type}" cannot be the name of a script`,
    advice: ({ meant }) =>
      `${meant ? `Did you mean ${meant}? ` : ''}Scripts lie in resource.d or /etc/init.d and are named without a path; arguments follow behind \`::\`. Blanks separate resources, and nothing is quoted.`,
  },
  'resource-ocf': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ resource }) => `${resource} is incomplete`,
    advice: () => 'The form is `OCF::type::instance`; the parameters are in conf/OCF/TYPE/INSTANCE.',
  },
  'resource-parameter-unknown': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ type, instance, name }) => `conf/OCF/${type}/${instance}: ${type} has no parameter ${name}`,
    advice: ({ nearest }) => (nearest ? `Did you mean ${nearest}?` : 'It changes nothing: leave it out.'),
  },
  'resource-parameter-no-effect': {
    severity: 'note',
    heartbeat: 'accepts',
    problem: ({ type, instance, name, reason }) =>
      `conf/OCF/${type}/${instance}: the parameter ${name} has no effect: ${reason}`,
  },
  'resource-parameter-invalid': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ type, instance, reason }) => `conf/OCF/${type}/${instance}: the group could not start. ${reason}`,
  },
  'resource-script-missing': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ type }) =>
      `there is no executable ${type} in resource.d or /etc/init.d of this machine: the group could not start here`,
    advice: ({ type, nearest, meant, address }) => {
      if (meant) return `Did you mean ${meant}?`;
      if (/^(start|stop|restart|status|monitor)$/.test(`${type}`))
        return `Remove the word: each resource is called with start, stop and status by itself.`;
      if (address) return `${type} is the name of a machine: write its address, ${address}.`;
      return nearest
        ? `Did you mean ${nearest}? For a service of systemd write systemd::${type}.`
        : `For a service of systemd write systemd::${type}. Otherwise install the script on both nodes.`;
    },
  },
  'resource-stand-in': {
    severity: 'note',
    heartbeat: 'accepts',
    problem: ({ type, runs }) => `there is no script ${type} on this machine: ${runs} runs in its place`,
  },
  'resource-stand-in-refuses': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ runs, reason }) => `${runs} could not start: ${reason}`,
    advice: () => 'Its parameters are in docs/reference/agents.md.',
  },
  'resource-stand-in-lacks': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ type, runs, program }) =>
      `there is no script ${type} on this machine, and ${runs} needs ${program}, which is not installed: the group could not start here`,
    advice: ({ program }) => `Install on both nodes the package that brings ${program}.`,
  },
  'resource-script-not-executable': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ file }) => `${file} is there, but not executable: the group could not start here`,
    advice: ({ file }) => `On both nodes: chmod 755 ${file}`,
  },
  'resource-script-line-ends': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ file }) =>
      `${file} was saved with the line ends of Windows, so it cannot run: the group could not start here`,
    advice: ({ file }) => `On both nodes: sed -i 's/\\r$//' ${file}`,
  },
  'resource-script-lacks': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ type, file }) =>
      `the script ${type} needs ${file}, which this machine does not have: the group could not start here`,
    advice: ({ file }) =>
      /ocf|heartbeat/.test(String(file))
        ? 'It comes with the package resource-agents: install it on both nodes, and keep it with `apt-mark manual resource-agents`.'
        : 'Install on both nodes what brings it.',
  },
  'address-cannot-start': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ reason }) => `the group could not start on this machine. ${reason}`,
    advice: () =>
      'The form is `address/prefix/device`; `ip link` lists the devices, `ip route` the connected networks.',
  },
  'continuation-broken': {
    severity: 'warning',
    heartbeat: 'misreads',
    problem: () => 'a blank behind the \\ keeps the line from going on; the \\ counts as a resource',
    advice: () => 'Remove the blanks behind it.',
  },
  'continuation-in-comment': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: () => 'a comment in a line that goes on below swallows the lines below',
    advice: () => 'Put the comment on a line of its own, above.',
  },
  'resource-unit-name': {
    severity: 'error',
    heartbeat: 'misreads',
    problem: ({ resource }) => `"${resource}" does not name a unit of systemd`,
    advice: () => 'The form is systemd::NAME, with one name: systemd::nginx, systemd::backup@daily.service.',
  },
  'resource-unit-script': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ resource }) =>
      `resource.d or init.d has a script named systemd, so "${resource}" runs that script, as under Heartbeat, and not the unit itself`,
    advice: () => 'Remove the script to have the unit started directly: docs/configure/systemd-units.md.',
  },
  'resource-unit-heartbeat': {
    severity: 'warning',
    heartbeat: 'misreads',
    onlyAsHeartbeat: true,
    problem: ({ unit }) =>
      `Heartbeat knows no units of systemd: it would look for a script resource.d/systemd to start ${unit}`,
    advice: () => 'Put such a script there before you go back; docs/configure/systemd-units.md has one.',
  },
} as const satisfies Record<string, FindingText>;
