import { beforeEach, expect, it, vi } from 'vitest';
import { restoredCib } from '../../../../../src/admin/procedures/backup/restored-cib.ts';
import { addFencing } from '../../../../../src/admin/procedures/fencing/add.ts';
import type { FencingRequest } from '../../../../../src/admin/procedures/fencing/add-plan.ts';
import { readSetup } from '../../../../../src/admin/procedures/fencing/devices.ts';
import type { FencingSteps } from '../../../../../src/admin/procedures/fencing/host-steps.ts';
import { checkIdentified, identifyMachines } from '../../../../../src/admin/procedures/fencing/identify.ts';
import type { Evidence } from '../../../../../src/admin/procedures/fencing/match.ts';
import { removeFencing } from '../../../../../src/admin/procedures/fencing/remove.ts';
import type { RunningPair } from '../../../../../src/admin/procedures/runner/running-pair.ts';
import { cibText } from '../../../../../src/admin/setup-files.ts';
import { failure, type Result, success } from '../../../../../src/core/base/result.ts';
import type { Cib } from '../../../../../src/core/cib/model.ts';
import { parseCib, printCib } from '../../../../../src/core/cib/xml.ts';
import { TaskRuns } from '../../../../support/task-runs.ts';

const nodes = ['node1', 'node2'] as const;
const peerOf = (node: string): string => (node === 'node1' ? 'node2' : 'node1');
const initial = cibText(nodes, { firstNode: 'node1', address: { ip: '192.0.2.1' }, units: ['nginx'] });

function cibOf(text: string): Cib {
  const parsed = parseCib(text);
  return parsed.ok ? parsed.value.cib : expect.fail(parsed.problem.code);
}

/** A pair whose resets take no time, and do not end the command. */
class World {
  cib = cibOf(initial);
  active = 'node1';
  evidence: Evidence = 'uuid';
  handle = '3';
  hasWitness = false;
  machineId = 'first';
  otherDevices: Record<string, string[]> = {};
  powersOn = true;
  off: string | undefined;
  /** The machine that the device of a node really switches. */
  wiring = (node: string): string | undefined => node;
  /** The way of resetting that the issuer records, if the device under test is the one that acts. */
  isOwnDevice = true;
  refusal: Result<never> | undefined;
  readonly resets: string[] = [];
  readonly stored = new Map<string, string>();
  readonly boots = new Map<string, number>();
  readonly sentAt = new Map<string, number>();
  #clock = 0;

  reset(how: string, node: string): Result<undefined> {
    if (this.refusal !== undefined) return this.refusal;
    const hit = this.wiring(node) ?? 'another machine';
    this.resets.push(`${how} ${hit}${hit === this.active ? ' while active' : ''}`);
    if (!this.powersOn) this.off = hit;
    this.boots.set(hit, (this.boots.get(hit) ?? 0) + 1);
    if (this.isOwnDevice && hit !== peerOf(node)) this.sentAt.set(`${how} ${node}`, ++this.#clock);
    return success(undefined);
  }

  #stepsOn(node: string): FencingSteps {
    const at = (how: string): number => this.sentAt.get(`${how} ${peerOf(node)}`) ?? 0;
    return {
      survey: async () => success({ node, uuid: '', macs: [], machineId: this.machineId, startsAtBoot: true }),
      listDevices: async () => success(this.otherDevices[node] ?? []),
      isOff: async () => success(this.off !== undefined),
      examine: async ({ accesses }) =>
        success({
          access: accesses[0]!,
          machine: { handle: this.handle, uuid: '', macs: [] },
          evidence: this.evidence,
          queryMs: 2000,
        }),
      holds: async ({ id, accesses }) => success(this.stored.get(id) === JSON.stringify(accesses)),
      store: async ({ id, accesses }) => success(void this.stored.set(id, JSON.stringify(accesses))),
      discard: async ({ keep }) => {
        for (const id of this.stored.keys()) if (!keep.includes(id)) this.stored.delete(id);
        return success(undefined);
      },
      checkDevice: async () => success(undefined),
      readResets: async () =>
        success({
          bootId: `${this.boots.get(node)}`,
          nowMs: ++this.#clock,
          resetAtMs: { restart: at('restart'), fence: at('fence') },
        }),
      restart: async () => this.reset('restart', peerOf(node)),
    };
  }

  readonly pair = {
    nodes,
    directories: { haDir: '/etc/ha.d' },
    on: (node: string) => this.#stepsOn(node),
    pause: async (ms: number) => vi.advanceTimersByTime(ms),
    readCib: async () => success(this.cib),
    status: async () =>
      success({
        cluster: { nodes: nodes.map((name) => ({ name, online: name !== this.off })) },
        protection: { state: 'PROTECTED', reason: '', advice: '' },
        witness: this.hasWitness ? { hasWatchdogs: true } : undefined,
      }),
    changeCib: async (edit: (cib: Cib) => Result<Cib>) => {
      const edited = edit(this.cib);
      if (edited.ok) this.cib = cibOf(printCib(edited.value));
      return edited;
    },
  } as unknown as RunningPair;
  readonly runs = new TaskRuns(this.pair);
}

let world: World;
beforeEach(() => {
  world = new World();
  vi.useFakeTimers({ toFake: ['performance'] });
  return () => vi.useRealTimers();
});

vi.mock('../../../../../src/client/connection.ts', () => ({
  ask: async (_: string, __: string, { node, action }: { node: string; action: string }) =>
    action === 'on' ? success(Object.assign(world, { off: undefined })) : world.reset('fence', node),
}));
vi.mock('../../../../../src/admin/procedures/rolling/move-all.ts', () => ({
  returnToData: async () => success(undefined),
  moveAllTo: async (_: unknown, node: string) => success(Object.assign(world, { active: node })),
}));
vi.mock('../../../../../src/admin/procedures/rolling/ready.ts', () => ({
  readModel: async () => success({ nodes: [], resources: [] }),
  servedOnlyBy: () => [],
  checkReady: () => success(undefined),
  awaitReady: async () => success(undefined),
}));

function request(resets: boolean, password = 'first-secret'): FencingRequest {
  const search = (node: string) => ({
    accesses: [{ host: `bmc-${node}`, user: 'admin', secret: { password }, isInsecure: false }],
  });
  return { kind: 'ipmi', searches: { node1: search('node1'), node2: search('node2') }, resets };
}

const add = (resets: boolean, password?: string) => world.runs.run(addFencing, request(resets, password));
const remove = () => world.runs.run(removeFencing, {});
const expectUntouched = (): void =>
  expect([printCib(world.cib), world.stored.size]).toEqual([printCib(cibOf(initial)), 0]);
const withResource = (xml: string): Cib => cibOf(printCib(world.cib).replace('</resources>', `${xml}</resources>`));

it('turns fencing on without a reset, with a delay longer than three requests, and says what is unproved', async () => {
  const result = await add(false);
  expect(result).toMatchObject({ value: { outcome: 'done', data: { proved: false, delaySeconds: 10 } } });
  expect(JSON.stringify(result)).toMatch(/Not proved/);
  expect(world.runs.lines.join(' ')).toContain('pairbeat add witness');
  expect(readSetup(world.cib, nodes)).toMatchObject({
    value: { enabled: 'true', whenReady: 'false', devices: [{}, {}] },
  });
  expect(world.resets).toEqual([]);
  expect(JSON.stringify([result, world.cib, world.runs.lines])).not.toContain('first-secret');
});

it('resets each node only while it is passive, and only once', async () => {
  await add(false);
  for (const outcome of ['done', 'unchanged'])
    expect(await add(true)).toMatchObject({ value: { outcome, data: { proved: true } } });
  expect(world.resets).toEqual(['fence node2', 'fence node1']);
});

it('replaces a password, and deletes the former one', async () => {
  await add(false);
  for (const outcome of ['done', 'unchanged']) expect(await add(false, 'second')).toMatchObject({ value: { outcome } });
  expect([...world.stored.values()]).toEqual([expect.stringContaining('second')]);
});

it('accepts an unidentified machine only with a reset, and remembers that reset', async () => {
  world.evidence = 'none';
  expect(await add(false)).toMatchObject({ problem: { code: 'fencing-needs-reset' } });
  await add(true);
  expect(await add(false, 'second')).toMatchObject({ value: { outcome: 'done' } });
  expect(world.resets).toEqual(['restart node1', 'restart node2', 'fence node2', 'fence node1']);
});

it.each([
  ['swapped machines', peerOf, 'fencing-reset-peer'],
  ['a machine outside the pair', () => undefined, 'fencing-no-reset'],
])('finds %s with one reset, before it powers anything off', async (_, wiring, code) => {
  Object.assign(world, { evidence: 'none', wiring });
  expect(await add(true)).toMatchObject({ problem: { code, rollback: 'complete' } });
  expect(world.resets).toEqual([expect.stringMatching(/^restart/)]);
  expectUntouched();
});

it('resets no unidentified machine while unproved devices are on', async () => {
  await add(false);
  world.evidence = 'none';
  expect(await add(true)).toMatchObject({ problem: { code: 'fencing-turn-off-first' } });
});

it('restores the former devices and their password if the account cannot switch', async () => {
  await add(false);
  const before = [printCib(world.cib), [...world.stored]];
  world.refusal = failure('fence-order-failed', { detail: 'Insufficient privilege' });
  expect(await add(true, 'second')).toMatchObject({
    problem: { fields: { detail: 'Insufficient privilege' }, rollback: 'complete' },
  });
  expect([printCib(world.cib), [...world.stored]]).toEqual(before);
});

it('does not count a reset by another device, and gives up after three', async () => {
  world.isOwnDevice = false;
  expect(await add(true)).toMatchObject({ problem: { code: 'fencing-no-reset' } });
  expect(world.resets).toHaveLength(3);
  expectUntouched();
});

it.each([1, 2, 3, 4])('undoes everything after Ctrl-C at step %i', async (step) => {
  expect(await world.runs.pressCtrlC(addFencing, request(true), step)).toMatchObject({
    problem: { rollback: 'complete' },
  });
  expectUntouched();
});

it.each([1, 2, 3, 4, 5])('continues after a power cut at step %i, without a further reset', async (step) => {
  await world.runs.cutPower(addFencing, request(true), step);
  expect(await add(true)).toMatchObject({ value: { outcome: 'done' } });
  expect([world.resets, world.stored.size]).toEqual([['fence node2', 'fence node1'], 1]);
});

it('refuses an ID that another resource has', async () => {
  world.cib = withResource('<primitive id="fence-node1" class="systemd" type="x"/>');
  expect(await add(false)).toMatchObject({ problem: { code: 'fencing-id-taken' } });
});

it('returns the pair to its state after init', async () => {
  await add(false);
  for (const outcome of ['done', 'unchanged']) expect(await remove()).toMatchObject({ value: { outcome } });
  expectUntouched();
});

it('removes the only protection of a file system only beside a witness, and then leaves fencing on', async () => {
  await add(false);
  world.cib = withResource('<primitive id="data" class="ocf" provider="heartbeat" type="Filesystem"/>');
  expect(await remove()).toMatchObject({ problem: { code: 'fencing-still-needed' } });
  world.otherDevices = { node1: ['pdu'] };
  expect(await remove()).toMatchObject({ problem: { code: 'fencing-still-needed' } });
  world.hasWitness = true;
  await remove();
  expect(readSetup(world.cib, nodes)).toMatchObject({ value: { enabled: 'true', devices: [] } });
});

it('powers the peer on, and spares this host, if the device leaves a fenced node off', async () => {
  world.powersOn = false;
  expect(await add(true)).toMatchObject({ problem: { code: 'fencing-stayed-off', rollback: 'complete' } });
  expect([world.resets, world.off]).toEqual([['fence node2'], undefined]);
});

it('forgets a reset when the host is replaced', async () => {
  world.evidence = 'none';
  await add(true);
  world.machineId = 'second';
  expect(await add(false)).toMatchObject({ problem: { code: 'fencing-needs-reset' } });
});

it('forgets a reset when an address is changed by hand', async () => {
  world.evidence = 'none';
  await add(true);
  world.cib = cibOf(printCib(world.cib).replace('bmc-node2', 'other'));
  const changed: FencingRequest = JSON.parse(JSON.stringify(request(false)).replace('bmc-node2', 'other'));
  expect(await world.runs.run(addFencing, changed)).toMatchObject({ problem: { code: 'fencing-needs-reset' } });
});

const unidentified = (): string[] =>
  world.cib.configuration.resources.flatMap((one) => (JSON.stringify(one).includes('"unidentified"') ? one.id : []));

it('disables the device of a replaced node that it cannot identify, until the command is repeated', async () => {
  await add(true);
  world.evidence = 'none';
  await identifyMachines(world.pair, ['node2']);
  expect(unidentified()).toEqual(['fence-node2']);
  expect(await checkIdentified(world.pair)).toMatchObject({ problem: { fields: { device: 'fence-node2' } } });
  world.evidence = 'uuid';
  await add(true);
  expect(unidentified()).toEqual([]);
});

it('begins a restored pair with disabled devices, and points those that it identifies at the new machines', async () => {
  await add(true);
  const restored = restoredCib(world.cib, [], []);
  if (restored.ok) world.cib = restored.value.cib;
  expect(unidentified()).toEqual(['fence-node1', 'fence-node2']);
  world.handle = '17';
  await identifyMachines(world.pair, nodes);
  expect([unidentified(), printCib(world.cib).match(/name="cipher" value="17"/g)?.length]).toEqual([[], 2]);
});

it('disables the outlet of a replaced node, and leaves a device alone that was configured by hand', async () => {
  const device = (id: string) => `<primitive id="${id}" class="stonith" type="fence_apc"/>`;
  world.cib = withResource(['fence-node2', 'fence-node2-power', 'fence-node1-power'].map(device).join(''));
  await identifyMachines(world.pair, ['node2']);
  expect(unidentified()).toEqual(['fence-node2-power']);
});
