import { beforeEach, expect, it, vi } from 'vitest';
import type { TaskParts } from '../../../../../src/admin/procedures/runner/run-task.ts';
import { upgrade } from '../../../../../src/admin/procedures/upgrade/upgrade.ts';
import { failure, type Result, success } from '../../../../../src/core/base/result.ts';

const names = ['node1', 'node2'];
const newHost = () => ({
  online: true,
  standby: false,
  installed: 'new',
  daemon: 'new',
  agentHost: 'old',
  unready: '',
});
const newWorld = () => ({
  hosts: { node1: newHost(), node2: newHost() } as Record<string, ReturnType<typeof newHost>>,
  active: 'node1',
  lacks: ['guard', 'health', 'requests'],
  data: undefined as { node: string; folder: string } | undefined,
  isGuardOn: false,
  isKeyWeak: false,
  isChecked: true,
  autoFailback: 'off',
  proposal: { url: 'http://*/', accepts: 'below500' } as object | undefined,
  stored: undefined as unknown,
  failing: '',
  log: [] as string[],
  plan: '',
});
let world = newWorld();

function happen(event: string, effect: () => unknown): Result<unknown> {
  if (world.failing === event) return failure('procedure-step-failed');
  world.log.push(event);
  return success(effect());
}
const turnOn = (feature: string) => happen(feature, () => (world.lacks = world.lacks.filter((one) => one !== feature)));

vi.mock('../../../../../src/io/files/installed-build.ts', () => ({ installedBuild: () => 'new' }));
vi.mock('../../../../../src/admin/procedures/rolling/move-all.ts', () => ({
  moveAllTo: async (_: unknown, node: string) => happen(`move ${node}`, () => (world.active = node)),
  returnToData: async () =>
    success(world.data && happen(`return ${world.data.node}`, () => (world.active = world.data!.node))),
}));
vi.mock('../../../../../src/client/connection.ts', () => ({
  async ask(_: string, verb: string, input: { node?: string; requests?: unknown }) {
    if (verb === 'checkReadiness') return success({ isCurrent: world.isChecked });
    if (verb === 'guardUnits') world.isGuardOn = true;
    if (verb === 'setRequests') world.stored = input.requests;
    const feature = { guardUnits: 'guard', healthFailover: 'health', setRequests: 'requests' }[verb];
    const service = { unit: 'web.service', addresses: [], ports: [], proposal: world.proposal };
    return feature ? turnOn(feature) : success({ services: input.node === world.active ? [service] : [] });
  },
}));

function status() {
  const { hosts, active, lacks } = world;
  const stateOn = (name: string) => ({ state: name === active ? 'running' : 'stopped', failCount: 0 });
  const { unready } = hosts['node2']!;
  const web = {
    ...{ id: 'web', key: 'web', agent: 'systemd:web', shouldRun: true, managed: true, servingOn: [active] },
    on: { node1: stateOn('node1'), node2: stateOn('node2') },
    group: 'service',
    survivesLossOf: { node1: { answer: unready ? 'no' : 'yes', reason: unready } },
  };
  const reasons = unready ? [{ state: 'degraded', code: 'survival-node-trouble', text: unready }] : [];
  const builds = Object.fromEntries(names.map((name) => [name, hosts[name]!.daemon]));
  const outdated = names.filter((name) => hosts[name]!.agentHost === 'old');
  return {
    cluster: {
      nodes: names.map((name) => ({ name, ...hosts[name] })),
      resources: world.data ? [web, { ...web, id: 'store', key: 'store', data: world.data }] : [web],
      verdict: { state: 'ok', canFailOver: true, reasons },
    },
    resourceManager: 'haresources',
    configuration: { autoFailback: world.autoFailback },
    groups: [{ owner: 'node2' }],
    unitGuard: { isOn: world.isGuardOn, units: [] },
    ...(hosts['node1']!.daemon === 'new' && { upgrade: { builds, outdated, lacks } }),
  };
}

function stepsOf(node: string) {
  const host = world.hosts[node]!;
  const answer = async (value: unknown) =>
    world.isKeyWeak && node === 'node2' ? failure('procedure-weak-key') : success(value);
  return {
    read: () => answer({ isRunning: false }),
    readBuild: () => answer(host.installed),
    checkService: () => answer(undefined),
    restartDaemon: async () => happen(`daemon ${node}`, () => (host.daemon = host.installed)),
    async restartService() {
      expect(world.active, 'The serving host is restarted.').not.toBe(node);
      return happen(`restart ${node}`, () => (host.agentHost = 'new'));
    },
  };
}

function run(changes: Partial<TaskParts> = {}, skipped: string[] = []) {
  const directories = { runDir: '/nowhere/run', stateDir: '/nowhere' };
  const pair = { nodes: names, directories, on: stepsOf, status: async () => success(status()), async pause() {} };
  return upgrade(
    {
      pair,
      interrupted: new AbortController().signal,
      progress() {},
      confirm: async () => true,
      showPlan: (lines: string[]) => (world.plan = lines.join('\n')),
      ...changes,
    } as unknown as TaskParts,
    skipped,
  );
}

const features = ['guard', 'health', 'requests'];
const whole = ['restart node2', 'move node2', 'restart node1', ...features];
const renew = (...nodes: string[]) => nodes.map((node) => (world.hosts[node]!.agentHost = 'new'));

beforeEach(() => {
  world = newWorld();
});

it('renews the passive host, moves once, turns the features on, and then has nothing to do', async () => {
  expect(await run()).toMatchObject({ value: { outcome: 'done', data: { interruptsClients: true } } });
  expect(world.plan).toMatch(/web.service is to be monitored with http.*Clients are interrupted/s);
  expect(await run()).toMatchObject({ value: { outcome: 'unchanged' } });
  expect(world.log).toEqual(whole);
});

it('never says that nothing is left while the readiness checks do not finish', async () => {
  world.isChecked = false;
  const unfinished = { ok: false, problem: { code: 'readiness-unfinished' } };
  expect([await run(), world.log, await run()]).toMatchObject([
    { value: { lines: [expect.stringMatching(/more may be left/)] } },
    whole,
    unfinished,
  ]);
});

it('says that a unit with local data no longer fails over, and returns its group to it', async () => {
  world.data = { node: 'node1', folder: '/var/lib/web' };
  await run();
  expect(world.plan).toMatch(/store no longer fails over.*\/var\/lib\/web. It is stopped while node1 restarts/);
  expect(world.log.slice(world.log.indexOf('restart node1'))).toContain('return node1');
});

it('moves nothing if only the passive host is outdated', async () => {
  renew('node1');
  await run();
  expect([world.log, world.plan]).toEqual([['restart node2', ...features], expect.stringContaining('not interrupted')]);
});

it('announces the failback that the restart of the preferred node causes', async () => {
  renew('node1');
  world.autoFailback = 'on';
  expect(await run({ isDryRun: true })).toMatchObject({ value: { data: { interruptsClients: true } } });
});

it('changes nothing in a dry run, or without a yes', async () => {
  expect(await run({ isDryRun: true })).toMatchObject({ value: { outcome: 'dry-run' } });
  expect(await run({ confirm: async () => false })).toMatchObject({ problem: { code: 'procedure-not-confirmed' } });
  expect(world.log).toEqual([]);
});

it.each(whole.slice(0, -1))(
  'continues after a failure of "%s", which keeps no other feature off, and repeats nothing',
  async (event) => {
    world.failing = event;
    expect(await run()).toMatchObject({ problem: { rollback: 'kept' } });
    world.failing = '';
    await run();
    expect(world.log).toEqual(features.includes(event) ? [...whole.filter((one) => one !== event), event] : whole);
  },
);

it('leaves a skipped feature to a later run', async () => {
  await run({}, ['health']);
  expect([world.lacks, world.plan]).toEqual([['health'], expect.stringContaining('skipped health failover')]);
});

it('leaves a guard off that was turned off, and says so', async () => {
  world.lacks = ['health'];
  await run();
  expect([world.isGuardOn, world.plan]).toEqual([false, expect.stringContaining('turned the unit guard off')]);
});

it('adds no request for a unit that does not answer, and does not ask again', async () => {
  world.proposal = undefined;
  await run();
  expect([world.stored, world.lacks]).toEqual([[], []]);
});

it('first restarts in place the daemons that the package has not replaced', async () => {
  for (const name of names) world.hosts[name]!.daemon = 'old';
  expect(await run({ isDryRun: true })).toMatchObject({ value: { outcome: 'unfinished' } });
  await run();
  expect(world.log).toEqual(['daemon node1', 'daemon node2', ...whole]);
});

it('turns the features on although the key is too weak for a step on the peer', async () => {
  renew(...names);
  world.isKeyWeak = true;
  await run();
  expect(world.log).toEqual(features);
});

it.each([
  ['the peer lacks the package', { installed: 'old', daemon: 'old' }, 'upgrade-releases-differ'],
  ['the peer has a later package', { installed: 'newer', daemon: 'newer' }, 'upgrade-releases-differ'],
  ['the peer is down', { online: false }, 'procedure-node-unavailable'],
  ['the peer is in standby', { standby: true }, 'upgrade-refused'],
  ['the peer could not serve', { unready: 'nginx -t fails' }, 'move-refused'],
])('refuses if %s', async (_, state, code) => {
  Object.assign(world.hosts['node2']!, state);
  expect([await run(), world.log]).toEqual([{ ok: false, problem: { code, fields: expect.anything() } }, []]);
});
