import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { readAttribute } from '../../../../../src/admin/attributes.ts';
import { type ReplacePlan, standbyOf } from '../../../../../src/admin/procedures/replace/check.ts';
import type { WithHost } from '../../../../../src/admin/procedures/replace/login.ts';
import { keyDigestIn } from '../../../../../src/admin/procedures/replace/new-host.ts';
import { judgeDevices } from '../../../../../src/admin/procedures/replace/old-host.ts';
import { replaceTask } from '../../../../../src/admin/procedures/replace/task.ts';
import { stepsThrough } from '../../../../../src/admin/procedures/runner/node-steps.ts';
import type { RunningPair } from '../../../../../src/admin/procedures/runner/running-pair.ts';
import { encode } from '../../../../../src/admin/procedures/witness/witness-files.ts';
import { cibText } from '../../../../../src/admin/setup-files.ts';
import { ask } from '../../../../../src/client/connection.ts';
import { failure, type Result, success } from '../../../../../src/core/base/result.ts';
import type { Cib } from '../../../../../src/core/cib/model.ts';
import { parseCib } from '../../../../../src/core/cib/xml.ts';
import { TaskRuns } from '../../../../support/task-runs.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

vi.mock('../../../../../src/client/connection.ts', () => ({ ask: vi.fn(async () => ({ ok: true, value: {} })) }));

const request = { host: 'node2' };

function setUp() {
  const haDir = temporaryDirectory();
  writeFileSync(join(haDir, 'ha.cf'), 'old');
  const parsed = parseCib(cibText(['node1', 'node2'], { firstNode: 'node1', address: { ip: '10.0.0.9' }, units: [] }));
  const world = {
    cib: (parsed as { value: { cib: Cib } }).value.cib,
    proof: 'device' as string | undefined,
    isOnline: false,
    hasLogin: true,
    hasFiles: false,
    name: 'node2',
    unready: undefined as string | undefined,
    calls: [] as string[],
    standby: () => readAttribute(world.cib, standbyOf(world.cib, 'node2').location, 'standby'),
    haCf: () => readFileSync(join(haDir, 'ha.cf'), 'utf8'),
  };
  const status = () => ({
    protection: { state: 'UNPROTECTED', reason: 'No device.', advice: 'Add one.' },
    nodes: [{ name: 'node2', self: false, absence: world.isOnline ? undefined : { proof: world.proof } }],
    cluster: {
      nodes: ['node1', 'node2'].map((name) => ({ name, online: name === 'node1' || world.isOnline })),
      resources: world.unready ? [{ id: 'nginx', on: { node2: { unready: world.unready } } }] : [],
      verdict: { reasons: [] },
    },
  });
  const pair = {
    nodes: ['node1', 'node2'],
    directories: { haDir, stateDir: haDir, runDir: haDir },
    status: async () => success(status()),
    async changeCib(edit: (cib: Cib) => Result<Cib>) {
      world.cib = (edit(world.cib) as { value: Cib }).value;
      return success(undefined);
    },
    on: () => ({
      inspect: async () => success({ sets: [] }),
      survey: async () => success({ files: {}, units: { web: {} } }),
    }),
    pause: async () => {},
  };
  const steps = stepsThrough<never>(async (step) => {
    if (step === 'survey')
      return success({ name: world.name, missing: [], keyDigest: world.hasFiles ? keyDigestIn(haDir) : undefined });
    world.hasFiles ||= step === 'install';
    world.calls.push(`${step} ${world.standby()} ${world.haCf()}`);
    world.isOnline ||= step === 'start';
    return success(undefined);
  });
  const withHost: WithHost = async (_, use) =>
    world.hasLogin ? use({ steps, networks: steps }) : failure('replace-login-failed');
  const plan = {
    ...{ host: 'node2', node: 'node2', proof: 'device', needs: { units: [] }, blocks: [[], []] },
    ...{ moves: [], databases: [], volumes: [], manual: [] },
    files: { before: { 'ha.cf': encode('old') }, after: { 'ha.cf': encode('new') } },
  } as unknown as ReplacePlan;
  const task = { ...replaceTask(withHost), check: async () => success({ plan }) };
  const count = task.steps(plan, { pair } as never).length;
  return { world, task, count, runs: new TaskRuns(pair as unknown as RunningPair) };
}

it('starts the new host last, in standby and with the old one refused, and names what the pair lacks', async () => {
  const { world, task, runs } = setUp();
  expect(await runs.run(task, request)).toMatchObject({
    value: { lines: expect.arrayContaining(['No device. Add one.']) },
  });
  expect(world.calls).toEqual(['clear on new', 'install on new', 'start on new']);
  expect(world.standby()).toBeUndefined();
});

// ClusterLabs/PAF#231
it('clears the failures of the old host once the new one has joined, and before its standby ends', async () => {
  const { world, task, runs } = setUp();
  const cleanups: unknown[] = [];
  const answer = async (_: string, request: string, input: object) => {
    if (request === 'cleanup') cleanups.push([input, world.isOnline, world.standby()]);
    return success({});
  };
  await vi.mocked(ask).withImplementation(answer as never, async () => void (await runs.run(task, request)));
  expect(cleanups).toEqual([[{ node: 'node2' }, true, 'on']]);
});

it('changes nothing if the old host has returned during the question', async () => {
  const { world, task, runs } = setUp();
  const confirm = async (): Promise<boolean> => {
    world.isOnline = true;
    return true;
  };
  expect(await runs.run(task, request, { confirm })).toMatchObject({
    problem: { code: 'replace-peer-online', rollback: 'complete' },
  });
  expect([world.calls, world.haCf(), world.standby()]).toEqual([[], 'old', undefined]);
});

it('undoes the first step after Ctrl-C', async () => {
  const { world, task, runs } = setUp();
  await runs.pressCtrlC(task, request, 1);
  expect([runs.record, world.haCf(), world.standby()]).toEqual([undefined, 'old', undefined]);
});

it('completes after a power cut at each step, and starts the new host once', async () => {
  for (let step = 1; step <= setUp().count; step += 1) {
    const { world, task, runs } = setUp();
    await runs.cutPower(task, request, step);
    expect(await runs.run(task, request)).toMatchObject({ value: { outcome: 'done' } });
    expect([world.calls.filter((call) => call.startsWith('start')), world.standby()]).toEqual([
      ['start on new'],
      undefined,
    ]);
  }
});

it.each([
  ['its login', { hasLogin: false }, 'replace-login-failed'],
  ['its proof', { proof: undefined }, 'replace-no-proof'],
])('stops before the start if the survivor has lost %s in a reboot', async (_, loss, code) => {
  const { world, task, runs } = setUp();
  await runs.cutPower(task, request, 3);
  Object.assign(world, loss);
  expect(await runs.run(task, request)).toMatchObject({ problem: { code, rollback: 'kept' } });
  expect(world.isOnline).toBe(false);
});

it.each([
  ['was installed again', { hasFiles: false }, 'replace-host-reset'],
  ['is another one by now', { name: 'mail' }, 'replace-other-name'],
])('does not start a host that %s', async (_, change, code) => {
  const { world, task, runs } = setUp();
  await runs.pressCtrlC(task, request, 3);
  expect(runs.record?.begun).toBe(3);
  runs.record = { ...runs.record!, begun: 4 };
  Object.assign(world, change);
  expect(await runs.run(task, request)).toMatchObject({ problem: { code } });
  expect(world.isOnline).toBe(false);
});

it.each([
  ['fence_virsh', 'off', false],
  ['fence_virsh', 'on', true],
  ['fence_ipmilan', 'unknown', true],
  ['fence_scsi', 'off', true],
] as const)('judges a %s that reports %s for the running new host', (type, power, isAccepted) => {
  const devices = [{ name: 'fence-node2', type, power, ok: true, detail: '' }];
  expect(judgeDevices({ node: 'node1', peer: 'node2', devices }).ok).toBe(isAccepted);
});

it('keeps a host in standby until it could serve', async () => {
  const { world, task, runs } = setUp();
  world.unready = 'nginx -t fails';
  expect(await runs.run(task, request)).toMatchObject({ problem: { fields: { faults: 'nginx: nginx -t fails' } } });
  expect(world.standby()).toBe('on');
  world.unready = undefined;
  expect((await runs.run(task, request)).ok).toBe(true);
});
