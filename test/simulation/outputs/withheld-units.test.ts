/** Tests on the virtual pair that no unit starts on old data, and that no new worker is taken over without protection. */
import '../../compatibility/differential/virtual/mocks.ts';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ask } from '../../../src/client/connection.ts';
import type { UnitObservation } from '../../../src/protocol/readiness.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import { crm, pairbeat } from '../../compatibility/differential/virtual/commands.ts';
import { nodeNames, type VirtualPair, withVirtualPair } from '../../compatibility/differential/virtual/pair.ts';

type Name = 'node1' | 'node2';

const folder = '/var/lib/store';
const atHome = 'node1: front store web; node2: ';
const parted = 'node1: ; node2: front web';

const placesOf = (pair: VirtualPair): string =>
  nodeNames.map((node) => `${node}: ${[...pair.machines[node].running.keys()].sort().join(' ')}`).join('; ');

async function placesAfter(pair: VirtualPair, seconds: number): Promise<string> {
  await pair.pass(seconds * 1000);
  return placesOf(pair);
}

const startsOf = (pair: VirtualPair, node: Name): number =>
  pair.shared.log.split(`begin ${node} store start`).length - 1;

const statusOn = async (pair: VirtualPair, node: Name): Promise<StatusReport> =>
  JSON.parse((await pairbeat(pair, node, 'status', '--json')).out);

const reasonsOn = async (pair: VirtualPair, node: Name): Promise<string> =>
  (await statusOn(pair, node)).cluster!.verdict.reasons.map(({ text, advice }) => `${text} ${advice}`).join('\n');

async function must(pair: VirtualPair, node: Name, ...argv: string[]): Promise<void> {
  expect(await pairbeat(pair, node, ...argv)).toMatchObject({ code: 0 });
}

function addScript(pair: VirtualPair, name = 'store'): void {
  const scripts = join(pair.machines.node1.ocfRoot, 'init.d');
  mkdirSync(scripts);
  writeFileSync(join(scripts, name), '#!/bin/sh\n', { mode: 0o755 });
}

async function observe(pair: VirtualPair, node: Name, seen: Partial<UnitObservation>): Promise<void> {
  pair.services.get(node)!.observe([{ resource: 'store', hasCopiedData: false, isServer: false, ...seen }]);
  await pair.pass(2000);
}

describe.each(['crm', 'haresources'] as const)('%s mode', { timeout: 120_000 }, (mode) => {
  /** The group has the unit `store` between two other services. */
  function withPair(protection: 'device' | 'none', use: (pair: VirtualPair) => Promise<void>, autoFailback = 'off') {
    const lines = ['keepalive 1', 'deadtime 5', 'initdead 10', ...(mode === 'crm' ? ['crm respawn'] : [])];
    if (protection === 'device' && mode !== 'crm') lines.push('stonith_host * fence_strip delay=0');
    const haresources = mode === 'crm' ? '' : 'node1 OCF::Recorder::front store OCF::Recorder::web\n';
    const texts = { timing: lines.join('\n'), haresources, autoFailback, pairbeatConf: 'monitor_interval 5\n' };
    return withVirtualPair(texts, async (pair) => {
      addScript(pair);
      await pair.start(...nodeNames);
      await pair.pass(3000);
      if (mode === 'crm') {
        const file = join(pair.machines.node1.runDir, 'start.crm');
        const device = 'primitive pdu stonith:fence_strip params pcmk_host_list="node1 node2"';
        const configuration = [
          protection === 'device' ? device : 'property stonith-enabled=false',
          ...['front', 'web'].map((id) => `primitive ${id} ocf:test:Recorder op monitor interval=5s`),
          'primitive store lsb:store op monitor interval=5s',
          'group service front store web',
          `location home service ${autoFailback === 'on' ? 5000 : 1}: node1`,
          'rsc_defaults resource-stickiness=100 migration-threshold=3 failure-timeout=60s',
        ];
        writeFileSync(file, `${configuration.join('\n')}\n`);
        await crm(pair, 'node1', ['-F', 'configure', 'load', 'update', file]);
      }
      expect(await placesAfter(pair, 15)).toBe(atHome);
      await use(pair);
    });
  }

  const withData = (use: (pair: VirtualPair) => Promise<void>, autoFailback?: string) =>
    withPair(
      'device',
      async (pair) => {
        await observe(pair, 'node1', { folder });
        await use(pair);
      },
      autoFailback,
    );

  describe('a unit with local data', () => {
    it('stays stopped in a takeover, while its group moves, and returns with its host', () =>
      withData(async (pair) => {
        pair.cutPower('node1');
        expect(await placesAfter(pair, 30)).toBe(parted);
        expect(await reasonsOn(pair, 'node2')).toMatch(/store is stopped.*"pairbeat allow old-data store" on node2/);
        await pair.start('node1');
        expect(await placesAfter(pair, 40)).toBe(atHome);
        expect(startsOf(pair, 'node2')).toBe(0);
      }));

    it('stays stopped if the peer boots alone, or restarts its daemon', () =>
      withData(async (pair) => {
        for (const node of nodeNames) pair.cutPower(node);
        await pair.start('node2');
        expect(await placesAfter(pair, 40)).toBe(parted);
        pair.freeze('node2');
        await pair.start('node2');
        expect(await placesAfter(pair, 40)).toBe(parted);
        expect(startsOf(pair, 'node2')).toBe(0);
      }));

    it('makes the status CANNOT FAIL OVER for itself alone', () =>
      withData(async (pair) => {
        for (const node of nodeNames) {
          const { protection, cluster } = await statusOn(pair, node);
          expect(protection.state).toBe('CANNOT FAIL OVER');
          const lost = cluster!.resources.filter(({ survivesLossOf }) => survivesLossOf['node1']?.answer !== 'yes');
          expect(lost).toMatchObject([{ id: 'store', data: { node: 'node1', folder } }]);
        }
      }));

    it('refuses planned moves, and is stopped by a forced one until its group is moved back', () =>
      withData(async (pair) => {
        // The drill of crm mode needs a real socket.
        for (const command of ['move node2', 'standby node1', ...(mode === 'crm' ? [] : ['drill --yes'])])
          expect(await pairbeat(pair, 'node1', ...command.split(' '))).toMatchObject({
            code: expect.toSatisfy((code) => code !== 0),
            error: expect.stringContaining(folder),
          });
        expect(placesOf(pair)).toBe(atHome);
        await must(pair, 'node2', 'move', 'node2', '--force');
        expect(await placesAfter(pair, 60)).toBe(parted);
        expect(await reasonsOn(pair, 'node1')).toContain('"pairbeat move node1"');
        await must(pair, 'node2', 'move', 'node1');
        expect(await placesAfter(pair, 10)).toBe(atHome);
        expect(startsOf(pair, 'node2')).toBe(0);
      }));

    it('returns by itself after a forced standby, and after a clean stop of its host', () =>
      withData(async (pair) => {
        await must(pair, 'node1', 'standby', 'node1', '--force');
        expect(await placesAfter(pair, 10)).toBe(parted);
        await must(pair, 'node1', 'online', 'node1');
        expect(await placesAfter(pair, 30)).toBe(atHome);
        await pair.stop('node1');
        expect(await placesAfter(pair, 10)).toBe(parted);
        await pair.start('node1');
        expect(await placesAfter(pair, 40)).toBe(atHome);
      }));

    it('starts on the old copy after a command, which the returning host respects although it is preferred', () =>
      withData(async (pair) => {
        expect((await pairbeat(pair, 'node2', 'allow', 'old-data', 'store')).error).toContain('node1 is online');
        pair.cutPower('node1');
        await pair.pass(30_000);
        await must(pair, 'node2', 'allow', 'old-data', 'store');
        expect(await placesAfter(pair, 15)).toBe('node1: ; node2: front store web');
        pair.cutPower('node2');
        await pair.start('node2', 'node1');
        await observe(pair, 'node1', { folder });
        expect(await placesAfter(pair, 60)).toBe('node1: ; node2: front store web');
        expect(startsOf(pair, 'node1')).toBe(1);
      }, 'on'));

    it('does not make the end of a maintenance restart the rest of its group', () =>
      withData(async (pair) => {
        await must(pair, 'node2', 'move', 'node2', '--force');
        await must(pair, 'node2', 'maintenance', 'on');
        pair.shared.log = '';
        await must(pair, 'node2', 'maintenance', 'off');
        expect(await placesAfter(pair, 20)).toBe(parted);
        expect(pair.shared.log).not.toMatch(/(web|front) stop/);
      }));

    it('is not added again on the host with the old copy', () =>
      withData(async (pair) => {
        const addOn = (node: Name) =>
          pair.finish(ask(pair.machines.node2.runDir, 'chooseForUnit', { unit: 'store', choice: 'new', node }));
        expect(await addOn('node2')).toMatchObject({ problem: { code: 'service-data-recorded' } });
        expect(await addOn('node1')).toMatchObject({ ok: true });
      }));

    it('is stopped if a probe finds it running on the old copy', () =>
      withData(async (pair) => {
        for (const node of nodeNames) pair.cutPower(node);
        pair.machines.node2.running.set('store', 0);
        await pair.start('node2');
        expect(await placesAfter(pair, 60)).toBe(parted);
      }));

    it('does not leave its data when it fails, and starts again without a command', () =>
      withData(async (pair) => {
        pair.fail('node1', 'store', 'start');
        pair.machines.node1.running.delete('store');
        await pair.pass(500_000);
        expect(pair.shared.log.split('begin node2 front start').length - 1).toBeLessThanOrEqual(1);
        pair.shared.faults.clear();
        expect(await pair.within(600_000, () => placesOf(pair) === atHome)).toBe(true);
        expect(startsOf(pair, 'node2')).toBe(0);
      }));

    it('fails over again once its folder is settled', () =>
      withData(async (pair) => {
        await observe(pair, 'node2', {});
        expect((await statusOn(pair, 'node1')).protection.state).toBe('CANNOT FAIL OVER');
        await observe(pair, 'node1', {});
        pair.cutPower('node1');
        expect(await placesAfter(pair, 30)).toBe('node1: ; node2: front store web');
      }));

    it('is not held beside a peer that would not respect that', () =>
      withData(async (pair) => {
        pair.services.get('node2')!.dropCapability('unitrecords');
        await pair.pass(10_000);
        await observe(pair, 'node1', { folder });
        expect((await statusOn(pair, 'node1')).cluster!.resources.filter(({ data }) => data)).toEqual([]);
      }));
  });

  describe('a new unit', () => {
    const withNew = (protection: 'device' | 'none', use: (pair: VirtualPair) => Promise<void>) =>
      withPair(protection, async (pair) => {
        await pair.finish(ask(pair.machines.node1.runDir, 'chooseForUnit', { unit: 'store', choice: 'new' }));
        await pair.pass(2000);
        await use(pair);
      });
    const moved = 'node1: ; node2: front store web';

    it('does not run twice in a split, and still restarts on its own host', () =>
      withNew('none', async (pair) => {
        for (const device of ['eth0', 'eth1']) pair.cutDevices.add(device);
        await pair.pass(20_000);
        pair.machines.node1.running.delete('store');
        expect(await placesAfter(pair, 30)).toBe('node1: front store web; node2: front web');
      }));

    it('is taken over after confirm-off', () =>
      withNew('none', async (pair) => {
        pair.cutPower('node1');
        expect(await placesAfter(pair, 30)).toBe(parted);
        expect(await reasonsOn(pair, 'node2')).toContain('"pairbeat confirm-off node1"');
        await must(pair, 'node2', 'confirm-off', 'node1', '--yes');
        expect(await placesAfter(pair, 15)).toBe(moved);
      }));

    it('is taken over after a clean stop of the peer', () =>
      withNew('none', async (pair) => {
        await pair.stop('node1');
        expect(await placesAfter(pair, 15)).toBe(moved);
      }));

    it.each([
      ['with a fence device', 'device', async () => {}, moved],
      ['if it is a server', 'none', (pair) => observe(pair, 'node1', { isServer: true }), moved],
      [
        'but not as a server for which that was forbidden',
        'none',
        async (pair) => {
          await must(pair, 'node1', 'allow', 'running-twice', 'store', '--undo');
          await observe(pair, 'node1', { isServer: true });
        },
        parted,
      ],
      ['if that was allowed', 'none', (pair) => must(pair, 'node1', 'allow', 'running-twice', 'store'), moved],
      [
        'but not with copied data',
        'none',
        (pair) => observe(pair, 'node1', { isServer: true, hasCopiedData: true }),
        parted,
      ],
    ] satisfies [string, 'device' | 'none', (pair: VirtualPair) => Promise<void>, string][])(
      'is taken over by itself %s',
      (_, protection, prepare, expected) =>
        withNew(protection, async (pair) => {
          await prepare(pair);
          await pair.pass(1000);
          pair.cutPower('node1');
          expect(await placesAfter(pair, 30)).toBe(expected);
        }),
    );
  });
});

it('mounts no shared disk on silence while the pair of init awaits its protection', { timeout: 120_000 }, () => {
  const texts = { timing: 'keepalive 1\ndeadtime 5\ninitdead 10\ncrm respawn', haresources: '', autoFailback: 'off' };
  return withVirtualPair(texts, async (pair) => {
    const { ocfRoot, runDir } = pair.machines.node1;
    writeFileSync(join(ocfRoot, 'resource.d/test/Filesystem'), '', { mode: 0o755 });
    await pair.start(...nodeNames);
    await pair.pass(3000);
    const configuration = [
      'property stonith-enabled=false',
      'property pairbeat-init: enable-fencing-when-ready=true',
      ...['front', 'web'].map((id) => `primitive ${id} ocf:test:Recorder`),
      'primitive store ocf:test:Filesystem',
      'group service front store web',
      'location home service 1: node1',
    ];
    writeFileSync(join(runDir, 'start.crm'), `${configuration.join('\n')}\n`);
    await crm(pair, 'node1', ['-F', 'configure', 'load', 'update', join(runDir, 'start.crm')]);
    expect(await placesAfter(pair, 15)).toBe(atHome);
    pair.cutPower('node1');
    expect(await placesAfter(pair, 30)).toBe('node1: ; node2: front');
    await must(pair, 'node2', 'confirm-off', 'node1', '--yes');
    expect(await placesAfter(pair, 15)).toBe('node1: ; node2: front store web');
  });
});

it('keeps the unit of a database with its data while the pair of init awaits its protection', {
  timeout: 120_000,
}, () => {
  const texts = { timing: 'keepalive 1\ndeadtime 5\ninitdead 10\ncrm respawn', haresources: '', autoFailback: 'off' };
  return withVirtualPair(texts, async (pair) => {
    addScript(pair, 'mariadb');
    await pair.start(...nodeNames);
    await pair.pass(3000);
    const file = join(pair.machines.node1.runDir, 'start.crm');
    const configuration = [
      'property stonith-enabled=false',
      'property pairbeat-init: enable-fencing-when-ready=true',
      'primitive store lsb:mariadb',
      'location home store 1: node1',
    ];
    writeFileSync(file, `${configuration.join('\n')}\n`);
    await crm(pair, 'node1', ['-F', 'configure', 'load', 'update', file]);
    expect(await placesAfter(pair, 15)).toMatch(/^node1: \w+; node2: $/);
    await observe(pair, 'node1', { folder });
    pair.cutPower('node1');
    await pair.pass(30_000);
    await must(pair, 'node2', 'confirm-off', 'node1', '--yes');
    expect(await placesAfter(pair, 15)).toBe('node1: ; node2: ');
    await must(pair, 'node2', 'allow', 'old-data', 'store');
    expect(await placesAfter(pair, 15)).toMatch(/^node1: ; node2: \w+$/);
  });
});

it('starts a line that has only such a unit on the host with the data, although the peer owns it', {
  timeout: 120_000,
}, () => {
  const timing = 'keepalive 1\ndeadtime 5\ninitdead 10';
  return withVirtualPair({ timing, haresources: 'node2 store\n', autoFailback: 'off' }, async (pair) => {
    addScript(pair);
    await pair.start('node1');
    await pair.pass(15_000);
    await observe(pair, 'node1', { folder });
    await pair.start('node2');
    await pair.pass(10_000);
    pair.cutPower('node1');
    expect(await placesAfter(pair, 20)).toBe('node1: ; node2: ');
    await pair.start('node1');
    expect(await placesAfter(pair, 20)).toBe('node1: store; node2: ');
  });
});
