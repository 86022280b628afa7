/**
 * The texts of the findings about groups and resources in haresources, which are part of the table in
 * `../finding-texts.ts`.
 *
 * `heartbeat` is how Heartbeat 3.0.6 reacts to the same file; `misreads` means that it starts but behaves differently.
 * A finding with `onlyAsHeartbeat` is shown only by `pairbeat check --as-heartbeat`. A stand-in is the OCF agent or
 * systemd unit that runs instead of a missing script, and the field `runs` describes it. `nearest` and `meant` are
 * spelling suggestions.
 */
import type { FindingText } from '../finding-texts.ts';

export const haresourcesTexts = {
  'resource-node-unknown': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ node }) => `a line must begin with the group's preferred node, but "${node}" is not a node in ha.cf`,
    advice: ({ nodes, nearest }) =>
      `The nodes are: ${nodes}.${nearest ? ` Did you mean ${nearest}?` : ' To continue the previous line, end it with a space and \\, with nothing after that.'}`,
  },
  'group-empty': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ node }) => `the line names no resource for ${node} and has no effect`,
  },
  'groups-too-many': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ count, limit }) =>
      `there are ${count} groups, but a Pairbeat peer can read the state of at most ${limit}`,
    advice: () => 'Put resources that move together on one line.',
  },
  'groups-missing': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: () => 'no group is defined: the nodes monitor each other, but there is nothing to take over',
    advice: () => 'A line looks like this: `node1 192.168.1.100/24/eth0 nginx`.',
  },
  'group-twice': {
    severity: 'error',
    heartbeat: 'misreads',
    problem: ({ key, line }) =>
      `the group ${key} is already defined in line ${line}: Heartbeat would start and stop only one of the two`,
    advice: () =>
      'A group is identified by its first resource. Join the lines, or begin one of them with another resource.',
  },
  'group-ambiguous': {
    severity: 'warning',
    heartbeat: 'misreads',
    problem: ({ key, line }) =>
      `Heartbeat searches the whole file for the group ${key} as a pattern, and also matches line ${line}`,
    advice: () => 'Pairbeat is not affected. Before you return to Heartbeat, begin the group with another resource.',
  },
  'resource-twice': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ resource, line }) =>
      `${resource} is also in the group in line ${line}: stopping either group stops it for both`,
    advice: () => 'Put resources that depend on each other into one group.',
  },
  'address-in-two-groups': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ address, line }) =>
      `${address} is also in the group in line ${line}, which prefers the other node: both nodes would have the same address`,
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
    problem: ({ resource, reason }) => `${resource} is not a valid cluster address: ${reason}`,
    advice: () =>
      'The form is `CLUSTERIP::ADDRESS/PREFIX/DEVICE`, optionally followed by `::8` (the number of shares, 2 to 16), `::sourceip-sourceport` and `::mac`.',
  },
  'cluster-address-heartbeat': {
    severity: 'warning',
    heartbeat: 'misreads',
    onlyAsHeartbeat: true,
    problem: ({ address }) =>
      `Heartbeat does not support cluster addresses: it would look for a script CLUSTERIP to start ${address}`,
    advice: () => 'Before you return to Heartbeat, assign the address to one node: `node1 ADDRESS/PREFIX/DEVICE`.',
  },
  'cluster-address-alone': {
    severity: 'error',
    heartbeat: 'misreads',
    problem: ({ resource }) =>
      `${resource} is in the same line as a cluster address, which both nodes serve: it would run on only one node, and the clients of the other node would be refused`,
    advice: () =>
      'Start the service for that address at boot on both nodes. Put resources that run on only one node into a separate line.',
  },
  'source-address-invalid': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ address, reason }) => `${address}: ${reason}; the group could not start`,
    advice: () => 'The form is `IPsrcaddr::ADDRESS`, after the resource that configures the address.',
  },
  'source-address-before': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ address }) =>
      `the source address ${address} is not configured by an earlier resource of this group, so the group could not start`,
    advice: ({ address }) => {
      const before = `${address}`.includes(':') ? `IPv6addr::${address}/64/eth0` : `${address}/24/eth0`;
      return `Write the address first: \`${before} IPsrcaddr::${address}\`.`;
    },
  },
  'address-is-the-machines-own': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ address, device }) =>
      `${address} is this machine's own address (${device}): when the group moves away, the machine loses its network connection`,
    advice: () => 'Use an unused address in the same network as the service address, and point the clients at it.',
  },
  'resource-type': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ type }) => `"${type}" is not a valid script name`,
    advice: ({ meant }) =>
      `${meant ? `Did you mean ${meant}? ` : ''}Name a script in resource.d or /etc/init.d without its path, and append arguments with \`::\`. Separate resources with spaces, and do not use quotes.`,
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
    advice: ({ nearest }) => (nearest ? `Did you mean ${nearest}?` : 'It has no effect, so remove it.'),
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
  'resource-agent-missing': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ type, path }) => `the OCF agent ${type} is not installed as ${path}: the group could not start here`,
    advice: () =>
      'Install it on both nodes, or correct its name. Most agents are in the package resource-agents (on Ubuntu: resource-agents-extra).',
  },
  'resource-script-missing': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ type }) =>
      `there is no executable ${type} in resource.d or /etc/init.d of this machine: the group could not start here`,
    advice: ({ type, nearest, meant, address }) => {
      if (meant) return `Did you mean ${meant}?`;
      if (/^(start|stop|restart|status|monitor)$/.test(`${type}`))
        return 'Remove this word: Pairbeat passes start, stop and status to each resource itself.';
      if (address) return `${type} is a host name: write its address, ${address}.`;
      return nearest
        ? `Did you mean ${nearest}? For a systemd service, write systemd::${type}.`
        : `For a systemd service, write systemd::${type}. Otherwise install the script on both nodes.`;
    },
  },
  'resource-stand-in': {
    severity: 'note',
    heartbeat: 'accepts',
    problem: ({ type, runs }) => `there is no script ${type} on this machine, so ${runs} is used instead`,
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
    advice: ({ program }) => `Install the package that provides ${program} on both nodes.`,
  },
  'resource-script-not-executable': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ file }) => `${file} exists but is not executable: the group could not start here`,
    advice: ({ file }) => `On both nodes: chmod 755 ${file}`,
  },
  'resource-script-line-ends': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ file }) => `${file} has Windows line endings, so it cannot run: the group could not start here`,
    advice: ({ file }) => `On both nodes: sed -i 's/\\r$//' ${file}`,
  },
  'resource-script-lacks': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ type, file }) =>
      `the script ${type} needs ${file}, which this machine does not have: the group could not start here`,
    advice: ({ file }) =>
      /ocf|heartbeat/.test(String(file))
        ? 'It comes with the package resource-agents (on Ubuntu: resource-agents-extra): install it on both nodes, and keep it with `apt-mark manual resource-agents`.'
        : 'Install the package that provides it on both nodes.',
  },
  'address-cannot-start': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ reason }) => `the group could not start on this machine. ${reason}`,
    advice: () =>
      'The form is `address/prefix/device`; `ip link` lists the devices, `ip route` the connected networks.',
  },
  'route-cannot-start': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ reason }) => `this route would keep the group from starting on this machine. ${reason}`,
    advice: () => 'Correct or remove the route. `ip address` lists the devices and their networks.',
  },
  'continuation-broken': {
    severity: 'warning',
    heartbeat: 'misreads',
    problem: () => 'a space after the \\ prevents the line from being continued, and the \\ counts as a resource',
    advice: () => 'Remove the spaces after it.',
  },
  'continuation-in-comment': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: () => 'a comment in a continued line also comments out the lines that continue it',
    advice: () => 'Put the comment on a separate line above the group.',
  },
  'resource-unit-name': {
    severity: 'error',
    heartbeat: 'misreads',
    problem: ({ resource }) => `"${resource}" does not name a systemd unit`,
    advice: () => 'The form is systemd::NAME, with one name: systemd::nginx, systemd::backup@daily.service.',
  },
  'resource-unit-script': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ resource }) =>
      `resource.d or init.d has a script named systemd, so "${resource}" runs that script, as with Heartbeat, instead of the unit`,
    advice: () => 'To start the unit directly, remove the script: docs/configure/systemd-units.md.',
  },
  'resource-unit-heartbeat': {
    severity: 'warning',
    heartbeat: 'misreads',
    onlyAsHeartbeat: true,
    problem: ({ unit }) =>
      `Heartbeat does not support systemd units: it would look for a script resource.d/systemd to start ${unit}`,
    advice: () => 'Before you return to Heartbeat, install such a script; docs/configure/systemd-units.md has one.',
  },
} as const satisfies Record<string, FindingText>;
