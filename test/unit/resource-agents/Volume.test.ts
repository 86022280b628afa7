import { expect, it } from 'vitest';
import { ocf } from '../../../resource-agents/context.ts';
import { Volume } from '../../../resource-agents/Volume.ts';
import { success } from '../../../src/core/base/result.ts';
import { parseScore } from '../../../src/core/cib/values.ts';
import { procText, volumeParameters } from '../../support/drbd-states.ts';

const mountFile = '/proc/fs/ext4/drbd100/options';
const scoreFile = '/run/known/reboot/node1/master-data';

/** Each command succeeds, unless `effects` returns false for it. */
class Node {
  readonly files = new Map<string, string>();
  commands: string[] = [];
  readonly effects: Record<string, () => unknown> = {
    mount: () => this.files.set(mountFile, 'rw\n'),
    mountpoint: () => false,
    umount: () => this.files.delete(mountFile),
    'drbdsetup new-minor': () => this.show('StandAlone Secondary/Unknown Diskless/DUnknown'),
    'drbdsetup primary': () => this.show('WFConnection Primary/Unknown UpToDate/Outdated'),
    'drbdsetup secondary': () => this.show('WFConnection Secondary/Unknown UpToDate/Outdated'),
    'drbdsetup down': () => this.show(''),
  };
  us = 0;
  isRunFull = false;
  diskUuid = '0A1B2C3D00004000';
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
    const facts = { pid: 1, self: 'node1', peer: 'node2', generation: 1, peerGeneration: 1, peerIs: 'up' };
    const rest = { hasFencing: true, isProtected: true, instances: [] };
    this.files.set('/run/known/instances', JSON.stringify({ ...facts, ...rest, ...changes }));
  }

  get score(): string | undefined {
    return this.files.get(scoreFile);
  }

  async #run(program: string, args: readonly string[]) {
    if (program === 'attrd_updater') this.files.set(scoreFile, args[3]!);
    else this.commands.push([program, ...args].join(' '));
    const hasFailed = (this.effects[`${program} ${args[0]}`] ?? this.effects[program])?.() === false;
    return success({ exitCode: Number(hasFailed), output: this.diskUuid, lastLine: 'refused' });
  }

  async perform(action: string): Promise<number> {
    this.commands = [];
    const machine = {
      node: 'node1',
      resource: 'data',
      resident: () => ({ runDir: '/run', program: () => ({ file: 'node', args: ['handler', 'data'] }) }),
      file: (path: string) => ({
        read: () => this.files.get(path),
        write: (text: string) => {
          if (this.isRunFull && path.startsWith('/run/')) throw new Error('ENOSPC');
          this.files.set(path, text);
        },
        erase: () => this.files.delete(path),
      }),
      run: (program: string, args: readonly string[]) => this.#run(program, args),
    };
    const context = {
      machine,
      parameters: volumeParameters,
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
    'mount -t ext4 -o errors=remount-ro /dev/drbd100 /srv/data',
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
  expect([await node.perform('monitor'), node.commands]).toEqual([ocf.promoted, []]);
});

it('protects the mount point, and attaches a late disk, but never a disk that has failed', async () => {
  const node = new Node('');
  node.effects['drbdadm'] = () => false;
  expect([await node.perform('start'), node.score]).toEqual([ocf.success, '-INFINITY']);
  expect(node.commands).toContain('chattr +i /srv/data');
  expect(node.commands.join()).not.toContain('connect');
  node.effects['drbdadm attach'] = () => node.show('StandAlone Secondary/Unknown Consistent/DUnknown');
  await node.perform('monitor');
  expect(node.commands.slice(1)).toEqual(['drbdadm attach pairbeat-100', 'drbdadm connect pairbeat-100']);
  node.show('StandAlone Secondary/Unknown Diskless/DUnknown');
  node.us += 60e6;
  await node.perform('monitor');
  expect(node.commands).toEqual([]);
});

it('does not attach the disk of another volume', async () => {
  const node = new Node('');
  node.diskUuid = '1111111111111111';
  expect(await node.perform('start')).toBe(ocf.success);
  expect(node.commands.join()).not.toMatch(/attach|connect/);
});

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

it('forgets the permission to force when the peer can serve', async () => {
  const node = new Node(booted);
  node.files.set('/run/volume/100.force', '').set('/run/known/reboot/node2/master-data', '2000\n');
  await node.perform('monitor');
  expect(node.score).toBe('-INFINITY');
});

it.each([
  ['2000', 'drbdadm connect --discard-my-data pairbeat-100'],
  ['1000', 'drbdadm connect pairbeat-100'],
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
  expect(node.commands).toEqual(['drbdadm disconnect --force pairbeat-100', 'drbdadm connect pairbeat-100']);
});

it('does not make a mounted volume immutable', async () => {
  const node = new Node(serving);
  await node.perform('start');
  expect(node.commands.join()).not.toContain('chattr');
});

it('kills what holds the device, and demotes without a configuration file', async () => {
  const node = new Node(serving);
  const release = node.effects['drbdsetup secondary']!;
  node.effects['drbdsetup secondary'] = () => node.commands.includes('fuser -k -m /dev/drbd100') && release();
  expect(await node.perform('demote')).toBe(ocf.success);
  expect(node.commands[0]).toBe('umount --all-targets --recursive /dev/drbd100');
  expect(node.commands.join()).not.toContain('drbdadm');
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
