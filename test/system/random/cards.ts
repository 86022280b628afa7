/** Everything that a round can do to the pair. A new fault or command is one more card in this table. */
import { createHash } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { AnyHost, AnySite } from '../hosts/any-host.ts';
import { plugCord, pullCord } from '../hosts/cord.ts';
import { Host, signal } from '../hosts/host.ts';
import { type Link, links } from '../hosts/network.ts';
import type { Site } from '../hosts/site.ts';
import { serviceAddress } from '../tasks/pair.ts';
import { configuration, reboot } from '../tasks/services/shop.ts';
import { logicalVolume } from '../tasks/volume/pair.ts';
import { hasVolume, type PairPlan, type RandomPair, serves } from './pair.ts';

interface Traits {
  readonly fits?: (plan: PairPlan) => boolean;
  /** How much more often than other cards it is drawn, because faults between features usually involve it. */
  readonly weight?: number;
  /** The moves of a service, or losses of a host, that it may cause beyond those that the ledger counts. */
  readonly forces?: number;
  /** While it lasts, a service may wait for a command (docs/operate/recovery.md). */
  readonly mayWait?: true;
}

type Act<S extends AnySite> = (host: S['hosts'][number], pair: RandomPair<S>) => unknown;

export interface Fault<S extends AnySite = AnySite> extends Traits {
  readonly begin: Act<S>;
  /** A fault without a repair ends by itself. */
  readonly repair?: Act<S>;
  /** A round has only one such fault, because the test itself would wait for a hung disk. */
  readonly isOfDisk?: true;
  /** The pair cannot know of it on a host that does not serve, so it says nothing about PROTECTED. */
  readonly isHidden?: true;
  /** The nodes cannot meet while it lasts, although both hosts are well. */
  readonly cutsLinks?: true;
  /** The hosts that it affects. While it lasts, they need not be able to serve. */
  readonly strikes?: 'host' | 'both';
  /** The time in which the pair should notice it. The judge adds that to the bound, and lets the fault last as long. */
  readonly noticeS?: number;
}

export interface Invocation {
  readonly argv: readonly string[];
  /** An exit code besides 0 that a healthy pair may give. */
  readonly otherSuccess?: number;
  /** What the exit code 0 says about that moment, if nothing else happens in the round. */
  readonly hasEffect?: () => Promise<boolean>;
  /** What the exit code 0 says about each host from then on. It replaces an earlier promise of that name. */
  readonly promise?: readonly [name: string, holds: (host: AnyHost) => boolean | Promise<boolean>];
}

export interface Command extends Traits {
  readonly invoke: (host: AnyHost, pair: RandomPair, round: number) => Invocation | Promise<Invocation>;
  /** The command with which the administrator ends it. The status must name that. */
  readonly endsWith?: string;
  /** It stops what runs on its host. If that lasts, or follows a fault, the data there may be outdated. */
  readonly strikes?: 'host';
}

export type Card = Fault | Command;

const isProtected = ({ protection }: PairPlan): boolean => protection !== 'none';
const isCrm = ({ mode }: PairPlan): boolean => mode === 'crm';
const having =
  (feature: string) =>
  ({ features }: PairPlan): boolean =>
    features.includes(feature);

/** Signals the matching processes of a unit, on whichever of the hosts has them. */
function send(name: NodeJS.Signals, hosts: readonly AnyHost[], unit: string, pattern: RegExp = /./): void {
  for (const host of hosts) {
    // A signal from outside also reaches a host whose disk hangs.
    if (host instanceof Host)
      for (const { pid, command } of host.processesOf(`${unit}.service`)) pattern.test(command) && signal(pid, name);
    else void host.run(['pkill', `-${name}`, '--cgroup', `/system.slice/${unit}.service`, '-f', pattern.source]);
  }
}

/** Marks a fault that needs hosts in namespaces, which every pair without a volume has. */
export const inNamespaces = (fault: Fault<Site>): Fault => ({
  ...(fault as unknown as Fault),
  fits: (plan) => !hasVolume(plan) && fault.fits?.(plan) !== false,
});

const killed = (pattern: RegExp): Fault => ({
  begin: (host) => send('SIGKILL', [host], 'heartbeat', pattern),
  forces: 2,
});

const stalled = (pattern: RegExp): Fault => ({
  fits: isProtected,
  begin: (host) => send('SIGSTOP', [host], 'heartbeat', pattern),
  repair: (host) => send('SIGCONT', [host], 'heartbeat', pattern),
  strikes: 'host',
  forces: 2,
});

const cable = (link: Link): Fault => ({
  begin: (host, { site }) => site.network.pull(host, link),
  repair: (host, { site }) => site.network.plug(host, link),
});

/** The services look for these files in /mnt/shared. */
const flag = (nameOn: (host: Host) => string): Fault<Site> => ({
  begin: (host, { site }) => writeFileSync(join(site.shared, nameOn(host)), ''),
  repair: (host, { site }) => rmSync(join(site.shared, nameOn(host))),
});

const isRunning = (host: Host): boolean => host.hasPower && host.isUp;
const lostHost = { strikes: 'host', forces: 2 } as const;
const slowFlag: Fault<Site> = flag(() => 'slow');
const silentSystemd: Fault<Site> = {
  fits: isProtected,
  begin: (host) => host.signalInit('SIGSTOP'),
  repair: (host) => host.signalInit('SIGCONT'),
  strikes: 'host',
  noticeS: 30,
};
/** The agent host has the argument /run/heartbeat. */
const daemon: RegExp = /bin\/heartbeat(\.js)?( |$)/;
/** It takes the port during a restart, for longer than the interval of the unit's start limit. */
const portHolder: string = `alarm 40; system "systemctl restart --no-block heartbeat";
select undef, undef, undef, 0.01 until $port = IO::Socket::INET->new(LocalPort => 694, Proto => "udp"); sleep`;
let follower: NodeJS.Timeout | undefined;
let stopping: Promise<unknown>;

const faults: Readonly<Record<string, Fault>> = {
  'power-cut': { begin: (host) => host.powerOff(), repair: (host) => host.powerOn(), weight: 5, ...lostHost },
  'pulled-cord': { begin: pullCord, repair: plugCord, ...lostHost },
  blackout: {
    begin: (_, { site }) => Promise.all(site.hosts.map(reboot)),
    strikes: 'both',
    forces: 4,
  },
  'second-blackout': {
    async begin(_, { site }) {
      await Promise.all(site.hosts.map(reboot));
      // The daemons are starting then.
      await sleep(1500);
      await Promise.all(site.hosts.map(reboot));
    },
    strikes: 'both',
    forces: 6,
  },
  reboot: { begin: (host) => void host.run(['systemctl', 'reboot']), weight: 4, ...lostHost },
  freeze: inNamespaces({
    fits: isProtected,
    begin: (host) => isRunning(host) && host.freeze(),
    repair: (host) => host.thaw(),
    ...lostHost,
  }),
  'service-cable': { ...cable('eth0'), ...lostHost },
  'second-cable': { ...cable('eth1'), fits: isProtected, forces: 1 },
  split: {
    fits: isProtected,
    begin: (_, { site }) => site.network.block(),
    repair: (_, { site }) => site.network.unblock(),
    cutsLinks: true,
    forces: 2,
  },
  'one-way-loss': {
    fits: isProtected,
    begin: (host, { site }) => site.network.dropTowards(host),
    repair: (_, { site }) => site.network.dropTowards(undefined),
    cutsLinks: true,
    forces: 2,
  },
  isolation: {
    fits: isProtected,
    begin: (host, { site }) => site.network.isolate(host),
    repair: (_, { site }) => site.network.isolate(undefined),
    ...lostHost,
  },
  'dead-switches': {
    fits: isProtected,
    begin: (_, { site }) =>
      Promise.all(site.hosts.flatMap((host) => links.map((link) => site.network.pull(host, link)))),
    repair: (_, { site }) =>
      Promise.all(site.hosts.flatMap((host) => links.map((link) => site.network.plug(host, link)))),
    strikes: 'both',
    forces: 4,
  },
  'lossy-links': {
    fits: isProtected,
    begin: (_, { site }) => site.network.loseUdp(30),
    repair: (_, { site }) => site.network.loseUdp(0),
  },
  'no-fragments': {
    begin: (_, { site }) => site.network.dropFragments(true),
    repair: (_, { site }) => site.network.dropFragments(false),
  },
  'slow-fencing': {
    fits: ({ protection }) => protection === 'strip',
    begin: (_, { site }) => Object.assign(site.strip, { delayMs: 4000 }),
    repair: (_, { site }) => Object.assign(site.strip, { delayMs: 0 }),
  },
  'protection-away': {
    fits: isProtected,
    begin: (_, { site, witness }) => (witness ? witness.freeze() : Object.assign(site.strip, { isReachable: false })),
    repair: (_, { site, witness }) => (witness ? witness.thaw() : Object.assign(site.strip, { isReachable: true })),
    mayWait: true,
  },
  'hung-disk': inNamespaces({
    fits: isProtected,
    begin: (host) => isRunning(host) && host.disk.hang(),
    repair: (host) => host.disk.unhang(),
    weight: 3,
    isOfDisk: true,
    strikes: 'host',
    noticeS: 30,
  }),
  'hung-disk-follows': inNamespaces({
    fits: isProtected,
    begin(_, { site }) {
      const isActive = (host: Host): boolean => isRunning(host) && host.hasAddress(serviceAddress);
      follower = setInterval(() => site.hosts.find(isActive)?.disk.hang(), 3000);
    },
    repair(_, { site }) {
      clearInterval(follower);
      for (const host of site.hosts) host.disk.unhang();
    },
    isOfDisk: true,
    strikes: 'both',
    noticeS: 130,
  }),
  'failed-disk': inNamespaces({
    fits: isProtected,
    begin: (host) => isRunning(host) && host.disk.fail(),
    weight: 3,
    repair: reboot,
    isOfDisk: true,
    noticeS: 20,
    ...lostHost,
  }),
  'full-disk': inNamespaces({
    begin: (host) => host.fillDisk(),
    async repair(host, { plan }) {
      await host.freeDisk();
      if (!having('compose')(plan)) return;
      // Docker gives up on a host that boots with a full disk.
      await host.run(['systemctl', 'reset-failed', 'docker.service', 'docker.socket']);
      await host.run(['systemctl', 'start', '--no-block', 'docker']);
    },
    isOfDisk: true,
    strikes: 'host',
    noticeS: 15,
  }),
  'hung-volume-disk': {
    fits: hasVolume,
    begin: (host) => host.run(['dmsetup', 'suspend', '--nolockfs', '--noflush', logicalVolume]),
    repair: (host) => host.run(['dmsetup', 'resume', logicalVolume]),
    isOfDisk: true,
    strikes: 'host',
    forces: 1,
    noticeS: 30,
  },
  'failed-volume-disk': {
    fits: hasVolume,
    begin: (host) =>
      host.run(['sh', '-c', 'cd /sys/module/drbd/parameters; echo 127 >enable_faults; echo 100 >fault_rate']),
    repair: reboot,
    isOfDisk: true,
    noticeS: 20,
    ...lostHost,
  },
  'silent-systemd': inNamespaces(silentSystemd),
  'dead-unit-beside-silent-systemd': inNamespaces({
    ...silentSystemd,
    begin(host, pair) {
      silentSystemd.begin(host, pair);
      send('SIGKILL', [host], 'nginx');
    },
  }),
  'killed-daemon': killed(daemon),
  'killed-agent-host': killed(/agent-host/),
  'killed-planner': { ...killed(/planner/), fits: isCrm },
  'killed-processes': killed(/./),
  'stalled-daemon': stalled(daemon),
  'stalled-agent-host': stalled(/agent-host/),
  'stalled-planner': { ...stalled(/planner/), fits: (plan) => isCrm(plan) && isProtected(plan) },
  'stopped-daemon': {
    begin(host) {
      stopping = host.run(['systemctl', 'stop', 'heartbeat']);
    },
    repair: (host) => void stopping.then(() => host.run(['systemctl', 'start', 'heartbeat'])),
    ...lostHost,
  },
  'taken-port': inNamespaces({
    begin: (host) =>
      void host.run([
        'systemd-run',
        '--collect',
        '--expand-environment=no',
        'perl',
        '-MIO::Socket::INET',
        '-e',
        portHolder,
      ]),
    noticeS: 20,
    ...lostHost,
  }),
  'killed-nginx': { begin: (_, { site }) => send('SIGKILL', site.hosts, 'nginx'), forces: 1, noticeS: 10 },
  'hung-nginx': { begin: (_, { site }) => send('SIGSTOP', site.hosts, 'nginx'), noticeS: 25 },
  'killed-database': {
    fits: (plan) => having('postgresql')(plan) || hasVolume(plan),
    begin: (host) => void host.run(['pkill', '-KILL', '-x', 'postgres|mariadbd']),
    strikes: 'host',
    forces: 1,
  },
  'failing-page': inNamespaces({
    ...flag(({ name }) => `broken-${name}`),
    strikes: 'host',
    isHidden: true,
    noticeS: 30,
  }),
  'failing-page-follows': inNamespaces({ ...flag(() => 'broken'), strikes: 'both', noticeS: 110 }),
  'slow-unit': inNamespaces({
    ...slowFlag,
    fits: having('batch'),
    weight: 3,
    begin(host, pair) {
      slowFlag.begin(host, pair);
      send('SIGKILL', pair.site.hosts, 'batch');
    },
    noticeS: 15,
  }),
};

const notAllJudged: number = 112;
const hasOnlyUnits = ({ features }: PairPlan): boolean =>
  !features.some((name) => /compose|postgresql|volume/.test(name));
const pairbeat = (...words: string[]): Invocation => ({ argv: ['pairbeat', ...words] });
const isConfigured = async (host: AnyHost, text: string): Promise<boolean> =>
  (await configuration(host)).includes(text);

/** Adds the thing if the pair lacks it, and otherwise removes it. */
const toggled = (kind: string, name: string, text: string): Command => ({
  fits: isCrm,
  async invoke(host, { promises }) {
    promises.delete(name);
    const isThere = (await host.run(['cibadmin', '--query'], { timeoutMs: 10_000 })).stdout.includes(name);
    return {
      ...(isThere ? pairbeat('remove', name, '--yes') : pairbeat('add', kind, name, '--with', 'service', '--yes')),
      promise: [name, async (each) => (await isConfigured(each, text)) !== isThere],
    };
  },
});

const commands: Readonly<Record<string, Command>> = {
  move: {
    invoke: (host) => ({ ...pairbeat('move', host.name), hasEffect: () => serves(host) }),
    forces: 1,
  },
  standby: {
    invoke: (host) => ({ ...pairbeat('standby'), hasEffect: async () => !(await serves(host)) }),
    endsWith: 'pairbeat online',
    strikes: 'host',
    weight: 2,
    mayWait: true,
    forces: 2,
  },
  maintenance: { invoke: () => pairbeat('maintenance', 'on'), endsWith: 'pairbeat maintenance off', mayWait: true },
  cleanup: { invoke: () => pairbeat('cleanup'), forces: 2 },
  refresh: { fits: isCrm, invoke: () => ({ argv: ['crm', 'resource', 'refresh'] }), forces: 2 },
  reload: { invoke: () => pairbeat('reload') },
  restart: { invoke: () => ({ argv: ['systemctl', 'restart', 'heartbeat'] }), strikes: 'host', forces: 2 },
  'restart-in-place': { invoke: () => ({ argv: ['heartbeat', '-R'] }), forces: 1 },
  drill: { invoke: () => pairbeat('drill', '--yes'), forces: 4 },
  rehearse: {
    fits: isCrm,
    invoke: (_, { plan }) => ({ ...pairbeat('rehearse'), otherSuccess: hasOnlyUnits(plan) ? 0 : notAllJudged }),
  },
  backup: { invoke: () => pairbeat('backup', '/var/backups/pairbeat.backup') },
  patch: { fits: isCrm, invoke: () => pairbeat('patch', '--yes', '--watch', '1', '--', 'true'), forces: 4 },
  commit: {
    fits: isCrm,
    invoke: (_host, _pair, round) => ({
      argv: ['crm', 'node', 'attribute', 'node1', 'set', `round-${round}`, 'done'],
      promise: [`the commit of round ${round}`, (host) => isConfigured(host, `round-${round}=done`)],
    }),
  },
  // Even compressed, it is larger than one packet.
  'large-commit': {
    fits: isCrm,
    invoke(_host, { promises }, round) {
      promises.delete('the large commit');
      const value = `x${createHash('shake256', { outputLength: 2000 }).update(String(round)).digest('hex')}`;
      return {
        argv: ['crm', 'node', 'attribute', 'node1', 'set', 'padding', value],
        promise: ['the large commit', (host) => isConfigured(host, value)],
      };
    },
  },
  edit: {
    fits: having('files'),
    invoke(_host, _pair, round) {
      const file = `/etc/nginx/conf.d/round-${round}.conf`;
      return {
        argv: ['sh', '-c', 'echo "# edited" >"$0" && sync "$0" /etc/nginx/conf.d', file],
        promise: [file, (host) => host.read(file) === '# edited\n'],
      };
    },
  },
  address: toggled('address', '192.168.122.121', 'ip=192.168.122.121'),
  worker: { ...toggled('service', 'worker', 'systemd:worker'), fits: (plan) => isCrm(plan) && !hasVolume(plan) },
};

export const cards: Readonly<Record<string, Card>> = { ...faults, ...commands };

export const isFault = (card: Card): card is Fault => 'begin' in card;
