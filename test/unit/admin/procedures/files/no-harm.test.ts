import * as fs from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { afterStopSteps } from '../../../../../src/admin/procedures/files/after-stop.ts';
import { keepFiles, syncFiles } from '../../../../../src/admin/procedures/files/choose.ts';
import { copyForPatch } from '../../../../../src/admin/procedures/files/lifecycle.ts';
import { filesOn } from '../../../../../src/admin/procedures/files/parcels.ts';
import { changeState } from '../../../../../src/admin/procedures/files/store.ts';
import { syncHere, syncNow } from '../../../../../src/admin/procedures/files/sync.ts';
import { taskRecordsIn } from '../../../../../src/admin/procedures/runner/task-record.ts';
import { driftOf } from '../../../../../src/core/kept-files/direction.ts';
import { takeLock } from '../../../../../src/io/files/command-lock.ts';
import { readMarks, setMark } from '../../../../../src/io/kept-files/marks.ts';
import { withPackageTimes } from '../../../../../src/io/kept-files/package-times.ts';
import { readTree } from '../../../../../src/io/kept-files/read-tree.ts';
import { readState, readTroubles } from '../../../../../src/io/kept-files/records.ts';
import { filesCheck } from '../../../../../src/readiness/host/files-check.ts';
import { removeTemporaryDirectories } from '../../../../support/temporary-directory.ts';
import { type Node, TwoHosts } from './two-hosts.ts';

const first = { 'site/key': 'key 1', 'site/cert': 'cert 1', 'site/main': 'main 1' };
const newWorld = () => ({
  isFull: false,
  isCommandRunning: false,
  isServing: false,
  isDown: false,
  hasMoved: false,
  requests: 0,
  stopsAfter: Number.POSITIVE_INFINITY,
  /** These requests get no answer. */
  isLost: (_request: number) => false,
  stopFailures: 0,
  hasSystemd: true,
  uptime: 1000,
  failures: 0,
  onFailure: () => {},
});
let hosts: TwoHosts;
let world = newWorld();

vi.mock('node:timers/promises', () => ({
  setTimeout: (ms: number) => new Promise((resolve) => setTimeout(resolve, Math.min(ms, 30))),
}));
vi.mock('node:os', async (original) => ({ ...(await original<object>()), uptime: () => world.uptime }));
// Only the host whose step is running has its files at the common place.
vi.mock('../../../../../src/readiness/host/file-systems.ts', () => ({
  spaceTrouble: () => (world.isFull && !fs.existsSync(hosts.path('node2', '')) ? ['is full', ''] : undefined),
}));
vi.mock('../../../../../src/readiness/unit-properties.ts', async (original) => ({
  ...(await original<object>()),
  async showUnits(units: string[]) {
    if (!world.hasSystemd && units.length > 0) throw new Error('systemd does not answer');
    return units.map((unit) => ({ unit }));
  },
  propertyOf({ unit }: { unit: string }) {
    if (unit === 'running.service') return 'active';
    return (unit === 'web.service' ? world.hasMoved : world.isCommandRunning) ? 'activating' : 'inactive';
  },
}));
vi.mock('../../../../../src/admin/procedures/files/services.ts', async (original) => ({
  ...(await original<object>()),
  surveyServices: async () => (world.hasSystemd ? { services: [], isOnClusterMount: () => false } : undefined),
}));
// The service runs on node1, and its request fails while the file `bad` exists there.
vi.mock('../../../../../src/client/connection.ts', () => ({
  async ask(_: string, verb: string) {
    if (!world.isServing) return { ok: false, problem: { code: 'daemon-not-running', fields: {} } };
    const failCount = 1 + (world.requests > world.stopsAfter ? world.stopFailures : 0);
    const resources = [{ key: 'web', on: { node1: { state: 'running', failCount } } }];
    if (verb !== 'askAsClient') return { ok: true, value: { cluster: { resources } } };
    if (++world.requests > world.stopsAfter) return { ok: true, value: { health: [] } };
    if (world.isLost(world.requests)) return { ok: false, problem: { code: 'daemon-not-running', fields: {} } };
    const isLate = fs.existsSync(join(hosts.site, 'late')) && world.requests > 10;
    const isBad = fs.existsSync(join(hosts.site, 'bad')) || isLate || world.requests === world.stopsAfter;
    const refusal = fs.existsSync(join(hosts.site, 'deny')) ? { cause: 'the HTTP status is 403' } : undefined;
    const isSlow = fs.existsSync(join(hosts.site, 'slow')) && world.failures < 2;
    if (isBad) world.onFailure();
    world.failures += Number(isBad || isSlow);
    const failure = isBad || isSlow || world.isDown ? { cause: 'it answers with 403' } : undefined;
    return { ok: true, value: { health: [{ key: 'web', unit: 'web.service', state: 'active', failure, refusal }] } };
  },
}));

beforeEach(async () => {
  [hosts, world] = [new TwoHosts(), newWorld()];
  hosts.write('node1', first);
  await hosts.add();
});
afterEach(removeTemporaryDirectories);

const keep = (node: Node): Promise<unknown> => hosts.runs.run(keepFiles, { node, paths: [] });
const expectBoth = (files: object): void => expect([hosts.read('node1'), hosts.read('node2')]).toEqual([files, files]);
const check = (self: Node): Promise<unknown> =>
  hosts.as(self, () => filesCheck.run({ self, peer: '', directories: hosts.context(self) } as never));

/** A procedure is running meanwhile. */
async function copyAfterStop(): Promise<void> {
  const unlock = await takeLock(hosts.context('node1').runDir);
  const cause = { kind: 'afterStop', node: 'node1', unit: 'web.service' } as const;
  await syncHere(hosts.pair, { choices: [], quietMs: 30, cause }).finally(unlock);
}

function setSickness(stage: string): void {
  const known = join(hosts.context('node2').runDir, 'known');
  fs.mkdirSync(join(known, 'reboot/node2'), { recursive: true });
  fs.writeFileSync(join(known, 'self'), 'node2');
  fs.writeFileSync(join(known, 'reboot/node2/#host-sickness'), JSON.stringify({ kind: 'memory', cause: '', stage }));
}

describe.each([
  ['full', (isSo: boolean) => (world.isFull = isSo)],
  ['sick', (isSo: boolean) => setSickness(isSo ? 'recovering' : '')],
])('a host that was %s', (doubt, set) => {
  it('sends nothing after it has recovered and rebooted, until a command chooses', async () => {
    set(true);
    await check('node2');
    hosts.write('node2', { 'site/key': 'ke' });
    set(false);
    fs.rmSync(hosts.context('node2').runDir, { recursive: true });
    for (const _ of [1, 2]) expect(await hosts.sync()).toEqual([`doubt ${doubt} node2`]);
    expect(readTroubles(hosts.context('node1'))[0]!.text).toContain(`files keep node1 ${hosts.site}`);
    await keep('node1');
    expectBoth(first);
  });

  it('sends an edit from after its recovery', async () => {
    set(true);
    await hosts.sync();
    set(false);
    expect(await check('node2')).toMatchObject({ asksForCopy: true });
    await hosts.sync();
    hosts.write('node2', { 'site/key': 'key 2' });
    expect(await hosts.sync()).toEqual([]);
    expectBoth({ ...first, 'site/key': 'key 2' });
  });
});

it('postpones the edit of a host that may be falling sick', async () => {
  setSickness('suspect');
  hosts.write('node2', { 'site/key': 'key 2' });
  expect(await hosts.sync()).toEqual(['busy node2']);
  setSickness('');
  expect(await hosts.sync()).toEqual([]);
});

describe('a procedure', () => {
  it.each(['node1', 'node2'] as const)('on %s makes copies wait without a finding, also unfinished', async (node) => {
    const { runDir, stateDir } = hosts.context(node);
    hosts.write('node2', { 'site/key': 'key 2' });
    const unlock = await takeLock(runDir);
    expect(await hosts.sync().finally(unlock)).toEqual(['paused']);
    const records = taskRecordsIn(stateDir);
    records.write({ task: 'patch', nodes: [node, ''], request: {}, plan: {}, begun: 1, direction: 'undo', notes: {} });
    expect(await syncNow(hosts.pair, [], [], 'beforeMove')).toMatchObject({ value: [{ code: 'kept-files-paused' }] });
    expect(await check(node)).toMatchObject({ findings: [] });
    expect(hosts.read('node1')).toEqual(first);
    records.remove();
    expect(await hosts.sync()).toEqual([]);
    expectBoth({ ...first, 'site/key': 'key 2' });
  });

  it.each([false, true])(
    'lets a moving service take its files along, unless they are patched (%s)',
    async (isPatched) => {
      if (isPatched) setMark(hosts.context('node1'), 'patched');
      hosts.write('node1', { 'site/key': 'key 2' });
      await copyAfterStop();
      expect(hosts.read('node2')['site/key']).toBe(isPatched ? 'key 1' : 'key 2');
    },
  );

  it('that has failed leaves its changes held, also those of a command that outlasts it', async () => {
    setMark(hosts.context('node2'), 'patched');
    world.isCommandRunning = true;
    await hosts.sync();
    hosts.write('node2', { 'site/new': 'untried' });
    world.isCommandRunning = false;
    for (const _ of [1, 2]) expect(await hosts.sync()).toEqual(['untried node2']);
    await keep('node1');
    expectBoth(first);
  });

  it.each([
    ['node1', 'node2'],
    ['node2', 'node1'],
  ] as const)('that has failed on %s does not hide that %s has lost its files', async (patched, wiped) => {
    setMark(hosts.context(patched), 'patched');
    hosts.write(patched, { 'site/new': 'untried' });
    for (const name of Object.keys(first)) fs.rmSync(hosts.path(wiped, name));
    expect(await hosts.sync()).toEqual([`doubt emptied ${wiped} patched`]);
    const { text } = readTroubles(hosts.context('node1'))[0]!;
    expect(text).toContain(`On ${patched}, it was changed during a "pairbeat patch"`);
    expect(text).not.toMatch(/keep node/);
  });

  it('that has patched both hosts leaves them equal, with the files that have served', async () => {
    for (const node of ['node1', 'node2'] as const) {
      setMark(hosts.context(node), 'patched');
      hosts.write(node, { 'site/main': node, [`site/${node}`]: 'new' });
    }
    await copyForPatch(hosts.runs.parts(), 'node2');
    expectBoth({ ...first, 'site/main': 'node2', 'site/node1': 'new', 'site/node2': 'new' });
    expect(hosts.runs.warnings).toEqual([
      { code: 'kept-files-clashed', fields: { node: 'node2', files: `${hosts.site}/main` } },
    ]);
    expect(readTroubles(hosts.context('node1'))).toEqual([]);
    hosts.write('node2', { 'site/key': 'key 2' });
    expect(await hosts.sync()).toEqual([]);
  });

  it('adds the writes of each stopping service to the patched files, which stay on their host', async () => {
    setMark(hosts.context('node2'), 'patched');
    hosts.write('node2', { 'site/main': 'patched' });
    for (const key of ['key 2', 'key 3']) {
      hosts.write('node1', { 'site/key': key });
      await copyAfterStop();
      expect(hosts.read('node2')).toEqual({ ...first, 'site/key': key, 'site/main': 'patched' });
    }
    expect(await hosts.sync()).toEqual(['untried node2']);
    expect(hosts.read('node1')).toEqual({ ...first, 'site/key': 'key 3' });
  });

  it.each([false, true])('copies nothing after a stop once the peer has started the unit (patched: %s)', async (is) => {
    if (is) setMark(hosts.context('node2'), 'patched');
    const own = is ? { 'site/main': 'patched' } : {};
    hosts.write('node1', { 'site/key': 'saved at the stop' });
    hosts.write('node2', own);
    world.hasMoved = true;
    await copyAfterStop();
    expect(hosts.read('node2')).toEqual({ ...first, ...own });
  });

  it('lets the files follow a service on hosts without systemd', async () => {
    world.hasSystemd = false;
    hosts.write('node1', { 'site/key': 'key 2' });
    await copyAfterStop();
    expectBoth({ ...first, 'site/key': 'key 2' });
  });

  it.each([
    ['patched', 'b 2'],
    ['in conflict', 'b 1'],
  ])('lets a single file follow its service only if the other one is patched: it is %s', async (state, text) => {
    hosts.write('node1', { a: 'a 1', b: 'b 1' });
    await hosts.add({ paths: ['a', 'b'].map((name) => join(hosts.root, name)) });
    if (state === 'patched') setMark(hosts.context('node2'), 'patched');
    else hosts.write('node1', { a: 'a 2' });
    hosts.write('node2', { a: 'a 3' });
    hosts.write('node1', { b: 'b 2' });
    await copyAfterStop();
    expect(hosts.read('node2')).toMatchObject({ a: 'a 3', b: text });
  });

  it.each(['outdates each choice', 'has release 1.2.0'])('that is complete holds nothing if a host %s', async (how) => {
    setMark(hosts.context('node2'), 'patched');
    hosts.write('node2', { 'site/main': 'patched' });
    const { on } = hosts.pair;
    let writes = 0;
    vi.spyOn(hosts.pair, 'on').mockImplementation((node, table) => {
      const steps = on(node, table) as Record<string, (input: object) => Promise<{ value: { paths: object } }>>;
      const inspect = async (input: object): Promise<unknown> => {
        const found = await steps['inspect']!(input);
        if (how.includes('1.2.0')) for (const side of Object.values(found.value.paths)) side.edits = undefined;
        else await hosts.as('node1', () => fs.writeFileSync(join(hosts.site, 'key'), `write ${++writes}`));
        return found;
      };
      return new Proxy({}, { get: (_, name: string) => (name === 'inspect' ? inspect : steps[name]) }) as never;
    });
    await copyForPatch(hosts.runs.parts(), 'node2');
    expectBoth({ ...first, 'site/main': 'patched', ...(writes > 0 && { 'site/key': `write ${writes}` }) });
    expect(hosts.runs.warnings).toEqual([]);
  });

  it('leaves no mark if a node with release 1.2.0 decides', async () => {
    setMark(hosts.context('node2'), 'patched');
    await filesOn(hosts.pair, 'node2').inspectWhenQuiet({ quietMs: 0 });
    expect(readMarks(hosts.context('node2'))).toEqual([]);
  });
});

it.each([
  ['during', 10, 'edited'],
  ['after', -10, 'restored'],
])('judges a file with an old time that was replaced %s the installation of its package', (_, seconds, expected) => {
  const [site, database] = [hosts.path('node1', 'site'), join(hosts.top, 'dpkg')];
  const { entries } = readTree(site);
  hosts.write('node1', { 'site/main': 'main 2' });
  fs.utimesSync(join(site, 'main'), 1000, 1000);
  fs.mkdirSync(join(database, 'info'), { recursive: true });
  fs.writeFileSync(join(database, 'info/web.list'), `${site}\n${site}/main\n`);
  fs.writeFileSync(join(database, 'status'), '');
  fs.utimesSync(join(database, 'status'), 0, fs.statSync(join(site, 'main')).ctimeMs / 1000 + seconds);
  const present = withPackageTimes(site, entries, readTree(site).entries, database);
  expect(driftOf({ id: '', earlier: [], entries }, present, 0)).toBe(expected);
});

describe('a copy to the serving host', () => {
  const setReader = (unit: string): void => changeState(hosts.context('node1'), () => ({ unloaded: [unit] }));

  beforeEach(() => {
    world.isServing = true;
    // A minute has passed since the paths were added.
    world.uptime += 60;
    setReader('running.service');
  });

  it.each([{}, { 'site/own': 'own' }])('is taken back if the request fails, until it changes (%j)', async (own) => {
    hosts.write('node1', own);
    hosts.write('node2', { 'site/bad': 'bad', 'site/key': 'key 2' });
    expect(await hosts.sync()).toEqual(['taken-back node1']);
    const { failures } = world;
    expect(await hosts.sync()).toEqual(['taken-back node1']);
    expect(await hosts.runs.run(syncFiles, { paths: [] })).toMatchObject({ ok: false });
    expect([hosts.read('node1'), world.failures]).toEqual([{ ...first, ...own }, failures]);
    expect(readTroubles(hosts.context('node1'))).toMatchObject([
      { nodes: ['node2'], finding: expect.stringMatching(/web.service failed.*403.*gone back.*files keep node1/) },
    ]);
    fs.rmSync(hosts.path('node2', 'site/bad'));
    expect(await hosts.sync()).toEqual([]);
    expectBoth({ ...first, ...own, 'site/key': 'key 2' });
  });

  it.each([2, 3, 4, 5])(
    'can be corrected if the sender was lost after %i messages of the copy before',
    async (count) => {
      hosts.write('node2', { 'site/key': 'key 2' });
      hosts.answersLeft = count;
      await hosts.sync();
      hosts.answersLeft = Number.POSITIVE_INFINITY;
      hosts.write('node2', { 'site/bad': 'bad' });
      expect(await hosts.sync()).toEqual(['taken-back node1']);
      fs.rmSync(hosts.path('node2', 'site/bad'));
      hosts.write('node2', { 'site/key': 'key 3' });
      expect(await hosts.sync()).toEqual([]);
      expectBoth({ ...first, 'site/key': 'key 3' });
    },
  );

  it.each([2, 3, 4, 5])(
    'is merged with an edit there if the sender was lost after %i messages before',
    async (count) => {
      hosts.write('node2', { 'site/key': 'key 2' });
      hosts.answersLeft = count;
      await hosts.sync();
      hosts.answersLeft = Number.POSITIVE_INFINITY;
      hosts.write('node1', { 'site/one': 'one' });
      hosts.write('node2', { 'site/two': 'two' });
      expect(await hosts.sync()).toEqual([]);
      expectBoth({ ...first, 'site/key': 'key 2', 'site/one': 'one', 'site/two': 'two' });
    },
  );

  it.each([2, 3, 4, 5])(
    'keeps a new file in spite of a choice if the sender was lost after %i messages',
    async (count) => {
      hosts.write('node2', { 'site/key': 'key 2' });
      hosts.answersLeft = count;
      await hosts.sync();
      hosts.answersLeft = Number.POSITIVE_INFINITY;
      hosts.write('node1', { 'site/key': 'key 3', 'site/one': 'one' });
      hosts.write('node2', { 'site/key': 'key 4' });
      await keep('node2');
      expectBoth({ ...first, 'site/key': 'key 4', 'site/one': 'one' });
    },
  );

  it('can be corrected if its receiver was lost as the sender of the copy before', async () => {
    changeState(hosts.context('node1'), ({ agreed }) => ({
      agreed: { [hosts.site]: { ...agreed[hosts.site]!, id: 'older', earlier: [] } },
      proposed: agreed,
    }));
    changeState(hosts.context('node2'), ({ agreed }) => ({
      agreed: { [hosts.site]: { ...agreed[hosts.site]!, earlier: ['older'] } },
    }));
    hosts.write('node2', { 'site/bad': 'bad' });
    expect(await hosts.sync()).toEqual(['taken-back node1']);
    expect(readState(hosts.context('node1')).agreed[hosts.site]!.id).not.toBe('older');
    fs.rmSync(hosts.path('node2', 'site/bad'));
    hosts.write('node2', { 'site/key': 'key 3' });
    expect(await hosts.sync()).toEqual([]);
  });

  it('is taken back although the service writes meanwhile, and that write stays', async () => {
    world.onFailure = () => fs.writeFileSync(join(hosts.site, 'cache'), 'own');
    hosts.write('node2', { 'site/bad': 'bad', 'site/key': 'key 2' });
    expect(await hosts.sync()).toEqual(['taken-back node1']);
    expect(hosts.read('node1')).toEqual({ ...first, 'site/cache': 'own' });
    fs.rmSync(hosts.path('node2', 'site/bad'));
    expect(await hosts.sync()).toEqual([]);
    expectBoth({ ...first, 'site/cache': 'own', 'site/key': 'key 2' });
  });

  it('holds no later write once the sender has withdrawn it', async () => {
    hosts.write('node2', { 'site/bad': 'bad' });
    await hosts.sync();
    hosts.write('node1', { 'site/cache': 'own' });
    fs.rmSync(hosts.path('node2', 'site/bad'));
    expect(await hosts.sync()).toEqual([]);
    expectBoth({ ...first, 'site/cache': 'own' });
  });

  it('is tried once by a command that repeats the copy of another path', async () => {
    hosts.write('node1', { 'other/a': '1' });
    await hosts.add({ paths: [join(hosts.root, 'other')] });
    hosts.write('node2', { 'site/bad': 'bad', 'other/a': '2', 'other/.certbot.lock': '' });
    await hosts.runs.run(keepFiles, { node: 'node2', paths: [hosts.site] });
    expect([world.failures, hosts.read('node1', 'site')]).toEqual([5, first]);
  });

  it.each([false, true])('holds only the path that makes the request fail (added first: %s)', async (isFirst) => {
    const paths = [hosts.site, join(hosts.root, 'other')];
    hosts.write('node1', { 'other/a': '1' });
    await hosts.add({ paths: isFirst ? paths : paths.toReversed() });
    hosts.write('node2', { 'site/bad': 'bad', 'other/a': '2' });
    for (const _ of [1, 2]) expect(await hosts.sync()).toEqual(['taken-back node1']);
    expect(hosts.read('node1')).toEqual({ ...first, 'other/a': '2' });
  });

  it.each(['late', 'deny'])('is taken back if the answer gets worse in another way: %s', async (name) => {
    hosts.write('node2', { [`site/${name}`]: name });
    expect(await hosts.sync()).toEqual(['taken-back node1']);
    expect(hosts.read('node1')).toEqual(first);
  });

  it('says that a tolerated status is new', async () => {
    hosts.write('node2', { 'site/deny': 'deny' });
    await hosts.sync();
    expect(readTroubles(hosts.context('node1'))[0]!.text).toContain('403, which the service did not return before.');
  });

  it('is taken back if the cluster stops the service after a later failure', async () => {
    Object.assign(world, { stopsAfter: 5.5, stopFailures: 1 });
    hosts.write('node2', { 'site/key': 'key 2' });
    expect(await hosts.sync()).toEqual(['taken-back node1']);
    expect(hosts.read('node1')).toEqual(first);
  });

  it('is watched further after a question without an answer', async () => {
    world.isLost = (request) => request === 6;
    hosts.write('node2', { 'site/late': 'late' });
    expect(await hosts.sync()).toEqual(['taken-back node1']);
  });

  it('is judged by the next run if the daemon stays silent', async () => {
    world.isLost = (request) => request > 1;
    hosts.write('node2', { 'site/bad': 'bad' });
    expect(await hosts.sync()).toEqual(['busy node1']);
    world.isLost = () => false;
    expect(await hosts.sync()).toEqual(['taken-back node1']);
    expect(hosts.read('node1')).toEqual(first);
  });

  it.each([
    ['no unit that uses the paths runs there', async () => setReader('stopped.service')],
    [
      'a move or a command waits',
      () => syncNow(hosts.pair, [], [], 'beforeMove').then(() => setReader('running.service')),
    ],
  ])('is watched only briefly if %s', async (_, arrange) => {
    await arrange();
    hosts.write('node2', { 'site/key': 'key 2' });
    expect([await hosts.sync(), world.requests]).toEqual([[], 4]);
  });

  it('is watched only briefly if a copy after a stop waits', async () => {
    const context = hosts.context('node1');
    // The common place is empty between steps, which counts as a change. The peer decides, and does not answer.
    world.isServing = false;
    await afterStopSteps.on(context).copy({ peer: 'node0', unit: 'web.service' });
    world.isServing = true;
    hosts.write('node2', { 'site/key': 'key 2' });
    expect([await hosts.sync(), world.requests]).toEqual([[], 4]);
  });

  it('may deny the request if a command has chosen it, and later copies may do so too', async () => {
    hosts.write('node2', { 'site/deny': 'deny' });
    await hosts.sync();
    await keep('node2');
    hosts.write('node2', { 'site/key': 'key 2' });
    expect(await hosts.sync()).toEqual([]);
    expectBoth({ ...first, 'site/deny': 'deny', 'site/key': 'key 2' });
  });

  it('stays, and delays no move, if the service is stopped during a later request', async () => {
    world.stopsAfter = 6;
    hosts.write('node2', { 'site/key': 'key 2' });
    expect(await hosts.sync()).toEqual([]);
    expect(world.requests).toBe(7);
  });

  it('is discarded by a choice after it was taken back', async () => {
    hosts.write('node2', { 'site/bad': 'bad' });
    await hosts.sync();
    await keep('node1');
    expectBoth(first);
  });

  it.each([
    ['failed before', 'bad', true],
    ['fails only for a moment', 'slow', false],
  ])('stays if the request %s', async (_, name, isDown) => {
    world.isDown = isDown;
    hosts.write('node2', { [`site/${name}`]: name });
    expect(await hosts.sync()).toEqual([]);
    expect(hosts.read('node1')).toHaveProperty([`site/${name}`]);
  });
});

describe('changes on both hosts', () => {
  it('are combined if they concern different files', async () => {
    hosts.write('node1', { 'site/a/b': '1', 'site/key': '1' });
    hosts.write('node2', { 'site/a-b': '2', 'site/cert': '2' });
    expect(await hosts.sync()).toEqual([]);
    expectBoth({ ...first, 'site/a/b': '1', 'site/key': '1', 'site/a-b': '2', 'site/cert': '2' });
  });

  it('keep the new files of the host that was not chosen', async () => {
    for (const node of ['node1', 'node2'] as const) hosts.write(node, { 'site/key': node, [`site/${node}`]: 'new' });
    await keep('node2');
    expectBoth({ ...first, 'site/key': 'node2', 'site/node1': 'new', 'site/node2': 'new' });
  });

  it('name the new files that a choice discards', async () => {
    hosts.write('node2', { 'site/new': 'new' });
    await keep('node1');
    expect(hosts.runs.warnings).toMatchObject([{ fields: { node: 'node2', files: `${hosts.site}/new` } }]);
  });

  it.each(['node1', 'node2'] as const)('blame %s for its own broken file, which a choice discards', async (node) => {
    const peer = node === 'node1' ? 'node2' : 'node1';
    await hosts.add({ check: ['/bin/test', '!', '-e', `${hosts.site}/broken`], checksOnHost: true });
    hosts.write(node, { 'site/broken': 'broken' });
    hosts.write(peer, { 'site/key': 'key 2' });
    expect(await hosts.sync()).toEqual([`test-failed ${node}`]);
    await keep(peer);
    expectBoth({ ...first, 'site/key': 'key 2' });
  });
});

it.each([
  ['too large', () => fs.truncateSync(hosts.path('node1', 'other/a'), 1 << 30)],
  ['in conflict', () => hosts.write('node2', { 'other/a': '3' })],
])('copies a folder although another one of the same command is %s', async (_, arrange) => {
  hosts.write('node1', { 'other/a': '1' });
  await hosts.add({ paths: [hosts.site, join(hosts.root, 'other')] });
  hosts.write('node1', { 'other/a': '2', 'site/key': 'key 2' });
  arrange();
  expect(await hosts.sync()).toHaveLength(1);
  expect(hosts.read('node2')['site/key']).toBe('key 2');
});
