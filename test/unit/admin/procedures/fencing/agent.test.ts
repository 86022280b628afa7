/** `pairbeat add fencing AGENT` from its command line to the CIB, on a pair in memory. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, it, vi } from 'vitest';
import { addAgentFencing } from '../../../../../src/admin/procedures/fencing/agent/add.ts';
import type { AgentSteps } from '../../../../../src/admin/procedures/fencing/agent/host-steps.ts';
import type { Declared } from '../../../../../src/admin/procedures/fencing/agent/parameters.ts';
import type { AgentRequest } from '../../../../../src/admin/procedures/fencing/agent/plan.ts';
import { devicePrimitive, valuesOf, withSetup } from '../../../../../src/admin/procedures/fencing/devices.ts';
import type { FencingSteps } from '../../../../../src/admin/procedures/fencing/host-steps.ts';
import { removeFencing } from '../../../../../src/admin/procedures/fencing/remove.ts';
import type { RunningPair } from '../../../../../src/admin/procedures/runner/running-pair.ts';
import { cibText } from '../../../../../src/admin/setup-files.ts';
import type { Terminal } from '../../../../../src/cli/common/terminal.ts';
import { readAgentRequest } from '../../../../../src/cli/pairbeat/tasks/fence-agent-request.ts';
import { type FencingFlags, removalOf } from '../../../../../src/cli/pairbeat/tasks/run-fencing.ts';
import { type Result, success } from '../../../../../src/core/base/result.ts';
import { maskEmbeddedSecrets } from '../../../../../src/core/base/secret.ts';
import type { Cib } from '../../../../../src/core/cib/model.ts';
import { parseCib, printCib } from '../../../../../src/core/cib/xml.ts';
import { describe } from '../../../../../src/messages/catalogue.ts';
import { TaskRuns } from '../../../../support/task-runs.ts';

const nodes = ['node1', 'node2'] as const;
const folder = mkdtempSync(join(tmpdir(), 'add-fencing-agent-'));
afterAll(() => rmSync(folder, { recursive: true }));
const secretFile = join(folder, 'secret');

function cibOf(text: string): Cib {
  const parsed = parseCib(text);
  return parsed.ok ? parsed.value.cib : expect.fail(parsed.problem.code);
}
const initial = printCib(cibOf(cibText(nodes, { firstNode: 'node1', address: { ip: '192.0.2.1' }, units: ['nginx'] })));

const parameter = (name: string, changes: Partial<Declared> = {}): Declared => ({
  ...{ name, required: false, attributes: {}, content: {} },
  ...changes,
});
/** As in fence-agents, a former name is required if the present one is. */
const renamed = (name: string, former: string, required = false): Declared[] => [
  parameter(former, { required, attributes: { deprecated: '1' } }),
  parameter(name, { required, attributes: { obsoletes: former } }),
];
const declared = [
  parameter('action', { required: true, content: { default: 'reboot' } }),
  ...[...renamed('ip', 'ipaddr', true), ...renamed('plug', 'port', true)],
  ...[...renamed('username', 'login'), ...renamed('password', 'passwd'), ...renamed('debug_file', 'debug')],
  parameter('ssl_insecure', { content: { type: 'boolean' } }),
  parameter('method', { content: { default: 'cycle' } }),
  ...['community', 'tenantId', 'missing_as_off', 'plug_separator'].map((name) => parameter(name)),
];

class World {
  cib = cibOf(initial);
  active = 'node1';
  /** The machines on the outlets. */
  wiring: Record<string, string> = { 1: 'node1', 2: 'node2' };
  staysOff = false;
  losesPowerOn = false;
  off: string | undefined;
  stoppedDevice: string | undefined;
  readonly machineIds: Record<string, string> = {};
  readonly cuts: string[] = [];
  /** What the CIB and the record of the task held during each cut. */
  readonly seen: string[] = [];
  readonly stored = new Map<string, string>();
  readonly #boots = new Map<string, number>();
  readonly #sentAt = new Map<string, number>();
  #guarded: string | undefined;
  clock = 0;

  #stepsOn(self: string): Partial<FencingSteps> | AgentSteps {
    return {
      survey: async () =>
        success({ node: self, uuid: '', macs: [], machineId: this.machineIds[self] ?? '', startsAtBoot: true }),
      listDevices: async () =>
        success(Object.keys(devices()).filter((id) => !id.includes(self) && id !== this.stoppedDevice)),
      checkDevice: async () => success(undefined),
      discard: async ({ keep }) => {
        for (const id of this.stored.keys()) if (!keep.includes(id)) this.stored.delete(id);
        return success(undefined);
      },
      readResets: async () =>
        success({
          bootId: `${this.#boots.get(self)}`,
          nowMs: ++this.clock,
          resetAtMs: { restart: this.#sentAt.get(self) ?? 0, fence: 0 },
        }),
      describe: async () => success(declared),
      examine: async () => success(300),
      store: async ({ id, secrets }) => success(void this.stored.set(id, JSON.stringify(secrets))),
      holds: async ({ id, secrets }) => success(this.stored.get(id) === JSON.stringify(secrets)),
      switchOn: async () => {
        if (this.losesPowerOn) Object.assign(this, { off: undefined, losesPowerOn: false });
        return success(undefined);
      },
      restore: async () => {
        this.#guarded = self;
        return success(undefined);
      },
      cycle: async ({ node, supplies }) => {
        const hit = this.wiring[supplies[0]!['plug']!] ?? 'another machine';
        this.cuts.push(`${hit}${hit === this.active ? ' while active' : ''}`);
        this.seen.push(JSON.stringify([this.cib, this.runs.record]));
        this.#boots.set(hit, (this.#boots.get(hit) ?? 0) + 1);
        if (this.staysOff || this.losesPowerOn || (hit === self && this.#guarded !== node)) this.off = hit;
        if (hit !== self) this.#sentAt.set(self, ++this.clock);
        return success(4000);
      },
    } satisfies Partial<Omit<FencingSteps, keyof AgentSteps>> & AgentSteps as AgentSteps;
  }

  readonly runs: TaskRuns = new TaskRuns({
    nodes,
    directories: { haDir: '/etc/ha.d' },
    on: (node: string) => this.#stepsOn(node),
    pause: async (ms: number) => vi.advanceTimersByTime(ms),
    readCib: async () => success(this.cib),
    status: async () =>
      success({
        cluster: { nodes: nodes.map((name) => ({ name, online: name !== this.off })) },
        protection: { state: 'PROTECTED', reason: '', advice: '' },
      }),
    changeCib: async (edit: (cib: Cib) => Result<Cib>) => {
      const edited = edit(this.cib);
      if (edited.ok) this.cib = cibOf(printCib(edited.value));
      return edited;
    },
  } as unknown as RunningPair);
}

let world: World;
beforeEach(() => {
  world = new World();
  writeFileSync(secretFile, 'first-secret\r\n');
  vi.useFakeTimers({ toFake: ['performance'] });
  return () => vi.useRealTimers();
});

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

const outlets = 'strip ip=pdu node1:plug=1 node2:plug=2';
function read(line: string, flags: FencingFlags = {}): Promise<Result<AgentRequest>> {
  const all = { secretParam: [`community@${secretFile}`], reset: true, yes: true, ...flags };
  return readAgentRequest(line.split(' '), all, nodes, {} as Terminal);
}

async function add(line = outlets, flags: FencingFlags = {}): Promise<Result<unknown>> {
  const request = await read(line, flags);
  return request.ok ? world.runs.run(addAgentFencing, request.value) : request;
}

const textOf = (result: Result<unknown>): string =>
  result.ok ? '' : maskEmbeddedSecrets(Object.values(describe(result.problem)).join(' '));
const devices = (): Record<string, Record<string, string>> =>
  Object.fromEntries(
    world.cib.configuration.resources.flatMap((one) =>
      one.kind === 'primitive' && one.class === 'stonith' ? [[one.id, valuesOf(one)]] : [],
    ),
  );
const levels = (): string[] =>
  world.cib.configuration.fencingTopology.map(({ target, index, devices }) => `${target} ${index} ${devices}`);
const expectUntouched = (): void => expect([printCib(world.cib), world.stored.size]).toEqual([initial, 0]);

function addBmcs(): void {
  const bmcs = nodes.map((node) => devicePrimitive(`fence-${node}`, 'fence_ipmilan', { ip: node }, undefined));
  const changed = withSetup(world.cib, nodes, { devices: bmcs, constraints: [], enabled: 'true' });
  world.cib = changed.ok ? changed.value : expect.fail();
}

it('resets the peer and then this host while each is passive, before any device is configured', async () => {
  expect(await add()).toMatchObject({ value: { outcome: 'done', data: { proved: true, delaySeconds: 8 } } });
  expect(world.cuts).toEqual(['node2', 'node1']);
  expect(world.seen.join()).not.toContain('"stonith"');
  expect(devices()).toMatchObject({
    'fence-node1-power': { ip: 'pdu', plug: '1', pcmk_host_list: 'node1', method: 'onoff' },
    'fence-node2-power': { plug: '2', community: expect.stringMatching(/^file:.*\/node2\/community$/) },
  });
});

it("switches the peer's outlet on again if the first request was lost", async () => {
  world.losesPowerOn = true;
  expect(await add()).toMatchObject({ value: { outcome: 'done' } });
  expect([world.cuts, world.off]).toEqual([['node2', 'node1'], undefined]);
});

it('lets the proved devices go before a silent BMC', async () => {
  await add();
  expect(printCib(world.cib).match(/name="skip-silent-devices" value="true"/g)).toHaveLength(2);
});

it('keeps a secret out of the CIB, the plan, the result and the record of the task', async () => {
  const result = await add();
  expect([...world.stored.values()].join()).toContain('"first-secret"');
  expect(JSON.stringify([result, world.cib, world.runs.lines, world.seen])).not.toContain('first-secret');
});

it('changes nothing when it is repeated, and replaces a secret without a reset', async () => {
  await add();
  expect(await add('Fence_Strip node2:port=2 node1:plug=1 ipaddr=pdu')).toMatchObject({
    value: { outcome: 'unchanged' },
  });
  writeFileSync(secretFile, 'second');
  expect(await add(outlets, { reset: false })).toMatchObject({ value: { outcome: 'done', data: { delaySeconds: 8 } } });
  expect([world.cuts.length, [...world.stored.values()]]).toEqual([2, [expect.stringContaining('second')]]);
});

it('repeats the test of a replaced host, and of an outlet that was changed by hand', async () => {
  await add();
  world.machineIds['node2'] = 'new';
  expect(await add(outlets, { reset: false })).toMatchObject({ problem: { code: 'fencing-needs-reset' } });
  await add();
  world.cib = cibOf(printCib(world.cib).replace('name="plug" value="1"', 'name="plug" value="7"'));
  await add();
  expect(world.cuts.slice(2)).toEqual(['node2', 'node1']);
});

it('has the peer restore the power if the outlets are swapped, and names a command that works', async () => {
  world.wiring = { 1: 'node2', 2: 'node1' };
  const text = textOf(await add());
  expect([world.cuts, world.off]).toEqual([['node1 while active'], undefined]);
  expectUntouched();
  const [, line = ''] =
    /are swapped.* "pairbeat add fencing (.*) --secret-param community@\S+ --reset/.exec(text) ?? [];
  expect(await add(line)).toMatchObject({ value: { outcome: 'done' } });
});

it('fails if the host stays up, as with a second supply or the outlet of another machine', async () => {
  world.wiring = {};
  expect(await add()).toMatchObject({ problem: { code: 'fencing-stayed-up', rollback: 'complete' } });
  expect(world.cuts).toEqual(['another machine']);
  expectUntouched();
});

it('spares this host if the peer stays off when its power returns', async () => {
  world.staysOff = true;
  expect(await add()).toMatchObject({ problem: { code: 'fencing-not-booted' } });
  expect([world.cuts, printCib(world.cib)]).toEqual([['node2'], initial]);
});

it('fails if this host boots only long after its power has returned', async () => {
  const request = await read(outlets);
  await world.runs.cutPower(addAgentFencing, request.ok ? request.value : expect.fail(), 3);
  world.clock += 16 * 60_000;
  expect(await add()).toMatchObject({ problem: { code: 'fencing-not-booted', fields: { node: 'node1' } } });
  expectUntouched();
});

it.each(['before', 'after'])('is the second level behind BMCs that are added %s it', async (when) => {
  if (when === 'before') addBmcs();
  await add();
  if (when === 'after') addBmcs();
  expect(world.cuts).toEqual(['node2', 'node1']);
  expect(Object.keys(devices())).toEqual(['fence-node1', 'fence-node2', 'fence-node1-power', 'fence-node2-power']);
  expect(levels()).toEqual([]);
});

it('puts two power supplies into one level, which follows a later BMC', async () => {
  await add('strip node1:ip=a,b node1:plug=1 node2:ip=a node2:plug=2,3');
  expect(Object.values(devices()).map(({ ip, plug }) => `${ip} ${plug}`)).toEqual(['a 1', 'b 1', 'a 2', 'a 3']);
  addBmcs();
  expect(levels()).toEqual(
    nodes.flatMap((node) => [`${node} 1 fence-${node}`, `${node} 2 fence-${node}-power,fence-${node}-power2`]),
  );
});

it('takes a comma for part of an outlet if another separator is set', async () => {
  world.wiring = { '1,1': 'node1', '1,2': 'node2' };
  await add('strip ip=a node1:plug=1,1 node2:plug=1,2 plug_separator=+');
  expect(Object.values(devices()).map(({ plug }) => plug)).toEqual(['1,1', '1,2']);
});

it('removes the devices with their levels and secrets', async () => {
  await add('strip ip=a,b node1:plug=1 node2:plug=2');
  expect(await world.runs.run(removeFencing, {})).toMatchObject({ value: { outcome: 'done' } });
  expectUntouched();
});

const removeOnly = (type: string): Promise<Result<unknown>> => world.runs.run(removeFencing, removalOf(type));

it.each(['fence_strip', 'Strip'])('"remove fencing %s" leaves the pair as it was with only its BMCs', async (type) => {
  await add();
  addBmcs();
  await removeOnly(type);
  const before = printCib(world.cib);
  expect(Object.keys(devices())).toEqual(['fence-node1', 'fence-node2']);
  expect(before).toContain('name="stonith-enabled" value="true"');
  await add('strip ip=a,b node1:plug=1 node2:plug=2');
  expect(await removeOnly(type)).toMatchObject({ value: { outcome: 'done' } });
  expect([printCib(world.cib), world.stored.size]).toEqual([before, 0]);
});

it('removes only the BMCs by their kind, and keeps the levels and the secrets of the power strip', async () => {
  await add('strip ip=a,b node1:plug=1 node2:plug=2');
  const before = [devices(), levels(), 1];
  addBmcs();
  await removeOnly('ipmi');
  expect([devices(), levels(), world.stored.size]).toEqual(before);
  expect(printCib(world.cib)).toContain('name="stonith-enabled" value="true"');
});

it.each(['fence_stirp', ''])('removes nothing for the type "%s", and names the agents in use', async (type) => {
  await add();
  const result = await removeOnly(type);
  expect(result).toMatchObject({ value: { outcome: 'unchanged' } });
  expect(JSON.stringify(result)).toContain('fence_strip');
});

it('keeps the power strip of a promotable clone while a BMC is not in use', async () => {
  await add();
  addBmcs();
  const clone = '<master id="db"><primitive id="pg" class="ocf" provider="heartbeat" type="Stateful"/></master>';
  world.cib = cibOf(printCib(world.cib).replace('</resources>', `${clone}</resources>`));
  world.stoppedDevice = 'fence-node2';
  expect(await removeOnly('strip')).toMatchObject({ problem: { code: 'fencing-still-needed' } });
  world.stoppedDevice = undefined;
  expect(await removeOnly('strip')).toMatchObject({ value: { outcome: 'done' } });
  expect(await removeOnly('ipmi')).toMatchObject({ problem: { code: 'fencing-still-needed' } });
});

it.each([1, 2, 3])('undoes everything after Ctrl-C at step %i', async (step) => {
  const request = await read(outlets);
  await world.runs.pressCtrlC(addAgentFencing, request.ok ? request.value : expect.fail(), step);
  expectUntouched();
});

it.each([1, 2, 3, 4])('ends well after a power cut at step %i, with one reset of each node', async (step) => {
  const request = await read(outlets);
  await world.runs.cutPower(addAgentFencing, request.ok ? request.value : expect.fail(), step);
  // The record has no secrets, so their storing cannot continue.
  if (step === 1) expect(await add()).toMatchObject({ problem: { rollback: 'complete' } });
  expect(await add()).toMatchObject({ value: { outcome: 'done' } });
  expect([world.cuts, world.stored.size]).toEqual([['node2', 'node1'], 1]);
});

it('accepts pasted words, and leaves out a switch that is off, which an agent would take for on', async () => {
  await add(`${outlets} tenantid=“x” ssl-insecure=0\r`);
  expect(devices()['fence-node1-power']).toMatchObject({ tenantId: 'x' });
  expect(devices()['fence-node1-power']).not.toHaveProperty('ssl_insecure');
});

it.each<[string, RegExp, FencingFlags?]>([
  [outlets, /with --reset/, { reset: false }],
  [`${outlets} colour=red`, /colour .* no such parameter/],
  [`${outlets} pcmk_off_action=status`, /no such parameter/],
  [`${outlets} action=status`, /Pairbeat decides/],
  [`${outlets} method=cycle`, /Pairbeat decides/],
  [`${outlets} missing_as_off=1`, /success for a host that runs/],
  [`${outlets} debug=/tmp/log`, /log its credentials/],
  [`${outlets} ipaddr=other`, /ip .* given twice/],
  [`${outlets} node1:plug=3`, /given twice.*plug=1,2/],
  [`${outlets} ssl_insecure=maybe`, /1 or 0/],
  [`${outlets} passwd=hunter2`, /--secret-param passwd/],
  [`${outlets} url=https://me:hunter2@pdu`, /--secret-param url/],
  [`${outlets} hunter2`, /NAME=VALUE/],
  [`${outlets} tenantId=x\naction=on`, /NAME=VALUE/],
  [outlets, /no terminal to ask on/, { user: 'admin' }],
  [outlets, /NODE:plug=GUEST/, { guest: ['node1=a'] }],
  ['strip ip=pdu node1:plug=1', /or node2:plug=VALUE/],
  ['strip ip=pdu plug=1', /plug 1 at pdu twice/],
  ['strip ip=pdu node1:plug=1,2 node2:plug=2', /plug 2 at pdu twice/],
  ['strip ip=pdu node1:plug=1,2,3 node2:plug=4', /two entries/],
  ['strip ip=pdu node1:plug=node2 node2:plug=node1', /is that of node1/],
  ['strip ip=pdu node3:plug=1', /node1 or node2/],
  ['impi node1=a node2=b', /must be ipmi, redfish/],
  ['../../bin/sh ip=a', /must be ipmi, redfish/],
  ['dummy ip=a', /without doing anything/],
  ['virsh ip=a', /add fencing libvirt/],
])('refuses %j, and changes nothing', async (line, reason, flags) => {
  const text = textOf(await add(line, flags));
  expect(text).toMatch(reason);
  expect([text.includes('hunter2'), world.cuts]).toEqual([false, []]);
  expectUntouched();
});
