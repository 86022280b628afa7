/** Tests what each command says about the witness, and what a pair with a witness does in the cases of crm mode. */
import '../../compatibility/differential/virtual/mocks.ts';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { statusFor } from '../../../src/protocol/public-view.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import type { NodeName } from '../../compatibility/differential/story.ts';
import { crm, pacemakerCommand, pairbeat } from '../../compatibility/differential/virtual/commands.ts';
import { nodeNames, type VirtualPair } from '../../compatibility/differential/virtual/pair.ts';
import { get } from './columns.ts';
import { modes, primitive, type Site, withSite } from './site.ts';
import { inTurn, loseWitness, promotable, split } from './situations.ts';

const etcd = { witness: 'etcd', hasFencing: false } as const;
const qnetd = { ...etcd, witness: 'qnetd' } as const;

const output = async ({ pair }: Site, node: NodeName, line: string): Promise<string> =>
  (await pairbeat(pair, node, ...line.split(' '))).out;
const statusOf = async (site: Site, node: NodeName): Promise<StatusReport> =>
  JSON.parse(await output(site, node, 'status --json'));
const alertsOf = ({ pair }: Site, node: NodeName) => pair.services.get(node)!.alerts;
const aboutDevices = /fence device|device that can fence|begins to fence|is off\./;

describe.each(modes)('in %s mode, with a witness', (mode) => {
  it('a healthy pair has three votes, and misses no fence device', () =>
    withSite(mode, etcd, async (site) => {
      const status = await site.pairbeat('status');
      expect(status).toContain('Witness etcd https://witness.example:2379: reached by node1 and node2.');
      expect(status).not.toMatch(aboutDevices);
      expect(await site.pairbeat('quorum')).toMatch(/^QUORATE: 3 of 3 votes[\s\S]*\(witness\) +1 vote +here/);
      expect(await site.pairbeat('fence-status')).toMatch(
        /takes over when the lease of node2 has ended[\s\S]*PROTECTED/,
      );
      const { body } = await get(site, 'node1', '/metrics');
      expect(body).toContain('pairbeat_witness_reachable{node="node2"} 1');
      expect(body).toContain('pairbeat_lease_enforced{node="node1"} 1');
      expect(body).toContain('ha_cluster_corosync_quorum_votes{type="total_votes"} 3');
    }));

  it('both nodes show that one of them has lost it, and that node sends the alerts', () =>
    withSite(mode, etcd, async (site) => {
      await inTurn(({ pair }) => pair.witness.cutOff.add('node1'))(site);
      for (const node of nodeNames) {
        expect(await output(site, node, 'status')).toContain('ALARM: node1 cannot reach the witness.');
        const { survivesLossOf } = (await statusOf(site, node)).cluster!.resources[0]!;
        expect(survivesLossOf).toMatchObject({ node1: { answer: 'yes' }, node2: { answer: 'no' } });
      }
      const complete = await statusOf(site, 'node1');
      expect(complete.witness?.problem?.text).toContain('witness.example');
      expect(statusFor({ isOperator: false }, complete).witness?.problem?.text).not.toContain('witness.example');
      await inTurn(({ pair }) => pair.witness.cutOff.clear())(site);
      expect(alertsOf(site, 'node1').filter(({ kind }) => kind === 'alarm')).toMatchObject([
        { code: 'witness-lost', isOver: false },
        { code: 'witness-lost', isOver: true },
      ]);
      expect((await statusOf(site, 'node2')).alarms).toEqual([]);
    }));

  it.each([
    ['Wait until initdead has passed', etcd, ['node1']],
    ['Start node2', qnetd, []],
  ])('a node that boots alone first advises: %s', (advice, witness, serving) =>
    withSite(mode, witness, async (site) => {
      for (const node of nodeNames) site.pair.cutPower(node);
      await site.pair.pass(10_000);
      await site.pair.start('node1');
      await site.pair.pass(2000);
      expect((await statusOf(site, 'node1')).cluster?.verdict.reasons[0]?.advice).toMatch(new RegExp(`^${advice}`));
      await site.pair.pass(40_000);
      expect(site.nodesRunning('web')).toEqual(serving);
    }),
  );

  it('a pair with fence devices shows that it relies on them while the witness is away', () =>
    withSite(mode, { witness: 'etcd' }, async (site) => {
      expect(await site.crm('what-if witness-down')).toContain('would agree to rely on their fence devices');
      await inTurn(loseWitness)(site);
      for (const node of nodeNames) {
        const { protection, cluster, witness } = await statusOf(site, node);
        expect([protection.state, witness?.fallback, witness?.cededBy]).toEqual(['PROTECTED', 'active', undefined]);
        expect(cluster?.resources[0]?.survivesLossOf).toMatchObject({
          node1: { answer: 'yes' },
          node2: { answer: 'yes' },
        });
      }
      expect(await output(site, 'node1', 'status')).toContain('ALARM: node1 cannot reach the witness.');
      for (const command of ['status', 'witness status'])
        expect((await output(site, 'node1', command)).replace(/\s+/g, ' ')).toContain('relies on its fence devices');
      expect(await site.crm('what-if witness-down')).toContain('already relies on its fence devices');
      expect(await site.crm('what-if split')).toContain('Each node would try to fence the other');
      const nodeDown = await site.crm('what-if node-down node1');
      expect(nodeDown).toContain('moves from node1 to node2');
      expect(nodeDown).not.toMatch(/vote|lease/);
    }));

  it('a ceded vote counts for the active node', () =>
    withSite(mode, qnetd, async (site) => {
      await inTurn(loseWitness)(site);
      const { survivesLossOf } = (await statusOf(site, 'node2')).cluster!.resources[0]!;
      expect(survivesLossOf).toMatchObject({ node1: { answer: 'no' }, node2: { answer: 'yes' } });
      await inTurn(split)(site);
      expect(await output(site, 'node1', 'quorum')).toMatch(/^QUORATE: 2 of 3 votes.*node2 has ceded/);
      expect(await output(site, 'node2', 'quorum')).toMatch(/^NO QUORUM: 0 of 3 votes/);
      expect(site.nodesRunning('web')).toEqual(['node1']);
    }));

  it('the node that serves wins a split, and each node says so', () =>
    withSite(mode, etcd, async (site) => {
      await inTurn(split)(site);
      expect([site.nodesRunning('web'), [...site.pair.reset]]).toEqual([['node1'], []]);
      expect(await output(site, 'node1', 'quorum')).toMatch(/^QUORATE: 2 of 3 votes[\s\S]*given to node1/);
      expect(await output(site, 'node2', 'quorum')).toMatch(/^NO QUORUM: 1 of 3 votes[\s\S]*given to node1/);
      expect(await output(site, 'node1', 'status')).not.toMatch(aboutDevices);
      expect(await output(site, 'node2', 'status')).toContain('the witness names it as the survivor');
      const events = (node: NodeName) =>
        alertsOf(site, node).flatMap((one) => (one.kind === 'witness' ? one.event : []));
      expect([events('node1'), events('node2')]).toEqual([['won'], ['outvoted', 'expired']]);
    }));

  it('the history shows the wait for the lease as a phase, and the frozen node is reset before it ends', () => {
    const prepare = ({ machines: { node2 } }: VirtualPair): void => {
      node2.journalDirectory = join(node2.ocfRoot, 'journal');
    };
    return withSite(mode, { ...etcd, prepare }, async (site) => {
      await inTurn(({ pair }) => pair.freeze('node1'))(site);
      expect(site.pair.log).toMatch(/node1: reset by its watchdog[\s\S]*node2: The lease of node1 has ended/);
      const history = site.pair.services.get('node2')!.history!;
      history.flushSync();
      const texts = history.latest(50).map(({ text }) => text);
      expect(texts.join('\n')).toMatch(/has the witness's vote[\s\S]*detect 2(\.\d+)? s, lease 8(\.\d+)? s/);
    });
  });

  it('status says why nothing enforces a lease', async () => {
    const cases = [
      [{ hasWatchdog: false }, 'node1 has no watchdog'],
      [
        { prepare: ({ machines }: VirtualPair) => void Object.assign(machines.node1.watchdog, { hasDriver: false }) },
        'The watchdog of node1 cannot be used',
      ],
      [
        { prepare: ({ machines }: VirtualPair) => void Object.assign(machines.node1, { hasOldHost: true }) },
        'The agent host of node1 is from a release',
      ],
    ] as const;
    for (const [options, why] of cases)
      await withSite(mode, { ...etcd, ...options }, async (site) => {
        const status = await output(site, 'node1', 'status');
        expect(status).toMatch(/^UNPROTECTED /m);
        expect(status).toContain(`Nothing enforces the lease of node1. ${why}`);
      });
  });

  it.each([
    [etcd, /In \d s it asks the witness/, ['node2']],
    [qnetd, /cannot tell whether node1 has newer data/, []],
  ] as const)('a node that boots alone says what it waits for (%#)', (options, text, running) =>
    withSite(mode, options, async (site) => {
      for (const node of nodeNames) site.pair.cutPower(node);
      await site.pair.start('node2');
      await site.pair.pass(1000);
      expect(await output(site, 'node2', 'status')).toMatch(text);
      await site.settle();
      expect(await output(site, 'node2', 'status')).not.toMatch(aboutDevices);
      expect(site.nodesRunning('web'), site.pair.log).toEqual(running);
    }),
  );
});

describe('in crm mode, with a witness', () => {
  it('what-if knows the vote and the lease', () =>
    withSite('crm', etcd, async (site) => {
      const nodeDown = await site.crm('what-if node-down node1');
      expect(nodeDown).toMatch(/waits until the lease of node1 has ended, at most 10.8 s[\s\S]*web .*node2/);
      expect(nodeDown).not.toContain('Fencing is off');
      expect(await site.crm('what-if split')).toMatch(/^node1 would continue[\s\S]*Nothing would be started/);
      expect(await site.crm('what-if witness-down')).toContain('node2 would cede its vote');
      await inTurn(loseWitness)(site);
      expect(await site.crm('what-if node-down node1')).toContain('would not run anywhere: data, web');
      expect(await site.crm('what-if node-down node2')).toContain('Nothing would be started');
    }));

  it('crm_mon shows it, and shows a peer whose lease has ended as offline', () =>
    withSite('crm', etcd, async (site) => {
      const crmMon = async (option: string) => (await pacemakerCommand(site.pair, 'node2', 'crm_mon', option)).out;
      expect(await crmMon('-1')).toContain('Witness: reached by node1 and node2');
      await inTurn(({ pair }) => pair.witness.cutOff.add('node1'))(site);
      expect(await crmMon('-s')).toBe('CLUSTER WARN: witness unreachable\n');
      await inTurn(({ pair }) => pair.cutPower('node1'))(site);
      expect(await crmMon('-1')).toMatch(/partition with quorum[\s\S]*node2 has its vote[\s\S]*OFFLINE: \[ node1 \]/);
    }));

  it.each([true, false])('the doctor asks for a watchdog, and for no fence device (watchdog: %s)', (hasWatchdog) =>
    withSite('crm', { ...etcd, hasWatchdog, more: ['property no-quorum-policy=ignore'] }, async ({ pair }) => {
      const { out } = await crm(pair, 'node1', ['--json', 'doctor']);
      expect(out).not.toContain('without-fencing');
      expect(out.includes('witness-unenforced')).toBe(!hasWatchdog);
    }),
  );

  const settings = [
    ['no-quorum-policy=stop stonith-enabled=true', etcd],
    ['no-quorum-policy=ignore stonith-enabled=false', qnetd],
    ['no-quorum-policy=freeze stonith-enabled=true', qnetd],
    ['no-quorum-policy=demote stonith-enabled=false', etcd],
  ] as const;
  it.each(settings)('an isolated node stops in time, and the other takes over (%s)', (properties, witness) =>
    withSite('crm', { ...witness, more: [...promotable, `property ${properties}`] }, async (site) => {
      const { pair } = site;
      split(site);
      pair.witness.cutOff.add('node1');
      const runsTwice = () => site.nodesRunning('data').length > 1;
      expect(await pair.within(20_000, runsTwice, 100)).toBe(false);
      expect([site.nodesRunning('web'), [...pair.reset]], pair.log).toEqual([['node2'], []]);
      const db = (await statusOf(site, 'node2')).cluster!.resources.find(({ id }) => id === 'db');
      expect(db?.servingOn).toEqual(['node2']);
      pair.cutDevices.clear();
      pair.witness.cutOff.clear();
      await site.settle();
      await site.pairbeat('check-health');
    }),
  );

  it('a node whose stop has failed resets itself through its watchdog, and only then does the other take over', () =>
    withSite('crm', { ...etcd, more: ['property stonith-enabled=true stonith-watchdog-timeout=-1'] }, async (site) => {
      const { pair } = site;
      pair.fail('node1', 'web', 'stop');
      await site.crm('node standby node1');
      const runsTwice = () => site.nodesRunning('data').length > 1;
      expect(await pair.within(60_000, runsTwice, 100)).toBe(false);
      expect([site.nodesRunning('web'), [...pair.reset]], pair.log).toEqual([['node2'], ['node1']]);
    }));

  it('a first service that is committed during a split waits for the peer, and a clone does not', () =>
    withSite('crm', qnetd, async (site) => {
      const commit =
        (...lines: string[]) =>
        () =>
          site.crm('-F configure', `${lines.join('\n')}\ncommit\n`);
      await inTurn(
        commit('delete home service data web'),
        split,
        commit(primitive('late'), primitive('each'), 'clone all each'),
      )(site);
      expect([site.nodesRunning('late'), site.nodesRunning('each')], site.pair.log).toEqual([[], ['node1']]);
      expect(await output(site, 'node1', 'status')).toContain('ALARM: node1 starts only addresses');
      await inTurn(({ pair }) => pair.cutDevices.clear())(site);
      expect(site.nodesRunning('late'), site.pair.log).toHaveLength(1);
      await site.pairbeat('check-health');
    }));

  it('stonith-watchdog-timeout is compared with the reset time of the driver', () => {
    const prepare = ({ machines }: VirtualPair): void => {
      for (const node of nodeNames) machines[node].watchdog.driver = { identity: 'unknown', hasMagicClose: true };
    };
    return withSite('crm', { ...etcd, prepare }, async ({ pair }) => {
      const { out, error } = await crm(pair, 'node1', ['configure', 'property', 'stonith-watchdog-timeout=15']);
      expect(out + error).toMatch(/has no effect:[\s\S]*17\.4/);
    });
  });

  it('maintenance mode keeps the resources of a node without a lease, and the other starts none', () =>
    withSite('crm', etcd, async (site) => {
      await inTurn(() => site.crm('configure property maintenance-mode=true'))(site);
      site.pair.witness.cutOff.add('node1');
      await inTurn(split)(site);
      expect([site.nodesRunning('web'), [...site.pair.reset]], site.pair.log).toEqual([['node1'], []]);
      site.pair.witness.cutOff.clear();
      await inTurn(
        ({ pair }) => pair.cutDevices.clear(),
        () => site.crm('configure property maintenance-mode=false'),
      )(site);
      expect(site.nodesRunning('web')).toEqual(['node1']);
      await site.pairbeat('check-health');
    }));
});
