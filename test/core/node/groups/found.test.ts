import { describe, expect, it } from 'vitest';
import { nonEmpty } from '../../../../src/core/base/non-empty.ts';
import type { HostHello } from '../../../../src/core/node/agents.ts';
import type { FoundWord } from '../../../../src/core/node/holdings/report-state.ts';
import { answering, inventoryOf, LoneNode, ms, vip } from '../lone-node.ts';

const firstStart = { firstStart: true, peerNeverHeard: true };

/** A node on which these run although no daemon has started them. */
function finding(running: readonly string[], self: 'node1' | 'node2' = 'node1'): LoneNode {
  const node = new LoneNode({ groups: [vip] }, self);
  node.answer = answering(Object.fromEntries(running.map((words) => [`status ${words}`, 'running'])));
  return node;
}

/** The peer has found something of vip as well. */
const foundThere = (word: FoundWord): { readonly fields: Record<string, string> } => ({
  fields: { pbfnd: word },
});

describe('what runs when the daemon starts, and the peer', () => {
  it('holds: it is stopped here, the address first, and the unit to disable is named', () => {
    const node = finding(['vip#0', 'vip#1']).boot().heard().says({ vip: 'r' });
    expect(node.changes).toEqual(['stop vip#1', 'stop vip#0']);
    expect(node.effects.findIndex(({ type }) => type === 'releaseAddresses')).toBeGreaterThan(-1);
    expect(node.letters).toBe('-');
    const [found] = node.ofType('log').filter(({ message }) => message.code === 'found-running-at-boot');
    expect(found?.message.fields).toMatchObject({ group: 'vip', units: 'apache' });
  });

  it('holds, and it cannot be stopped here: an alarm says so', () => {
    const node = finding(['vip#1']);
    node.answer = answering({ 'status vip#1': 'running', 'stop vip#1': 'failed' });
    node.boot().heard().says({ vip: 'r' }).pass(1000);
    expect(node.letters).toBe('f');
    expect(node.alarms).toContain('group-stop-failed vip');
  });

  it.each(['node1', 'node2'] as const)(
    'does not hold: %s keeps it without a stop, and starts what is missing',
    (self) => {
      const node = finding(['vip#1'], self).boot().heard().says();
      expect(node.changes.slice(0, 2)).toEqual(['start vip#0', 'start vip#1']);
      expect(node.evidence[0]).toBe('vip#0 peerConfirmedStopped');
      expect(node.letters.charAt(0)).toBe('r');
    },
  );

  it('has not said yet whether it does: the group is held, known to the guardian, and left alone', () => {
    const node = finding(['vip#0']).boot().heard();
    expect([node.letters, ...node.changes]).toEqual(['u']);
    expect(node.ofType('keep').flatMap(({ operations }) => operations.map(({ index }) => index))).toEqual([0]);
  });

  it('is never heard: it is released, for it may have it', () => {
    const node = finding(['vip#0', 'vip#1']).boot().pass(299);
    expect(node.changes).toEqual([]);
    expect(node.pass(1).changes).toEqual(['stop vip#1', 'stop vip#0']);
  });

  it('reads haresources otherwise and knows no such group: it is released', () => {
    const node = finding(['vip#0']).boot().heard();
    node.says({}, { groups: [] });
    expect(node.changes).toEqual(['stop vip#1', 'stop vip#0']);
  });
});

describe('what was found and ends by itself', () => {
  /** Beside a peer that does not answer yet, a daemon on its first start asks again after five seconds. */
  const untilAskedAgain = (node: LoneNode): LoneNode => node.boot({}, firstStart).heard();

  it('is stopped as well: the guardian was told of it, and would go on holding it', () => {
    const node = untilAskedAgain(finding(['vip#0']));
    expect(node.letters).toBe('u');
    node.answer = answering({});
    node.pass(5000);
    expect([node.letters, ...node.changes]).toEqual(['-', 'stop vip#1', 'stop vip#0']);
  });
});

describe('what both nodes find', () => {
  it.each<[string, readonly string[], FoundWord, 'node1' | 'node2', boolean]>([
    ['the owner, if both have the address', ['vip#0', 'vip#1'], 'a', 'node1', true],
    ['not the other one, if both have the address', ['vip#0', 'vip#1'], 'a', 'node2', false],
    ['who has the address', ['vip#0', 'vip#1'], 's', 'node2', true],
    ['not the owner without the address', ['vip#1'], 'a', 'node1', false],
  ])('%s keeps it', (_, running, theirs, self, keeps) => {
    const node = finding(running, self).boot().heard();
    node.says({ vip: 'u' }, foundThere('?'));
    expect(node.changes).toEqual([]);
    node.says({ vip: 'u' }, foundThere(theirs));
    expect(node.changes).toEqual(keeps ? [] : ['stop vip#1', 'stop vip#0']);
    if (!keeps) return;
    // The other one lets go of it; until it has, nothing is started here.
    node.says({ vip: 'p' }, foundThere('.' as FoundWord));
    expect(node.changes).toEqual([]);
    node.says({ vip: '-' });
    expect(node.changes.slice(0, 2)).toEqual(['start vip#0', 'start vip#1']);
  });
});

it('is kept by the owner whose peer was faster, and is letting go of it already', () => {
  const node = finding(['vip#1']).boot().heard();
  node.says({ vip: 'p' }, foundThere('s'));
  expect([node.letters, ...node.changes]).toEqual(['u']);
  node.says({ vip: '-' });
  expect(node.changes.slice(0, 2)).toEqual(['start vip#0', 'start vip#1']);
});

it('is named to the peer until it has stopped', () => {
  const node = finding(['vip#1'], 'node2').boot().heard();
  node.answer = () => 'hold';
  node.says({ vip: 'u' }, foundThere('s'));
  expect(node.letters).toBe('p');
  expect(node.ofType('advertise').at(-1)?.fields).toContainEqual({ name: 'pbfnd', value: 's' });
});

describe('the first start on a server that works already', () => {
  it('keeps a group whose address is here, and starts what is missing after initdead, on silence', () => {
    const node = finding(['vip#0']).boot({}, firstStart).pass(599);
    expect([node.letters, ...node.changes]).toEqual(['u']);
    expect(node.alarms).toContain('found-running-kept vip');
    node.pass(1);
    expect(node.changes.slice(0, 2)).toEqual(['start vip#0', 'start vip#1']);
    expect(node.evidence[0]).toBe('vip#0 unprotected');
    expect(node.alarms).not.toContain('found-running-kept vip');
  });

  it('releases it as soon as another machine answers for the address', () => {
    const node = finding(['vip#0']);
    node.answer = () => 'hold';
    node.boot({}, firstStart);
    for (const operation of node.held)
      if (operation.action === 'status')
        node.result(operation, operation.index === 0 && operation.group === vip.key ? 'running' : 'not-running', {
          ...(operation.index === 0 && operation.group === vip.key ? { conflictWith: '02:00:00:00:00:09' } : {}),
        });
    expect(node.changes).toEqual(['stop vip#1']);
  });

  it('does not keep a service without its address, nor anything once a peer was ever heard', () => {
    expect(finding(['vip#1']).boot({}, firstStart).pass(300).changes).toEqual(['stop vip#1', 'stop vip#0']);
    const again = finding(['vip#0'])
      .boot({}, { ...firstStart, peerNeverHeard: false })
      .pass(300);
    expect(again.changes).toEqual(['stop vip#1', 'stop vip#0']);
  });

  it('goes on with that after a restart of the daemon within the deadtime', () => {
    const node = finding(['vip#0']);
    const inventory = inventoryOf(vip)
      .slice(0, 1)
      .map((entry) => ({ ...entry, found: true }));
    const hello: Partial<HostHello> = { adopted: true, inventory, lastBeatUs: node.nowUs - ms(50) };
    node.boot(hello, { peerNeverHeard: true }).pass(500);
    expect([node.letters, ...node.changes]).toEqual(['u']);
  });
});

describe('what was found', () => {
  it('without what stands before it is stopped and started in order: a data base beside its file system', () => {
    const three = {
      ...vip,
      resources: nonEmpty([vip.resources[0]!, { ...vip.resources[1]!, written: 'fs', type: 'fs' }, vip.resources[1]!]),
    };
    const node = new LoneNode({ groups: [three] });
    node.answer = answering({ 'status vip#0': 'running', 'status vip#2': 'running' });
    node.boot().heard().says();
    expect(node.changes.slice(0, 3)).toEqual(['stop vip#2', 'stop vip#1', 'stop vip#0']);
    expect(node.logged).toContain('found-without-its-base');
  });

  it('is stopped by a node that leaves, or has stood still', () => {
    const leaving = finding(['vip#0']).boot();
    leaving.give({ type: 'stopRequested' });
    expect(leaving.changes).toEqual(['stop vip#1', 'stop vip#0']);
    const paused = finding(['vip#0']).boot();
    paused.give({ type: 'ownPause', gapUs: ms(400) });
    expect(paused.changes).toEqual(['stop vip#1', 'stop vip#0']);
  });

  it('is asked anew when the host dies over the questions', () => {
    const node = finding(['vip#0']);
    node.answer = () => 'hold';
    node.boot();
    for (const operation of [...node.held]) node.result(operation, 'unknown');
    node.give({ type: 'hostLost', reason: 'gone' });
    for (const operation of [...node.held]) node.result(operation, 'unknown');
    expect(node.letters).toBe('u');
    node.answer = answering({ 'status vip#0': 'running' });
    node.give({
      type: 'hostReady',
      hello: { hostPid: 2, adopted: false, inventory: [], guardianActed: false, lastBeatUs: 0 },
    });
    expect(node.letters).toBe('u');
  });
});
