import { beforeEach, describe, expect, it, vi } from 'vitest';
import { patchTask } from '../../../../../src/admin/procedures/patch/patch.ts';
import { changesOnlyPackages, checkRequest } from '../../../../../src/admin/procedures/patch/plan.ts';
import type { RunningPair } from '../../../../../src/admin/procedures/runner/running-pair.ts';
import { failure, type Result, success } from '../../../../../src/core/base/result.ts';
import { describeWithAdvice } from '../../../../../src/messages/catalogue.ts';
import type { RehearsalFinding } from '../../../../../src/protocol/rehearsal.ts';
import { TaskRuns } from '../../../../support/task-runs.ts';

const names = ['node1', 'node2'];
const newHost = () => ({
  boots: 0,
  version: 1,
  unit: 'absent',
  standby: false,
  online: true,
  failCount: 0,
  unready: '',
  /** A stored finding of the rehearsal, which blocks a move until it is outdated. */
  finding: '',
});
const newWorld = () => ({
  hosts: { node1: newHost(), node2: newHost() } as Record<string, ReturnType<typeof newHost>>,
  active: 'node1',
  isManaged: true,
  isGuarded: true,
  isRehearsing: false,
  rehearsed: success([]) as Result<object[]>,
  accepted: {},
  replication: 'synchronous',
  offered: 2,
  /** The code with which a move to node1 fails. */
  returnFailure: '',
  cloneAgent: 'systemd:some',
  folders: [] as unknown[],
  pausedMs: 0,
  log: [] as string[],
  asked: [] as unknown[],
  /** It runs after the event of that name in the log, and after each pause. */
  after: {} as Record<string, () => unknown>,
});
let world = newWorld();
let runs: TaskRuns;

function happen(event: string) {
  world.log.push(event);
  world.after[event]?.();
  return success(undefined);
}

function model() {
  const on = (state: (name: string) => object) => Object.fromEntries(names.map((name) => [name, state(name)]));
  const common = {
    agent: 'systemd:some',
    shouldRun: true,
    managed: world.isManaged,
    servingOn: [world.active],
    survivesLossOf: {},
  };
  const web = on((name) => {
    const { failCount, finding } = world.hosts[name]!;
    const unready = world.hosts[name]!.unready || finding;
    return { state: name === world.active ? 'running' : 'stopped', failCount, ...(unready && { unready }) };
  });
  const replication = { state: world.replication, redundant: world.replication === 'synchronous', rejoin: 'automatic' };
  return {
    nodes: names.map((name) => ({ name, ...world.hosts[name] })),
    resources: [
      { ...common, id: 'web', key: 'web', on: web },
      {
        ...common,
        id: 'db',
        key: 'db',
        clone: 'db-clone',
        agent: world.cloneAgent,
        replication,
        on: on((name) => ({ state: world.hosts[name]!.standby ? 'stopped' : 'running', failCount: 0 })),
      },
    ],
    verdict: { state: 'ok', canFailOver: true, reasons: [] },
  };
}

vi.mock('../../../../../src/client/connection.ts', () => ({
  ask: async (_: string, verb: string, input: { node: string }) => {
    if (verb === 'cleanup') world.hosts[input.node]!.failCount = 0;
    world.asked.push({ verb, ...input });
    return failure('not-offered');
  },
}));
vi.mock('../../../../../src/admin/procedures/rolling/move-all.ts', () => ({
  moveAllTo: async (_: unknown, node: string) => {
    if (world.active === node) return success(undefined);
    if (node === 'node1' && world.returnFailure) return failure(world.returnFailure, { node });
    world.active = node;
    return happen(`move ${node}`);
  },
}));
vi.mock('../../../../../src/admin/drill/open-drill.ts', () => ({
  setStandby: async (_: unknown, node: string, value?: string, lifetimeMs?: number) => {
    expect(value === undefined || lifetimeMs !== undefined, 'The standby would outlast the command.').toBe(true);
    world.hosts[node]!.standby = value === 'on';
    return happen(`${value === 'on' ? 'standby' : 'online'} ${node}`);
  },
}));

vi.mock('../../../../../src/admin/procedures/rehearsal/rehearse.ts', () => ({
  rehearse: async () => happen('rehearse') && world.rehearsed,
}));
vi.mock('../../../../../src/readiness/rehearsal/record.ts', () => ({ readRehearsal: () => world.accepted }));

function stepsOf(node: string) {
  const host = world.hosts[node]!;
  return {
    check: async () => success(undefined),
    readPackages: async () => success(`version ${host.version}`),
    async start({ folders }: { folders?: string[] }) {
      world.folders.push(folders);
      expect(world.active, 'The command runs on the active host.').not.toBe(node);
      Object.assign(host, { unit: 'succeeded', version: world.offered });
      return happen(`run ${node}`);
    },
    async follow() {
      world.after['follow']?.();
      return success({ state: { kind: host.unit, how: 'exit code 100' }, lines: ['done\x1b[2J'], offset: 0 });
    },
    removeUnit: async () => success(Object.assign(host, { unit: 'absent' })),
    outdate: async () => success(Object.assign(host, { finding: '' })),
    readId: async () => success(`boot ${host.boots}`),
    async reboot() {
      host.boots += 1;
      return happen(`reboot ${node}`);
    },
  };
}

const params = [{ pairs: [{ name: 'directory', value: '/var/lib/mysql' }] }];
const volume = { kind: 'primitive', provider: 'pairbeat', type: 'Volume', params };

beforeEach(() => {
  world = newWorld();
  const pair = {
    nodes: names,
    directories: { stateDir: '/nowhere' },
    on: stepsOf,
    readCib: async () => success({ configuration: { resources: [{ kind: 'clone', child: volume }] } }),
    status: async () =>
      success({ cluster: model(), unitGuard: { isOn: world.isGuarded }, rehearsal: { isOn: world.isRehearsing } }),
    async pause(ms: number) {
      world.pausedMs += ms;
      world.after['pause']?.();
    },
  };
  runs = new TaskRuns(pair as unknown as RunningPair);
});

const upgrade = { command: ['apt', 'upgrade'], reboots: false, watchSeconds: 20 };
const patch = (changes = {}) => runs.run(patchTask, { ...upgrade, ...changes });
const versions = () => names.map((name) => world.hosts[name]!.version);
const firstHost = ['run node2', 'standby node2', 'online node2'];
const whole = [...firstHost, 'move node2', 'run node1', 'standby node1', 'online node1'];

it('patches the passive host, restarts its replica, moves once, and patches the other host', async () => {
  expect(await patch()).toMatchObject({ value: { outcome: 'done' } });
  expect(world.log).toEqual(whole);
  expect(runs.lines.join()).not.toContain('\x1b');
});

it('moves nothing if no package has changed, but repeats any other command', async () => {
  await patch();
  world.log = [];
  expect(await patch()).toMatchObject({ value: { outcome: 'unchanged' } });
  expect(world.log).toEqual(['run node1']);
  await patch({ command: ['/usr/local/sbin/deploy'] });
  expect(world.log).toContain('run node2');
});

it('goes on if the passive host had the new packages already', async () => {
  world.hosts['node2']!.version = 2;
  await patch();
  expect(versions()).toEqual([2, 2]);
});

describe('stops before the active host', () => {
  it('if the command fails', async () => {
    world.after['run node2'] = () => (world.hosts['node2']!.unit = 'failed');
    expect(await patch()).toMatchObject({ problem: { code: 'patch-command-failed', fields: { node: 'node2' } } });
    expect([world.log, runs.record]).toEqual([['run node2'], undefined]);
  });

  it('if the patched host fails its checks', async () => {
    world.after['run node2'] = () => (world.hosts['node2']!.unready = 'nginx -t fails');
    expect(await patch()).toMatchObject({ problem: { code: 'patch-host-not-ready' } });
    expect(world.log).toEqual(firstHost);
  });

  it('and moves back if a service fails some seconds after the move, which the status then remembers', async () => {
    world.after['pause'] = () => (world.hosts['node2']!.failCount = world.pausedMs > 15_000 ? 1 : 0);
    expect(await patch()).toMatchObject({ problem: { code: 'patch-service-failed', fields: { resource: 'web' } } });
    expect(world.log).toEqual([...firstHost, 'move node2', 'move node1']);
    expect(world.asked.at(-1)).toMatchObject({ verb: 'recordDrill', results: [{ node: 'node2', resource: 'web' }] });
  });

  it('and moves back if a service fails only after the watch', async () => {
    const progress = (line: string) => line.startsWith('[5/') && Object.assign(world.hosts['node2']!, { failCount: 1 });
    expect(await runs.run(patchTask, upgrade, { progress })).toMatchObject({
      problem: { code: 'patch-service-failed' },
    });
    expect(world.log).toEqual([...firstHost, 'move node2', 'move node1']);
  });

  it('if the cluster itself has moved the service back', async () => {
    world.after['move node2'] = () => (world.active = 'node1');
    expect(await patch()).toMatchObject({ problem: { code: 'patch-service-failed' } });
    expect(versions()).toEqual([1, 2]);
  });

  it('if the command keeps rebooting its host', async () => {
    world.after['run node2'] = () => (world.hosts['node2']!.unit = 'absent');
    expect(await patch()).toMatchObject({ problem: { code: 'patch-command-lost' } });
    expect(world.log).toEqual(['run node2', 'run node2']);
  });

  it('if the rebooted host does not return', async () => {
    world.after['reboot node2'] = () => (world.hosts['node2']!.boots = 0);
    expect(await patch({ reboots: true })).toMatchObject({
      problem: { code: 'procedure-not-booted', rollback: 'complete' },
    });
    expect(world.log).toEqual(['run node2', 'reboot node2']);
  });
});

it.each([
  ['is refused', () => (world.returnFailure = 'move-refused')],
  ['fails', () => (world.returnFailure = 'move-failed')],
  ['does not last', () => (world.returnFailure = 'move-unstable')],
  ['finds the other host offline', () => (world.hosts['node1']!.online = false)],
])('calls the rollback incomplete if the move back %s', async (_, arrange) => {
  world.after['move node2'] = () => (world.hosts['node2']!.failCount = 1);
  await runs
    .run(patchTask, upgrade, { progress: (line) => line.includes('Undoing') && arrange() })
    .then((result) =>
      expect(result).toMatchObject({ problem: { code: 'patch-service-failed', rollback: 'incomplete' } }),
    );
  expect(runs.warnings).toMatchObject([{ code: 'patch-not-moved-back' }]);
  expect(runs.record).toMatchObject({ direction: 'undo' });
  expect(world.asked.at(-1)).toMatchObject({ verb: 'recordDrill' });
});

describe('with automatic rehearsals', () => {
  const rehearsedWhole = whole.toSpliced(firstHost.length, 0, 'rehearse');
  const text = 'In a rehearsal, web.service fails';
  const found = (kind: RehearsalFinding['kind'], node = 'node2') =>
    success([{ resource: 'web', node, findings: [{ kind, text, output: 'no module', items: { web: 'fails' } }] }]);
  beforeEach(() => {
    world.isRehearsing = true;
  });

  it.each(['start', 'request', 'port', 'test', 'refusal'] as const)(
    'stops before the move at a finding: %s',
    async (kind) => {
      world.rehearsed = found(kind);
      const result = await patch();
      expect(result.ok || describeWithAdvice(result.problem)).toMatch(/web.*node2.*fails.*no module.*--no-rehearsal/s);
      expect([world.log, runs.record]).toEqual([[...firstHost, 'rehearse'], undefined]);
    },
  );

  it.each([
    ['a pass', success([{ resource: 'web', node: 'node2', findings: [] }]), 'Passed: web on node2'],
    ['different files', found('files'), text],
    ['a finding about the other host', found('start', 'node1'), text],
    ['no judgement', success([{ node: 'node2', findings: [], reason: 'it needs a volume' }]), 'it needs a volume'],
    ['an interruption', failure('rehearsal-interrupted'), 'No rehearsal: The rehearsal has no result'],
    ['a peer of 1.2.0', failure('procedure-node-too-old', { node: 'node2' }), 'No rehearsal: '],
  ])('prints %s, and goes on', async (_, rehearsed, line) => {
    world.rehearsed = rehearsed;
    expect(await patch()).toMatchObject({ value: { outcome: 'done' } });
    expect(world.log).toEqual(rehearsedWhole);
    expect(runs.lines.join()).toContain(line);
  });

  it('goes on after a finding that an administrator has accepted', async () => {
    Object.assign(world, { rehearsed: found('port'), accepted: { web: 'fails' } });
    await patch();
    expect(world.log).toEqual(rehearsedWhole);
  });

  it('is blocked neither by an earlier finding, nor by one that it has stored and passed over', async () => {
    world.hosts['node2']!.finding = text;
    world.after['rehearse'] = () => (world.hosts['node2']!.finding = text);
    await patch();
    expect(world.log).toEqual(rehearsedWhole);
  });

  it.each([true, false])('moves despite a stored finding only with --no-rehearsal (automatic: %s)', async (isOn) => {
    Object.assign(world, { isRehearsing: isOn, rehearsed: found('start') });
    world.hosts['node2']!.finding = text;
    expect(await patch()).toMatchObject({ ok: false });
    world.hosts['node2']!.finding = text;
    world.log = [];
    await patch({ skipsRehearsal: true });
    expect(world.log).toEqual(whole);
  });

  it.each([true, false])('warns of --no-rehearsal unless it skips a rehearsal (automatic: %s)', async (isOn) => {
    world.isRehearsing = isOn;
    await patch({ skipsRehearsal: true });
    expect(runs.warnings.map(({ code }) => code)).toEqual(isOn ? [] : ['rehearsal-not-planned']);
  });

  it('keeps the steps of a run that began without them', async () => {
    world.isRehearsing = false;
    await runs.cutPower(patchTask, upgrade, 4);
    world.isRehearsing = true;
    await patch();
    expect(world.log).toEqual(whole);
  });
});

it('keeps the services on the patched host if the command fails on the second', async () => {
  world.after['run node1'] = () => (world.hosts['node1']!.unit = 'failed');
  expect(await patch()).toMatchObject({ problem: { code: 'patch-command-failed' } });
  expect(world.active).toBe('node2');
});

it('waits with the move for a replica that needs minutes to catch up', async () => {
  world.after['online node2'] = () => (world.replication = 'catching-up');
  world.after['pause'] = () => (world.replication = world.pausedMs > 300_000 ? 'synchronous' : world.replication);
  world.after['move node2'] = () => expect(world.replication).toBe('synchronous');
  await patch();
  expect(world.log).toEqual(whole);
});

it.each([
  ['systemd:some', undefined],
  ['ocf:pairbeat:Volume', ['/var/lib/mysql']],
])('hides only the folder of a volume from the command (%s)', async (agent, folders) => {
  world.cloneAgent = agent;
  await patch();
  expect(world.folders).toEqual([folders, folders]);
});

it('repairs a passive host on which the service has failed earlier', async () => {
  world.hosts['node2']!.failCount = 1_000_000;
  expect(await patch()).toMatchObject({ ok: true });
  expect(world.hosts['node2']!.failCount).toBe(0);
});

it('frees a host that has taken over meanwhile before it reboots that host', async () => {
  world.after['run node2'] = () => (world.active = 'node2');
  await patch({ reboots: true });
  expect(world.log.slice(0, 3)).toEqual(['run node2', 'move node1', 'reboot node2']);
});

it('continues after the reboot of its own host, and reboots each host once', async () => {
  expect(await patch({ reboots: true })).toMatchObject({ problem: { code: 'procedure-rebooting' } });
  expect(await patch({ reboots: true })).toMatchObject({ value: { outcome: 'done' } });
  expect(world.log).toEqual(['run node2', 'reboot node2', 'move node2', 'run node1', 'reboot node1']);
});

it.each([
  ['an administrator has put a node in standby', () => (world.hosts['node2']!.standby = true), 'patch-refused'],
  ['a resource is in maintenance', () => (world.isManaged = false), 'patch-refused'],
  ['a package could start its service on the passive host', () => (world.isGuarded = false), 'patch-unguarded'],
  ['the peer is offline', () => (world.hosts['node2']!.online = false), 'procedure-node-unavailable'],
])('changes nothing if %s', async (_, arrange, code) => {
  arrange();
  expect(await patch()).toMatchObject({ problem: { code } });
  expect(world.log).toEqual([]);
});

it('leaves a running command alone after Ctrl-C, and says so', async () => {
  const key = new AbortController();
  world.after['run node2'] = () => (world.hosts['node2']!.unit = 'running');
  world.after['follow'] = () => world.log.length > 0 && key.abort();
  await runs.run(patchTask, upgrade, { interrupted: key.signal });
  expect(runs.record).toBeUndefined();
  expect([world.hosts['node2']!.unit, runs.warnings[0]?.code]).toEqual(['running', 'patch-still-running']);
});

describe.each([1, 2, 3, 4, 5, 6, 7])('at step %i', (step) => {
  it('Ctrl-C leaves no node in standby', async () => {
    await runs.pressCtrlC(patchTask, upgrade, step);
    expect([runs.record, ...names.map((name) => world.hosts[name]!.standby)]).toEqual([undefined, false, false]);
  });

  it('a power cut does not run a finished command again', async () => {
    await runs.cutPower(patchTask, upgrade, step);
    expect(await patch()).toMatchObject({ value: { outcome: 'done' } });
    expect(world.log.filter((event) => /^(run|move)/.test(event))).toEqual(['run node2', 'move node2', 'run node1']);
  });
});

it.each([
  [[]],
  [['reboot']],
  [['systemctl', 'reboot']],
  [['./deploy']],
  [['dpkg', '-i', '../a.deb']],
  [['a'.repeat(20_000)]],
])('refuses the command %#', (command) =>
  expect(checkRequest({ ...upgrade, command })).toMatchObject({ problem: { code: 'usage' } }),
);

it.each([
  ['apt upgrade', true],
  ['/usr/bin/apt-get -y dist-upgrade', true],
  ['sh -c apt update && apt full-upgrade -y', true],
  ['dnf -y update', true],
  ['apt update', false],
  ['apt install --reinstall nginx', false],
  ['sh -c apt upgrade && /usr/local/sbin/migrate', false],
  ['sh -c apt upgrade ; rm /etc/old', false],
])('knows whether "%s" changes only packages', (line, expected) => {
  expect(changesOnlyPackages(line.split(' '))).toBe(expected);
});
