import { beforeEach, describe, expect, it } from 'vitest';
import { createGuardianSender, type GuardianSender } from '../../../../src/agent-host/guardian/guardian-sender.ts';
import { type GroupKey, groupKey, nodeName } from '../../../../src/core/base/types.ts';
import { openPacket } from '../../../../src/core/transport/auth/packet.ts';
import { textOf } from '../../../../src/core/transport/codec/message.ts';
import { nodeHashes } from '../../../../src/io/system/hashes.ts';
import type { GuardianCredentials } from '../../../../src/ports/agents.ts';
import { linkA, ms, Pair } from '../../core/transport/harness.ts';
import { keys } from '../../core/transport/support.ts';

const credentials: GuardianCredentials = {
  node: nodeName('node1'),
  uuid: '11'.repeat(16),
  generation: 7,
  incarnation: 'first',
  keepaliveMs: 100,
  listener: { node: nodeName('node2'), generation: 3 },
  addresses: [],
  authentication: keys('sha256'),
  links: [],
};

let sent: readonly Uint8Array[];
let reports: string[];
let numbers: number[];
let groups: Set<GroupKey>;
let busy: Set<GroupKey>;
let ended: string | undefined;
let sound: boolean;
let knowsAll: boolean;
let tick: (() => void) | undefined;

function createSender(): GuardianSender {
  return createGuardianSender({
    clock: { nowUs: () => 5, wallSeconds: () => 1 },
    hashes: nodeHashes,
    entropy: 'e',
    held: () => ({ groups, busy }),
    isInventoryComplete: () => knowsAll,
    endedIncarnation: () => ended,
    endIncarnation(incarnation) {
      ended = incarnation;
      return sound;
    },
    open: ({ authentication }) => ({
      send(datagrams) {
        sent = datagrams;
        const opened = openPacket(datagrams[0]!, authentication, nodeHashes);
        if (!opened.ok) throw new Error(opened.problem.code);
        reports.push(textOf(opened.value.message, 'pbhold') ?? '?');
        numbers.push(Number.parseInt(textOf(opened.value.message, 'pbnum') ?? '', 16));
      },
      close: () => undefined,
    }),
    every(_, run) {
      tick = run;
      return () => {
        tick = undefined;
      };
    },
  });
}

beforeEach(() => {
  [reports, numbers, groups, busy] = [[], [], new Set([groupKey('db'), groupKey('web')]), new Set()];
  [ended, sound, knowsAll, tick] = [undefined, true, true, undefined];
});

describe('the guardian', () => {
  it('reports 300 groups in datagrams that fit the path, and the peer reads all of them', () => {
    const pair = new Pair({ capabilities: ['guardian', 'parts'] }).start('node1', 'node2').run(ms(500));
    const given = pair.members.node1.effects.findLast((effect) => effect.type === 'guardianIdentity');
    groups = new Set(Array.from({ length: 300 }, (_, at) => groupKey(`resource-${at}`)));
    const sender = createSender();
    sender.setCredentials({ ...credentials, ...given?.identity });
    sender.begin();
    expect(Math.max(...sent.map(({ length }) => length))).toBeLessThanOrEqual(1232);
    for (const bytes of sent) pair.arrive('node2', { from: 'node1', link: linkA, bytes });
    expect(pair.heard('node2', 'guardianReport')).toMatchObject([{ event: { certain: true, holds: { length: 300 } } }]);
  });

  it('reports the remaining groups at each change, and repeats the final empty report', () => {
    const sender = createSender();
    sender.setCredentials(credentials);
    sender.begin();
    sender.sendIfChanged();
    expect([reports, ended]).toEqual([['p:db p:web'], 'first']);
    groups.delete(groupKey('web'));
    sender.sendIfChanged();
    busy.add(groupKey('db'));
    groups.clear();
    tick?.();
    let over = false;
    sender.afterFinalReport(() => {
      over = true;
    });
    busy.clear();
    sender.sendIfChanged();
    for (let times = 0; tick !== undefined; times++) {
      expect([over, times < 30]).toEqual([false, true]);
      tick();
    }
    expect([over, reports.slice(1, 4)]).toEqual([true, ['p:db', 'p:db', '']]);
    expect(numbers).toEqual([...new Set(numbers)].sort((left, right) => left - right));
  });

  it('reports a failed stop only when no operation of the group is in progress', () => {
    const sender = createSender();
    sender.setCredentials(credentials);
    sender.begin();
    busy.add(groupKey('db'));
    sender.stopFailed(groupKey('db'));
    tick?.();
    busy.clear();
    tick?.();
    expect(reports).toEqual(['p:db p:web', 'p:db p:web', 'f:db p:web']);
  });

  it.each(['the record of the end', 'the inventory'])(
    'never reports that everything is stopped without %s',
    (missing) => {
      if (missing === 'the inventory') knowsAll = false;
      else sound = false;
      const sender = createSender();
      sender.setCredentials(credentials);
      sender.begin();
      groups.clear();
      tick?.();
      expect([reports, tick]).toEqual([['p:*'], undefined]);
    },
  );

  it('makes later hosts refuse starts of the ended incarnation, but not of the next one', () => {
    const first = createSender();
    first.setCredentials(credentials);
    expect(first.isIncarnationEnded()).toBe(false);
    first.begin();
    const next = createSender();
    next.daemonConnected(credentials);
    expect([first.isIncarnationEnded(), next.isIncarnationEnded()]).toEqual([true, true]);
    next.setCredentials({ ...credentials, generation: 8, incarnation: 'second' });
    expect(next.isIncarnationEnded()).toBe(false);
  });

  it('sends nothing to a peer that cannot read reports, and stops when another incarnation takes over', () => {
    const sender = createSender();
    const { listener: _, ...unheard } = credentials;
    sender.setCredentials(unheard);
    sender.begin();
    expect([reports, ended]).toEqual([[], undefined]);
    sender.setCredentials(credentials);
    sender.begin();
    sender.setCredentials({ ...credentials, generation: 8, incarnation: 'second' });
    expect([reports.length, tick]).toEqual([1, undefined]);
  });

  it('goes on reporting while a new daemon is starting, and does not count that daemon as ended', () => {
    const sender = createSender();
    sender.setCredentials(credentials);
    sender.begin();
    sender.daemonConnected(undefined);
    tick?.();
    expect([reports.length, sender.isForPredecessor(), sender.isIncarnationEnded()]).toEqual([2, true, false]);
  });

  it('reports to the peer that the previous incarnation knew, but not to one that has stopped reading reports', () => {
    const sender = createSender();
    const { listener: _, ...unheard } = { ...credentials, generation: 8, incarnation: 'second' };
    sender.setCredentials(credentials);
    sender.setCredentials(unheard);
    sender.begin();
    expect([reports.length, ended]).toEqual([1, 'second']);
    sender.setCredentials({ ...credentials, incarnation: 'third' });
    sender.setCredentials({ ...unheard, incarnation: 'third' });
    sender.begin();
    expect(reports).toHaveLength(1);
  });

  it('keeps to the datagram size that the previous incarnation knew', () => {
    const sender = createSender();
    const { listener: _, ...unheard } = { ...credentials, generation: 8, incarnation: 'second' };
    groups = new Set(Array.from({ length: 300 }, (_, at) => groupKey(`resource-${at}`)));
    sender.setCredentials({ ...credentials, datagramBytes: 548 });
    sender.setCredentials(unheard);
    sender.begin();
    expect(sent.length).toBeGreaterThan(1);
    expect(Math.max(...sent.map(({ length }) => length))).toBeLessThanOrEqual(548);
  });
});
