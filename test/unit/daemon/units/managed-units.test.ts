import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { failure, success } from '../../../../src/core/base/result.ts';
import { messageOf } from '../../../../src/core/transport/codec/message.ts';
import { Activity } from '../../../../src/daemon/activity.ts';
import { initialSetting, newerSetting } from '../../../../src/daemon/units/guard-request.ts';
import { ManagedUnits } from '../../../../src/daemon/units/managed-units.ts';
import { markerDirectory, setMarker } from '../../../../src/io/agents/start-markers.ts';
import { TestLink } from '../../../support/peer-channel.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());
const pass = (seconds: number) => vi.advanceTimersByTimeAsync(seconds * 1000);

const resource = { written: 'systemd::web', kind: 'script', type: 'systemd', args: ['web'] };

class TestNode {
  readonly runDir = join(temporaryDirectory(), 'heartbeat');
  readonly group = { key: 'g', ownership: 'stopped', configuration: { resources: [resource] } };
  readonly node = {
    options: { self: 'here', peer: 'there', awaitsCib: false },
    groups: [this.group],
    attributes: { hidden: new Map(), peerHidden: new Map() },
    hostReady: true,
    peer: { presence: 'up', generation: 1 },
  };
  readonly link = new TestLink('here', 'there', 'unitguard');
  isDiskFull = false;
  isSystemdBroken = false;
  areDropInsRefused = false;
  stored = initialSetting;
  readonly stopped: string[] = [];
  running = async (): Promise<string[] | undefined> => [];
  readonly units: ManagedUnits = new ManagedUnits({
    engine: this as never,
    activity: new Activity(),
    clock: { nowUs: () => Date.now() * 1000 },
    log: { write: () => undefined },
    directories: { runDir: this.runDir, haDir: '', stateDir: '' },
    channel: this.link.channel,
    programs: {
      findRunning: () => this.running(),
      stop: (unit) => void this.stopped.push(unit),
      applyGuard: async ({ setting: requested, resources }) => {
        const setting = newerSetting(this.stored, requested);
        const isBroken = this.isSystemdBroken || (this.areDropInsRefused && setting.isOn);
        return this.isDiskFull || (isBroken && resources !== 'unknown')
          ? failure('unit-guard-failed', { reason: 'ENOSPC' })
          : success({
              setting,
              unordered: [],
              earlyStarts: [{ first: 'web.socket', next: 'web.service' }],
              units: (resources === 'unknown' ? [] : resources).map(({ marker }) => ({
                unit: marker,
                markers: [marker],
                triggers: [],
              })),
            });
      },
    },
  });

  constructor(start: Partial<TestNode> = {}) {
    Object.assign(this, start);
    mkdirSync(this.runDir);
    this.units.begin();
  }

  mayStart = () => existsSync(join(markerDirectory(this.runDir), 'web.service'));
  alarms = () => this.units.alarms.list().map(({ problem }) => problem.code);

  become(changes: object) {
    Object.assign(this.group, changes);
    this.units.afterStep();
  }

  async command(isOn: boolean) {
    const answer = this.units.guard.change(isOn);
    await pass(130);
    return answer;
  }
}

function pair(start: Partial<TestNode> = {}) {
  const [one, other] = [new TestNode(start), new TestNode()];
  one.link.deliver = (message) => setTimeout(other.link.receive, 0, message);
  other.link.deliver = (message) => setTimeout(one.link.receive, 0, message);
  return [one, other] as const;
}

it('lets a unit start from its start operation until its stop operation', async () => {
  const one = new TestNode();
  one.become({ ownership: 'starting' });
  expect(one.mayStart()).toBe(false);
  one.units.beforeOperation({ action: 'start', resource } as never);
  await pass(90);
  expect(one.mayStart()).toBe(true);
  one.become({ ownership: 'stopping' });
  one.units.beforeOperation({ action: 'stop', resource } as never);
  expect(one.mayStart()).toBe(false);
});

it.each([{ ownership: 'running' }, { unmanaged: {} }])(
  'lets the unit of a group with %o start, and no longer',
  (state) => {
    const one = new TestNode();
    one.become(state);
    expect(one.mayStart()).toBe(true);
    one.become({ ownership: 'offered', unmanaged: undefined });
    expect(one.mayStart()).toBe(false);
  },
);

it('lets a client trigger a managed service once its socket starts, but not once the service stops', async () => {
  const one = new TestNode();
  await pass(1);
  one.units.beforeOperation({ action: 'start', resource: { ...resource, args: ['web.socket'] } } as never);
  expect(one.mayStart()).toBe(true);
  one.units.beforeOperation({ action: 'stop', resource } as never);
  expect(one.mayStart()).toBe(false);
});

it("keeps an administrator's marker long enough for a start, and restores a lost one", async () => {
  const one = new TestNode();
  setMarker(one.runDir, 'web.service', true);
  one.become({});
  await pass(16);
  expect(one.mayStart()).toBe(true);
  await pass(15);
  expect(one.mayStart()).toBe(false);
  one.become({ ownership: 'running' });
  setMarker(one.runDir, 'web.service', false);
  await pass(15);
  expect(one.mayStart()).toBe(true);
});

it('frees a deleted unit at once, but none while the CIB is unknown', async () => {
  const one = new TestNode();
  await pass(1);
  one.node.groups = [];
  one.node.options.awaitsCib = true;
  one.become({});
  expect(one.mayStart()).toBe(false);
  one.node.options.awaitsCib = false;
  one.become({});
  expect(one.mayStart()).toBe(true);
});

it('takes the command on both nodes at once, before the pair has a CIB', async () => {
  const nodes = pair();
  for (const { node } of nodes) node.options.awaitsCib = true;
  const answers = Promise.all(nodes.map(({ units }) => units.guard.change(true)));
  await pass(130);
  expect(await answers).toMatchObject([{ value: { units: [] } }, { value: { units: [] } }]);
});

it('raises an alarm for a second copy, and keeps it while systemd is silent', async () => {
  const one = new TestNode();
  for (const found of [['web.service'], undefined]) {
    one.running = async () => found;
    await pass(30);
    expect(one.alarms()).toEqual(['unit-runs-unguarded']);
  }
  one.running = async () => [];
  await pass(15);
  expect(one.alarms()).toEqual([]);
});

it.each([
  { isOn: true, ownership: 'running', stopped: ['web.service'] },
  { isOn: true, ownership: 'stopped', stopped: [] },
  { isOn: false, ownership: 'running', stopped: [] },
])('stops a copy only under the guard, and if the peer runs the unit: %j', async ({ isOn, ownership, stopped }) => {
  const one = new TestNode({ stored: { serial: 1, isOn }, running: async () => ['web.service'] });
  Object.assign(one.node.peer, { report: { groups: [{ key: 'g', ownership }] } });
  await pass(20);
  expect(one.stopped).toEqual(stopped);
});

it('raises no alarm for a unit that the cluster ran during the search', async () => {
  const one = new TestNode();
  one.running = async () => {
    for (const ownership of ['running', 'stopped']) one.become({ ownership });
    return ['web.service'];
  };
  await pass(60);
  expect(one.alarms()).toEqual([]);
});

it('changes both nodes with one command, from either node', async () => {
  const [one, other] = pair();
  expect(await one.command(true)).toMatchObject({ value: { changed: true, peer: { state: 'applied' } } });
  expect(await other.command(true)).toMatchObject({ value: { changed: false } });
  await other.command(false);
  expect(one.units.report()?.isOn).toBe(false);
});

it('sends nothing to an earlier release, which adopts the setting after its upgrade', async () => {
  const [one, other] = pair();
  one.link.capabilities = 'history';
  expect(await one.command(true)).toMatchObject({ value: { peer: { state: 'outdated' } } });
  expect(other.units.report()?.isOn).toBe(false);
  one.link.capabilities = 'history,unitguard';
  await pass(16);
  expect(other.units.report()?.isOn).toBe(true);
});

it.each([true, false])('keeps the guard of a peer that cannot store isOn=%s as it is, with an alarm', async (isOn) => {
  const [one, other] = pair();
  await one.command(!isOn);
  other.isDiskFull = true;
  expect(await one.command(isOn)).toMatchObject({ problem: { code: 'unit-guard-unconfirmed' } });
  expect([other.alarms(), other.units.report()?.isOn]).toEqual([['unit-guard-failed'], !isOn]);
  other.isDiskFull = false;
  await pass(16);
  expect([other.alarms(), other.units.report()?.isOn]).toEqual([[], isOn]);
});

it.each([0, 1])('reports a guard that has never worked, and lets node %i turn it off', async (at) => {
  const nodes = pair({ stored: { serial: 1, isOn: true }, areDropInsRefused: true });
  await pass(20);
  expect(nodes[0].alarms()).toEqual(['unit-guard-failed']);
  expect(await nodes[at]!.command(false)).toMatchObject({ value: { isOn: false, peer: { state: 'applied' } } });
  expect([nodes[0].units.report()?.isOn, nodes[0].alarms()]).toEqual([false, []]);
});

it.each(['isDiskFull', 'isSystemdBroken'] as const)('changes nothing if the command fails, with %s', async (fault) => {
  const [one, other] = pair();
  await one.command(true);
  one[fault] = true;
  expect(await one.command(false)).toMatchObject({ problem: { code: 'unit-guard-failed' } });
  one[fault] = false;
  await pass(60);
  expect([one.units.report()?.isOn, other.units.report()?.isOn, one.alarms()]).toEqual([true, true, []]);
});

it('exchanges the texts of release 1.2.0', async () => {
  const one = new TestNode();
  await pass(1);
  one.link.receive(messageOf('pbhistory', { unitguard: '4 on pending' }));
  await pass(1);
  const texts = ['4 on pending', '4 on applied'];
  expect(one.link.sent).toEqual(texts.map((unitguard) => messageOf('pbhistory', { unitguard })));
  const answer = one.units.guard.change(false);
  await pass(1);
  expect(one.link.sent.at(-1)).toEqual(messageOf('pbhistory', { unitguard: '5 off applied' }));
  one.link.receive(messageOf('pbhistory', { unitguard: '5 off applied' }));
  await pass(1);
  expect(await answer).toMatchObject({ value: { peer: { state: 'applied' } } });
});

it('marks the unit of a Compose project for as long as it is unmanaged', () => {
  const one = new TestNode();
  const isMarked = () => existsSync(join(markerDirectory(one.runDir), 'compose-wiki.service.unmanaged'));
  const configuration = { resources: [{ ...resource, args: ['compose-wiki'] }] };
  one.become({ configuration, ownership: 'running', unmanaged: {} });
  expect(isMarked()).toBe(true);
  one.become({ unmanaged: undefined });
  expect(isMarked()).toBe(false);
});
