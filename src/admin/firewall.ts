/**
 * Asks a running firewalld or ufw whether it blocks a port, and returns the commands that open the port. It changes
 * nothing. Rules that were written directly with nft or iptables are not examined, so an empty result is no proof that
 * packets pass.
 */

import { existsSync } from 'node:fs';
import { execa } from 'execa';
import { type Incoming, listsPort, ufwVerdict, type Zone, zoneAccepts, zoneFor, zonesOf } from './firewall-rules.ts';

export type Argv = readonly [string, ...string[]];

/** Runs a command as root with LC_ALL=C. Returns its output, or undefined if it is missing or does not exit with 0. */
export type RunQuery = (argv: Argv) => Promise<string | undefined>;

export type FirewallBlock = (
  | { readonly firewall: 'firewalld'; readonly zone: string }
  | { readonly firewall: 'ufw' }
) & {
  readonly port: number;
  /** The commands that open the port now and after a reboot. */
  readonly open: readonly Argv[];
  readonly undo: readonly Argv[];
};

/** The port in the files of the folder `firewall`. */
const packagedPort = 694;
const queryTimeoutMs = 20_000;

export const runQueryHere: RunQuery = async ([program, ...args]) => {
  const { exitCode, stdout } = await execa(program, args, {
    env: { LC_ALL: 'C', LANGUAGE: 'C' },
    stdin: 'ignore',
    timeout: queryTimeoutMs,
    reject: false,
  });
  return exitCode === 0 ? stdout : undefined;
};

/** Returns one entry for each firewall, zone and port that blocks one of the links. */
export async function findFirewallBlocks(
  links: readonly Incoming[],
  run: RunQuery = runQueryHere,
): Promise<FirewallBlock[]> {
  // Each call starts a Python program, so no question is asked twice.
  const answers = new Map<string, Promise<string | undefined>>();
  const ask: RunQuery = (argv) => {
    const answer = answers.get(argv.join(' ')) ?? run(argv);
    answers.set(argv.join(' '), answer);
    return answer;
  };
  const found = await Promise.all(links.flatMap((link) => [firewalldBlock(link, ask), ufwBlock(link, ask)]));
  const blocks = found.filter((block) => block !== undefined);
  return [...new Map(blocks.map((block) => [block.open.join(), block])).values()];
}

async function firewalldBlock(link: Incoming, ask: RunQuery): Promise<FirewallBlock | undefined> {
  if ((await ask(['firewall-cmd', '--state'])) === undefined) return undefined;
  const [zones = '', defaultZone = ''] = await Promise.all([
    ask(['firewall-cmd', '--list-all-zones']),
    ask(['firewall-cmd', '--get-default-zone']),
  ]);
  const zone = zoneFor(link, zonesOf(zones), defaultZone.trim());
  const { port, protocol = 'udp' } = link;
  if (zone === undefined || zoneAccepts(zone, link) || (await hasServiceFor(zone, link, ask))) return undefined;
  // firewalld knows a new service only after a reload, which would discard the user's runtime rules.
  const hasService = port === packagedPort && (await ask(['firewall-cmd', '--info-service=pairbeat'])) !== undefined;
  const rule = hasService ? 'service=pairbeat' : protocol === 'esp' ? 'protocol=esp' : `port=${port}/${protocol}`;
  const command = (verb: string, scope: readonly string[]): Argv => [
    'firewall-cmd',
    ...scope,
    `--zone=${zone.name}`,
    `--${verb}-${rule}`,
  ];
  const isPermanent = (await ask(command('query', ['--permanent']))) !== undefined;
  const scopes = isPermanent ? [[]] : [[], ['--permanent']];
  return {
    firewall: 'firewalld',
    zone: zone.name,
    port,
    open: scopes.map((scope) => command('add', scope)),
    undo: scopes.map((scope) => command('remove', scope)),
  };
}

async function hasServiceFor({ services }: Zone, { port, protocol }: Incoming, ask: RunQuery): Promise<boolean> {
  for (const service of services) {
    const ports = /^\s+ports:(.*)$/m.exec((await ask(['firewall-cmd', `--info-service=${service}`])) ?? '')?.[1] ?? '';
    if (ports.split(' ').some((entry) => listsPort(entry, port, protocol))) return true;
  }
  return false;
}

async function ufwBlock(link: Incoming, ask: RunQuery): Promise<FirewallBlock | undefined> {
  const verdict = ufwVerdict((await ask(['ufw', 'status', 'verbose'])) ?? '', link);
  if (verdict === 'accepted') return undefined;
  const { port, device, protocol = 'udp' } = link;
  const hasProfile = port === packagedPort && (await ask(['ufw', 'app', 'info', 'Pairbeat'])) !== undefined;
  // The first matching rule decides. Naming the device keeps ufw from taking the new rule for the one that denies.
  const packets =
    protocol === 'esp' ? ['from', link.from ?? 'any'] : ['in', 'on', device, 'to', 'any', 'port', String(port)];
  const [position, rule] =
    verdict === 'denied-by-rule' || protocol === 'esp'
      ? [['prepend'], ['allow', ...packets, 'proto', protocol]]
      : [[], ['allow', hasProfile ? 'Pairbeat' : `${port}/${protocol}`]];
  return { firewall: 'ufw', port, open: [['ufw', ...position, ...rule]], undo: [['ufw', 'delete', ...rule]] };
}

/** Returns the fields of the message `contact-firewall` if a firewall of this machine blocks a link. Only root can ask. */
export async function firewallHere(
  links: readonly { readonly device: string; readonly port: number; readonly peerAddress?: string }[],
): Promise<{ firewall: string; zone: string; port: number; command: string } | undefined> {
  if (process.getuid?.() !== 0 || !['/run/firewalld', '/etc/ufw/ufw.conf'].some(existsSync)) return undefined;
  const incoming = links
    .filter(({ device }) => device !== 'lo')
    .map(({ device, port, peerAddress }) => ({ device, port, ...(peerAddress && { from: peerAddress }) }));
  const blocks = await findFirewallBlocks(incoming);
  const [first] = blocks;
  if (first === undefined) return undefined;
  // A message has room for the commands of two zones.
  const alike = blocks.filter(({ firewall, port }) => firewall === first.firewall && port === first.port).slice(0, 2);
  return {
    firewall: first.firewall,
    zone: alike.flatMap((block) => ('zone' in block ? [block.zone] : [])).join(' and '),
    port: first.port,
    command: alike.flatMap(({ open }) => open.map((argv) => argv.join(' '))).join(' && '),
  };
}
