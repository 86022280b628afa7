/** Tests that an administrator's confirmation that the peer is off is checked against the fence devices. */
import { describe, expect, it } from 'vitest';
import { protectionOf } from '../../../../../src/core/node/status/protection.ts';
import { evidenceOf, hasLogged, lastProof, type Pair, pairWith } from './fenced-pair.ts';

const starts = (pair: Pair): string[] => pair.operations.filter((deed) => deed.includes(' start '));
const says = (pair: Pair, force?: string): Pair =>
  pair.command('node2', { verb: 'confirmOff', node: 'node1', ...(force === undefined ? {} : { force }) }).run(300);
const lastReply = (pair: Pair): string | undefined => pair.members.node2.replies.at(-1);

/** Returns a partitioned pair in which node2 has booted and node1 runs everything. */
function besideACut(): Pair {
  const pair = pairWith();
  pair.crash('node2').run(1000);
  pair.network = () => false;
  pair.restartDaemon('node2').run(3000);
  pair.timeline.length = 0;
  return pair;
}

describe('a manual confirmation that a node is off', () => {
  it('is refused while the device reports ON', () => {
    const pair = says(besideACut());
    expect(lastReply(pair)).toBe('1 confirm-off-device-says-on final');
    pair.run(5000);
    expect(pair.operations).toEqual([]);
  });

  it('fences the node if it is repeated, so that nothing runs twice', () => {
    const pair = says(says(besideACut()));
    expect(lastReply(pair)).toBe('1 ok final');
    pair.run(1000);
    expect(pair.operations[0]).toBe('node2 fence node1 with ipmi');
    expect(starts(pair)).toContain('node2 start vip#0');
    expect([...pair.ranTwice]).toEqual([]);
  });

  it('reports a failure of that fencing, which is not retried afterwards (S7)', () => {
    const pair = besideACut();
    pair.device = () => ({ kills: false, says: 'failed', afterMs: 5 });
    says(says(pair));
    expect(lastReply(pair)).toBe('1 confirm-off-not-switched-off final');
    pair.run(60_000);
    expect(pair.operations).toEqual(['node2 fence node1 with ipmi']);
  });

  it('does not count as repeated long after the refusal', () => {
    const pair = says(besideACut()).run(301_000);
    expect(lastReply(says(pair))).toBe('1 confirm-off-device-says-on final');
  });

  it('overrides the device if it has a reason, which is logged', () => {
    const pair = says(besideACut(), 'the outlets are swapped');
    expect(lastReply(pair)).toBe('1 ok final');
    expect(evidenceOf(pair, 'node2', 'vip')).toEqual({ kind: 'operator', who: 'root' });
  });

  it('cancels the attempt that it has overtaken when the peer returns', () => {
    const pair = pairWith();
    pair.device = () => ({ kills: false, says: 'never', afterMs: 0 });
    pair.network = (from) => from !== 'node1';
    says(pair.run(1000), 'the device hangs');
    expect(pair.members.node2.engine.node.fencing).toMatchObject({ attempt: {}, proof: { by: 'operator' } });
    pair.network = () => true;
    expect(hasLogged(pair.run(500), 'node2', 'fencing-called-back')).toBe(true);
  });

  it('is accepted if the device does not know the power state', () => {
    const pair = besideACut();
    pair.answers = () => false;
    expect(lastReply(says(pair))).toBe('1 ok final');
    expect(starts(pair)).toContain('node2 start vip#0');
  });

  it('waits for a running attempt', () => {
    const pair = pairWith();
    pair.device = () => ({ kills: false, says: 'failed', afterMs: 500 });
    pair.network = () => false;
    pair.run(400);
    pair.command('node1', { verb: 'confirmOff', node: 'node2' }).run(50);
    expect(pair.members.node1.replies).toEqual([]);
    pair.run(1000);
    expect(pair.members.node1.replies).toEqual(['1 confirm-off-device-says-on final']);
  });

  it('is refused if the peer is heard in the meantime', () => {
    const pair = besideACut();
    pair.answers = () => true;
    pair.command('node2', { verb: 'confirmOff', node: 'node1' });
    pair.network = () => true;
    pair.run(500);
    expect(starts(pair).filter((deed) => deed.includes('vip'))).toEqual([]);
  });
});

describe('a node that boots without hearing its peer', () => {
  it('starts its resources when the device reports the peer as OFF', () => {
    const pair = pairWith();
    pair.network = () => false;
    pair.run(2000);
    expect([pair.members.node1.alive, pair.members.node2.alive]).toEqual([false, false]);
    pair.timeline.length = 0;
    pair.restartDaemon('node2').run(2000);
    expect(starts(pair)).toContain('node2 start vip#0');
    expect(evidenceOf(pair, 'node2', 'vip')).toMatchObject({ kind: 'peerFenced', device: 'ipmi', verified: true });
  });

  it('polls until the peer is OFF, and does not fence it', () => {
    const pair = besideACut().run(60_000);
    expect(pair.operations).toEqual([]);
    pair.crash('node1').run(31_000);
    expect(pair.operations[0]).toMatch(/^node2 start/);
  });

  it('waits despite the proof of a previous daemon, if the gap was longer than its deadtime', () => {
    const pair = besideACut();
    const proof = lastProof(pair, 'node1');
    expect(proof).toBeDefined();
    pair.members.node1.running.clear();
    pair.restartDaemon('node1', { adopted: false, inventory: [], lastBeatUs: 0 }, proof).run(20_000);
    expect(pair.operations).toEqual([]);
  });
});

describe('a node that was off and has power again', () => {
  const word = (pair: Pair): string => protectionOf(pair.members.node1.engine.node).code;

  it('is no longer shown as known to be off, although it is not heard', () => {
    const pair = pairWith({ action: 'off' });
    pair.crash('node2').run(2000);
    expect(word(pair)).toBe('protection-peer-fenced');
    pair.power = () => 'on';
    pair.run(60_000);
    expect(word(pair)).toBe('protection-peer-has-power');
    expect(pair.operations.filter((deed) => deed.includes('fence'))).toHaveLength(1);
  });
});

describe('an attempt whose target is heard again', () => {
  it('is cancelled, and no node is fenced', () => {
    const pair = pairWith({ delayMs: 5000 });
    pair.device = () => ({ kills: true, says: 'confirmed', afterMs: 1000 });
    pair.network = () => false;
    pair.run(600);
    pair.network = () => true;
    pair.run(5000);
    expect([pair.members.node1.alive, pair.members.node2.alive]).toEqual([true, true]);
    expect(hasLogged(pair, 'node1', 'fencing-called-back')).toBe(true);
    expect(pair.members.node1.engine.node.alarms.has('fencing-called-back')).toBe(true);
    pair.run(30_000);
    expect(pair.members.node1.engine.node.alarms.size).toBe(0);
  });

  it('may take effect late, which is logged and leads to a fenced takeover', () => {
    const pair = pairWith({ delayMs: 5000 });
    pair.device = () => ({ kills: false, says: 'confirmed', afterMs: 1000 });
    pair.network = () => false;
    pair.run(600);
    pair.network = () => true;
    pair.run(1000);
    pair.crash('node2').run(3000);
    expect(hasLogged(pair, 'node1', 'fencing-struck-late')).toBe(true);
    expect(evidenceOf(pair, 'node1', 'web')).toMatchObject({ kind: 'peerFenced' });
  });
});

describe('a device that gave a false confirmation', () => {
  const lied = (): Pair => {
    const pair = pairWith({ delayMs: 5000 });
    pair.device = () => ({ kills: false, says: 'confirmed', afterMs: 20 });
    pair.network = () => false;
    pair.run(1500);
    pair.network = () => true;
    return pair.run(3000);
  };

  it('is not used again until a cleanup, even after a restart', () => {
    const pair = lied();
    expect(hasLogged(pair, 'node1', 'fence-device-lied')).toBe(true);
    pair.restartDaemon('node1').run(3000);
    pair.timeline.length = 0;
    pair.crash('node2').run(5000);
    expect(pair.operations).toEqual([]);
    pair.device = () => ({ kills: true, says: 'confirmed', afterMs: 20 });
    pair.command('node1', { verb: 'cleanup' }).run(1000);
    expect(pair.operations).toContain('node1 fence node2 with ipmi');
  });
});
