/** Tests `pairbeat move`, `standby`, `online` and `maintenance` on the virtual pair, with the same cases in both modes. */
import '../../compatibility/differential/virtual/mocks.ts';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { Pair } from '../../../src/admin/everyday/mode.ts';
import { waitUntilStable } from '../../../src/admin/everyday/stability.ts';
import { unitsOf } from '../../../src/admin/everyday/units.ts';
import * as connection from '../../../src/client/connection.ts';
import { success } from '../../../src/core/base/result.ts';
import type { AskAsClient, ServiceHealth } from '../../../src/protocol/requests.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import { crm, pairbeat } from '../../compatibility/differential/virtual/commands.ts';
import { nodeNames, type VirtualPair, withVirtualPair } from '../../compatibility/differential/virtual/pair.ts';

type Node = (typeof nodeNames)[number];
type Use = (pair: VirtualPair) => Promise<void>;

const timing = 'keepalive 500ms\ndeadtime 3000ms\ninitdead 6000ms';
const timeout = 120_000;
const primitive = (id: string, more = ''): string => `primitive ${id} ocf:test:Recorder op monitor interval=2s ${more}`;
const site = [primitive('ip'), primitive('web'), 'group site ip web', 'location home site 50: node1'];
const sticky = 'rsc_defaults resource-stickiness=100';

async function shell(pair: VirtualPair, line: string): Promise<string> {
  const run = await crm(pair, 'node1', ['-F', ...line.split(' ')]);
  expect(run.code, JSON.stringify(run)).toBe(0);
  await pair.pass(3000);
  return run.out;
}

function withPair(texts: Parameters<typeof withVirtualPair>[0], use: Use): Promise<void> {
  return withVirtualPair(texts, async (pair) => {
    await pair.start(...nodeNames);
    await pair.pass(8000);
    await use(pair);
  });
}

const withCib = (lines: readonly string[], use: Use): Promise<void> =>
  withPair({ timing: `${timing}\ncrm respawn`, haresources: '' }, async (pair) => {
    const file = join(pair.machines.node1.runDir, 'start.crm');
    writeFileSync(file, ['property stonith-enabled=false', ...lines, ''].join('\n'));
    await shell(pair, `configure load update ${file}`);
    await use(pair);
  });

/** Returns `changed`, `unchanged`, or the code of the problem. */
async function run(pair: VirtualPair, node: Node, line: string): Promise<string> {
  const { out, code } = await pairbeat(pair, node, ...line.split(' '), '--json');
  const { changed, problem } = JSON.parse(out) as { changed?: boolean; problem?: { code: string } };
  expect(code === 0, out).toBe(problem === undefined);
  return problem?.code ?? (changed ? 'changed' : 'unchanged');
}

const modelOn = async (pair: VirtualPair, node: Node = 'node1') =>
  (JSON.parse((await pairbeat(pair, node, 'status', '--json')).out) as StatusReport).cluster!;
const places = async (pair: VirtualPair): Promise<string> =>
  (await modelOn(pair)).resources.map(({ servingOn }) => servingOn.join('+') || '-').join(' ');
const managed = async (pair: VirtualPair): Promise<boolean[]> =>
  (await modelOn(pair)).resources.map((resource) => resource.managed);

type Health = (sinceMs: number) => Omit<ServiceHealth, 'key' | 'unit'> | undefined;

const { ask } = connection;
afterEach(() => void vi.restoreAllMocks());

/** The virtual pair has no systemd, so `health` describes a unit by the time since it was first examined. */
function examineAs(health: Health): { nodes: Set<string | undefined>; lastMs: number } {
  const examined = { nodes: new Set<string | undefined>(), lastMs: 0 };
  let firstMs: number | undefined;
  vi.spyOn(connection, 'ask').mockImplementation(async (runDir, verb, args) => {
    const { node, job } = args as AskAsClient;
    if (verb !== 'askAsClient' || job.kind !== 'list') return ask(runDir, verb, args);
    firstMs ??= Date.now();
    examined.nodes.add(node);
    examined.lastMs = Date.now() - firstMs;
    const found = health(examined.lastMs);
    return success({ health: found ? [{ key: job.examined![0]!, unit: 'shop.service', ...found }] : [] });
  });
  return examined;
}

const active = { state: 'active', activeSince: '1' };
const refused = { ...active, failure: { kind: 'unavailable', cause: 'the connection is refused' } } as const;

const haresources = 'node1 OCF::Recorder::ip OCF::Recorder::web\nnode1 OCF::Recorder::mail\n';

describe.each([
  ['haresources', 'OCF::Recorder::web', (use: Use) => withPair({ timing, autoFailback: 'on', haresources }, use)],
  ['crm', 'web', (use: Use) => withCib([...site, primitive('mail'), 'location post mail 50: node1'], use)],
])('%s mode', { timeout }, (_, web, withMode) => {
  it.each(nodeNames)('moves a group or everything from %s, and still fails over', (node) =>
    withMode(async (pair) => {
      expect(await run(pair, node, `move ${web}`)).toBe('changed');
      expect(await places(pair)).toBe('node2 node2 node1');
      expect(await run(pair, node, `move ${web} NODE2`)).toBe('unchanged');
      expect(await run(pair, node, 'move')).toBe('usage');
      expect(await run(pair, node, 'move node2')).toBe('changed');
      await pair.pass(20_000);
      expect(await places(pair)).toBe('node2 node2 node2');
      pair.cutPower('node2');
      await pair.pass(10_000);
      expect(await run(pair, 'node1', 'move')).toBe('move-refused');
      expect(await run(pair, 'node1', 'standby')).toBe('standby-refused');
      expect(await places(pair)).toBe('node1 node1 node1');
    }),
  );

  it('refuses the standby of a node that is about to take over from its lost peer', () =>
    withMode(async (pair) => {
      pair.fail('node2', 'ip', 'start', 'hang');
      pair.fail('node2', 'mail', 'start', 'hang');
      pair.cutPower('node1');
      await pair.pass(4000);
      expect(await run(pair, 'node2', 'standby')).toBe('standby-refused');
    }));

  it('ends a move when the unit has answered for a stable time, and at once without a unit', () =>
    withMode(async (pair) => {
      const cases: [string, Health, number, number][] = [
        ['node2', () => undefined, 0, 0],
        ['node1', () => active, 2000, 3000],
        ['node2', (ms) => (ms < 40_000 ? refused : active), 42_000, 44_000],
        ['node1', (ms) => (ms > 1000 && ms < 2000 ? refused : active), 4000, 6000],
      ];
      for (const [node, health, leastMs, mostMs] of cases) {
        const examined = examineAs(health);
        expect(await run(pair, 'node1', `move ${node}`)).toBe('changed');
        expect([...examined.nodes]).toEqual([node]);
        expect(examined.lastMs).toBeGreaterThanOrEqual(leastMs);
        expect(examined.lastMs).toBeLessThanOrEqual(mostMs);
      }
    }));

  it.each<[string, string, Health, string, RegExp]>([
    ['crashes', 'move node2', (ms) => (ms < 2000 ? active : { state: 'failed' }), 'move-unstable', /is failed/],
    ['is restarted', 'move node2', (ms) => ({ ...active, activeSince: `${ms > 1000}` }), 'move-unstable', /restarted/],
    ['stops answering', 'move node2', (ms) => (ms < 2000 ? active : refused), 'move-unstable', /refused/],
    ['does not answer in time', 'move node2 --timeout 20', () => refused, 'wait-timeout', /refused/],
    ['crashes', 'standby node1', (ms) => (ms < 2000 ? active : { state: 'failed' }), 'move-unstable', /online node1/],
  ])('says where the service is if its unit %s after "%s"', (_name, line, health, code, reason) =>
    withMode(async (pair) => {
      examineAs(health);
      const { out, code: exitCode } = await pairbeat(pair, 'node1', ...line.split(' '), '--json');
      expect([JSON.parse(out).problem?.code, exitCode]).toEqual([code, code === 'wait-timeout' ? 124 : 1]);
      expect(out).toMatch(reason);
      await pair.pass(5000);
      const { group, servingOn } = (await modelOn(pair)).resources[0]!;
      expect(out).toContain(`${group} is on ${servingOn}`);
    }),
  );

  it('gives a service that never answers 120 s', () =>
    withMode(async (pair) => {
      const [examined, model] = [examineAs(() => refused), await modelOn(pair)];
      const { runDir } = pair.machines.node1;
      const context = { runDir, timeoutMs: 300_000, interrupted: new AbortController().signal } as Pair;
      const waited = waitUntilStable(context, model, unitsOf(model), 'node1');
      await pair.pass(125_000);
      expect(await waited).toMatchObject({ problem: { code: 'move-unstable' } });
      expect(examined.lastMs).toBeGreaterThan(119_000);
    }));

  it('stops waiting for a move after --timeout', () =>
    withMode(async (pair) => {
      const resource = /^begin node1 (\S+) start/m.exec(pair.shared.log)![1]!;
      const hang = { kind: 'fault', node: 'node2', resource, action: 'start', result: 'hang', repeat: 'once' } as const;
      pair.shared.faults.set(`node2.${resource}.start`, hang);
      const beginMs = Date.now();
      expect(await run(pair, 'node1', 'move node2 --timeout 3')).toBe('wait-timeout');
      // The clock is virtual.
      expect(Date.now() - beginMs).toBeGreaterThanOrEqual(3000);
      expect(Date.now() - beginMs).toBeLessThan(6000);
    }));

  it.each([
    ['node2', 'move node2'],
    ['node1', 'move node2'],
    ['node1', 'standby'],
  ] as const)('lets %s run "%s" as soon as node2 has rejoined', (node, line) =>
    withMode(async (pair) => {
      pair.cutPower('node2');
      await pair.pass(10_000);
      await pair.start('node2');
      const areOnline = async () => (await modelOn(pair, node)).nodes.every(({ online }) => online);
      expect(await pair.within(10_000, areOnline, 1)).toBe(true);
      expect(await run(pair, node, line)).toBe('changed');
      expect(await places(pair)).toBe('node2 node2 node2');
    }),
  );

  it.each(nodeNames)('keeps a standby that %s has ordered over a restart, and shows it on both nodes', (node) =>
    withMode(async (pair) => {
      expect(await run(pair, node, 'standby node1')).toBe('changed');
      expect(await places(pair)).toBe('node2 node2 node2');
      await pair.stop('node1');
      await pair.start('node1');
      await pair.pass(10_000);
      expect(await run(pair, node, 'standby node1')).toBe('unchanged');
      for (const reader of nodeNames) {
        const { verdict } = await modelOn(pair, reader);
        expect(verdict).toMatchObject({ state: 'degraded', canFailOver: false });
        expect(verdict.reasons[0]?.advice).toContain('pairbeat online node1');
      }
      expect((await pairbeat(pair, 'node2', 'online')).out).toContain('run "pairbeat online node1"');
      expect(await run(pair, node, 'move node1')).toBe('move-refused');
      expect(await run(pair, node, 'standby node2')).toBe('standby-refused');
      expect(await run(pair, node, 'standby node2 --force')).toBe('changed');
      expect(await places(pair)).toBe('- - -');
      expect((await modelOn(pair)).verdict.reasons[0]?.text).toContain('standby');
      expect(await run(pair, node, 'online node2')).toBe('changed');
      expect(await places(pair)).toBe('node2 node2 node2');
      expect(await run(pair, node, 'online node1')).toBe('changed');
      expect(await places(pair)).toBe('node1 node1 node1');
      expect(await run(pair, node, 'online')).toBe('unchanged');
    }),
  );

  it.each(nodeNames)('begins and ends maintenance from %s', (node) =>
    withMode(async (pair) => {
      expect(await run(pair, node, `maintenance on ${web}`)).toBe('changed');
      expect(await managed(pair)).toEqual([false, false, true]);
      expect(await run(pair, node, `move ${web}`)).toBe('move-refused');
      expect(await run(pair, node, 'standby node1')).toBe('standby-refused');
      for (const result of ['changed', 'unchanged']) expect(await run(pair, node, 'maintenance on')).toBe(result);
      expect(await managed(pair)).toEqual([false, false, false]);
      expect((await pairbeat(pair, node, 'maintenance')).out).toMatch(/mail: on node1, not managed/);
      for (const result of ['changed', 'unchanged']) expect(await run(pair, node, 'maintenance off')).toBe(result);
      expect(await managed(pair)).toEqual([true, true, true]);
      expect(await places(pair)).toBe('node1 node1 node1');
      await pairbeat(pair, 'node1', 'unmanage', (await modelOn(pair)).resources[0]!.key);
      await pair.pass(1000);
      expect(await run(pair, node, `maintenance off ${web}`)).toBe('changed');
      expect(await managed(pair)).toEqual([true, true, true]);
    }),
  );

  it('reports a start that fails on the target, and refuses another attempt', () =>
    withMode(async (pair) => {
      pair.fail('node2', 'web', 'start');
      expect(await run(pair, 'node1', `move ${web}`)).toBe('move-failed');
      expect(await places(pair)).toBe('node1 node1 node1');
      expect(await run(pair, 'node2', `move ${web}`)).toBe('move-refused');
      expect(await run(pair, 'node1', 'standby')).toBe('standby-refused');
    }));

  it('reports a standby whose resources do not start on the peer', () =>
    withMode(async (pair) => {
      pair.fail('node2', 'web', 'start');
      expect(await run(pair, 'node1', 'standby')).toBe('standby-move-failed');
      expect(await run(pair, 'node1', 'online')).toBe('changed');
      expect(await places(pair)).toBe('node1 node1 node1');
    }));

  it('reports a stop that fails, also with --force', () =>
    withMode(async (pair) => {
      pair.fail('node1', 'mail', 'stop');
      await run(pair, 'node2', 'standby');
      expect(await run(pair, 'node1', 'standby --force')).toBe('standby-move-failed');
    }));

  it('rejects unknown names', () =>
    withMode(async (pair) => {
      for (const line of ['move x', `move ${web} x`, 'move x node2', 'standby x', 'online x', 'maintenance on x'])
        expect(await run(pair, 'node1', line), line).toBe('resource-unknown');
      for (const line of ['maintenance x', 'standby node1 node2', 'move --timeout 0'])
        expect(await run(pair, 'node1', line), line).toBe('usage');
      expect(await places(pair)).toBe('node1 node1 node1');
    }));
});

describe('with a CIB', { timeout }, () => {
  it('leaves the configuration as it was if the resources are sticky', () =>
    withCib([...site, sticky], async (pair) => {
      const before = await shell(pair, 'configure show');
      for (const line of ['move', 'standby node2', 'online node2', 'maintenance on', 'maintenance off'])
        expect(await run(pair, 'node1', line), line).toBe('changed');
      expect(await shell(pair, 'configure show')).toBe(before);
    }));

  it('leaves no preference that outweighs a rule, and none after the move back', () =>
    withCib([...site, 'location net site rule -10: defined poor'], async (pair) => {
      for (const line of ['move node2', 'move node1']) await run(pair, 'node1', line);
      expect(await shell(pair, 'configure show')).not.toContain('cli-');
      expect(await run(pair, 'node1', 'move node2')).toBe('changed');
      await shell(pair, 'node status-attr node2 set poor 1');
      expect(await places(pair)).toBe('node1 node1');
    }));

  it('moves the promoted role, and leaves a clone on both nodes', () => {
    const clones = [
      primitive('db', 'op monitor interval=1s role=Promoted'),
      'clone dbs db meta promotable=true',
      primitive('log'),
      'clone logs log',
    ];
    return withCib([...site, ...clones, 'colocation with inf: site dbs:Promoted', sticky], async (pair) => {
      expect(await run(pair, 'node1', 'move logs')).toBe('crm-runs-everywhere');
      expect(await run(pair, 'node1', 'move node2')).toBe('changed');
      expect(await places(pair)).toBe('node2 node2 node2 node1+node2');
      expect(await run(pair, 'node1', 'move db')).toBe('changed');
      expect(await places(pair)).toBe('node1 node1 node1 node1+node2');
      expect(await run(pair, 'node1', 'standby')).toBe('changed');
      expect(await places(pair)).toBe('node2 node2 node2 node2');
    });
  });

  it('respects a ban, and overrides a transient standby attribute', () =>
    withCib(site, async (pair) => {
      await shell(pair, 'resource ban site node2');
      expect(await run(pair, 'node1', 'move')).toBe('move-refused');
      await shell(pair, 'resource clear site');
      for (const [value, line, node] of [
        ['off', 'standby', 'node2'],
        ['on', 'online', 'node1'],
      ] as const) {
        await shell(pair, `node status-attr node1 set standby ${value}`);
        expect(await run(pair, 'node1', line)).toBe('changed');
        expect(await places(pair)).toBe(`${node} ${node}`);
      }
    }));
});

it('names the command that lets resources start after the last fence device is deleted', { timeout }, () =>
  withCib([...site, 'primitive pdu stonith:fence_dummy'], async (pair) => {
    await shell(pair, 'configure property stonith-enabled=true');
    const { error } = await crm(pair, 'node1', ['-F', 'configure', 'delete', 'pdu']);
    expect(error.replace(/\s+/g, ' ')).toContain('crm configure property stonith-enabled=false');
  }),
);

it('refuses a lasting standby beside a peer that does not announce it, as 1.0.0', { timeout }, () =>
  withPair({ timing, haresources }, async (pair) => {
    pair.services.get('node2')!.dropCapability('standby');
    await pair.pass(3000);
    for (const line of ['standby', 'standby --force'])
      expect(await run(pair, 'node1', line)).toBe('peer-ignores-standby');
    expect(await places(pair)).toBe('node1 node1 node1');
    expect(await run(pair, 'node1', 'online')).toBe('unchanged');
  }),
);
