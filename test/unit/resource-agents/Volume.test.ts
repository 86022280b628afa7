import { expect, it } from 'vitest';
import { ocf } from '../../../resource-agents/context.ts';
import { Volume } from '../../../resource-agents/Volume.ts';
import { success } from '../../../src/core/base/result.ts';
import { parseScore } from '../../../src/core/cib/values.ts';
import { procText, volumeParameters } from '../../support/drbd-states.ts';

const mountFile = '/proc/fs/ext4/drbd100/options';
const errorsFile = '/sys/fs/ext4/drbd100/errors_count';
const ownFile = '/etc/drbd.d/pairbeat-100.res';
const ownLinks: Record<string, string> = {
  '/run/drbd/drbd-resource-pairbeat-100.conf': ownFile,
  '/run/drbd/drbd-minor-100.conf': ownFile,
};
const scoreFile = '/run/known/reboot/node1/master-data';
const link = (words: string): string => `node handler data 100 /run ${words}`;

/** Each command succeeds, unless `effects` returns false for it. */
class Node {
  readonly files = new Map<string, string>();
  commands: string[] = [];
  /** The commands that only read the folder or its mount. */
  queries: string[] = [];
  readonly effects: Record<string, () => unknown> = {
    mount: () => this.files.set(mountFile, 'rw\n'),
    mountpoint: () => false,
    umount: () => this.files.delete(mountFile),
    'drbdadm new-resource': () => Object.assign(this.links, { '/run/drbd/drbd-resource-pairbeat-100.conf': ownFile }),
    'drbdadm new-minor': () => {
      this.links['/run/drbd/drbd-minor-100.conf'] = ownFile;
      if (!this.files.get('/proc/drbd')!.includes('cs:')) this.show('StandAlone Secondary/Unknown Diskless/DUnknown');
    },
    'drbdsetup primary': () => this.show('WFConnection Primary/Unknown UpToDate/Outdated'),
    'drbdsetup secondary': () => this.show('WFConnection Secondary/Unknown UpToDate/Outdated'),
    'drbdsetup down': () => this.show(''),
  };
  us = 0;
  isRunFull = false;
  readonly links = { ...ownLinks };
  uuids: Record<string, string> = { '/dev/sdb': '0A1B2C3D00004000' };
  outputs: Record<string, string> = {};
  health = {};
  foreignMounters: number[] = [];
  modifiedMs = 0;
  input: string | undefined;
  parameters: Record<string, string> = volumeParameters;
  readonly killed: number[] = [];
  readonly #memory = new Map<string, object>();

  constructor(words: string) {
    this.show(words);
    this.know({});
    if (words.includes(' Primary/')) this.files.set(mountFile, 'rw\n');
  }

  show(words: string): void {
    this.files.set('/proc/drbd', procText(words));
  }

  know(changes: object): void {
    const facts = { pid: 50, self: 'node1', peer: 'node2', generation: 1, peerGeneration: 1, peerIs: 'up' };
    const rest = { hasFencing: true, isProtected: true, instances: [] };
    this.files.set('/run/known/instances', JSON.stringify({ ...facts, ...rest, ...changes }));
  }

  get score(): string | undefined {
    return this.files.get(scoreFile);
  }

  async #run(program: string, words: readonly string[]) {
    if (program === 'drbdadm') expect(words.slice(0, 2)).toEqual(['--config-file', ownFile]);
    const args = program === 'drbdadm' ? words.slice(2) : words;
    if (program === 'attrd_updater') this.files.set(`/run/known/reboot/node1/${args[1]}`, args[3]!);
    else if (program.startsWith('find')) this.queries.push(program);
    else this.commands.push([program, ...args].join(' '));
    const hasFailed = (this.effects[`${program} ${args[0]}`] ?? this.effects[program])?.() === false;
    const output = (program === 'drbdmeta' ? this.uuids[args[2]!] : this.outputs[program]) ?? '';
    return success({ exitCode: Number(hasFailed), output, lastLine: 'refused' });
  }

  async perform(action: string): Promise<number> {
    [this.commands, this.queries] = [[], []];
    const machine = {
      node: 'node1',
      resource: 'data',
      resident: () => ({
        runDir: '/run',
        program: () => ({ file: 'node', args: ['handler', 'data'] }),
        foreignMounters: () => this.foreignMounters,
        modifiedMs: () => this.modifiedMs,
        signal: (pid: number) => this.killed.push(pid),
      }),
      hostHealth: () => this.health,
      file: (path: string) => ({
        read: () => this.files.get(this.links[path] ?? path),
        write: (text: string) => {
          if (this.isRunFull && path.startsWith('/run/')) throw new Error('ENOSPC');
          this.files.set(path, text);
        },
        erase: () => this.files.delete(path),
      }),
      run: (program: string, args: readonly string[], input?: string) => {
        this.input = input ?? this.input;
        return this.#run(program, args);
      },
    };
    const context = {
      machine,
      parameters: this.parameters,
      log: () => {},
      timeoutMs: 120_000,
      withLock: (_: string, work: () => unknown) => work(),
      detach: (task: () => unknown) => task(),
      memory: (name: string, create: () => object) =>
        this.#memory.set(name, this.#memory.get(name) ?? create()).get(name),
      nowUs: () => this.us,
      sleep: async (ms: number) => {
        this.us += 1000 * ms;
        this.effects['sleep']?.();
      },
    } as never;
    return (await (Volume.extraActions?.[action] ?? Volume[action as 'start'])(context)).exitCode;
  }
}

const replica = 'Connected Secondary/Primary UpToDate/UpToDate';
const cutOff = 'WFConnection Secondary/Unknown UpToDate/DUnknown';
const booted = 'WFConnection Secondary/Unknown Consistent/DUnknown';
const serving = 'Connected Primary/Secondary UpToDate/UpToDate';

it('takes over from a fenced primary without waiting until DRBD notices', async () => {
  const node = new Node(replica);
  node.know({ peerIs: 'ended' });
  expect(await node.perform('promote')).toBe(ocf.success);
  expect(node.commands).toEqual([
    'drbdadm disconnect --force pairbeat-100',
    'drbdsetup primary 100',
    'mount -t ext4 -o errors=remount-ro,sync /dev/drbd100 /srv/data',
  ]);
  expect([await node.perform('monitor'), node.score]).toEqual([ocf.promoted, '2000']);
});

it('lets a peer that has just returned connect before the promotion', async () => {
  const node = new Node(replica);
  await node.perform('monitor');
  node.show(cutOff);
  node.effects['sleep'] = () => node.show('SyncTarget Secondary/Secondary Inconsistent/UpToDate');
  expect([await node.perform('promote'), node.commands]).toEqual([ocf.generic, []]);
});

it('lets the short resynchronization from a crashed primary end, and is then promoted', async () => {
  const node = new Node('SyncTarget Secondary/Secondary Inconsistent/UpToDate');
  node.effects['sleep'] = () => node.us > 5e6 && node.show('Connected Secondary/Secondary UpToDate/UpToDate');
  expect(await node.perform('promote')).toBe(ocf.success);
});

it('waits for a promotion and a stop that the kernel completes after the command has timed out', async () => {
  const node = new Node(replica);
  const timeOut = () => {
    node.us += 30e6;
    return false;
  };
  node.effects['sleep'] = node.effects['drbdsetup primary']!;
  node.effects['drbdsetup primary'] = timeOut;
  expect(await node.perform('promote')).toBe(ocf.success);
  const down = node.effects['drbdsetup down']!;
  node.effects['drbdsetup down'] = timeOut;
  node.effects['sleep'] = () => Object.assign(node.effects, { 'drbdsetup down': down });
  expect(await node.perform('stop')).toBe(ocf.success);
});

it('does not promote a crashed node that returns alone, until it is forced', async () => {
  const node = new Node(booted);
  node.know({ peerIs: 'ended' });
  expect([await node.perform('promote'), node.score, node.commands]).toEqual([ocf.generic, '-INFINITY', []]);
  node.files.set('/run/volume/100.force', '');
  expect([await node.perform('monitor'), node.score]).toEqual([ocf.success, '1000']);
  await node.perform('promote');
  expect(node.commands).toContain('drbdsetup primary 100 --force');
  expect(node.files.has('/run/volume/100.force')).toBe(false);
});

it('keeps a replica promotable after the loss of the connection, but not after a restart of its daemon', async () => {
  const node = new Node(replica);
  await node.perform('monitor');
  node.show(cutOff);
  await node.perform('monitor');
  expect(node.score).toBe('1000');
  node.know({ generation: 2 });
  await node.perform('monitor');
  expect(node.score).toBe('-INFINITY');
});

it('starts no process in an idle monitor', async () => {
  const node = new Node(serving);
  await node.perform('monitor');
  node.effects['attrd_updater'] = () => expect.fail('The score has not changed.');
  expect([await node.perform('monitor'), node.commands, node.queries]).toEqual([ocf.promoted, [], []]);
});

it('protects the mount point, and attaches a late disk, but never a disk that has failed', async () => {
  const node = new Node('');
  node.effects['drbdadm attach'] = () => false;
  expect([await node.perform('start'), node.score]).toEqual([ocf.success, '-INFINITY']);
  expect(node.commands).toContain('chattr +i /srv/data');
  expect(node.commands.join()).not.toContain('connect');
  expect(node.files.get('/run/volume/100.unattached')).toBe('drbdadm attach: refused');
  node.effects['drbdadm attach'] = () => node.show('StandAlone Secondary/Unknown Consistent/DUnknown');
  await node.perform('monitor');
  expect(node.commands.slice(1)).toEqual(['drbdadm attach pairbeat-100', link('plain connect')]);
  expect(node.files.has('/run/volume/100.unattached')).toBe(false);
  node.show('StandAlone Secondary/Unknown Diskless/DUnknown');
  node.us += 60e6;
  await node.perform('monitor');
  expect(node.commands).toEqual([]);
});

it('does not attach the disk of another volume', async () => {
  const node = new Node('');
  node.uuids = { '/dev/sdb': '1111111111111111' };
  expect(await node.perform('start')).toBe(ocf.success);
  expect(node.commands.join()).not.toMatch(/attach|connect/);
  expect(node.files.get('/run/volume/100.unattached')).toBe('');
});

it.each([
  ['its disk under another name', '/dev/sdc', true],
  ['a snapshot of its disk', '/dev/mapper/data-snapshot', false],
  ['an image of its disk', '/dev/loop0', false],
  ['either of two disks with its UUID', '/dev/sdc\n/dev/sdd', false],
  ['a disk that only blkid takes for its own', '/dev/sde', false],
])('after a swap of names, it attaches %s: %j, %s', async (_, found, isAttached) => {
  const node = new Node('');
  const own = ['/dev/sdc', '/dev/sdd', '/dev/loop0', '/dev/mapper/data-snapshot'];
  node.uuids = Object.fromEntries(own.map((disk) => [disk, '0A1B2C3D00004000']));
  node.outputs['blkid'] = found;
  await node.perform('start');
  expect(node.commands).toContain('blkid -c /dev/null -o device -t UUID=a1b2c3d00004000');
  expect(node.commands.includes('drbdadm attach pairbeat-100')).toBe(isAttached);
  await node.perform('monitor');
  expect(node.files.get(ownFile)).toContain(`on node1 { disk "${isAttached ? found : '/dev/sdb'}";`);
});

it.each(Object.keys(ownLinks))(
  "has the kernel's handlers read only its own file, also if %s has changed",
  async (link) => {
    const node = new Node(serving);
    node.links[link] = '/etc/drbd.conf';
    await node.perform('monitor');
    expect(node.links).toEqual(ownLinks);
  },
);

it('does not start on a folder at which another file system is mounted', async () => {
  const node = new Node('');
  node.effects['mountpoint'] = () => true;
  expect([await node.perform('start'), node.commands]).toEqual([ocf.generic, ['mountpoint -q /srv/data']]);
});

it('promotes a copy that is alone only after an attempt to connect, and not if the copies have diverged', async () => {
  const node = new Node('WFConnection Secondary/Unknown UpToDate/Outdated');
  const scoreAfter = async (seconds: number) => {
    node.us += seconds * 1e6;
    return node.perform('monitor').then(() => node.score);
  };
  expect([await scoreAfter(100), await scoreAfter(20)]).toEqual(['-INFINITY', '1000']);
  node.files.set('/run/volume/100.diverged', '');
  expect(await scoreAfter(2)).toBe('-INFINITY');
});

it('promotes the forced copy again after a reboot, because the diverged peer has outdated its own', async () => {
  const peer = new Node('StandAlone Secondary/Unknown Outdated/Outdated');
  await peer.perform('monitor');
  expect(parseScore(peer.score)).toBe(parseScore('-INFINITY'));
  const node = new Node('StandAlone Secondary/Unknown UpToDate/Outdated');
  node.files.set('/run/volume/100.diverged', '').set('/run/known/reboot/node2/master-data', peer.score!);
  await node.perform('monitor');
  expect(node.score).toBe('1000');
});

it.each([
  ['UpToDate', false],
  ['Diskless', true],
])('tells pairbeat remove whether the disk has worked until the stop: %s', async (disk, hasFailed) => {
  const node = new Node(serving);
  await node.perform('monitor');
  node.effects['drbdsetup secondary'] = () => node.show(`Connected Secondary/Secondary ${disk}/UpToDate`);
  expect([await node.perform('stop'), await node.perform('stop')]).toEqual([ocf.success, ocf.success]);
  expect(node.files.has('/run/volume/100.attached')).toBe(hasFailed);
});

it('stops an instance with a failed disk although /run is full', async () => {
  const node = new Node(serving);
  await node.perform('monitor');
  node.effects['drbdsetup secondary'] = () => {
    node.show('Connected Secondary/Secondary Diskless/UpToDate');
    node.isRunFull = true;
  };
  expect([await node.perform('stop'), node.commands.at(-1)]).toEqual([ocf.success, 'drbdsetup down pairbeat-100']);
  expect(node.files.has('/run/volume/100.attached')).toBe(true);
});

it('starts without its disk although /run is full, and records the reason when there is room', async () => {
  const node = new Node('');
  node.effects['drbdadm attach'] = () => false;
  node.isRunFull = true;
  expect([await node.perform('start'), node.score]).toEqual([ocf.success, '-INFINITY']);
  node.isRunFull = false;
  await node.perform('monitor');
  expect(node.files.get('/run/volume/100.unattached')).toBe('drbdadm attach: refused');
});

it('takes over, and keeps serving, although /run is full', async () => {
  const node = new Node(replica);
  await node.perform('monitor');
  node.isRunFull = true;
  expect([await node.perform('promote'), await node.perform('monitor')]).toEqual([ocf.success, ocf.promoted]);
});

it('forgets the permission to force when the peer can serve', async () => {
  const node = new Node(booted);
  node.files.set('/run/volume/100.force', '').set('/run/known/reboot/node2/master-data', '2000\n');
  await node.perform('monitor');
  expect(node.score).toBe('-INFINITY');
});

it.each([
  ['2000', link('plain discard')],
  ['1000', link('plain connect')],
])('discards its copy on request only for a promoted peer, and only once: score %s', async (score, command) => {
  const node = new Node('StandAlone Secondary/Unknown Outdated/Outdated');
  node.files.set('/run/volume/100.discard', '').set('/run/known/reboot/node2/master-data', score);
  await node.perform('monitor');
  expect([node.commands, node.files.has('/run/volume/100.discard')]).toEqual([[command], false]);
});

it('forgets the permission to discard when DRBD has connected without it', async () => {
  const node = new Node('Connected Secondary/Primary UpToDate/UpToDate');
  node.files.set('/run/volume/100.discard', '');
  await node.perform('monitor');
  expect(node.files.has('/run/volume/100.discard')).toBe(false);
});

it('has the fence handler started again while writes are held', async () => {
  const node = new Node('WFConnection Primary/Unknown UpToDate/DUnknown');
  await node.perform('monitor');
  expect(node.commands).toEqual([]);
  node.us += 61e6;
  await node.perform('monitor');
  expect(node.commands).toEqual(['drbdadm disconnect --force pairbeat-100', link('plain connect')]);
});

it('does not make a mounted volume immutable', async () => {
  const node = new Node(serving);
  await node.perform('start');
  expect(node.commands.join()).not.toContain('chattr');
});

it('kills what holds the device, except the daemon, and demotes without a configuration file', async () => {
  const node = new Node(serving);
  const release = node.effects['drbdsetup secondary']!;
  node.outputs['fuser'] = ' kernel 1 50 77c 78';
  node.effects['drbdsetup secondary'] = () => node.killed.length > 0 && release();
  expect([await node.perform('demote'), node.killed]).toEqual([ocf.success, [77, 78]]);
  expect(node.commands[0]).toBe('umount --all-targets --recursive /dev/drbd100');
  expect(node.commands.join()).not.toMatch(/drbdadm|rmdir/);
});

it("thaws the file system before the unmount, and ends the daemon's writes", async () => {
  const node = new Node(serving);
  await node.perform('monitor');
  node.effects['umount'] = () => expect(node.files.has('/run/volume/100.mounted')).toBe(false);
  await node.perform('demote');
  expect(node.commands.slice(0, 2)).toEqual(['fsfreeze --unfreeze /srv/data', expect.stringMatching(/^umount/)]);
});

it("detaches a container's copy of the mount, and protects the new mount point", async () => {
  const node = new Node(serving);
  const release = node.effects['drbdsetup secondary']!;
  node.effects['umount'] = () => true;
  node.effects['rmdir'] = () => node.files.delete(mountFile);
  node.effects['drbdsetup secondary'] = () => !node.files.has(mountFile) && release();
  expect([await node.perform('demote'), node.killed]).toEqual([ocf.success, []]);
  expect(node.commands.join()).toContain('chattr -i /srv/data,rmdir /srv/data,mkdir -p /srv/data,chattr +i /srv/data');
});

it('kills a container that has bound the folder itself', async () => {
  const node = new Node(serving);
  const release = node.effects['drbdsetup secondary']!;
  node.effects['umount'] = () => true;
  node.foreignMounters = [90];
  node.effects['drbdsetup secondary'] = () => node.killed.length > 0 && release();
  expect([await node.perform('demote'), node.killed]).toEqual([ocf.success, [90]]);
});

it('leaves the mount point and the containers alone while the host still has the mount', async () => {
  const node = new Node(serving);
  Object.assign(node.effects, { umount: () => false, mountpoint: () => true, 'drbdsetup secondary': () => false });
  node.foreignMounters = [90];
  expect([await node.perform('demote'), node.killed]).toEqual([ocf.generic, []]);
  expect(node.commands.join()).not.toMatch(/chattr|rmdir/);
});

it("disconnects from a peer whose disk hangs, and not from one that stalls together with this host's", async () => {
  const node = new Node(`${serving} pe:2`);
  const hung = { kind: 'hungDisk', stage: 'sick' };
  const commandsWith = async (health: object) => {
    [node.health, node.us] = [health, node.us + 20e6];
    return node.perform('monitor').then(() => node.commands);
  };
  expect([await commandsWith({}), await commandsWith({ own: hung, peer: hung })]).toEqual([[], []]);
  expect(await commandsWith({ peer: hung })).toEqual([]);
  expect(await commandsWith({ peer: hung })).toEqual(['drbdadm disconnect --force pairbeat-100']);
  node.show('StandAlone Primary/Unknown UpToDate/Outdated');
  expect([await commandsWith({ peer: hung }), await commandsWith({})]).toEqual([[], [link('plain connect')]]);
});

it.each([
  ['five minutes', 300, {}],
  ['a restart of the peer', 20, { peerGeneration: 2 }],
])('tries a link that has lost its writes again only after %s', async (_, seconds, change) => {
  const node = new Node(`${serving} pe:2`);
  const commandsIn = async (later: number) => {
    node.us += later * 1e6;
    return node.perform('monitor').then(() => node.commands);
  };
  expect([await commandsIn(0), await commandsIn(30)]).toEqual([[], ['drbdadm disconnect --force pairbeat-100']]);
  node.show('StandAlone Primary/Unknown UpToDate/Outdated');
  expect(await commandsIn(20)).toEqual([]);
  node.know(change);
  expect(await commandsIn(seconds)).toEqual([link('plain connect')]);
});

it('takes no other disk for one that is only late, because that may be a clone', async () => {
  const node = new Node('');
  [node.uuids, node.outputs] = [{ '/dev/sdc': '0A1B2C3D00004000' }, { blkid: '/dev/sdc' }];
  node.effects['test'] = () => false;
  await node.perform('start');
  expect(node.commands.join()).not.toContain('attach');
});

it('fails after an error of ext4 that the mount options do not show, but not for one from before the mount', async () => {
  const node = new Node(replica);
  node.files.set(errorsFile, '0\n');
  await node.perform('promote');
  node.files.set(errorsFile, '4\n');
  expect(await node.perform('monitor')).toBe(ocf.generic);
  await node.perform('demote');
  node.show(replica);
  expect([await node.perform('promote'), await node.perform('monitor')]).toEqual([ocf.success, ocf.promoted]);
});

it('stays promoted and reports the damage if ext4 meets another error before e2fsck has run', async () => {
  const node = new Node(replica);
  const monitorWith = async (errors: number) => {
    node.files.set(errorsFile, `${errors}\n`);
    return [await node.perform('monitor'), node.files.get('/run/known/reboot/node1/pairbeat-damaged-data')];
  };
  node.files.set(errorsFile, '1\n');
  await node.perform('promote');
  expect(await monitorWith(1)).toEqual([ocf.promoted, undefined]);
  node.files.set(mountFile, 'rw\nemergency_ro\n');
  expect(await monitorWith(2)).toEqual([ocf.promoted, '1']);
  node.files.set(mountFile, 'rw\n');
  expect(await monitorWith(0)).toEqual([ocf.promoted, '0']);
});

it.each([
  ['is the primary', '2000', 'up', '-INFINITY'],
  ['was demoted', '1000', 'up', '1000'],
  ['has lost its disk', '1', 'up', '1000'],
  ['was fenced', '2000', 'ended', '1000'],
])('offers its copy of a damaged file system unless the peer keeps it: the peer %s', async (_, peer, peerIs, score) => {
  const node = new Node(replica);
  node.know({ peerIs });
  node.files.set('/run/known/reboot/node2/master-data', peer).set('/run/known/reboot/node2/pairbeat-damaged-data', '1');
  await node.perform('monitor');
  expect(node.score).toBe(score);
});

it('does not take the reset of the counter by e2fsck for an error, but the next error', async () => {
  const node = new Node(serving);
  const monitorWith = (errors: number) => {
    node.files.set(errorsFile, `${errors}\n`);
    return node.perform('monitor');
  };
  expect([await monitorWith(2), await monitorWith(0)]).toEqual([ocf.promoted, ocf.promoted]);
  expect(await monitorWith(1)).toBe(ocf.generic);
});

it('fails a stop that cannot release the device', async () => {
  const node = new Node(serving);
  node.effects['drbdsetup secondary'] = () => false;
  expect(await node.perform('stop')).toBe(ocf.generic);
});

it('leaves no grant and no configuration after a stop', async () => {
  const node = new Node(replica);
  await node.perform('monitor');
  expect([await node.perform('stop'), await node.perform('monitor')]).toEqual([ocf.success, ocf.notRunning]);
  expect([...node.files.keys()].filter((path) => /^\/(etc|run\/volume)/.test(path))).toEqual([]);
});

it('lets the peer take over from a primary whose disk has failed', async () => {
  const node = new Node('Connected Primary/Secondary Diskless/UpToDate');
  node.files.set('/run/volume/100.attached', '');
  expect([await node.perform('monitor'), node.score]).toEqual([ocf.promoted, '1']);
  node.show('StandAlone Primary/Unknown Diskless/DUnknown');
  expect(await node.perform('monitor')).toBe(ocf.generic);
});

it.each(['', 'ro\n', 'rw\nerrors=remount-ro\nemergency_ro\n'])(
  'fails a primary with the mount options %j',
  async (options) => {
    const node = new Node(serving);
    node.files.set(mountFile, options);
    expect(await node.perform('monitor')).toBe(ocf.generic);
  },
);

const remounts = ({ commands }: Node): string[] => commands.flatMap((line) => /remount,\w+|^sync/.exec(line) ?? []);

it.each([
  [{}, 'rw,nosuid,noexec,relatime', 'sync,nosuid,noexec'],
  [{ options: 'nodev' }, 'rw,noexec', 'sync,nodev'],
  [{ options: 'defaults' }, 'rw,noexec', 'sync'],
  [{ sync: 'no' }, 'rw,nosuid', 'nosuid'],
])('with %o, on a file system with %s, mounts with %s', async (parameters, around, options) => {
  const node = new Node(replica);
  Object.assign(node, { parameters: { ...volumeParameters, ...parameters }, outputs: { findmnt: around } });
  await node.perform('promote');
  expect(node.commands.at(-1)).toBe(`mount -t ext4 -o errors=remount-ro,${options} /dev/drbd100 /srv/data`);
});

it('refuses a mount option that could lose writes', () => {
  expect(Volume.validate({ ...volumeParameters, options: 'nosuid,nobarrier' }).ok).toBe(false);
});

it.each([
  [{}, 'rw', 'other\n', ['remount,sync', 'sync']],
  [{}, 'rw', '', ['remount,sync', 'sync']],
  [{}, 'rw,sync', 'database\n', ['remount,async']],
  [{}, 'rw,sync', 'other\n', []],
  [{}, 'ro', 'other\n', []],
  [{ sync: 'no' }, 'rw,sync', 'other\n', ['remount,async']],
  [{ sync: 'yes' }, 'rw', 'database\n', ['remount,sync', 'sync']],
])('with %o, corrects a mount that has %s and holds %j by %j', async (parameters, findmnt, find, expected) => {
  const node = new Node(serving);
  Object.assign(node, { parameters: { ...volumeParameters, ...parameters }, outputs: { findmnt, find } });
  expect([await node.perform('monitor'), remounts(node)]).toEqual([ocf.promoted, expected]);
});

it.each([
  ['at once, if its top level has changed', { modifiedMs: 1 }],
  ['after a minute otherwise', { us: 60e6 }],
])("turns sync on for a database's folder that has gained other content: %s", async (_, change) => {
  const node = new Node(serving);
  node.outputs = { findmnt: 'rw', find: 'database\n' };
  await node.perform('monitor');
  expect(remounts(node)).toEqual([]);
  Object.assign(node, change).outputs['find'] = 'database\nother\n';
  await node.perform('monitor');
  expect(remounts(node)).toEqual(['remount,sync', 'sync']);
});

it('keeps sync if the search of the folder fails halfway', async () => {
  const node = new Node(serving);
  node.outputs = { findmnt: 'rw,sync', find: 'database\n' };
  node.effects['find'] = () => false;
  expect([await node.perform('monitor'), remounts(node)]).toEqual([ocf.promoted, []]);
});

const record = '/run/volume/7790.link';
const ownLink = `10.9.9.1 10.9.9.2 7790 ${volumeParameters.secret}`;

function encryptedNode(words: string): Node {
  const node = new Node(words);
  node.parameters = { ...volumeParameters, encrypted: 'yes' };
  node.files.set(record, ownLink);
  return node;
}

it('connects without the secret in any argument', async () => {
  const node = encryptedNode('StandAlone Secondary/Unknown UpToDate/DUnknown');
  await node.perform('monitor');
  expect([node.commands, node.input]).toEqual([[link('encrypted connect')], ownLink]);
});

it('turns the encryption on and off without ending the connection', async () => {
  const node = encryptedNode(serving);
  node.files.delete(record);
  await node.perform('reload-agent');
  expect(node.commands).toEqual([link('encrypted')]);
  node.files.set(record, ownLink);
  node.parameters = volumeParameters;
  await node.perform('reload-agent');
  expect(node.commands).toEqual([link('plain')]);
});

it('ends a connection whose addresses are no longer the encrypted ones', async () => {
  const node = encryptedNode(serving);
  node.parameters['hosts'] = 'node1=10.9.9.1 node2=10.9.9.3';
  await node.perform('reload-agent');
  expect(node.commands).toEqual(['drbdadm disconnect --force pairbeat-100', link('encrypted')]);
});

it.each([
  ['leaves a working link alone', replica, 'up', []],
  ['renews the keys of a link that does not connect', cutOff, 'up', [link('encrypted')]],
  ['starts no program for the link while a takeover is near', cutOff, 'lost', []],
])('%s', async (_, state, peerIs, commands) => {
  const node = encryptedNode(state);
  node.know({ peerIs });
  await node.perform('monitor');
  expect(node.commands).toEqual(commands);
});
