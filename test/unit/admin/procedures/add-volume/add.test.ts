import { beforeEach, expect, it, vi } from 'vitest';
import { addVolume } from '../../../../../src/admin/procedures/add-volume/add.ts';
import { stepsThrough } from '../../../../../src/admin/procedures/runner/node-steps.ts';
import type { RunningPair } from '../../../../../src/admin/procedures/runner/running-pair.ts';
import { readVolumeRequest } from '../../../../../src/cli/pairbeat/tasks/run-add-volume.ts';
import { failure, type Result, success } from '../../../../../src/core/base/result.ts';
import { FakePair } from '../resources/fake-pair.ts';

const world = vi.hoisted(() => ({
  calls: [] as string[],
  answers: {} as Record<string, () => Result<unknown>>,
  users: [] as string[],
}));

// The copy needs DRBD, and has its tests on hosts.
vi.mock('../../../../../src/admin/procedures/add-volume/staging.ts', () => {
  const act = (name: string) => async () => {
    world.calls.push(name);
    return world.answers[name]?.() ?? { ok: true };
  };
  const names = ['prepare', 'copy', 'verify', 'finish', 'unmount'];
  return { stagingOf: () => Object.fromEntries(names.map((name) => [name, act(name)])) };
});
vi.mock('../../../../../src/admin/procedures/volume/folder.ts', async (original) => ({
  ...(await original<object>()),
  measureFolder: () => ({ bytes: 2 ** 30, files: 10, uids: [104], gids: [] }),
  processesUsing: () => world.users,
}));

beforeEach(() => void Object.assign(world, { calls: [], answers: {}, users: [] }));

const answers: Record<string, unknown> = {
  survey: { missing: [], hasAgent: true, minors: [100], ports: [7790] },
  examineDisk: { path: '/dev/disk/by-id/spare', bytes: 2 ** 32 },
  volumeGroups: [{ name: 'vg0', freeBytes: 2 ** 33 }],
  namesOf: { 104: 'mysql' },
  findBlocks: [],
};
const request = { directory: '/var/cache', disk: { devices: ['/dev/sdb', '/dev/sdb'] as const } };

async function setUp(fencing: object | null = { devices: [{}] }) {
  const fake = await FakePair.with('property stonith-enabled=true\nprimitive strip stonith:fence_dummy');
  const base = fake.runs.parts().pair;
  const pair: RunningPair = {
    ...base,
    status: async () =>
      base.status().then((read) => success({ ...(read.ok && read.value), nodes: [], fencing } as never)),
    on: (node, table) =>
      table.name !== 'volume'
        ? base.on(node, table)
        : stepsThrough(async (step) => {
            if (!Object.hasOwn(answers, step) && step !== 'checkFolder') world.calls.push(`${node} ${step}`);
            return world.answers[`${node} ${step}`]?.() ?? success(answers[step]);
          }),
  };
  // The scheduler promotes nothing without an agent, so the wait for the service is left out.
  const task = { ...addVolume, report: async () => ({ lines: [], data: {} }) };
  return { fake, add: (changes = {}) => fake.runs.run(task, { ...request, ...changes }, { pair }), pair };
}

it('verifies the copy while the service is stopped, and commits last', async () => {
  const { fake, add } = await setUp();
  world.answers['verify'] = () => success(world.calls.push(...fake.actions));
  expect(await add()).toMatchObject({ value: { outcome: 'done', data: { port: 7791 } } });
  expect(world.calls.join(', ')).toBe(
    'prepare, prepare, copy, node2 setAside, node1 putBack, prepare, copy, copy, verify, address stops on node1, nginx stops on node1, node1 setAside, finish',
  );
  const configuration = await fake.show();
  expect(configuration).toMatch(/ocf:pairbeat:Volume params directory="?\/var\/cache"? minor=101/);
  expect(configuration).toMatch(/inf: service cache-clone:Promoted[\s\S]*cache-clone:promote service:start/);
  expect(configuration).not.toContain('pairbeat-add-volume');
  expect(fake.runs.lines.join()).toMatch(/service stops for about 37 s.*not encrypted/);
  expect(await add()).toMatchObject({ value: { outcome: 'unchanged' } });
});

it('keeps the service running while it fills a file system that was created again', async () => {
  const { fake, add } = await setUp();
  const isStopped: boolean[] = [];
  world.answers['copy'] = () =>
    success(world.calls.at(-2) === 'prepare' && isStopped.push(fake.actions.includes('nginx stops on node1')));
  await add();
  expect(isStopped).toEqual([false, false]);
});

it('gives the service its folder back before it needs the peer for the rest of the undo', async () => {
  const { fake, add } = await setUp();
  world.answers['finish'] = () => failure('volume-no-connection');
  world.answers['node2 putBack'] = () => failure('procedure-node-unavailable');
  expect(await add()).toMatchObject({ problem: { code: 'volume-no-connection', rollback: 'incomplete' } });
  expect(world.calls.slice(-2)).toEqual(['node1 putBack', 'node2 putBack']);
  expect(fake.actions.at(-1)).toBe('nginx starts on node1');
});

it('undoes everything if a process outside the cluster has a file open', async () => {
  const { fake, add } = await setUp();
  const before = await fake.show();
  world.users = ['backup (pid 7)'];
  expect(await add()).toMatchObject({ problem: { code: 'volume-folder-in-use', rollback: 'complete' } });
  expect([await fake.show(), world.calls.slice(-2)]).toEqual([before, ['node1 wipe', 'node2 wipe']]);
});

it('does not format a volume in use again when an old record is resumed', async () => {
  const { fake, add } = await setUp();
  let record = fake.runs.record;
  world.answers['copy'] = () => {
    record ??= fake.runs.record;
    return success(undefined);
  };
  await add();
  [fake.runs.record, world.calls] = [record, []];
  expect(await add()).toMatchObject({ problem: { code: 'procedure-record-unusable' } });
  expect(world.calls).toEqual([]);
});

it.each([
  ['volume-needs-software', {}, 'node2 survey', { missing: ['the kernel module drbd'] }],
  ['volume-agent-host-too-old', {}, 'node1 survey', { missing: [], hasAgent: false }],
  ['volume-too-small', {}, 'node2 examineDisk', { path: '/dev/sdb', bytes: 2 ** 30 }],
  ['volume-owner-differs', {}, 'node2 namesOf', { 104: 'sshd' }],
  ['volume-no-space', { disk: { bytes: 2 ** 32 } }, 'node2 volumeGroups', []],
  ['volume-folder-unsuitable', { directory: '/var' }, '', {}],
  ['volume-folder-unsuitable', { directory: '/run/data' }, '', {}],
])('refuses with %s, and changes nothing', async (code, changes, step, answer) => {
  const { fake, add } = await setUp();
  const { cib } = fake;
  world.answers[step] = () => success(answer);
  expect(await add(changes)).toMatchObject({ problem: { code } });
  expect([fake.cib === cib, world.calls]).toEqual([true, []]);
});

it('names the disk as it was typed, and says that a mistyped folder does not exist', async () => {
  const { fake, add } = await setUp();
  await add({ directory: '/srv/no-such-uploads' });
  expect(fake.runs.lines.join()).toMatch(/sdb \(\/dev\/disk\/by-id\/spare\) on node1.*does not exist on node1/);
});

it('needs a protected pair', async () => {
  expect(await (await setUp(null)).add()).toMatchObject({ problem: { code: 'volume-needs-fencing' } });
});

it('reads pasted arguments, and gives every option an effect', () => {
  expect(readVolumeRequest('“/srv/data/”', { size: '1,5 GiB' })).toMatchObject({
    value: { directory: '/srv/data', disk: { bytes: 1536 * 2 ** 20 } },
  });
  const [device, size] = ['/dev/sdb', '2G'];
  for (const flags of [
    {},
    { size: '20' },
    { size, device },
    { size, peerDevice: device },
    { device, volumeGroup: 'vg0' },
    { device: 'sdb' },
  ])
    expect(readVolumeRequest('/srv/data', flags)).toMatchObject({ problem: { code: 'usage' } });
  for (const path of ['', '/', '/srv/my data']) expect(readVolumeRequest(path, { device }).ok).toBe(false);
});
