import { describe, expect, it } from 'vitest';
import { engineDeadline, isUrgent, stepEngine, stepTimers } from '../../../src/core/engine.ts';
import { ms } from './node/lone-node.ts';
import { type Name, TwoNodes } from './node/two-nodes.ts';

const standby = { verb: 'standby', scope: 'all' } as const;
const takeover = { verb: 'takeover', scope: 'all' } as const;
const bothLinksDead = () => false;

describe('two nodes', () => {
  it('that boot together start what each owns, without waiting for initdead', () => {
    const pair = new TwoNodes().boot('node1', 'node2').run(200);
    expect(pair.states).toBe('running stopped | stopped running');
    expect(pair.operations.sort()).toEqual(['node1 start vip#0', 'node1 start vip#1', 'node2 start web#0']);
    expect(pair.run(10_000).operations).toHaveLength(3);
  });

  it('of which one boots alone wait initdead; the one that comes later gets nothing back by itself', () => {
    const pair = new TwoNodes().boot('node1').run(599);
    expect(pair.operations).toEqual([]);
    expect(pair.run(100).states).toBe('running running | stopped stopped');
    expect(pair.boot('node2').run(3000).states).toBe('running running | stopped stopped');
    expect(pair.ranTwice.size).toBe(0);
  });

  it('move nothing as long as they hear each other now and then, whatever is lost in between', () => {
    const pair = TwoNodes.settled();
    let lost = 0;
    pair.network = () => {
      const arrives = Math.trunc(pair.nowUs / ms(150)) % 2 === 0;
      if (!arrives) lost++;
      return arrives;
    };
    expect(pair.run(60_000).states).toBe('running stopped | stopped running');
    expect(pair.operations).toEqual([]);
    expect(lost).toBeGreaterThan(300);
  });
});

describe('a handover', () => {
  it('moves groups on standby: stop there, then start here, and answers when it is done', () => {
    const pair = TwoNodes.settled().command('node1', standby).run(100);
    expect(pair.operations).toEqual(['node1 stop vip#1', 'node1 stop vip#0', 'node2 start vip#0', 'node2 start vip#1']);
    expect(pair.states).toBe('stopped stopped | running running');
    expect(pair.members.node1.replies).toEqual(['1 ok', '1 ok final']);
    expect(pair.run(10_000).states).toBe('stopped stopped | running running');
  });

  it('moves groups on takeover, asked for on the other side', () => {
    const pair = TwoNodes.settled().command('node1', takeover).run(100);
    expect(pair.states).toBe('running running | stopped stopped');
    expect(pair.members.node1.replies).toEqual(['1 ok', '1 ok final']);
    expect(pair.ranTwice.size).toBe(0);
  });

  it('takes no longer than its stops and starts, however many packets are lost', () => {
    const pair = TwoNodes.settled();
    const sent = { node1: 0, node2: 0 };
    pair.network = (from) => sent[from]++ % 3 !== 0;
    expect(pair.command('node1', standby).run(2000).states).toBe('stopped stopped | running running');
    expect(pair.ranTwice.size).toBe(0);
  });

  it('requested on both nodes at once proceeds for the lower name and fails for the other', () => {
    const pair = TwoNodes.settled();
    pair.command('node1', standby, 1).command('node2', standby, 2).run(200);
    expect(pair.states).toBe('stopped stopped | running running');
    expect(pair.members.node1.replies).toEqual(['1 ok', '1 ok final']);
    expect(pair.members.node2.replies).toEqual(['2 ok', '2 peer-asked-first final']);
  });

  it('to a node that cannot start the group ends with the group back on the giver', () => {
    const pair = TwoNodes.settled();
    pair.outcome = (name, { action }) => (name === 'node2' && action === 'start' ? 'failed' : 'done');
    pair.command('node1', standby).run(300);
    expect(pair.states).toBe('running stopped | startFailed running');
    expect(pair.members.node1.replies).toEqual(['1 ok', '1 peer-could-not-start final']);
    expect(pair.ranTwice.size).toBe(0);
  });
});

describe('a start that fails', () => {
  it('moves the group to the other node', () => {
    const pair = new TwoNodes();
    pair.outcome = (name, { action, group }) =>
      action === 'status'
        ? 'not-running'
        : name === 'node1' && action === 'start' && group === 'vip'
          ? 'failed'
          : 'done';
    pair.boot('node1', 'node2').run(1000);
    expect(pair.states).toBe('startFailed stopped | running running');
    expect(pair.ranTwice.size).toBe(0);
  });

  it('on both nodes is retried after growing pauses, and logs nothing but the attempts', () => {
    const pair = new TwoNodes();
    pair.outcome = (_, { action, group }) =>
      action === 'status' ? 'not-running' : action === 'start' && group === 'vip' ? 'failed' : 'done';
    pair.boot('node1', 'node2').run(1000);
    expect(pair.states).toBe('startFailed stopped | startFailed running');
    const members = [pair.members.node1, pair.members.node2];
    for (const { log } of members) log.length = 0;
    const failedMs = Number.parseFloat(pair.timeline.at(-1)!);
    pair.timeline.length = 0;
    pair.run(60_000);
    const seconds = pair.timeline.map((line) => Math.round((Number.parseFloat(line) - failedMs) / 1000));
    const round = ['node1 start vip#0', 'node1 stop vip#0', 'node2 start vip#0', 'node2 stop vip#0'];
    expect(pair.operations).toEqual([...round, ...round, ...round]);
    expect(seconds).toEqual([5, 5, 5, 5, 15, 15, 15, 15, 35, 35, 35, 35]);
    const attempt = ['group-retried', 'group-starting', 'operation-failed', 'group-start-failed', 'group-stopped'];
    for (const { log } of members) expect(log).toEqual([...attempt, ...attempt, ...attempt]);
    expect(pair.ranTwice.size).toBe(0);
  });
});

describe('a node that dies', () => {
  it('is replaced after its deadtime, in the order of the group, without waiting for anything else', () => {
    const pair = TwoNodes.settled();
    const beganMs = pair.nowUs / 1000;
    pair.crash('node1').run(1000);
    expect(pair.states.split(' | ')[1]).toBe('running running');
    expect(pair.operations).toEqual(['node2 start vip#0', 'node2 start vip#1']);
    const startedMs = Number(pair.timeline[0]!.split(' ')[0]) - beganMs;
    expect(startedMs).toBeGreaterThan(200);
    expect(startedMs).toBeLessThanOrEqual(301);
  });

  it('and comes back gets its own groups back once with auto_failback, and keeps none without', () => {
    for (const autoFailback of [true, false]) {
      const pair = TwoNodes.settled({ autoFailback }).crash('node1').run(1000);
      pair.restartDaemon('node1').run(2000);
      expect(pair.states).toBe(
        autoFailback ? 'running stopped | stopped running' : 'stopped stopped | running running',
      );
      expect(pair.ranTwice.size).toBe(0);
      pair.timeline.length = 0;
      expect(pair.run(30_000).operations).toEqual([]);
    }
  });

  it('only as a daemon, and restarts within the deadtime, keeps its groups', () => {
    const pair = TwoNodes.settled();
    pair.members.node1.alive = false;
    pair.run(150);
    pair.restartDaemon('node1').run(2000);
    expect(pair.states).toBe('running stopped | stopped running');
    expect(pair.operations).toEqual([]);
  });
});

describe('a graceful stop', () => {
  it('hands each group over as it stops, and sends shutdone after the last', () => {
    const pair = TwoNodes.settled({}).command('node1', takeover).run(200);
    pair.timeline.length = 0;
    pair.durationMs = (_, { action, group }) => (action === 'stop' && group === 'vip' ? 100 : 5);
    pair.sendEvent('node1', { type: 'stopRequested' }).run(1000);
    expect(pair.operations).toEqual([
      'node1 stop vip#1',
      'node1 stop web#0',
      'node2 start web#0',
      'node1 stop vip#0',
      'node2 start vip#0',
      'node2 start vip#1',
    ]);
    expect(pair.members.node1.alive).toBe(false);
    expect(pair.members.node2.log).toContain('peer-left');
    expect(pair.ranTwice.size).toBe(0);
  });

  it('with a stop that fails keeps the node here, and the group off the other node, for good', () => {
    const pair = TwoNodes.settled();
    pair.outcome = (_, { action, group }) => (action === 'stop' && group === 'vip' ? 'failed' : 'done');
    pair.sendEvent('node1', { type: 'stopRequested' }).run(60_000);
    expect(pair.states).toBe('stopFailed offered | stopped running');
    expect(pair.members.node1.alive).toBe(true);
    expect(pair.operations.filter((words) => words.startsWith('node2'))).toEqual([]);
    pair.crash('node1').run(60_000);
    expect(pair.operations.filter((words) => words.startsWith('node2'))).toEqual([]);
    pair.command('node2', { verb: 'cleanup', group: 'vip' }).run(100);
    expect(pair.operations.filter((words) => words.startsWith('node2'))).toEqual([
      'node2 start vip#0',
      'node2 start vip#1',
    ]);
  });
});

describe('a stall', () => {
  it('is detected by the first event: addresses are released, groups are stopped, and the node rejoins', () => {
    const pair = TwoNodes.settled();
    const { engine } = pair.members.node1;
    const nowUs = pair.nowUs + ms(900);
    const command = { type: 'command', nowUs, requestId: 1, command: standby, who: 'root' } as const;
    const effects = stepEngine(engine, { to: 'node', event: command }, nowUs);
    const deeds = effects.filter(({ type }) => ['releaseAddresses', 'operation', 'reply'].includes(type));
    expect(deeds.map(({ type }) => type)).toEqual(['releaseAddresses', 'operation', 'reply']);
    expect(deeds.at(-1)).toMatchObject({ ok: false, problem: { code: 'not-a-member' } });
  });

  it('while the other has taken over ends with one owner, uninterrupted there', () => {
    const pair = TwoNodes.settled();
    const { node1 } = pair.members;
    node1.alive = false;
    pair.run(900);
    expect(pair.states.split(' | ')[1]).toBe('running running');
    node1.alive = true;
    pair.timeline.length = 0;
    pair.run(3000);
    expect(pair.states).toBe('stopped stopped | running running');
    expect(node1.generation).toBe(101);
    expect(pair.operations.slice(0, 1)).toEqual(['node1 release vip#0']);
    expect(pair.operations.filter((words) => words.startsWith('node1 start'))).toEqual([]);
    expect(pair.operations.filter((words) => words.startsWith('node2 stop'))).toEqual([]);
  });
});

describe('a split brain', () => {
  const split = (): TwoNodes => {
    const pair = TwoNodes.settled();
    pair.network = bothLinksDead;
    pair.run(2000);
    expect(pair.states).toBe('running running | running running');
    pair.timeline.length = 0;
    return pair;
  };

  it('heals with each group where it was before, never stopped there', () => {
    const pair = split();
    pair.network = () => true;
    pair.run(3000);
    expect(pair.states).toBe('running stopped | stopped running');
    const endings = (name: Name) =>
      pair.operations.filter((words) => words.startsWith(name) && /stop|release/.test(words));
    expect(endings('node1')).toEqual(['node1 stop web#0']);
    expect(endings('node2')).toEqual(['node2 release vip#0', 'node2 stop vip#1', 'node2 stop vip#0']);
    expect(pair.operations).toContain('node1 announce vip#0');
    expect(pair.run(30_000).states).toBe('running stopped | stopped running');
  });

  it.each<Name>(['node1', 'node2'])(
    'in one direction only (%s is not heard) ends with one owner of each group',
    (mute) => {
      const pair = TwoNodes.settled();
      pair.network = (from) => from !== mute;
      pair.run(5000);
      const [left, right] = pair.states.split(' | ') as [string, string];
      for (const index of [0, 1])
        expect(
          [left.split(' ')[index], right.split(' ')[index]].filter((ownership) => ownership === 'running'),
        ).toHaveLength(1);
      pair.network = () => true;
      pair.run(5000);
      const running = [...pair.members.node1.running, ...pair.members.node2.running].sort();
      expect(running).toEqual(['vip#0', 'vip#1', 'web#0']);
    },
  );
});

describe('a node that boots behind a link that works one way only', () => {
  it('waits while the peer still addresses its earlier incarnation', () => {
    const pair = TwoNodes.settled().crash('node1').run(1000);
    pair.network = (from) => from !== 'node1';
    pair.restartDaemon('node1').run(5000);
    expect(pair.stage('node1')).toBe('joining');
    expect(pair.operations.filter((words) => words.startsWith('node1'))).toEqual([]);
    pair.network = () => true;
    pair.run(1000);
    expect(pair.stage('node1')).toBe('member');
    expect(pair.ranTwice.size).toBe(0);
  });
});

describe('deadlines', () => {
  it('are the earlier of the two machines’, and a timer event before them does nothing', () => {
    const { engine } = TwoNodes.settled().members.node1;
    const dueUs = engineDeadline(engine)!;
    expect(dueUs).toBe(engine.transport.nextKeepaliveUs);
    expect(stepTimers(engine, dueUs - 1)).toEqual([]);
    expect(stepTimers(engine, dueUs).some(({ type }) => type === 'keepaliveSent')).toBe(true);
  });

  it('are urgent when they are not the next keepalive', () => {
    const { engine } = TwoNodes.settled().members.node1;
    expect(isUrgent(engine, engine.transport.nextKeepaliveUs)).toBe(false);
    expect(isUrgent(engine, engine.transport.nextKeepaliveUs - 1)).toBe(true);
  });

  it('are those of the node alone before the transport has started', () => {
    const pair = new TwoNodes();
    const { engine } = pair.members.node1;
    expect(engineDeadline(engine)).toBeUndefined();
    pair.members.node1.alive = true;
    const hello = { hostPid: 1, adopted: false, inventory: [], guardianActed: false, lastBeatUs: 0 };
    pair.sendEvent('node1', { type: 'boot', generation: 100, hello, stickyStopFailures: [] });
    expect(engineDeadline(engine)).toBe(pair.nowUs + ms(600));
  });
});
