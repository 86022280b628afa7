/** The forms of addresses, routes and commands, from keepalived.conf(5) and as people write them. */
import type { Draw } from '../scheduler/random-cib/draw.ts';

export interface Entry {
  /** The address or destination, as `ip` prints it. */
  readonly key: string;
  readonly text: string;
}

const shuffled = (draw: Draw, words: readonly string[]): string[] => draw.sample(words, words.length);

/** `number` is unique in the sample, and so is the network of an address outside the hosts' networks. */
export function ipv4Address(draw: Draw, number: number, instanceDevice: string): Entry {
  const device = draw.chance(0.2) ? draw.pick(['eth0', 'eth1']) : instanceDevice;
  const hostNetwork = device === 'eth0' ? '192.168.1' : '10.0.9';
  const network = draw.chance(0.2) ? `172.20.${number}` : hostNetwork;
  const key = `${network}.${100 + number}`;
  const prefix = draw.pick(['', '', '/24', '/24', '/32']);
  // The kernel refuses a second scope within one network.
  const scope = prefix === '/24' ? 'global' : draw.pick(['global', 'global', 'link', 'site', 'host']);
  const label = draw.pick([`${device}:${number}`, `${device}:${number}`, `${device}:vip-${number}`, `vip${number}`]);
  const options = [
    ...(device !== instanceDevice || draw.chance(0.4) ? [`dev ${device}`] : []),
    ...draw.some([`label ${label}`], 0.25),
    ...draw.some([`brd ${draw.pick([`${network}.255`, `${network}.255`, '+', '-'])}`], 0.15),
    ...draw.some([`scope ${scope}`], 0.12),
    ...draw.some(['noprefixroute', 'no_track'], 0.03),
  ];
  return { key, text: [key + prefix, ...shuffled(draw, options)].join(' ') };
}

export function ipv6Address(draw: Draw, number: number): Entry {
  const network = draw.pick(['fd00:1', 'fd00:1', `2001:db8:${number}`]);
  const key = `${network}::a${number}`;
  const written = draw.pick([key, key, key.toUpperCase(), `${network}:0000::0a${number}`]);
  const options = [
    ...draw.some(['dev eth0'], 0.4),
    ...draw.some([`preferred_lft ${draw.pick(['0', 'forever'])}`], 0.25),
    ...draw.some(['scope global', 'noprefixroute', 'home', '-nodad', 'no_track'], 0.04),
  ];
  return { key, text: [written + draw.pick(['', '/64', '/64', '/128']), ...shuffled(draw, options)].join(' ') };
}

/** `source` is an IPv4 address of the instance. Some destinations are those of the hosts' own routes. */
export function route(draw: Draw, number: number, source: string | undefined): Entry {
  if (draw.chance(0.12)) {
    const key = draw.pick([`fd00:60:${number}::/48`, 'fd00:50::/48']);
    return { key, text: `${key} ${draw.pick(['via fd00:1::2', 'via fd00:1::2 dev eth0 metric 50', 'dev eth0'])}` };
  }
  const network = `10.60.${number}.0/24`;
  if (draw.chance(0.06)) return { key: network, text: `${draw.pick(['blackhole', 'unreachable'])} ${network}` };
  const key = draw.pick([network, network, network, network, `10.61.0.${number}`, 'default', '10.50.0.0/16']);
  const [device, gateways] = draw.pick([
    ['eth0', '192.168.1'],
    ['eth1', '10.0.9'],
  ]);
  const via = `${draw.pick(['via', 'via', 'gw'])} ${gateways}.${draw.pick([1, 254])}`;
  const twoHops = `nexthop via ${gateways}.2 dev ${device} nexthop via ${gateways}.3 dev ${device}`;
  const destination = draw.pick(['', '', 'to ']) + (key === 'default' ? draw.pick([key, '0.0.0.0/0']) : key);
  if (draw.chance(0.04)) return { key, text: `${destination} ${twoHops}` };
  const words = [
    destination,
    draw.pick([via, via, `${via} dev ${device}`, `dev ${device} ${via}`, `dev ${device}`, `dev ${device} scope link`]),
    ...draw.some(['metric 50', 'table 100'], 0.12),
    ...draw.some(['mtu 1400', 'no_track', 'append'], 0.04),
  ];
  if (source !== undefined && draw.chance(0.25)) words.splice(draw.pick([0, words.length]), 0, `src ${source}`);
  return { key, text: words.join(' ') };
}

const plainArguments = ['-q', 'haproxy', '--port=8080', 'MASTER', '-0', 'timeout=5', '/var/run/web.pid'];

/** As they stand between the double quotes of a command. */
const oddArguments = [
  'http://localhost/health?a=1&b=2',
  "'http://localhost/?a=1&b=2'",
  'http://[::1]:80/#top',
  "'two words'",
  "-H 'Host: example.org'",
  "--name='a b'c",
  "'SELECT 1;'",
  "''",
  'a;b',
  'up|ready',
  '<ok>',
  '-pse!cret',
  "'a # b'",
  'pa$$word',
  '$HOME',
  '$(hostname)',
  '`hostname`',
  '/etc/host*',
  '~',
  '%{http_code}',
  '(a)',
  'user@example.org',
  'grüße',
  'a   b',
  String.raw`\"quoted words\"`,
  String.raw`'{\"a\": 1}'`,
  String.raw`a\ b`,
  String.raw`a\\ b`,
  String.raw`a\\\\b`,
  String.raw`^a\.b$`,
  String.raw`\x41-\101`,
  String.raw`'a\tb'`,
  String.raw`code\\n`,
];

const shellEndings = ['> /dev/null 2>&1', '&>/dev/null', '|| exit 1', '&& exit 0 || exit 1', '| cat', '; exit $?'];

/** Returns the value of a `script` or `notify` line that runs `program`. */
export function command(draw: Draw, program: string): string {
  const plain = draw.sample(plainArguments, draw.between(1, 2));
  const odd = shuffled(draw, [...draw.some(plain, 0.5), ...draw.sample(oddArguments, draw.between(1, 2))]);
  const withPlain = [program, ...plain].join(' ');
  const withOdd = [program, ...odd].join(' ');
  if (draw.chance(0.75)) return draw.pick([program, `"${program}"`, `"${withPlain}"`, `"${withOdd}"`, `"${withOdd}"`]);
  // keepalived 2.3.3 refuses /bin/sh where /bin is a symbolic link.
  return draw.pick([
    withPlain,
    `'${withPlain}'`,
    `'${program} "two words"'`,
    `" ${withPlain} "`,
    `"${draw.pick(['/usr/bin/dash', 'bash', '/usr/bin/env A=1'])} ${withOdd}"`,
    `"/usr/bin/dash -c '${withPlain} ${draw.pick(['>/dev/null 2>&1', '|| exit 1', '$0'])}'"`,
    `"${withPlain} ${draw.pick(shellEndings)}"`,
  ]);
}
