/** Tests the series of ha_cluster_exporter, and `/primary` with a name, on a running pair. */
import '../../compatibility/differential/virtual/mocks.ts';
import { describe, expect, it } from 'vitest';
import type { NodeName } from '../../compatibility/differential/story.ts';
import { nodeNames } from '../../compatibility/differential/virtual/pair.ts';
import { get } from './columns.ts';
import { modes, primitive, type Site, withSite } from './site.ts';

const series = async (site: Site, node: NodeName): Promise<string[]> =>
  (await get(site, node, '/metrics')).body.split('\n');

/** Returns the labels of the resources that are active, as `NODE RESOURCE GROUP CLONE AGENT ROLE`. */
function activeResources(lines: readonly string[]): string[] {
  const active = lines.filter((line) => /^ha_cluster_pacemaker_resources.*status="active".* 1$/.test(line));
  const labels = ['node', 'resource', 'group', 'clone', 'agent', 'role'];
  return active
    .map((line) => labels.map((name) => new RegExp(`${name}="(.*?)"`).exec(line)![1] || '-').join(' '))
    .sort();
}

async function primaries(site: Site, name: string): Promise<NodeName[]> {
  const answers = await Promise.all(nodeNames.map((node) => get(site, node, `/primary?group=${name}`)));
  return nodeNames.filter((_, index) => answers[index]!.code === 200);
}

describe.each(modes)('in %s mode', (mode) => {
  it('a restart shows in the fail count, and /primary follows the group', () =>
    withSite(mode, { more: ['rsc_defaults migration-threshold=3'] }, async (site) => {
      site.pair.machines.node1.running.delete('web');
      await site.settle();
      const labels = `{node="node1",resource="${mode === 'crm' ? 'web' : site.group}"}`;
      expect(await series(site, 'node1')).toContain(`ha_cluster_pacemaker_fail_count${labels} 1`);
      expect(await series(site, 'node1')).toContain(`ha_cluster_pacemaker_migration_threshold${labels} 3`);
      expect(await primaries(site, site.group)).toEqual(['node1']);
      expect(await primaries(site, 'nosuch')).toEqual([]);
      await site.pair.stop('node1');
      await site.settle();
      expect(await primaries(site, site.group)).toEqual(['node2']);
    }));
});

describe('in crm mode', () => {
  const more = [
    ...[primitive('cache'), 'clone caches cache'],
    ...[primitive('db'), 'clone dbs db meta promotable=true'],
    `${primitive('spare')} meta target-role=Stopped`,
  ];

  it('resources have the IDs, agents and roles of the CIB, and /primary takes each ID', () =>
    withSite('crm', { more }, async (site) => {
      for (const node of nodeNames)
        expect(activeResources(await series(site, node))).toEqual([
          'node1 cache - caches ocf:test:Recorder started',
          'node1 data service - ocf:test:Recorder started',
          'node1 db - dbs ocf:test:Recorder promoted',
          'node1 web service - ocf:test:Recorder started',
          'node2 cache - caches ocf:test:Recorder started',
          'node2 db - dbs ocf:test:Recorder unpromoted',
        ]);
      for (const name of ['web', 'service', 'db', 'dbs', 'db%23promoted'])
        expect(await primaries(site, name), name).toEqual(['node1']);
      for (const name of ['cache', 'caches', 'db&instance=any'])
        expect(await primaries(site, name), name).toEqual(nodeNames);
      for (const name of ['spare', 'strip', 'cache%23promoted']) expect(await primaries(site, name), name).toEqual([]);
      await site.crm('resource meta dbs set target-role Unpromoted');
      await site.settle();
      for (const name of ['dbs', 'db%23promoted']) expect(await primaries(site, name), name).toEqual([]);
      expect(await primaries(site, 'dbs&instance=any')).toEqual(nodeNames);
    }));

  it('both nodes show standby, maintenance and a fail count of INFINITY', () =>
    withSite('crm', {}, async (site) => {
      site.breakResource('node1', 'web');
      await site.settle();
      await site.crm('node standby node1');
      await site.crm('node maintenance node2');
      await site.settle();
      for (const node of nodeNames)
        expect(await series(site, node)).toEqual(
          expect.arrayContaining([
            'ha_cluster_pacemaker_nodes{node="node1",type="member",status="standby"} 1',
            'ha_cluster_pacemaker_nodes{node="node2",type="member",status="standby"} 0',
            'ha_cluster_pacemaker_nodes{node="node2",type="member",status="maintenance"} 1',
            'ha_cluster_pacemaker_fail_count{node="node1",resource="web"} +Inf',
          ]),
        );
    }));
});
