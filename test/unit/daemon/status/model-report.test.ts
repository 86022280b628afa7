/** Tests the cluster's model and its verdict on the virtual pair, with the real planner. Both nodes must agree. */
import '../../../compatibility/differential/virtual/mocks.ts';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { OutlookCache } from '../../../../src/daemon/crm/outlook-cache.ts';
import { PlanService } from '../../../../src/planner/plan-service.ts';
import type { ClusterModel } from '../../../../src/protocol/cluster-model.ts';
import { statusFor } from '../../../../src/protocol/public-view.ts';
import type { StatusReport } from '../../../../src/protocol/status.ts';
import { crm, pairbeat } from '../../../compatibility/differential/virtual/commands.ts';
import { nodeNames, type VirtualPair, withVirtualPair } from '../../../compatibility/differential/virtual/pair.ts';

const timing = 'keepalive 500ms\ndeadtime 3000ms\ninitdead 6000ms';
const timeout = 120_000;
const primitive = (id: string, more = ''): string => `primitive ${id} ocf:test:Recorder op monitor interval=2s ${more}`;
const web = [primitive('ip'), primitive('web'), 'group site ip web', 'location home site 50: node1'];
const database = [primitive('db', 'op monitor interval=1s role=Promoted'), 'clone dbs db meta promotable=true'];
const device = 'primitive pdu stonith:fence_strip params pcmk_host_list="node1 node2"';

async function shell(pair: VirtualPair, line: string): Promise<void> {
  const run = await crm(pair, 'node1', ['-F', ...line.split(' ')]);
  expect(run.code, JSON.stringify(run)).toBe(0);
}

function withCib(lines: readonly string[], use: (pair: VirtualPair) => Promise<void>, prepare?: typeof use) {
  return withVirtualPair({ timing: `${timing}\ncrm respawn`, haresources: '' }, async (pair) => {
    await pair.start(...nodeNames);
    await pair.pass(3000);
    await prepare?.(pair);
    const file = join(pair.machines.node1.runDir, 'start.crm');
    writeFileSync(file, `${lines.join('\n')}\n`);
    await shell(pair, `configure load update ${file}`);
    await pair.pass(5000);
    await use(pair);
  });
}

async function statusOn(pair: VirtualPair, node: 'node1' | 'node2'): Promise<StatusReport> {
  return JSON.parse((await pairbeat(pair, node, 'status', '--json')).out) as StatusReport;
}

/** Checks the verdict on both nodes, and returns the model of node1. */
async function expectVerdict(pair: VirtualPair, state: string, canFailOver: boolean, reason?: RegExp) {
  const models: ClusterModel[] = [];
  for (const node of nodeNames) {
    const { cluster, protection } = await statusOn(pair, node);
    const texts = cluster!.verdict.reasons.map(({ text }) => text).join('\n');
    expect(cluster!.verdict, `${node}: ${texts}`).toMatchObject({ state, canFailOver });
    expect(texts).toMatch(reason ?? /^$/);
    expect(texts).not.toContain('#promoted');
    expect(protection.state === 'CANNOT FAIL OVER').toBe(!canFailOver);
    models.push(cluster!);
  }
  return models[0]!;
}

describe('crm mode', { timeout }, () => {
  it('still says UNPROTECTED while something else prevents a failover', () =>
    withCib([...web, 'property stonith-enabled=false', 'location only site -inf: node2'], async (pair) => {
      await expectVerdict(pair, 'degraded', false, /The pair is UNPROTECTED/);
    }));

  it('names what an unprotected pair does not take over', () => {
    const disk = 'primitive disk ocf:heartbeat:Filesystem params device=/dev/sdz directory=/srv fstype=ext4';
    const unprotected = ['property stonith-enabled=false', 'property pairbeat-init: enable-fencing-when-ready=true'];
    return withCib([...web, disk, ...unprotected], async (pair) => {
      expect(JSON.stringify(await statusOn(pair, 'node1'))).toContain('only after \\"pairbeat confirm-off\\": disk.');
    });
  });

  it('describes groups, clones and roles, and asks the scheduler nothing while idle', () =>
    withCib([device, ...web, ...database], async (pair) => {
      const { resources } = await expectVerdict(pair, 'ok', true);
      const survivesLossOf = { node1: { answer: 'yes' }, node2: { answer: 'yes' } };
      expect(resources).toMatchObject([
        { id: 'ip', group: 'site', servingOn: ['node1'], survivesLossOf },
        { id: 'web', group: 'site', servingOn: ['node1'], survivesLossOf },
        { id: 'db', clone: 'dbs', servingOn: ['node1'], on: { node2: { role: 'unpromoted' } }, survivesLossOf },
      ]);
      const { out } = await pairbeat(pair, 'node2', 'status');
      expect(out).toMatch(/site \(group\)\n {2}ip +stopped +running\n {2}web /);
      expect(out).toMatch(/dbs \(promotable clone\)\n {2}db +unpromoted +promoted/);
      const decide = vi.spyOn(PlanService.prototype, 'decide');
      await pair.pass(20_000);
      await expectVerdict(pair, 'ok', true);
      expect(decide).not.toHaveBeenCalled();
      decide.mockRestore();
    }));

  it.each([
    ['a standby', 'node standby node2', /node2 is in standby/],
    ['a node in maintenance', 'node maintenance node2', /node2 is in maintenance/],
    ['the active node in maintenance', 'node maintenance node1', /node1 is in maintenance/],
    ['a ban', 'configure location pin site -inf: node2', /If node1 fails, node2 does not serve ip, web: .*pin/],
    ['a missing attribute', 'configure location net web rule -inf: not_defined up and #uname eq node2', /net/],
    ['an unmanaged resource', 'resource unmanage web', /web is unmanaged/],
    ['no promotion score', 'node status-attr node2 delete master-db', /does not serve db: .*promotion score/],
    ['a fail count', 'resource failcount web set node2 1000000', /failed on node2/],
  ])('cannot fail over with %s', (_what, command, reason) =>
    withCib([device, ...web, ...database], async (pair) => {
      await shell(pair, command);
      await pair.pass(2000);
      const { resources } = await expectVerdict(pair, 'degraded', false, reason);
      expect(resources.map(({ survivesLossOf }) => survivesLossOf['node2']?.answer)).not.toContain('no');
      expect((await pairbeat(pair, 'node2', 'status')).code).toBe(190);
    }),
  );

  it('does not call the node offline whose loss it only imagines', () =>
    withCib([device, ...database, primitive('ip'), 'colocation with inf: ip dbs:Promoted'], async (pair) => {
      await shell(pair, 'node status-attr node2 delete master-db');
      await pair.pass(2000);
      const { verdict } = await expectVerdict(pair, 'degraded', false, /does not serve db, ip: .*promotion score/);
      expect(JSON.stringify(verdict)).not.toMatch(/offline|Start the cluster/);
    }));

  it.each([
    ['crm node online node2', ['node standby node1', 'node standby node2']],
    ['crm resource cleanup web', nodeNames.map((node) => `resource failcount web set ${node} 1000000`)],
    ['pairbeat maintenance off', ['node standby node1', 'node standby node2', 'maintenance on']],
  ])('names "%s" in its first reason if nothing runs', (command, lines) =>
    withCib([device, primitive('web')], async (pair) => {
      for (const line of lines) {
        await shell(pair, line);
        await pair.pass(2000);
      }
      for (const node of nodeNames)
        expect((await statusOn(pair, node)).cluster?.verdict.reasons[0]?.advice).toContain(command);
    }),
  );

  it('names the failed start that keeps a resource from the other node, until a cleanup', () =>
    withCib(
      [device, ...web],
      async (pair) => {
        await expectVerdict(pair, 'degraded', false, /web.*node1/);
        expect((await pairbeat(pair, 'node2', 'status')).out).toContain('web: fail count INFINITY on node1');
        expect((await pairbeat(pair, 'node1', 'status')).out).toContain('web: last failure here: start of ');
        expect((await crm(pair, 'node1', ['doctor'])).out).toMatch(/Last\s+failure\s+on\s+node1:\s+start/);
        pair.shared.faults.clear();
        await shell(pair, 'resource cleanup web');
        await pair.pass(4000);
        await expectVerdict(pair, 'ok', true);
      },
      async (pair) => pair.fail('node1', 'web', 'start'),
    ));

  it('gives the reason for an outage on both nodes', () =>
    withCib([device, ...web, 'location a web -inf: node1', 'location b web -inf: node2'], async (pair) => {
      await expectVerdict(pair, 'down', false, /^web is not running on any node.*location constraint/);
    }));

  it('is down while a failed resource is not recovered', () =>
    withCib([device, 'primitive web ocf:test:Recorder op monitor interval=2s on-fail=block'], async (pair) => {
      for (const node of nodeNames) if (pair.machines[node].running.has('web')) pair.fail(node, 'web', 'monitor');
      await pair.pass(5000);
      await expectVerdict(pair, 'down', true, /^web has failed on node/);
    }));

  it('stays ok throughout the stop of a resource and of all that depends on it', () =>
    withCib([device, ...web, ...database, 'colocation with inf: site dbs:Promoted'], async (pair) => {
      for (const command of ['resource demote dbs', 'resource stop dbs']) {
        await shell(pair, command);
        for (let round = 0; round < 10; round++) {
          await pair.pass(50);
          await expectVerdict(pair, 'ok', true);
        }
      }
      await pair.pass(8000);
      const { resources } = await expectVerdict(pair, 'ok', true);
      expect(resources.map(({ shouldRun }) => shouldRun)).toEqual([false, false, false]);
    }));

  it('needs only one instance of a unique clone', () =>
    withCib([device, primitive('job'), 'clone jobs job meta globally-unique=true clone-node-max=1'], async (pair) => {
      await expectVerdict(pair, 'ok', true);
      await shell(pair, 'node standby node2');
      await pair.pass(3000);
      await expectVerdict(pair, 'degraded', false, /standby/);
    }));

  it('advises a stonith resource if there is no fence device', () =>
    withCib(web, async (pair) => {
      await expectVerdict(pair, 'down', false, /no fence device/);
      expect((await statusOn(pair, 'node1')).protection.advice).toContain('pairbeat add fencing');
    }));

  it('is not ok once the scheduler has left a change unanswered for a while', () =>
    withCib([device, ...web], async (pair) => {
      const ask = vi.spyOn(OutlookCache.prototype, 'accept').mockImplementation(() => undefined);
      await shell(pair, 'node attribute node2 set rack 7');
      await expectVerdict(pair, 'ok', true);
      await pair.pass(8000);
      const { resources } = await expectVerdict(pair, 'degraded', false, /has not answered|does not answer/);
      expect(resources[0]!.survivesLossOf['node2']!.answer).toBe('unknown');
      ask.mockRestore();
      await pair.pass(25_000);
      await expectVerdict(pair, 'ok', true);
    }));

  it('cannot fail over if only fence_kdump answers', () =>
    withCib([device.replace('fence_strip', 'fence_kdump'), ...web], async (pair) => {
      await expectVerdict(pair, 'degraded', false, /no fence device/);
    }));

  it('gives one reason in the verdict and the table while a node waits for its peer', () =>
    withCib([device, primitive('web'), primitive('spare', 'meta target-role=Stopped')], async (pair) => {
      await pair.stop('node1');
      await pair.stop('node2');
      await pair.start('node1');
      await pair.pass(15_000);
      const { groups, condition } = await statusOn(pair, 'node1');
      const reasonOf = (id: string) => groups.find(({ key }) => key === id)?.idle ?? '';
      expect(JSON.stringify(condition)).toContain('has started alone');
      expect(reasonOf('web')).toContain('has started alone');
      expect(reasonOf('spare')).not.toContain('has started alone');
    }));

  it('is not ok without resources', () =>
    withCib([device], async (pair) => void (await expectVerdict(pair, 'degraded', true, /No resource/))));
});

describe('haresources mode', { timeout }, () => {
  const withLine = (use: (pair: VirtualPair) => Promise<void>): Promise<void> =>
    withVirtualPair({ timing, haresources: 'node1 OCF::Recorder::a OCF::Recorder::b\n' }, async (pair) => {
      await pair.start(...nodeNames);
      await pair.pass(8000);
      await use(pair);
    });

  it('lists each resource of a line, and cannot fail over while it is unmanaged', () =>
    withLine(async (pair) => {
      const { resources } = await expectVerdict(pair, 'ok', true);
      expect(resources.map(({ servingOn }) => servingOn)).toEqual([['node1'], ['node1']]);
      await pairbeat(pair, 'node1', 'unmanage', resources[0]!.key);
      await pair.pass(1000);
      await expectVerdict(pair, 'degraded', false, /is unmanaged/);
    }));

  it("shows other users no resource's arguments", () =>
    withLine(async (pair) => {
      const status = await statusOn(pair, 'node1');
      expect(JSON.stringify(status.cluster)).toContain('Recorder::b');
      expect(JSON.stringify(statusFor({ isOperator: false }, status))).not.toContain('Recorder::b');
    }));

  it('cannot fail over to a node that has lost a script', () =>
    withLine(async (pair) => {
      rmSync(join(pair.machines.node2.ocfRoot, 'resource.d/heartbeat/Recorder'));
      // The search uses the real file system, so it takes an unknown amount of virtual time.
      const isKnown = async (node: 'node1' | 'node2'): Promise<boolean> =>
        /node2 cannot start .*Recorder is missing/.test(JSON.stringify((await statusOn(pair, node)).cluster));
      expect(await pair.within(60_000, () => isKnown('node1'))).toBe(true);
    }));
});
