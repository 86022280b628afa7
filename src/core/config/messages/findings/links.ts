/**
 * The texts of the findings about the links in ha.cf (`bcast`, `ucast`, `mcast`, `serial` and related directives). They
 * are part of the table in `../finding-texts.ts`.
 *
 * `heartbeat` is how Heartbeat 3.0.6 reacts to the same file; `misreads` means that it starts but behaves differently.
 */
import type { FindingText } from '../finding-texts.ts';

export const linkTexts = {
  'links-missing': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: () => 'no link is defined, so the nodes could not communicate',
    advice: () =>
      'Add a link, or preferably two: `ucast DEVICE PEER-ADDRESS`, `bcast DEVICE` or `mcast DEVICE 225.0.0.1 694 1 0`.',
  },
  'links-unsupported-only': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ media }) =>
      `all links are of a type that Pairbeat does not support (${media}): the nodes could not communicate, and both would run all resources`,
    advice: () => 'Add a ucast, bcast, mcast or serial line. Any network between the nodes is suitable.',
  },
  'links-own-only': {
    severity: 'error',
    heartbeat: 'misreads',
    problem: () => 'every ucast line names an address of this node, so the peer would receive no keepalives',
    advice: () => "Add a ucast line with the peer's address.",
  },
  'links-ping-only': {
    severity: 'error',
    heartbeat: 'misreads',
    problem: () =>
      'there are ping nodes but no link: the nodes could not communicate, and both would run all resources',
    advice: () => 'Add a ucast, bcast or mcast line. (Heartbeat counts a ping node as a link and starts.)',
  },
  'link-to-service-address': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ address }) =>
      `${address} is a service address from haresources, which moves between the nodes: the node that runs it would send its keepalives to itself`,
    advice: () => "Use the peer's permanent address.",
  },
  'link6-address': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ address }) => `"${address}" is not an IPv6 address of another machine`,
    advice: () =>
      'Write the address of the peer on that network, for example fd00:1::8, or its link-local one (fe80::...), which needs no configuration.',
  },
  'link6-scope': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ scope, device }) => `the address has the zone ${scope}, but the line names the device ${device}`,
    advice: () => 'Name the same device in the line and after the %.',
  },
  'link6-group': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ address }) => `"${address}" is not an IPv6 multicast group that reaches other machines`,
    advice: () => 'Groups begin with ff and a scope of 2 or more, for example ff12::694 (this network only).',
  },
  'device-missing': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ device }) => `this machine has no network device ${device}`,
    advice: ({ device, devices, nearest }) =>
      `${/^\d+\./.test(`${device}`) ? 'Name the device, not an address. ' : ''}Its devices are: ${devices}.${nearest ? ` Did you mean ${nearest}?` : ''}`,
  },
  'device-missing-later': {
    severity: 'warning',
    heartbeat: 'misreads',
    problem: ({ device }) => `this machine has no network device ${device}: this link is down until the device appears`,
    advice: ({ devices, nearest }) =>
      `Its devices are: ${devices}.${nearest ? ` Did you mean ${nearest}?` : ''} (Heartbeat does not run without the device.)`,
  },
  'address-abbreviated': {
    severity: 'error',
    heartbeat: 'misreads',
    problem: ({ address }) => `"${address}" is not a complete IPv4 address`,
    advice: () => 'Write all four numbers. Heartbeat fills the missing ones with zeros: 10 becomes 0.0.0.10.',
  },
  'link-address': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ address }) => `"${address}" is neither an IPv4 address nor a name in /etc/hosts`,
    advice: () => 'Write the address. A cluster should not need a name server to find its peer.',
  },
  'mcast-group': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ address }) => `"${address}" is not an IPv4 multicast group`,
    advice: () => 'Groups range from 224.0.0.0 to 239.255.255.255; 239.0.0.0/8 is for private use.',
  },
  'mcast-number': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ directive, what, value, minimum, maximum }) =>
      `the ${what} of a ${directive} line must be between ${minimum} and ${maximum}, not "${value}"`,
    advice: ({ directive }) =>
      directive === 'mcast6'
        ? 'The form is `mcast6 device group port hops loop`, usually `mcast6 eth0 ff12::694 694 1 0`.'
        : 'The form is `mcast device group port ttl loop`, usually `mcast eth0 225.0.0.1 694 1 0`.',
  },
  'words-ignored': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ words }) => `"${words}" has no meaning here and is ignored`,
    advice: ({ usage }) => `The form is \`${usage}\`. Separate arguments with spaces, not commas.`,
  },
  'link-twice': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ link }) => `${link} is already defined, so this line is ignored`,
    advice: () => 'Two links over the same cable add no redundancy. Use a second network.',
  },
  'link-own-address': {
    severity: 'note',
    heartbeat: 'accepts',
    problem: ({ address }) => `${address} is this node's own address; the line is for the peer, and is skipped here`,
  },
  'link-old-name': {
    severity: 'warning',
    heartbeat: 'warns',
    problem: () => 'udp is the old name of bcast',
    advice: () => 'Write bcast.',
  },
  'udpport-after-links': {
    severity: 'warning',
    heartbeat: 'misreads',
    problem: ({ port, before }) =>
      `udpport ${port} applies only to the lines below it; the links above it use port ${before}`,
    advice: () => 'Move it above the bcast and ucast lines. It must be the same on both nodes.',
  },
  'link-single': {
    severity: 'note',
    heartbeat: 'accepts',
    problem: ({ link }) =>
      `${link} is the only link: if one cable or switch port fails, each node considers the other dead`,
    advice: () => 'Add a second link over another network.',
  },
  'serial-device': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ device, kind }) =>
      kind === 'missing' ? `this machine has no serial device ${device}` : `${device} is not a device`,
    advice: () =>
      'The first serial port is /dev/ttyS0, and the first USB adapter is /dev/ttyUSB0. `dmesg | grep tty` lists the serial devices.',
  },
  'serial-device-later': {
    severity: 'warning',
    heartbeat: 'refuses',
    problem: ({ device }) => `this machine has no serial device ${device}: this link is down until the device appears`,
    advice: () => 'Plug the adapter in, or correct the name. `dmesg | grep tty` lists the serial devices.',
  },
  'serial-too-many': {
    severity: 'error',
    heartbeat: 'misreads',
    problem: ({ limit }) => `more than ${limit} serial lines`,
    advice: () => 'Two serial links over two cables are enough.',
  },
  'baud-after-links': {
    severity: 'warning',
    heartbeat: 'misreads',
    problem: ({ baud, before }) =>
      `baud ${baud} applies only to the lines below it; the serial links above it use ${before}`,
    advice: () => 'Move it above the serial lines. It must be the same on both nodes.',
  },
  'baud-too-slow': {
    severity: 'error',
    heartbeat: 'accepts',
    problem: ({ device, baud, bytes, perSecond, sources, needed }) =>
      `${device} is too slow for the keepalives: each has up to ${bytes} bytes of 10 bits, so ${perSecond} per second ${sources} need ${needed} bits per second, but the line carries ${baud}`,
    advice: ({ baud, slowest }) =>
      `On both nodes, write a higher \`baud\` above the serial line, or \`keepalive ${slowest}\` or longer. At ${baud}, each keepalive would arrive later than the one before, until the peer declares this node dead.`,
  },
  'baud-tight': {
    severity: 'warning',
    heartbeat: 'accepts',
    problem: ({ device, baud, needed }) =>
      `keepalives alone use more than half of the capacity of ${device}: ${needed} of ${baud} bits per second`,
    advice: () => 'Any other traffic, such as a handover or a retransmission, delays them. Use a higher `baud`.',
  },
  'baud-rate': {
    severity: 'error',
    heartbeat: 'refuses',
    problem: ({ value }) => `${value} is not a supported serial speed`,
    advice: ({ rates }) => `The supported speeds are ${rates}.`,
  },
} as const satisfies Record<string, FindingText>;
