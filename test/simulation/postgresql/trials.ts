/** Short runs whose outcome is known. Unlike a seed, a trial also requires the pair to serve while its fault lasts. */
import type { Checks } from './checks.ts';
import type { SimulatedNode } from './node.ts';
import type { Scheduler } from './scheduler.ts';
import { copyOf, type DataDirectory, newDatabase } from './server.ts';
import { calm, type World } from './world.ts';

interface Stage {
  readonly world: World;
  readonly checks: Checks;
  readonly scheduler: Scheduler;
  /** node1 has the database at first, and so becomes the primary. */
  readonly a: SimulatedNode;
  readonly b: SimulatedNode;
}

type Script = (stage: Stage) => Promise<unknown>;
type Trial = (world: World, scheduler: Scheduler) => Promise<undefined>;

/** After the script, everything except the data is repaired, and the pair must become redundant. */
const ofNewPair =
  (script: Script): Trial =>
  async (world, scheduler) => {
    const { checks, nodes } = world;
    await script({ world, checks, scheduler, a: nodes[0], b: nodes[1] });
    world.disturbance = calm;
    scheduler.reset();
    for (const node of nodes) {
      node.faults.clear();
      node.pair = {};
      node.server.symptom = undefined;
      scheduler.powerOn(node);
      node.daemon.exchange();
    }
    await checks.recovers(20);
  };

const ofRedundantPair = (script: Script, parameters: Record<string, string> = {}): Trial =>
  ofNewPair(async (stage) => {
    stage.a.parameters = stage.b.parameters = parameters;
    await stage.checks.recovers(5);
    await script(stage);
  });

const strict = { strict: 'true' };

const servesAlone = ({ world, name, server }: SimulatedNode, seconds: number): Promise<void> =>
  world.checks.within(seconds, `${name} serves alone`, () => server.state === 'primary' && !server.commitsWait);

const keepsGrant = (node: SimulatedNode, seconds: number): Promise<void> =>
  node.world.checks.throughout(seconds, `${node.name} keeps its grant`, () => node.markers.has('grant'));

const hasNoPrimary = ({ checks, nodes }: World, seconds: number): Promise<void> =>
  checks.throughout(seconds, 'no node is promoted', () => nodes.every(({ server }) => server.state !== 'primary'));

const reports = (node: SimulatedNode, words: string): Promise<void> =>
  node.world.checks.within(5, `${node.name} reports "${words}"`, () => node.report.detail?.includes(words) === true);

function blackout({ world, scheduler }: Stage, meanwhile: () => unknown): void {
  for (const node of world.nodes) node.powerOff();
  meanwhile();
  for (const node of world.nodes) scheduler.powerOn(node);
}

/** Returns a snapshot, after the manager has had the time to notice a later checkpoint. */
async function oldSnapshot({ world, server }: SimulatedNode): Promise<DataDirectory> {
  const snapshot = copyOf(server.data!);
  for (const node of world.nodes) {
    node.server.checkpoint();
    await world.pass(1);
  }
  await world.pass(32);
  return snapshot;
}

async function recentBackup({ world, server }: SimulatedNode): Promise<DataDirectory> {
  const backup = copyOf(server.data!, { created: 'restored' });
  await world.pass(1);
  return backup;
}

const restores = (kind: string, take: typeof oldSnapshot): Record<string, Trial> => ({
  [`a primary that is restored from a ${kind} is neither started nor promoted`]: ofRedundantPair(async (stage) => {
    const { a, b, checks } = stage;
    b.powerOff();
    await servesAlone(a, 5);
    const [original, restored] = [a.server.data, await take(a)];
    blackout(stage, () => a.replaceData(restored));
    await checks.throughout(6, 'the restored copy stays stopped', () => a.server.state === 'stopped');
    await reports(a, 'replaced or restored');
    a.replaceData(original);
  }),
  [`a replica that is restored from a ${kind} gets no handover`]: ofRedundantPair(async (stage) => {
    const { a, b, world } = stage;
    const [original, restored] = [a.server.data!, await take(b)];
    blackout(stage, () => [a.replaceData(undefined), b.replaceData(restored)]);
    await hasNoPrimary(world, 4);
    // The copy replays archived WAL, and so passes the recorded checkpoint.
    restored.wal.push(...original.wal.slice(restored.wal.length, original.checkpoint));
    b.server.checkpoint();
    blackout(stage, () => undefined);
    await hasNoPrimary(world, 4);
    a.replaceData(original);
  }),
  [`a replica that is restored from a ${kind} in maintenance loses its grant`]: ofRedundantPair(
    async ({ a, b, world }) => {
      const restored = await take(b);
      b.daemon.setFacts({ isManaged: false });
      await world.pass(1);
      b.agent.killManager();
      b.replaceData(restored);
      a.powerOff();
      b.daemon.setFacts({ isManaged: true });
      await hasNoPrimary(world, 10);
    },
  ),
});

export const trials: Readonly<Record<string, Trial>> = {
  'the replica takes over from a primary that loses power, which is then rewound': ofRedundantPair(async ({ a, b }) => {
    a.server.commit();
    a.powerOff();
    await servesAlone(b, 5);
  }),
  'an idle pair logs, writes and changes nothing': ofRedundantPair(async ({ world, checks }) => {
    await world.pass(31);
    const { length } = world.lines;
    await checks.throughout(62, 'nothing happens', () => world.lines.length === length);
  }),
  'a lagging replica is not promoted before it has the granted position': ofRedundantPair(
    async ({ a, b, world, checks }) => {
      b.faults.add('replication');
      await servesAlone(a, 8);
      b.faults.clear();
      b.faults.add('lag');
      await checks.within(5, 'the primary offers a grant', () => a.durableRecord?.standing === 'shared');
      await world.pass(1);
      a.powerOff();
      await hasNoPrimary(world, 8);
    },
  ),
  'a short cut of the replication keeps the grant': ofRedundantPair(async ({ b }) => {
    b.faults.add('replication');
    await keepsGrant(b, 3.5);
  }),
  'the primary does not wait for a replica whose server has ended': ofRedundantPair(async ({ a, b }) => {
    b.faults.add('start');
    b.server.kill();
    await servesAlone(a, 2);
  }),
  'the primary continues alone before its replica stops': ofRedundantPair(async ({ a, b, scheduler, checks }) => {
    scheduler.standby.add(b);
    await checks.within(1, 'the replica stops', () => !b.server.isStreaming);
    await servesAlone(a, 0);
  }),
  'the role moves, and moves back': ofRedundantPair(async ({ a, b, scheduler, checks }) => {
    for (const node of [a, b]) {
      scheduler.reset();
      scheduler.banned.add(node);
      await checks.within(5, 'the role moves', () => checks.redundantPrimary === node.peer);
    }
  }),
  'with strict, a failover acknowledges nothing without the former primary': ofRedundantPair(
    async ({ a, b, checks }) => {
      b.faults.add('replication');
      await keepsGrant(b, 15);
      a.powerOff();
      await checks.within(5, 'the replica is promoted', () => b.server.state === 'primary');
      await checks.throughout(8, 'commits wait', () => b.server.commitsWait);
    },
    strict,
  ),
  'with strict, an override is undone without a replica': ofRedundantPair(async ({ a, b, world, checks }) => {
    b.powerOff();
    await world.pass(5);
    a.server.configure('overridden');
    await checks.within(2, 'commits wait again', () => a.server.commitsWait);
  }, strict),
  'new managers keep the role and the grant': ofRedundantPair(async ({ a, b, checks }) => {
    for (const { agent } of [a, b]) agent.killManager();
    await checks.throughout(8, 'nothing changes', () => a.server.state === 'primary' && b.markers.has('grant'));
  }),
  'a new daemon adopts the primary': ofRedundantPair(async ({ a, checks }) => {
    a.daemon.isRunning = false;
    await checks.throughout(1.5, 'the primary runs', () => a.server.state === 'primary');
    a.daemon.start('unknown');
    await checks.throughout(5, 'the primary runs', () => a.server.state === 'primary');
  }),
  'an override revokes the grant, also if a new manager finds it': ofRedundantPair(async ({ a, b, checks }) => {
    for (const isNew of [false, true]) {
      if (isNew) a.agent.killManager();
      a.server.configure('overridden');
      await checks.within(4, 'the grant is revoked', () => !b.markers.has('grant'));
      await checks.recovers(5);
    }
  }),
  'a primary that refuses the manager gives up only a lost replica': ofRedundantPair(async ({ a, b }) => {
    a.server.symptom = { kind: 'refusing', isStandby: false, reason: 'No connection is free.' };
    await keepsGrant(b, 8);
    b.faults.add('replication');
    await servesAlone(a, 8);
  }),
  'a primary that recovers or hangs keeps its replica eligible': ofRedundantPair(async ({ a, b }) => {
    a.server.symptom = { kind: 'refusing', isStandby: false, reason: 'It recovers.', cause: 'starting' };
    await keepsGrant(b, 2);
    b.server.kill();
    b.faults.add('replication');
    await keepsGrant(b, 8);
    a.server.symptom = { kind: 'unresponsive', isStandby: false, reason: 'It hangs.' };
    await keepsGrant(b, 14);
  }),
  'a former primary without data hands over after a blackout': ofRedundantPair(async (stage) => {
    blackout(stage, () => stage.a.replaceData(undefined));
    await servesAlone(stage.b, 5);
  }),
  'a former primary that cannot start hands over after a blackout': ofRedundantPair(async (stage) => {
    blackout(stage, () => stage.a.faults.add('start'));
    await servesAlone(stage.b, 25);
  }),
  ...restores('backup', recentBackup),
  ...restores('snapshot', oldSnapshot),
  'commits wait while the record cannot be made durable': ofRedundantPair(async ({ a, b, checks }) => {
    a.faults.add('fsync');
    b.powerOff();
    await checks.throughout(6, 'commits wait', () => a.server.commitsWait);
    await reports(a, 'cannot be written');
  }),
  'a promotion whose record is uncertain does not leave two current copies': ofRedundantPair(async (stage) => {
    const { a, b, scheduler, world, checks } = stage;
    scheduler.banned.add(a);
    // The record reaches the disk, but this write and all later ones report a failure.
    world.disturbance = {
      ...calm,
      fails: (node, call) => node === b && call === 'record' && b.durableRecord?.standing === 'alone',
    };
    await checks.within(5, 'the record is written', () => b.durableRecord?.standing === 'alone');
    b.daemon.setFacts({ isManaged: false });
    await world.pass(1);
    await b.run('demote');
    scheduler.reset();
    await world.pass(8);
    b.daemon.setFacts({ isManaged: true });
  }),
  'the role returns if the replica cannot write its record': ofRedundantPair(async ({ a, b, scheduler, checks }) => {
    b.faults.add('record');
    scheduler.banned.add(a);
    await checks.within(5, 'the promotion begins', () => b.facts.role === 'held');
    scheduler.reset();
    await servesAlone(a, 10);
  }),
  'the role returns if the promotion of the replica fails': ofRedundantPair(async ({ a, b, scheduler, checks }) => {
    b.faults.add('promotion');
    scheduler.banned.add(a);
    await checks.within(5, 'the promotion begins', () => b.facts.role === 'held');
    await checks.throughout(0.1, 'the replica does not count as promoted', () => !b.markers.has('promoted'));
    scheduler.reset();
    await servesAlone(a, 10);
  }),
  'a release that has failed is reported and repeated': ofRedundantPair(async ({ a, b }) => {
    a.faults.add('release');
    b.powerOff();
    await reports(a, 'It failed.');
    a.faults.clear();
    await servesAlone(a, 3);
  }),
  'no grant is given while commits cannot be made to wait': ofNewPair(async ({ a, b, checks }) => {
    a.faults.add('require');
    await reports(a, 'It failed.');
    await checks.throughout(5, 'the replica has no grant', () => !b.markers.has('grant'));
  }),
  'a slow change to synchronous commits is void after a release': ofNewPair(async ({ a, b, world, checks }) => {
    a.faults.add('slow checkpoint');
    await world.pass(5);
    b.faults.add('replication');
    await servesAlone(a, 8);
    await world.pass(5);
    b.faults.clear();
    await checks.throughout(55, 'the replica has no grant', () => !b.markers.has('grant'));
  }),
  'a serving primary outlasts an unreadable or moved directory': ofRedundantPair(async ({ a, checks }) => {
    a.faults.add('inspect');
    await checks.throughout(32, 'the pair is redundant', () => checks.redundantPrimary === a);
    a.faults.clear();
    a.server.data = copyOf(a.server.data!, { created: 'moved' });
    await checks.throughout(32, 'the pair is redundant', () => checks.redundantPrimary === a);
  }),
  'a copy that was unreadable during its promotion stays the current one': ofRedundantPair(async ({ a, b, world }) => {
    b.faults.add('inspect');
    await world.pass(31);
    a.powerOff();
    await world.checks.within(5, 'the replica is promoted', () => b.markers.has('promoted'));
    b.powerOff();
  }),
  'a record that was unreadable is read again': ofRedundantPair(async (stage) => {
    blackout(stage, () => stage.a.faults.add('read'));
    await hasNoPrimary(stage.world, 3);
  }),
  'a node with another database is left alone until its data is removed': ofRedundantPair(async (stage) => {
    const { a, b, checks } = stage;
    blackout(stage, () => b.replaceData(newDatabase('2')));
    await servesAlone(a, 5);
    await reports(b, 'different databases');
    await checks.throughout(5, 'the other database stays stopped', () => b.server.state === 'stopped');
    b.replaceData(undefined);
  }),
  'a new manager gives no grant on a record that may not be durable': ofRedundantPair(async ({ a, b, checks }) => {
    b.faults.add('replication');
    await servesAlone(a, 8);
    a.faults.add('fsync');
    b.faults.clear();
    await checks.within(5, 'the record is visible', () => a.record?.standing === 'shared');
    a.agent.killManager();
    await checks.throughout(6, 'the replica has no grant', () => !b.markers.has('grant'));
  }),
  'a new manager releases no commit on a record that may not be durable': ofRedundantPair(async ({ a, b, checks }) => {
    a.faults.add('fsync');
    b.powerOff();
    await checks.within(5, 'the record is visible', () => a.record?.standing === 'alone');
    // The file system becomes read-only after the error, so the former version cannot be put back.
    a.faults.add('record');
    await a.world.pass(0.5);
    a.agent.killManager();
    await checks.throughout(6, 'commits wait', () => a.server.commitsWait);
  }),
  'a replica answers no challenge until its record is certain again': ofRedundantPair(
    async ({ a, b, world, checks }) => {
      b.faults.add('fsync');
      a.server.configure('overridden');
      await world.pass(3);
      b.faults.add('replication');
      await checks.throughout(8, 'commits wait', () => a.server.commitsWait);
      b.faults.delete('fsync');
      await servesAlone(a, 2);
    },
  ),
  'a replica with a read-only record still answers a challenge': ofRedundantPair(async ({ a, b }) => {
    b.faults.add('record').add('replication');
    b.agent.killManager();
    await servesAlone(a, 8);
  }),
  'a new manager of the replica takes over with the grant of the previous one': ofRedundantPair(async ({ a, b }) => {
    a.powerOff();
    b.agent.killManager();
    await servesAlone(b, 5);
  }),
  'a new daemon of the replica ends its grant': ofRedundantPair(async ({ a, b, world }) => {
    a.powerOff();
    b.daemon.start('unknown');
    await hasNoPrimary(world, 6);
  }),
  'a running manager drops the grant when it finds a snapshot': ofRedundantPair(async ({ a, b, world, checks }) => {
    const snapshot = await oldSnapshot(b);
    a.powerOff();
    b.replaceData(snapshot);
    await hasNoPrimary(world, 6);
    b.server.kill();
    await checks.within(2, 'the restored replica is started', () => b.server.state === 'standby');
  }),
  'a database without clients gets its grant': ofNewPair(async ({ a, world, checks }) => {
    world.hasClient = false;
    await checks.within(5, 'the pair is redundant', () => checks.redundantPrimary === a);
    world.hasClient = true;
  }),
  'commits do not wait for a replica that is far behind': ofRedundantPair(async ({ a, b, checks }) => {
    b.faults.add('replication');
    await servesAlone(a, 8);
    for (let count = 0; count < 100; count += 1) a.server.commit();
    b.faults.add('lag').delete('replication');
    await checks.throughout(8, 'commits do not wait', () => !a.server.commitsWait);
  }),
  'a demotion ends a slow change to synchronous commits': ofNewPair(async ({ a, world, scheduler, checks }) => {
    a.faults.add('slow checkpoint');
    await world.pass(2);
    scheduler.banned.add(a);
    await checks.within(8, 'the primary is demoted', () => a.facts.role === 'stopped');
  }),
  'the record of a removed database does not keep a node from joining': ofRedundantPair(async ({ b }) => {
    b.powerOff();
    b.replaceData(undefined);
    b.record = b.durableRecord = { term: 5, standing: 'alone', systemId: '2', created: '', checkpoint: '0' };
  }),
  'a primary whose role rests on silence does not continue alone': ofRedundantPair(async ({ a, b, checks }) => {
    a.daemon.setFacts({ isManaged: false, role: 'unfenced' });
    b.powerOff();
    await checks.throughout(6, 'commits wait', () => a.server.commitsWait);
    a.daemon.setFacts({ isManaged: true, role: 'held' });
  }),
  'the replica stays eligible while the primary lacks its facts or its control file': ofRedundantPair(
    async ({ a, b, checks }) => {
      a.pair = { instances: [] };
      await keepsGrant(b, 2);
      a.pair = {};
      a.faults.add('inspect');
      a.agent.killManager();
      await checks.throughout(5, 'the replica can take over', () => b.score === '100');
    },
  ),
  'a primary with an unreadable control file still gives up a lost replica': ofRedundantPair(
    async ({ a, b, world }) => {
      a.faults.add('inspect');
      await world.pass(31);
      b.powerOff();
      await servesAlone(a, 5);
    },
  ),
  'the only current copy is reported if it is missing or another database': ofRedundantPair(async (stage) => {
    const { a, b, world } = stage;
    const original = a.server.data!;
    b.powerOff();
    await servesAlone(a, 5);
    for (const data of [undefined, copyOf(original, { systemId: '2' })]) {
      blackout(stage, () => a.replaceData(data));
      await hasNoPrimary(world, 2);
      await reports(a, data === undefined ? 'is missing' : 'different databases');
    }
    a.replaceData(original);
  }),
  'a node joins although its manager has died before its first write': ofRedundantPair(async ({ b }) => {
    b.powerOff();
    b.record = b.durableRecord = undefined;
    b.markers.set('uncertain', '1');
  }),
  'a replica without data waits for its peer': ofRedundantPair(async (stage) => {
    blackout(stage, () => stage.b.replaceData(undefined));
    stage.a.powerOff();
    await reports(stage.b, 'has no complete copy');
  }),
  'a new pair without fencing gets no primary': ofNewPair(async ({ a, b, world }) => {
    a.pair = b.pair = { isProtected: false };
    await hasNoPrimary(world, 6);
  }),
  'a running primary is adopted without a restart': ofNewPair(async ({ a, checks }) => {
    a.server.becomeWritable();
    a.daemon.start('unknown');
    await checks.throughout(8, 'the primary runs', () => a.server.state === 'primary');
  }),
  'of two standbys without records, the one with more WAL is promoted': ofNewPair(async ({ a, b }) => {
    b.server.data = copyOf(a.server.data!);
    b.server.becomeWritable();
    b.server.kill();
    for (const { server } of [a, b]) server.data!.isStandby = true;
    await servesAlone(b, 8);
  }),
};
