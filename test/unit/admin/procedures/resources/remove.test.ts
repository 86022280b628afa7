import { describe, expect, it, vi } from 'vitest';
import { removeAll } from '../../../../../src/admin/procedures/dissolve/remove-all.ts';
import { removeResource } from '../../../../../src/admin/procedures/resources/remove-resource.ts';
import { readRemovedName } from '../../../../../src/cli/pairbeat/tasks/run-resources.ts';
import { database, FakePair } from './fake-pair.ts';

// The requests are stored by a daemon.
vi.mock('../../../../../src/admin/procedures/resources/unit-request.ts', () => ({
  replaceRequests: async () => ({ ok: true }),
}));

vi.mock('../../../../../src/admin/procedures/web/lifecycle.ts', () => ({
  dissolveStep: () => ({ title: 'Stop the web page', perform: async () => ({ ok: true }) }),
}));

const done = { ok: true, value: { outcome: 'done' } };
const shop = 'primitive shop systemd:shop\nmodgroup service add shop before nginx\n';
const files =
  'primitive files Filesystem params device=/dev/sdb directory=/srv fstype=ext4\nmodgroup service add files before nginx\n';
const remove = (pair: FakePair, name: string) => pair.runs.run(removeResource, { name });

describe('remove NAME', () => {
  it("leaves a member running on its host, and keeps the group's other members and constraints", async () => {
    const [pair, plain] = [await FakePair.with(shop), await FakePair.with()];
    expect(await remove(pair, 'Shop.service')).toMatchObject(done);
    expect(await pair.show()).toBe(await plain.show());
    expect(pair.actions).toEqual(['node1 keeps shop.service', 'shop stops on node1']);
    expect(pair.statesOf('shop')).toEqual(['active enabled', 'inactive disabled']);
    expect(await remove(pair, 'shop')).toMatchObject({ value: { outcome: 'unchanged' } });
  });

  it('bans the unit, and not its group, from the peer before a stop can leave it running', async () => {
    const pair = await FakePair.with(shop);
    await pair.runs.cutPower(removeResource, { name: 'shop' }, 1);
    expect(await pair.show()).toMatch(
      /group service address nginx\n[\s\S]*location pairbeat-remove-shop shop -inf: node2/,
    );
    expect(pair.actions).toEqual([]);
    expect(await remove(pair, 'shop')).toMatchObject(done);
    expect(await pair.show()).not.toContain('shop');
  });

  it('removes a group with its address, constraints and tags', async () => {
    const pair = await FakePair.with('tag site service');
    expect(await remove(pair, 'service')).toMatchObject(done);
    expect(await pair.show()).not.toMatch(/service|nginx|address|tag/);
    expect(pair.statesOf('nginx')).toEqual(['active enabled', 'inactive disabled']);
  });

  it('shrinks resource sets, and relates no resources that were independent', async () => {
    const units = ['a', 'b', 'c', 'd'].map((name) => `primitive ${name} systemd:${name}\n`).join('');
    const pair = await FakePair.with(`${units}order row a b c\ncolocation apart -10: ( a d ) b ( c nginx )`);
    await remove(pair, 'b');
    const sets = pair.cib.configuration.constraints.map(({ sets }) =>
      sets.map(({ members }) => members.join(' ')).join('|'),
    );
    expect(sets.filter(Boolean).toSorted()).toEqual(['a c', 'a d', 'c nginx']);
  });

  it('enables a stopped unit without starting it', async () => {
    const pair = await FakePair.with('primitive shop systemd:shop meta target-role=Stopped\nmodgroup service add shop');
    await remove(pair, 'shop');
    expect(pair.statesOf('shop')).toEqual(['inactive enabled', 'inactive disabled']);
  });

  it('does not let systemd start a unit whose storage the cluster mounts', async () => {
    const pair = await FakePair.with(files);
    expect(await remove(pair, 'files')).toMatchObject({ problem: { code: 'remove-storage-in-use' } });
    expect(await remove(pair, 'service')).toMatchObject(done);
    expect(pair.actions.join()).not.toContain('keeps');
    expect(pair.unit('node1', 'nginx').isEnabled).toBe(false);
  });

  it('starts only the primary of a database, and removes its address', async () => {
    const pair = await FakePair.with(database);
    await pair.runs.cutPower(removeResource, { name: 'postgresql' }, 1);
    expect(await pair.show()).toMatch(/pairbeat-remove-postgresql postgresql-clone role=Promoted -inf: node1/);
    expect(await remove(pair, 'postgresql')).toMatchObject(done);
    expect(pair.calls).toEqual(['node2 startAlone', 'node2 dropReplication', 'node1 retire']);
    expect(await pair.show()).not.toContain('postgresql');
  });

  it('keeps the address of a database for its dependents, and names them', async () => {
    const follower = 'primitive shop systemd:shop\ncolocation c inf: shop postgresql-address';
    const pair = await FakePair.with(database + follower);
    expect(await remove(pair, 'postgresql-clone')).toMatchObject({
      value: { data: { dependents: ['postgresql-address', 'shop'] } },
    });
    expect(await pair.show()).toContain('primitive postgresql-address');
  });

  it('takes the copy that has become the primary since the plan', async () => {
    const pair = await FakePair.with(database);
    const failOver = async (): Promise<boolean> => {
      const { configuration } = pair.cib;
      const moved = configuration.constraints.map((one) =>
        one.id === 'primary-first' ? { ...one, node: 'node1', score: 'INFINITY' } : one,
      );
      pair.commit({ ...pair.cib, configuration: { ...configuration, constraints: moved } });
      return true;
    };
    await pair.runs.run(removeResource, { name: 'postgresql' }, { confirm: failOver });
    expect(pair.calls).toEqual(['node1 startAlone', 'node1 dropReplication', 'node2 retire']);
  });

  it.each([
    ['property maintenance-mode=true', 'nginx', 'service-unmanaged'],
    ['property stop-orphan-resources=false', 'nginx', 'remove-orphans-kept'],
    [`${database}property stop-all-resources=true`, 'postgresql', 'remove-no-primary'],
    ['primitive strip stonith:fence_dummy', 'strip', 'remove-not-a-service'],
  ])('refuses a pair with "%s"', async (statements, name, code) => {
    const pair = await FakePair.with(statements);
    const { cib } = pair;
    expect(await remove(pair, name)).toMatchObject({ problem: { code } });
    expect(pair.cib).toBe(cib);
  });

  it('does not take "service shop" for the group', () => {
    expect(readRemovedName(['service', 'shop'])).toEqual({ ok: true, value: { name: 'shop' } });
    for (const words of [[], ['shop', 'nginx'], ['service', '']]) expect(readRemovedName(words).ok).toBe(false);
  });
});

describe('remove --all', () => {
  const own = ['node1 stopUnits', 'node1 closeFirewall', 'node1 setAside'];

  it('ends the resources and the fencing before a daemon stops, and names what is left to do', async () => {
    const pair = await FakePair.with();
    const result = await pair.runs.run(removeAll, {});
    expect(await pair.show()).not.toMatch(/nginx|enable-fencing-when-ready/);
    expect(pair.calls.slice(-4)).toEqual(['node2 continueAlone', ...own]);
    expect(result.ok && result.value.lines.join()).toMatch(/dissolved.*Neither host has the address 192.168.122.120/);
  });

  it('finishes after a power cut although the peer has gone', async () => {
    const pair = await FakePair.with();
    const dry = await pair.runs.run(removeAll, {}, { isDryRun: true });
    await pair.runs.cutPower(removeAll, {}, (dry.ok ? dry.value.steps.length : 0) - own.length);
    expect(await pair.runs.run(removeAll, {})).toMatchObject(done);
    expect(pair.calls.slice(-4)).toEqual(['node2 continueAlone', ...own]);
  });

  it('needs the peer while a resource is left, because the peer would start it again', async () => {
    const pair = await FakePair.with();
    pair.offline.add('node2');
    expect(await pair.runs.run(removeAll, {})).toMatchObject({ problem: { code: 'procedure-node-unavailable' } });
    pair.offline.clear();
    await remove(pair, 'service');
    pair.offline.add('node2');
    const result = await pair.runs.run(removeAll, {});
    expect(pair.calls).toEqual(['node1 check', ...own]);
    expect(result.ok && result.value.lines.join()).toContain('run "pairbeat remove --all" there');
  });
});
