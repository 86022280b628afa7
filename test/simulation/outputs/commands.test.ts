/** Tests the commands that operators use on a running pair, with the same steps in both modes. */
import '../../compatibility/differential/virtual/mocks.ts';
import { describe, expect, it } from 'vitest';
import { crm, pacemakerCommand, pairbeat } from '../../compatibility/differential/virtual/commands.ts';
import { nodeNames } from '../../compatibility/differential/virtual/pair.ts';
import { modes, withSite } from './site.ts';

describe.each(modes)('in %s mode', (mode) => {
  it('quorum counts the votes, and a single node keeps it', () =>
    withSite(mode, {}, async (site) => {
      expect(await site.pairbeat('quorum')).toMatch(/^QUORATE: 2 of 2 votes/);
      await site.pair.stop('node2');
      await site.settle();
      expect(await site.pairbeat('quorum')).toMatch(/^QUORATE: 1 of 2 votes/);
    }));

  it('attributes lists what was set on the peer', () =>
    withSite(mode, {}, async (site) => {
      const set = await pacemakerCommand(site.pair, 'node2', 'attrd_updater', '-n', 'rack', '-U', '7');
      expect(set).toMatchObject({ code: 0 });
      await site.pair.pass(2000);
      expect(await site.pairbeat('attributes')).toMatch(/^node2 +rack +7$/m);
    }));

  it('fence-status asks the device, and fences nothing', () =>
    withSite(mode, {}, async (site) => {
      expect(await site.pairbeat('fence-status')).toContain('node1 could fence node2 now.');
      site.pair.fenceDevicesAnswer = false;
      const { code, out } = await pairbeat(site.pair, 'node2', 'fence-status');
      expect([code, out]).toEqual([1, expect.stringContaining('node2 could NOT fence node1 now.')]);
      expect([...site.pair.fenced]).toEqual([]);
    }));

  it('cleanup of the group starts what has failed on both nodes, and refuses an unknown name', () =>
    withSite(mode, {}, async (site) => {
      for (const node of nodeNames) site.breakResource(node, 'web');
      await site.settle();
      site.pair.shared.faults.clear();
      expect((await pairbeat(site.pair, 'node1', 'cleanup', 'nosuch')).code).not.toBe(0);
      // Both waits end within the 20 s pause before haresources mode retries, so only the cleanup can cause the start.
      await site.pair.pass(5000);
      expect(site.nodesRunning('web')).toEqual([]);
      // In haresources mode each node keeps its own failures.
      for (const node of mode === 'crm' ? (['node1'] as const) : nodeNames)
        await site.pairbeat(`cleanup ${site.group}`, node);
      await site.pair.pass(5000);
      expect(site.nodesRunning('web')).toHaveLength(1);
      await site.pairbeat('check-health');
    }));

  it('unmanage leaves a stopped service alone, and manage starts it again', () =>
    withSite(mode, {}, async (site) => {
      await site.pairbeat(`unmanage ${site.group}`);
      await site.pair.pass(2000);
      site.pair.machines.node1.running.delete('web');
      await site.settle();
      expect(site.nodesRunning('web')).toEqual([]);
      expect((await pairbeat(site.pair, 'node1', 'check-health')).code).not.toBe(0);
      await site.pairbeat(`manage ${site.group}`);
      await site.settle();
      expect(site.nodesRunning('web')).toEqual(['node1']);
    }));

  it('confirm-off lets the survivor take over when the device fails', () =>
    withSite(mode, {}, async (site) => {
      site.pair.fenceDevicesAnswer = false;
      site.pair.cutPower('node1');
      await site.settle();
      expect(site.nodesRunning('web')).toEqual([]);
      await site.pairbeat('confirm-off node1 --yes', 'node2');
      await site.settle();
      expect(site.nodesRunning('web')).toEqual(['node2']);
    }));

  it('acknowledge-split ends the warning about a split brain', () =>
    withSite(mode, { hasFencing: false }, async (site) => {
      site.pair.cutDevices.add('eth0').add('eth1');
      await site.settle();
      site.pair.cutDevices.clear();
      await site.settle();
      expect(await site.pairbeat('acknowledge-split')).toContain('ran on both nodes');
      await site.settle();
      expect(await site.pairbeat('check-health')).toMatch(/^CLUSTER OK/);
    }));
});

describe('in crm mode', () => {
  it('add-address says that it is for haresources', () =>
    withSite('crm', {}, async ({ pair }) => {
      const { code, error } = await pairbeat(pair, 'node1', 'add-address', '10.0.0.9');
      expect([code === 0, error]).toEqual([false, expect.stringContaining('This pair runs in crm mode')]);
    }));

  it('crm_mon shows a fence device that is not used as stopped, and the cluster still becomes idle', () =>
    withSite(
      'crm',
      { more: ['primitive disk stonith:fence_ifmib params pcmk_host_list="node1 node2"'] },
      async (site) => {
        const { out } = await pacemakerCommand(site.pair, 'node1', 'crm_mon', '-1', '-r');
        expect(out).toMatch(/strip\s+\(stonith:fence_strip\):\s+Started/);
        expect(out).toMatch(/disk\s+\(stonith:fence_ifmib\):\s+Stopped/);
        expect(out).toContain('Pairbeat does not use this device');
        const wait = await pacemakerCommand(site.pair, 'node1', 'crm_resource', '--wait', '--timeout', '5s');
        expect(wait).toMatchObject({ code: 0 });
      },
    ));

  it('crm doctor and the line for systemd say only once that a failover is impossible', () =>
    withSite('crm', {}, async (site) => {
      await site.crm('node standby node2');
      await site.settle();
      const { out } = await crm(site.pair, 'node1', ['doctor']);
      expect(out).toMatch(/\[no-failover\]\n +If node1 fails, node2 does not serve data, web: /);
      expect(out.match(/\[no-failover\]/g)).toHaveLength(1);
      expect(out).toContain('pairbeat online node2');
      expect(
        site.pair.services
          .get('node1')!
          .statusLine()
          .match(/CANNOT FAIL OVER/g),
      ).toHaveLength(1);
    }));

  it('pairbeat status says that the state of a resource in maintenance is not checked', () =>
    withSite('crm', {}, async (site) => {
      await site.crm('resource maintenance web on');
      await site.settle();
      const { out } = await pairbeat(site.pair, 'node2', 'status');
      expect(out).toContain('The state of web is not checked');
      expect(out).toMatch(/web \(unmanaged\) +stopped +running \(not checked\)/);
    }));

  it('check-health separates several reasons without stray full stops', () =>
    withSite('crm', {}, async (site) => {
      for (const node of nodeNames) site.breakResource(node, 'web');
      await site.settle();
      const { out } = await pairbeat(site.pair, 'node1', 'check-health');
      expect(out).toMatch(/\w; CANNOT FAIL OVER/);
      expect(out).not.toContain('.;');
    }));

  it.each(['standby', 'maintenance'])('crm doctor has the stable ID of a node in %s', (state) =>
    withSite('crm', {}, async (site) => {
      await site.crm(`node ${state} node2`);
      await site.settle();
      expect((await crm(site.pair, 'node1', ['doctor'])).out).toContain(`node2 [node-left-in-${state}]`);
    }),
  );

  it('crm doctor reports a red health attribute, transient or permanent', () =>
    withSite('crm', {}, async (site) => {
      await site.crm('node status-attr node1 set #health-cpu red');
      await site.crm('node attribute node2 set #health-disk red');
      await site.crm('node attribute node2 set #health-fan green');
      await site.pair.pass(2000);
      const found = [...(await site.crm('doctor')).matchAll(/(\w+) \[node-health-red\]\s+(\S+)/g)];
      expect(found.map(([, node, name]) => `${node} ${name}`).sort()).toEqual([
        'node1 #health-cpu',
        'node2 #health-disk',
      ]);
    }));
});
