import { beforeEach, expect, it, vi } from 'vitest';
import { addVolume } from '../../../../../src/admin/procedures/add-volume/add.ts';
import { stepsThrough } from '../../../../../src/admin/procedures/runner/node-steps.ts';
import { isServiceHeld } from '../../../../../src/admin/procedures/runner/run-task.ts';
import type { RunningPair } from '../../../../../src/admin/procedures/runner/running-pair.ts';
import { readVolumeRequest } from '../../../../../src/cli/pairbeat/tasks/run-add-volume.ts';
import { failure, type Result, success } from '../../../../../src/core/base/result.ts';
import { removeById } from '../../../../../src/core/cib/edit.ts';
import { type CibChange, revertChanges } from '../../../../../src/core/cib/revert/revert-changes.ts';
import { volumesIn } from '../../../../../src/core/volume/configured.ts';
import { FakePair } from '../resources/fake-pair.ts';

const world = vi.hoisted(() => ({
  calls: [] as string[],
  linkCalls: [] as string[],
  answers: {} as Record<string, () => Result<unknown>>,
  users: [] as string[],
  nested: undefined as string | undefined,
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
  measureFolder: () => ({ bytes: 2 ** 30, files: 10, uids: [104], gids: [], nested: world.nested }),
  processesUsing: () => world.users,
  restrictionsAt: () => 'nosuid,nodev',
}));

beforeEach(() => void Object.assign(world, { calls: [], linkCalls: [], answers: {}, users: [], nested: undefined }));

const answers: Record<string, unknown> = {
  survey: { missing: [], hasAgent: true, minors: [100], ports: [7790] },
  examineDisk: { path: '/dev/disk/by-id/spare', bytes: 2 ** 32 },
  volumeGroups: [{ name: 'vg0', freeBytes: 2 ** 33 }],
  namesOf: { 104: 'mysql' },
  findBlocks: [],
};
const request = { directory: '/var/cache', disk: { devices: ['/dev/sdb', '/dev/sdb'] as const } };

async function setUp(fencing: object | null = { devices: [{}] }, more = '') {
  const fake = await FakePair.with(`property stonith-enabled=true\nprimitive strip stonith:fence_dummy${more}`);
  const base = fake.runs.parts().pair;
  const temporary = new Map<string, CibChange>();
  /** Does what the cluster does when the command no longer renews its temporary changes. */
  function revertTemporary(): void {
    const reverted = revertChanges(fake.cib, [...temporary.values()]);
    if (!reverted.ok) throw new Error(reverted.problem.code);
    temporary.clear();
    fake.commit(reverted.value);
  }
  const pair: RunningPair = {
    ...base,
    async changeCib(edit, { temporaryStep: step } = {}) {
      const before = fake.cib;
      const committed = await base.changeCib(edit);
      if (committed.ok && step && 'begins' in step) temporary.set(step.begins, { before, after: fake.cib, kept: [] });
      if (committed.ok && step && 'ends' in step) for (const id of step.ends) temporary.delete(id);
      return committed;
    },
    async status() {
      const read = await base.status();
      const { cluster } = read.ok ? read.value : expect.unreachable();
      // The scheduler promotes nothing without an agent.
      const serving = volumesIn(fake.cib).length > 0 && { servingOn: ['node1'] };
      const resources = cluster?.resources.map((one) => ({ ...one, ...serving }));
      return success({ cluster: { ...cluster, resources }, groups: [], nodes: [], fencing } as never);
    },
    on: (node, table) =>
      table.name === 'volumeLink'
        ? stepsThrough(async (step) => {
            world.linkCalls.push(`${node} ${step}`);
            return world.answers[`${node} ${step}`]?.() ?? success('');
          })
        : table.name !== 'volume'
          ? base.on(node, table)
          : stepsThrough(async (step) => {
              if (!Object.hasOwn(answers, step) && step !== 'checkFolder') world.calls.push(`${node} ${step}`);
              return world.answers[`${node} ${step}`]?.() ?? success(answers[step]);
            }),
  };
  const task = { ...addVolume, report: async () => ({ lines: [], data: {} }) };
  const add = (changes = {}) => fake.runs.run(task, { ...request, ...changes }, { pair });
  /** The command dies when it makes this call. */
  const killAt = (call: string) =>
    new Promise<void>((resolve) => {
      world.answers[call] = () => {
        delete world.answers[call];
        return new Promise(() => resolve()) as never;
      };
      void add();
    });
  return { fake, add, pair, killAt, revertTemporary };
}

const bansIn = ({ cib }: FakePair): string[] =>
  cib.configuration.constraints.flatMap((one) => (one.kind === 'location' && one.score === '-INFINITY' ? one.id : []));

it('lets the service run on its original again if the command dies during the verification', async () => {
  const { fake, killAt, revertTemporary } = await setUp();
  await killAt('verify');
  expect(fake.actions.at(-1)).toMatch(/stops on node1/);
  revertTemporary();
  expect([fake.actions.at(-1), bansIn(fake)]).toEqual(['nginx starts on node1', ['pairbeat-add-volume-node2']]);
});

it('ties the volume of a service beside a group to that group, so that they cannot part', async () => {
  const beside = '\nprimitive shop systemd:shop\ncolocation near inf: shop address\norder late Mandatory: address shop';
  const { fake, add } = await setUp(undefined, beside);
  await add({ with: 'shop' });
  expect(await fake.show()).toMatch(/colocation \S+ inf: service cache-clone:Promoted/);
});

it('gives the volume the chosen name, unless that is taken or invalid', async () => {
  const { fake, add } = await setUp();
  expect(readVolumeRequest('/srv', { size: '1G', name: 'a/b' })).toMatchObject({ problem: { code: 'usage' } });
  expect(readVolumeRequest('/srv', { size: '1G', name: 'www-0' })).toMatchObject({ value: { name: 'www-0' } });
  expect(await add({ name: 'nginx' })).toMatchObject({ problem: { code: 'usage' } });
  await add({ name: 'volume-cache' });
  expect(volumesIn(fake.cib)).toMatchObject([{ id: 'volume-cache', clone: 'volume-cache-clone' }]);
});

it.each([
  [true, undefined],
  [false, 'no'],
])("gives the volume the original's restrictions, and for the flag sync=%s the parameter %s", async (sync, value) => {
  const { fake, add } = await setUp();
  const read = readVolumeRequest(request.directory, { device: '/dev/sdb', sync });
  await add(read.ok ? read.value : expect.unreachable());
  expect(volumesIn(fake.cib).map((one) => [one.options, one.sync])).toEqual([['nosuid,nodev', value]]);
});

it.each([
  ['', undefined, undefined],
  ['', true, 'yes'],
  ['eth0 has a gateway', undefined, 'yes'],
  ['eth0 has a gateway', false, 'no'],
])('sets the parameter encrypted for the link %j and the flag %s to %s', async (whyShared, encrypt, value) => {
  const { fake, add } = await setUp();
  world.answers['node2 whyShared'] = () => success(whyShared);
  const read = readVolumeRequest(request.directory, { device: '/dev/sdb', ...(encrypt !== undefined && { encrypt }) });
  await add(read.ok ? read.value : expect.unreachable());
  expect(volumesIn(fake.cib).map(({ encrypted }) => encrypted)).toEqual([value]);
});

it('changes nothing if a kernel cannot encrypt a shared link', async () => {
  const { fake, add } = await setUp();
  const before = fake.cib;
  world.answers['node1 whyShared'] = () => success('eth0 has a gateway');
  world.answers['node2 encrypt'] = () => failure('volume-cannot-encrypt', { node: 'node2', reason: 'No ESP.' });
  expect(await add()).toMatchObject({ problem: { code: 'volume-cannot-encrypt' } });
  expect([fake.cib, world.calls, world.linkCalls.slice(-2)]).toEqual([before, [], ['node1 release', 'node2 release']]);
});

it('never lets the service start on the empty mount point, and asks to be continued', async () => {
  const { fake, add, pair, killAt, revertTemporary } = await setUp();
  await killAt('node1 setAside');
  revertTemporary();
  expect(bansIn(fake)).toHaveLength(2);
  expect(await isServiceHeld(addVolume, fake.runs.record!, fake.runs.parts({ pair }))).toBe(true);
  expect(await add()).toMatchObject({ value: { outcome: 'done' } });
  expect(bansIn(fake)).toEqual([]);
});

it('does not use a copy if the service has run since its verification began', async () => {
  const { fake, add, revertTemporary } = await setUp();
  world.answers['verify'] = () => success(revertTemporary());
  expect(await add()).toMatchObject({ problem: { code: 'volume-ban-lifted', rollback: 'complete' } });
  expect([world.calls.includes('node1 setAside'), bansIn(fake)]).toEqual([false, []]);
});

it.each([2, 5, 6])('does not serve an old copy if the bans were deleted after step %i', async (step) => {
  const { fake, add, pair } = await setUp();
  const steps: typeof addVolume.steps = (plan, context) => addVolume.steps(plan, { ...context, pair });
  await fake.runs.cutPower(
    { ...addVolume, steps, check: (one, c) => addVolume.check(one, { ...c, pair }) },
    request,
    Math.min(step, 5),
  );
  fake.runs.record = { ...fake.runs.record!, begun: step };
  fake.commit(bansIn(fake).reduce(removeById, fake.cib));
  expect(await isServiceHeld(addVolume, fake.runs.record, fake.runs.parts({ pair }))).toBe(false);
  expect(await add()).toMatchObject({ problem: { code: 'volume-ban-lifted' } });
  expect([bansIn(fake), volumesIn(fake.cib)]).toEqual([[], []]);
});

it('bans the promotion on the peer while the volume starts, but only for as long as the command lives', async () => {
  const { fake, add, revertTemporary } = await setUp();
  const seen: string[] = [];
  fake.afterCommit = () => {
    const { constraints } = fake.cib.configuration;
    for (const one of constraints)
      if (one.kind === 'location' && one.role) seen.push(`${one.resource} ${one.role} ${one.node}`);
  };
  await add();
  expect([seen, bansIn(fake)]).toEqual([['cache-clone Promoted node2'], []]);
  revertTemporary();
  expect(volumesIn(fake.cib)).toHaveLength(1);
});

it('says why the service has ended on the other host', async () => {
  const { fake, pair, killAt } = await setUp();
  await killAt('verify');
  const on = { node1: { state: 'stopped' }, node2: { state: 'running' } };
  const resources = ['cache', 'nginx'].map((id) => ({ id, key: id, servingOn: ['node2'], on }));
  const status = async () => success({ cluster: { nodes: [], resources, verdict: { reasons: [] } } } as never);
  const parts = fake.runs.parts({ pair: { ...pair, status } });
  const report = async (notes: Map<string, string>) =>
    (await addVolume.report(fake.runs.record!.plan as never, parts, notes)).lines.join(' ');
  expect(await report(new Map())).toMatch(/runs on node2.*did not start on node1/);
  expect(await report(new Map([['started here', 'true']]))).toMatch(/started on node1, and the cluster then moved it/);
});

it('verifies the copy while the service is stopped, and commits last', async () => {
  const { fake, add } = await setUp();
  world.answers['verify'] = () => success(world.calls.push(...fake.actions));
  expect(await add()).toMatchObject({ value: { outcome: 'done', data: { port: 7791 } } });
  expect(world.calls.join(', ')).toBe(
    'prepare, prepare, copy, node2 setAside, node1 putBack, prepare, copy, copy, verify, address stops on node1, nginx stops on node1, finish, node1 setAside',
  );
  const configuration = await fake.show();
  expect(configuration).toMatch(/ocf:pairbeat:Volume params directory="?\/var\/cache"? minor=101/);
  expect(configuration).toMatch(/inf: service cache-clone:Promoted[\s\S]*cache-clone:promote service:start/);
  expect(configuration).not.toContain('pairbeat-add-volume');
  expect(fake.runs.lines.join()).toMatch(/The group service stops for about 37 s.*100 MB.s.*not encrypted/);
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

it('refuses a folder that contains a subvolume', async () => {
  world.nested = '/var/cache/inner';
  expect(await (await setUp()).add()).toMatchObject({ problem: { code: 'volume-folder-unsuitable' } });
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

const withDocker = (node: string, dockerRoot: string): void => {
  world.answers[`${node} survey`] = () => success({ ...(answers['survey'] as object), dockerRoot });
};

it("gives Docker's volume its own name", async () => {
  const { fake, add } = await setUp();
  withDocker('node1', '/var/lib/docker');
  await add({ directory: '/var/lib/docker/volumes/shop_rows/_data' });
  expect(volumesIn(fake.cib).map(({ id }) => id)).toEqual(['shop_rows']);
});

it.each([
  ['/var/lib/docker', '/var/lib/docker', 'is in /var/lib/docker/volumes/NAME/_data'],
  ['/var/lib/docker/volumes', '/var/lib/docker', 'is in /var/lib/docker/volumes/NAME/_data'],
  ['/var/lib/docker/volumes/db', '/var/lib/docker', 'is in /var/lib/docker/volumes/db/_data'],
  ['/var/lib/docker/volumes/db/_data/base', '/var/lib/docker', 'is in /var/lib/docker/volumes/db/_data'],
  ['/var/lib/docker/volumes/db/_data', '/srv/docker', 'keeps its volumes in /srv/docker'],
  [`/var/lib/docker/volumes/${'3f'.repeat(32)}/_data`, '/var/lib/docker', 'anonymous volume'],
])("refuses %s, which the peer's Docker in %s could not use", async (directory, peerRoot, text) => {
  const { add } = await setUp();
  withDocker('node1', '/var/lib/docker');
  withDocker('node2', peerRoot);
  expect(await add({ directory })).toMatchObject({ problem: { fields: { reason: expect.stringContaining(text) } } });
  expect(world.calls).toEqual([]);
});
