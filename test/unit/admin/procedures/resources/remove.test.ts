import { describe, expect, it, vi } from 'vitest';
import { removeAll } from '../../../../../src/admin/procedures/dissolve/remove-all.ts';
import { handOverTask } from '../../../../../src/admin/procedures/resources/hand-over-task.ts';
import { removeResource } from '../../../../../src/admin/procedures/resources/remove-resource.ts';
import { currentStep, isServiceHeld, resumeTask } from '../../../../../src/admin/procedures/runner/run-task.ts';
import { readRemovedName } from '../../../../../src/cli/pairbeat/tasks/run-resources.ts';
import { failure } from '../../../../../src/core/base/result.ts';
import { removeById } from '../../../../../src/core/cib/edit.ts';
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

/** Presses Ctrl-C when the command begins to wait for the peer. */
function removeAlone(pair: FakePair, name: string) {
  const key = new AbortController();
  const progress = (line: string) => line.includes('Waiting up to') && key.abort();
  return pair.runs.run(removeResource, { name }, { interrupted: key.signal, progress });
}

describe('remove NAME', () => {
  it('continues unattended once the service has left the cluster, but not from the record of a backup', async () => {
    const pair = await FakePair.with(shop);
    const { cib } = pair;
    await pair.runs.cutPower(removeResource, { name: 'shop' }, 2);
    const isHeld = () => isServiceHeld(removeResource, pair.runs.record!, pair.runs.parts());
    expect(await isHeld()).toBe(true);
    pair.cib = cib;
    expect(await isHeld()).toBe(false);
  });

  it('does not continue unattended from the record of a removal that has finished since', async () => {
    const pair = await FakePair.with(shop);
    await pair.runs.cutPower(removeResource, { name: 'shop' }, 2);
    const record = pair.runs.record!;
    expect(await remove(pair, 'shop')).toMatchObject(done);
    expect(await isServiceHeld(removeResource, record, pair.runs.parts())).toBe(false);
  });

  it.each([1, 2, 3])('takes the record of step %i for outdated only once the removal has ended', async (begun) => {
    const pair = await FakePair.with(shop);
    await pair.runs.cutPower(removeResource, { name: 'shop' }, Math.min(begun, 2));
    const step = currentStep(removeResource, { ...pair.runs.record!, begun }, pair.runs.parts())!;
    expect(await step.isOutdated!({})).toBe(false);
    await remove(pair, 'shop');
    expect(await step.isOutdated!({})).toBe(true);
  });

  it('continues at boot after a power cut that directly follows the deletion of its attribute', async () => {
    const pair = await FakePair.with(shop);
    await pair.runs.cutPower(removeResource, { name: 'shop' }, 3);
    const record = pair.runs.record!;
    expect(await pair.show()).not.toContain('pairbeat-removing');
    expect(await currentStep(removeResource, record, pair.runs.parts())!.isOutdated!(record.notes)).toBe(false);
    // The record may still come from a backup, so it must not start or stop the unit again.
    const parts = pair.runs.parts();
    const on = (node: string): never => expect.fail(`The step has acted on ${node}.`);
    const step = currentStep(removeResource, record, { ...parts, pair: { ...parts.pair, on } })!;
    expect(await step.perform({ get: (name) => record.notes[name], set() {} })).toMatchObject({ ok: true });
  });

  it.each([1, 2, 3, 4])('repeats its commit %i if the peer has returned before the outcome was known', async (lost) => {
    const pair = await FakePair.with(shop);
    const { pair: running } = pair.runs.parts();
    let commits = 0;
    const changeCib: typeof running.changeCib = async (...words) =>
      ++commits === lost ? failure('configuration-outcome-unknown') : running.changeCib(...words);
    expect(await pair.runs.run(removeResource, { name: 'shop' }, { pair: { ...running, changeCib } })).toMatchObject(
      done,
    );
    expect(commits).toBeGreaterThan(lost);
    expect(pair.statesOf('shop')).toEqual(['active enabled', 'inactive disabled']);
  });

  it('does not continue unattended from the record of a removal that was abandoned', async () => {
    const pair = await FakePair.with(shop);
    await pair.runs.cutPower(removeResource, { name: 'shop' }, 2);
    await currentStep(removeResource, pair.runs.record!, pair.runs.parts())!.abandon!();
    expect(await isServiceHeld(removeResource, pair.runs.record!, pair.runs.parts())).toBe(false);
  });

  it('does not take an unreadable CIB for a held service', async () => {
    const pair = await FakePair.with(shop);
    await pair.runs.cutPower(removeResource, { name: 'shop' }, 2);
    const parts = pair.runs.parts();
    const blind = { ...parts, pair: { ...parts.pair, readCib: async () => failure('daemon-starting') } };
    expect(await isServiceHeld(removeResource, pair.runs.record!, blind)).toBe('unknown');
  });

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
    expect([...new Set(pair.calls)]).toEqual(['node2 startAlone', 'node2 dropReplication', 'node1 retire']);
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
    ['primitive data systemd:srv.mount\nmodgroup service add data before nginx', 'srv.mount', 'remove-storage-in-use'],
    ['primitive twin systemd:nginx', 'nginx', 'remove-still-referenced'],
    ['primitive strip stonith:fence_dummy', 'strip', 'remove-not-a-service'],
  ])('refuses a pair with "%s"', async (statements, name, code) => {
    const pair = await FakePair.with(statements);
    const { cib } = pair;
    expect(await remove(pair, name)).toMatchObject({ problem: { code } });
    expect(pair.cib).toBe(cib);
  });

  it('starts the database although the other host is lost after the deletion', async () => {
    const pair = await FakePair.with(`${database}location here postgresql-clone role=Promoted inf: node1`);
    pair.afterCommit = () => pair.actions.some((one) => /^postgresql.* stops/.test(one)) && pair.offline.add('node2');
    expect(await removeAlone(pair, 'postgresql')).toMatchObject({ problem: { rollback: 'kept' } });
    expect(pair.calls).toEqual(['node1 startAlone']);
    pair.afterCommit = () => {};
    pair.offline.clear();
    expect(await remove(pair, 'postgresql')).toMatchObject(done);
    expect(pair.calls.at(-1)).toBe('node2 retire');
  });

  it('resumes the start of a unit without the other host', async () => {
    const pair = await FakePair.with(shop);
    await pair.runs.cutPower(removeResource, { name: 'shop' }, 2);
    pair.unit('node1', 'shop').isActive = false;
    pair.offline.add('node2');
    await removeAlone(pair, 'shop');
    expect(pair.statesOf('shop')).toEqual(['active enabled', 'inactive disabled']);
  });

  it('starts a unit only when its guard is gone', async () => {
    const pair = await FakePair.with(shop);
    pair.delays.guard = 5;
    expect(await remove(pair, 'shop')).toMatchObject(done);
    expect(pair.runs.warnings).toEqual([]);
  });

  it('starts the database on the peer although the host of the command is lost after the deletion', async () => {
    const pair = await FakePair.with(database);
    pair.afterCommit = () => pair.actions.some((one) => /^postgresql.* stops/.test(one)) && pair.offline.add('node1');
    await removeAlone(pair, 'postgresql');
    expect(pair.calls).toEqual(['node2 startAlone']);
  });

  it('follows a unit that has moved because its ban was deleted, and leaves it running only there', async () => {
    const pair = await FakePair.with(shop);
    await pair.runs.run(
      removeResource,
      { name: 'shop' },
      {
        progress: (line) => {
          if (!line.startsWith('[2/')) return;
          const { configuration } = removeById(pair.cib, 'pairbeat-remove-shop');
          const constraints = configuration.constraints.map((one) =>
            one.id === 'pairbeat-keep-shop' ? { ...one, score: '-INFINITY' } : one,
          );
          pair.commit({ ...pair.cib, configuration: { ...configuration, constraints } });
        },
      },
    );
    expect(new Set(pair.actions.filter((action) => action.includes('keeps')))).toEqual(
      new Set(['node2 keeps shop.service']),
    );
    expect(pair.statesOf('shop')).toEqual(['inactive disabled', 'active enabled']);
  });

  it('lets the cluster stop a cloned unit, and enables no stopped unit that the cluster could still start', async () => {
    const cloned = await FakePair.with('primitive shop systemd:shop\nclone shops shop');
    await remove(cloned, 'shops');
    expect(cloned.actions.join()).not.toContain('keeps');
    expect(cloned.statesOf('shop')).toEqual(['active enabled', 'inactive disabled']);
    const stopped = await FakePair.with('primitive shop systemd:shop meta target-role=Stopped');
    await stopped.runs.cutPower(removeResource, { name: 'shop' }, 1);
    expect(stopped.statesOf('shop')).toEqual(['inactive disabled', 'inactive disabled']);
    expect(stopped.runs.lines.join()).toContain('run this command there instead');
  });

  it('neither starts nor enables a clone with one instance while the other host may still run it', async () => {
    const pair = await FakePair.with('primitive shop systemd:shop\nclone shops shop meta clone-max=1');
    for (const node of ['node1', 'node2']) pair.unit(node, 'shop').isActive = false;
    await pair.runs.cutPower(removeResource, { name: 'shops' }, 2);
    expect(pair.statesOf('shop')).toEqual(['inactive disabled', 'inactive disabled']);
    await remove(pair, 'shops');
    expect(pair.statesOf('shop').toSorted()).toEqual(['active enabled', 'inactive disabled']);
  });

  it('bans a service before the mount that it needs leaves their group', async () => {
    const pair = await FakePair.with('primitive data systemd:srv.mount\nmodgroup service add data before nginx');
    const bans: string[] = [];
    pair.afterCommit = () => bans.push(pair.cib.configuration.constraints.at(-1)?.id ?? '');
    await remove(pair, 'service');
    expect(bans.slice(0, 2)).toEqual(['pairbeat-remove-nginx', 'pairbeat-remove-data']);
  });

  it('does not stop a unit of a pair without symmetry', async () => {
    const pair = await FakePair.with('property symmetric-cluster=false\nlocation allowed service 1: node1');
    await pair.runs.cutPower(removeResource, { name: 'nginx' }, 1);
    expect(pair.actions).toEqual([]);
  });

  it('names the resources that would move, and those that follow an address', async () => {
    const pair = await FakePair.with(`${shop}rsc_defaults resource-stickiness=100`);
    const { configuration } = pair.cib;
    const preference = {
      kind: 'location',
      id: 'p',
      resource: 'service',
      node: 'node2',
      score: '280',
      sets: [],
      rules: [],
    } as const;
    pair.commit({ ...pair.cib, configuration: { ...configuration, constraints: [preference] } });
    for (const name of ['nginx', '192.168.122.120']) await pair.runs.run(removeResource, { name }, { isDryRun: true });
    expect(pair.actions).toEqual([]);
    expect(pair.runs.lines.join()).toMatch(
      /affects other resources: address moves from node1 to node2.*bind to it: shop, nginx/,
    );
  });

  it('refuses a unit that is being started', async () => {
    const pair = await FakePair.with(shop);
    pair.starting.add('shop');
    expect(await remove(pair, 'shop')).toMatchObject({ problem: { code: 'remove-changing' } });
  });

  it('accepts an absent name only if it may have been removed before', async () => {
    const [pair, withDatabase] = [await FakePair.with(), await FakePair.with(database.replaceAll('postgresql', 'db'))];
    const unknown = { problem: { code: 'resource-unknown' } };
    for (const name of ['ngnix', 'postgresql', '192.168.122', 'ng*'])
      expect(await remove(pair, name)).toMatchObject(unknown);
    pair.install('shop');
    pair.hasPostgresql = withDatabase.hasPostgresql = true;
    for (const name of ['Shop', 'postgresql', '192.168.122.7'])
      expect(await remove(pair, name)).toMatchObject({ value: { outcome: 'unchanged' } });
    expect(await remove(withDatabase, 'postgresql')).toMatchObject(unknown);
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
    expect(await pair.runs.run(removeAll, {})).toMatchObject({ problem: { code: 'remove-peer-offline' } });
    pair.offline.clear();
    await remove(pair, 'service');
    pair.offline.add('node2');
    const result = await pair.runs.run(removeAll, {});
    expect(pair.calls).toEqual(['node1 check', ...own]);
    expect(result.ok && result.value.lines.join()).toContain('run "pairbeat remove --all" there');
    for (const lines of [pair.runs.lines, result.ok ? result.value.lines : []])
      expect(lines.join()).toContain('keep it off the network');
  });

  it('needs the peer while fencing is on', async () => {
    const pair = await FakePair.with('erase\nprimitive strip stonith:fence_dummy\nproperty stonith-enabled=true');
    pair.offline.add('node2');
    expect(await pair.runs.run(removeAll, {})).toMatchObject({ problem: { code: 'remove-peer-offline' } });
  });
});

describe('the removal of a volume', () => {
  const volume = `primitive data ocf:pairbeat:Volume params directory=/srv/data disks="node1=/dev/a node2=/dev/b"
clone data-clone data meta promotable=true
location data-first data-clone role=Promoted 10: node1
colocation with-data inf: service data-clone:Promoted
order after-data Mandatory: data-clone:promote service:start
`;

  it('leaves the steps for the status while the kept disk is not verified', async () => {
    const pair = await FakePair.with(volume.replace(/^(colocation|order) .*\n/gm, ''));
    const device = '/dev/disk/by-id/scsi-0QEMU_QEMU_HARDDISK_drive-scsi1-part1';
    const fields = { id: 'data', node: 'database-node1', peer: 'database-node2', device };
    pair.onCall = (step) => (step === 'mountAlone' ? failure('volume-kept-disk-unverified', fields) : undefined);
    await remove(pair, 'data');
    expect(pair.runs.record!.notes['status']).toContain(`"drbdmeta - v08 ${device} internal wipe-md"`);
    // The status shows no more of a finding.
    expect(pair.runs.record!.notes['status']!.length).toBeLessThan(500);
    pair.onCall = () => undefined;
    await pair.runs.cutPower(removeResource, { name: 'data' }, 2);
    expect(pair.runs.record!.notes['status']).toBe('');
  });

  describe('on the peer, which loses power before the mount', () => {
    async function interrupted(): Promise<FakePair> {
      const pair = await FakePair.with(
        volume.replace(/^(colocation|order) .*\n/gm, '').replace('10: node1', '10: node2'),
      );
      await new Promise((resolve) => {
        pair.onCall = (step) => (step === 'mountAlone' ? (new Promise(resolve) as never) : undefined);
        void remove(pair, 'data');
      });
      pair.calls.length = 0;
      pair.onCall = () => undefined;
      return pair;
    }
    const boot = (pair: FakePair) => resumeTask(handOverTask as never, false, pair.peerRuns.parts());

    it('is finished at its boot, although the host of the command is lost', async () => {
      const pair = await interrupted();
      pair.offline.add('node1');
      await boot(pair);
      expect([pair.calls, pair.peerRuns.record]).toEqual([['node2 mountAlone'], undefined]);
    });

    it('leaves the steps for the status there if the disk is not verified', async () => {
      const pair = await interrupted();
      pair.offline.add('node1');
      const fields = { id: 'data', node: 'node2', peer: 'node1', device: '/dev/b' };
      pair.onCall = () => failure('volume-kept-disk-unverified', fields);
      await boot(pair);
      expect(pair.peerRuns.record!.notes['status']).toContain('drbdmeta - v08 /dev/b');
    });

    it('names any other failure in the status, and needs the peer to continue from an old record', async () => {
      const pair = await interrupted();
      pair.offline.add('node1');
      pair.onCall = () => failure('procedure-step-failed', { node: 'node2', reason: 'The mount fails.' });
      await boot(pair);
      const { record } = pair.peerRuns;
      expect(record!.notes['status']).toContain('could not start data');
      expect(await isServiceHeld(handOverTask as never, record!, pair.peerRuns.parts())).toBe('unknown');
    });

    it('is left to the host of the command while that has its record, and is forgotten when that has finished', async () => {
      const pair = await interrupted();
      pair.peerRuns.peerActivity = { isRunning: true, task: 'remove' };
      const [key, parts] = [new AbortController(), pair.peerRuns.parts()];
      const pause = async () => key.abort();
      await resumeTask(handOverTask as never, false, {
        ...parts,
        pair: { ...parts.pair, pause },
        interrupted: key.signal,
      });
      expect([pair.calls, pair.peerRuns.record?.task]).toEqual([[], handOverTask.name]);
      await remove(pair, 'data');
      pair.calls.length = 0;
      await boot(pair);
      expect([pair.calls, pair.peerRuns.record]).toEqual([[], undefined]);
    });
  });

  it('is refused while a resource needs it', async () => {
    expect(await remove(await FakePair.with(volume), '/srv/data/')).toMatchObject({
      problem: { code: 'remove-storage-in-use', fields: { id: 'data' } },
    });
  });

  it('follows that of its group, whose unit stays disabled', async () => {
    const pair = await FakePair.with(volume);
    expect(await remove(pair, 'service')).toMatchObject(done);
    expect(pair.actions).not.toContain('node1 keeps nginx.service');
    expect(pair.unit('node1', 'nginx').isEnabled).toBe(false);
    expect(await remove(pair, 'data')).toMatchObject(done);
    expect(pair.calls).toEqual(['node1 mountAlone', 'node2 unlock']);
    expect(await pair.show()).not.toContain('data');
  });

  it.each([true, false])('gives a unit to systemd only after the mount (it succeeds: %s)', async (mounts) => {
    const pair = await FakePair.with(volume);
    // The cluster stops the deleted unit.
    pair.unit('node1', 'nginx').isActive = false;
    const before: string[][] = [];
    pair.onCall = (step) => {
      if (step !== 'mountAlone') return undefined;
      before.push(pair.statesOf('nginx'));
      return mounts ? undefined : failure('volume-device-in-use');
    };
    expect((await pair.runs.run(removeAll, {})).ok).toBe(mounts);
    expect(before).toEqual([['inactive disabled', 'inactive disabled']]);
    expect(pair.actions).not.toContain('node1 keeps nginx.service');
    expect(pair.statesOf('nginx')).toEqual([mounts ? 'active enabled' : 'inactive disabled', 'inactive disabled']);
  });

  it('bans the promotion on the peer first', async () => {
    const pair = await FakePair.with(volume);
    await remove(pair, 'service');
    await pair.runs.cutPower(removeResource, { name: 'data' }, 1);
    expect(await pair.show()).toMatch(/location pairbeat-remove-data data-clone .*Promoted.* -inf: node2/);
  });
});
