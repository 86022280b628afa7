/** Tests the lease rules on two complete engines with a witness, under a virtual clock. */
import { describe, expect, it } from 'vitest';
import { witnessReport } from '../../../../src/daemon/status/witness-report.ts';
import { vip, web } from '../node/lone-node.ts';
import { address, noDevices, WitnessedPair, witnessOptions } from './witnessed-pair.ts';

const confirmOff = (node: string) => ({ verb: 'confirmOff', node }) as const;

/** Returns the milliseconds until node2 starts something. */
function takeoverMs(pair: WitnessedPair, forMs = 20_000): number | undefined {
  const sinceMs = pair.nowUs / 1000;
  const start = pair.run(forMs).timeline.find((line) => line.includes('node2 start'));
  return start === undefined ? undefined : Number.parseFloat(start) - sinceMs;
}

describe.each([
  ['with state', true],
  ['without state', false],
])('a witness %s', (_name, keepsState) => {
  const started = (changes = {}) => new WitnessedPair(keepsState, changes).start();

  it('makes a pair of addresses PROTECTED', () => {
    const pair = started();
    expect(pair.states).toBe('running | stopped');
    expect([...pair.members.node1.log, ...pair.members.node2.log].join()).not.toContain('witness-vote');
    expect([pair.protection('node1'), pair.protection('node2')]).toEqual(Array(2).fill('PROTECTED protection-witness'));
  });

  it.each([
    [5000, true],
    [undefined, undefined],
  ])('reports whether a pair of addresses has watchdogs (timeout %s)', (watchdogMs, expected) => {
    const pair = new WitnessedPair(keepsState, {});
    pair.watchdogMs = watchdogMs;
    const report = witnessReport(pair.start().members.node1.engine, undefined, pair.nowUs);
    expect([report?.nodes[0]?.enforcement, report?.hasWatchdogs]).toEqual(['lifetime', expected]);
  });

  it('lets the standby take over after a power cut, with the evidence that the lease has ended', () => {
    const pair = started().powerOff('node1');
    expect(takeoverMs(pair)).toBeLessThan(keepsState ? 2900 : 3900);
    expect(pair.members.node2.engine.node.groups[0]!.evidence).toMatchObject({
      kind: 'leaseEnded',
      enforcement: 'lifetime',
    });
    expect(pair.protection('node2')).toBe('CANNOT FAIL OVER protection-alone-survivor');
    expect(pair.powerOn('node1').run(5000).states).toBe('stopped | running');
    expect(pair.protection('node1')).toBe('PROTECTED protection-witness');
  });

  it('waits for a second countdown of the watchdog, which the death of the agent host can begin', () => {
    const pair = new WitnessedPair(keepsState, { groups: [{ ...web, owner: address.owner }] });
    pair.watchdogMs = 5000;
    expect(pair.start().protection('node2')).toBe('PROTECTED protection-witness');
    const leaseLeftMs = (pair.hostLeases.node1!.untilUs - pair.nowUs) / 1000;
    pair.members.node1.alive = false;
    expect(takeoverMs(pair)).toBeGreaterThan(leaseLeftMs + 2 * pair.watchdogMs);
  });

  it('starts nothing before the enforcement has ended the resources of a frozen node', () => {
    const pair = started();
    pair.members.node1.alive = false;
    expect(takeoverMs(pair)).toBeDefined();
    expect(pair.ranTwice).toEqual(new Set());
  });

  it.each([
    ['a split', () => false],
    ['the loss of its packets', (from: string) => from !== 'node2'],
    ["the loss of the standby's packets", (from: string) => from !== 'node1'],
  ])('keeps the active node running through %s', (_fault, network) => {
    // node2 would lose a tie, so this also shows that the node that serves wins.
    const pair = started({ groups: [{ ...address, owner: 'node2' }] });
    pair.network = network;
    pair.run(20_000).network = () => true;
    expect(pair.run(10_000).operations.filter((line) => !line.includes('announce'))).toEqual([]);
    expect(pair.protection('node2')).toBe('PROTECTED protection-witness');
  });

  it('lets the active node ask well before the standby, even if a split swallows only the last reply', () => {
    const pair = started();
    const leaseOf = (name: 'node1' | 'node2') => pair.members[name].engine.lease;
    const before = leaseOf('node1').exchange.grantedUs;
    // The links fail between the renewal of node1's lease and that of node2's.
    pair.network = () => leaseOf('node1').exchange.grantedUs === before;
    for (let waitedMs = 0; pair.holder === 'nobody' && waitedMs < 5000; waitedMs++) pair.run(1);
    expect(pair.holder).toBe('node1');
    expect(leaseOf('node2').exchange.grantedUs).toBeLessThan(leaseOf('node1').exchange.grantedUs);
    pair.run(200);
    expect(leaseOf('node2').witness.last?.request).toBe('release');
  });

  it('moves the resources away from a node that reaches neither the peer nor the witness', () => {
    const pair = started();
    pair.network = () => false;
    pair.reachesWitness = (node) => node === 'node2';
    expect(pair.run(10_000).states).toBe('stopped | running');
    expect(pair.ranTwice).toEqual(new Set());
    expect(pair.members.node1.log).toContain('lease-ended');
  });

  it("gives everything to the node that cannot hear, if the other would leave its peer's resources stopped", () => {
    const second = { ...web, resources: address.resources };
    const pair = started({ groups: [address, second] });
    pair.network = (from) => from !== 'node1';
    expect(pair.run(10_000).states).toBe('stopped stopped | running running');
    expect(pair.ranTwice).toEqual(new Set());
  });

  it('moves nothing when the witness fails, and the active node then survives the standby', () => {
    const pair = started();
    pair.reachesWitness = () => false;
    expect(pair.run(10_000).protection('node1')).toBe('CANNOT FAIL OVER protection-witness-ceded');
    expect(pair.powerOff('node2').run(20_000).operations).toEqual([]);
  });

  it('takes nothing over with a ceded vote, even after a reboot with a damaged file and with the witness back', () => {
    const pair = started();
    pair.reachesWitness = () => false;
    pair.run(10_000).network = () => false;
    pair.reachesWitness = (node) => node === 'node2';
    expect(pair.run(10_000).powerOff('node2').damageRecord('node2').powerOn('node2').run(20_000).states).toBe(
      'running | stopped',
    );
    expect(pair.protection('node2')).toBe('CANNOT FAIL OVER protection-alone-ceded');
  });

  it('returns a ceded vote when the witness is back', () => {
    const pair = started();
    pair.reachesWitness = () => false;
    pair.run(10_000).reachesWitness = () => true;
    expect(takeoverMs(pair.run(5000).powerOff('node1'))).toBeDefined();
  });

  it('needs no witness after the peer has left cleanly', () => {
    const pair = started();
    pair.reachesWitness = () => false;
    pair.sendEvent('node1', { type: 'stopRequested' });
    expect(pair.run(20_000).operations).toEqual(['node1 stop vip#0', 'node2 start vip#0']);
  });

  it("returns the standby's ceded vote before the active node leaves", () => {
    const pair = started();
    pair.reachesWitness = () => false;
    pair.run(10_000).sendEvent('node1', { type: 'stopRequested' }).run(5000);
    expect(pair.members.node2.engine.lease.record).toMatchObject({ hasCeded: false, holdsCession: true });
  });

  it("wins the vote once after an operator's confirmation, although it had ceded its own", () => {
    const pair = started().sendEvent('node2', { type: 'stopRequested' }).run(5000).powerOff('node2').powerOff('node1');
    pair.powerOn('node2').run(5000).command('node2', confirmOff('node1')).run(10_000);
    expect(pair.members.node2.log.filter((code) => code === 'witness-vote-won')).toHaveLength(1);
  });

  it('does not use a ceded vote after it has been stopped, because an operator may have confirmed it off', () => {
    const pair = started().sendEvent('node2', { type: 'stopRequested' }).run(5000);
    pair.reachesWitness = () => false;
    expect(pair.powerOff('node1').powerOn('node1').run(20_000).members.node1.running.size).toBe(0);
  });

  it('keeps the resources through a quick restart of the daemon', () => {
    const pair = started().restartDaemon('node1');
    expect(pair.run(10_000).operations.filter((line) => !line.includes('announce'))).toEqual([]);
    expect(pair.protection('node1')).toBe('PROTECTED protection-witness');
  });

  it("serves without the witness on an operator's confirmation", () => {
    const pair = started();
    pair.reachesWitness = () => false;
    expect(takeoverMs(pair.powerOff('node1'))).toBeUndefined();
    expect(pair.command('node2', confirmOff('node1')).run(20_000).operations).toEqual(['node2 start vip#0']);
  });

  it('is added and removed node by node without an interruption', () => {
    const without = { witness: undefined, fencing: undefined };
    const pair = started(without);
    const { witness, fencing } = witnessOptions(keepsState);
    pair.reconfigure('node1', { witness, fencing }).run(5000);
    expect(pair.protection('node1')).toBe('CANNOT FAIL OVER protection-witness-unbound');
    expect(pair.reconfigure('node2', { witness, fencing }).run(3000).protection('node1')).toBe(
      'PROTECTED protection-witness',
    );
    pair.reconfigure('node2', without).run(5000).reconfigure('node1', without).run(5000);
    expect(pair.protection('node1')).toBe('UNPROTECTED protection-none');
    expect(pair.hostLeases).toEqual({ node1: undefined, node2: undefined });
    expect(pair.operations).toEqual([]);
  });

  it('keeps its leases while a disk is full', () => {
    const pair = started();
    pair.isDiskFull = () => true;
    for (const name of ['node1', 'node2'] as const) pair.reconfigure(name, { deadtimeMs: 5000, initdeadMs: 10_000 });
    expect(pair.run(30_000).operations).toEqual([]);
    // The longer lease does not apply, because the peer could not store it.
    expect(pair.hostLeases.node1!.untilUs - pair.nowUs).toBeLessThanOrEqual(1_500_000);
  });

  describe('with a service', () => {
    it('waits for the watchdog', () => {
      const pair = new WitnessedPair(keepsState, { groups: [vip] });
      pair.watchdogMs = 4000;
      expect(pair.start().protection('node2')).toBe('PROTECTED protection-witness');
      pair.members.node1.alive = false;
      expect(takeoverMs(pair)).toBeGreaterThan(5500);
      expect(pair.ranTwice).toEqual(new Set());
    });

    it('is UNPROTECTED without a watchdog, and marks its takeover as unfenced', () => {
      const pair = started({ groups: [vip] });
      expect(pair.protection('node2')).toBe('UNPROTECTED protection-witness-unenforced');
      pair.powerOff('node1').run(10_000);
      expect(pair.members.node2.engine.node.groups[0]).toMatchObject({ ownership: 'running', takenUnfenced: true });
    });

    it('takes nothing over without a watchdog if the configuration demands fencing', () => {
      const { isWitnessOnly: _only, ...demanded } = noDevices;
      const pair = started({ groups: [vip], fencing: demanded });
      expect(pair.protection('node2')).toBe('CANNOT FAIL OVER protection-witness-no-enforcement');
      expect(takeoverMs(pair.powerOff('node1'))).toBeUndefined();
    });
  });

  describe('with fence devices', () => {
    const { isWitnessOnly: _only, ...demanded } = noDevices;
    const fencing = { ...demanded, devices: [{ name: 'pdu', type: 'pdu' }] };

    it('lets only the node with the vote fence, without a delay', () => {
      const pair = started({ fencing });
      pair.device = () => ({ kills: true, says: 'confirmed', afterMs: 3000 });
      pair.network = () => false;
      expect(pair.run(1100).operations).toEqual(['node1 fence node2 with pdu']);
      expect(pair.run(10_000).operations.filter((line) => line.startsWith('node2'))).toEqual([]);
    });

    it('takes over at the end of the lease if the device does not answer and fence_wait is 0', () => {
      const pair = started({ fencing: { ...fencing, fenceWaitMs: 0 } });
      pair.device = () => ({ kills: false, says: 'never', afterMs: 0 });
      pair.answers = () => false;
      expect(takeoverMs(pair.powerOff('node1'))).toBeLessThan(3900);
    });

    it.each(['a reload', 'a reload and a restart'])(
      'takes nothing over without enforcement after %s has removed the devices while the peer is silent',
      (how) => {
        const pair = started({ groups: [vip], fencing });
        pair.reconfigure('node1', { fencing: noDevices }).run(3000);
        pair.powerOff('node1').run(100).reconfigure('node2', { fencing: noDevices });
        if (how !== 'a reload') pair.run(100).restartDaemon('node2').reconfigure('node2', { fencing: noDevices });
        expect(takeoverMs(pair)).toBeUndefined();
      },
    );

    it('accepts a takeover without enforcement once both nodes have removed their devices', () => {
      const pair = started({ groups: [vip], fencing });
      pair.reconfigure('node1', { fencing: noDevices }).reconfigure('node2', { fencing: noDevices }).run(3000);
      expect(takeoverMs(pair.powerOff('node1'))).toBeDefined();
    });

    const confirmTwice = (pair: WitnessedPair) =>
      pair.command('node2', confirmOff('node1')).run(300).command('node2', confirmOff('node1')).run(3000);

    it('refuses a repeated confirmation for a peer whose lease has ended, but which has power', () => {
      const pair = started({ fencing });
      pair.device = () => ({ kills: false, says: 'failed', afterMs: 5 });
      pair.power = () => 'on';
      confirmTwice(pair.powerOff('node1').run(10_000));
      expect(pair.members.node2.replies).toEqual(Array(2).fill('1 confirm-off-peer-has-power final'));
      expect(pair.members.node2.running.size).toBe(1);
    });

    it('reports that the peer is still on if its lease ends during the fencing that an operator has insisted on', () => {
      const pair = started({ fencing });
      pair.power = () => 'on';
      pair.reachesWitness = () => false;
      pair.powerOff('node1').run(10_000).command('node2', confirmOff('node1')).run(300);
      pair.device = () => ({ kills: false, says: 'never', afterMs: 0 });
      pair.command('node2', confirmOff('node1')).run(100);
      pair.reachesWitness = () => true;
      expect(pair.run(60_000).members.node2.replies.at(-1)).toBe('1 confirm-off-not-switched-off final');
    });

    it('answers a repeated confirmation when the device has fenced the peer', () => {
      const pair = started({ fencing });
      pair.power = () => 'on';
      pair.reachesWitness = () => false;
      confirmTwice(pair.powerOff('node1').run(10_000));
      expect(pair.members.node2.replies).toEqual(['1 confirm-off-device-says-on final', '1 ok final']);
    });
  });
});

it.each([0, 250, 500, 750, 1000, 1250, 1500, 1750])(
  'gives the standby no vote when etcd loses its data just after the active node has won it (split after %i ms)',
  (afterMs) => {
    const pair = new WitnessedPair(true, { deadtimeMs: 30_000 }).start().run(afterMs);
    pair.network = () => false;
    while (pair.holder !== 'node1') pair.run(50);
    pair.holder = 'unrecorded';
    expect(pair.run(90_000).operations).toEqual([]);
    expect(pair.holder).toBe('unrecorded');
  },
);

it.each([
  [8000, 1500],
  [30_000, 4000],
])('creates a lost record with a deadtime of %i ms and an etcd that answers after %i ms', (deadtimeMs, answerMs) => {
  const pair = new WitnessedPair(true, { deadtimeMs }).start();
  Object.assign(pair, { answerMs, holder: 'unrecorded' });
  expect(pair.run(deadtimeMs).holder).toBe('nobody');
});

describe('a new record in etcd', () => {
  it('is not used until both nodes have stored that they give up the former one', () => {
    const pair = new WitnessedPair(true).start();
    pair.isDiskFull = (node) => node === 'node2';
    pair.holder = 'unrecorded';
    expect(pair.run(5000).members.node1.engine.lease.view?.ability).toBe('unconfirmed');
    expect(pair.protection('node1')).toBe('CANNOT FAIL OVER protection-witness-unconfirmed');
    pair.isDiskFull = () => false;
    expect(pair.run(3000).protection('node1')).toBe('PROTECTED protection-witness');
  });

  it('is not used on a statement that the peer made before the proposal', () => {
    const pair = new WitnessedPair(true).start();
    pair.holder = 'unrecorded';
    const { lease } = pair.members.node2.engine;
    // node2 gets its first answer when node1 has proposed the record, and hears nothing after its own proposal.
    pair.reachesWitness = (node) => node === 'node1' || lease.exchange.received?.source?.choice.kind === 'proposed';
    pair.network = () => lease.record.source?.kind === 'agreed';
    expect(pair.run(8000).members.node2.engine.lease.record.source?.kind).toBe('proposed');
  });

  it('stays in use after a reboot if an operator has let the node seize it', () => {
    const pair = new WitnessedPair(true).start().powerOff('node1');
    pair.holder = 'unrecorded';
    pair.run(5000).command('node2', confirmOff('node1')).run(2000).powerOff('node2').powerOn('node2');
    expect(pair.run(8000).members.node2.engine.lease.view?.hasVote).toBe(true);
  });
});

describe('a node that boots alone', () => {
  const afterBlackout = (pair: WitnessedPair, name: 'node1' | 'node2') => {
    pair.powerOff('node1').powerOff('node2').run(5000).powerOn(name).run(20_000);
    return pair.members[name].running.size > 0 ? 'serves' : pair.protection(name);
  };
  const withSurvivor = () => new WitnessedPair(true).start().powerOff('node1').run(10_000);

  it('serves if the nodes were last together', () => {
    expect(afterBlackout(new WitnessedPair(true).start(), 'node2')).toBe('serves');
  });

  it('serves if it was the last survivor', () => {
    expect(afterBlackout(withSurvivor(), 'node2')).toBe('serves');
  });

  it('waits if the peer was the last survivor, until an operator overrules that', () => {
    const pair = withSurvivor();
    expect(afterBlackout(pair, 'node1')).toBe('CANNOT FAIL OVER protection-alone-outvoted');
    expect(pair.command('node1', confirmOff('node2')).run(1000).members.node1.running.size).toBe(1);
    expect(pair.holder).toBe('node1');
  });

  it('warns until the witness knows of a confirmation, because the peer could still win the vote', () => {
    const pair = new WitnessedPair(true).start();
    pair.reachesWitness = () => false;
    pair.powerOff('node1').run(10_000).command('node2', confirmOff('node1')).run(5000);
    expect(pair.protection('node2')).toBe('CANNOT FAIL OVER protection-alone-confirmed');
    pair.reachesWitness = () => true;
    expect(pair.run(5000).protection('node2')).toBe('CANNOT FAIL OVER protection-peer-fenced');
  });

  it('waits if the witness has lost its record', () => {
    const pair = withSurvivor();
    pair.holder = 'unrecorded';
    expect(afterBlackout(pair, 'node1')).toBe('CANNOT FAIL OVER protection-alone-unrecorded');
  });

  it('waits if the witness keeps no state', () => {
    expect(afterBlackout(new WitnessedPair(false).start(), 'node2')).toBe('CANNOT FAIL OVER protection-alone-asking');
  });
});

describe('a witness that fails during a split', () => {
  it('leaves a lasting vote with its holder', () => {
    const pair = new WitnessedPair(true).start();
    pair.network = () => false;
    pair.run(5000).reachesWitness = () => false;
    pair.run(10_000).holder = 'unrecorded';
    pair.reachesWitness = () => true;
    expect(pair.run(20_000).operations).toEqual([]);
  });

  it('gets no new record while the holder of the lost one still uses its vote', () => {
    const pair = new WitnessedPair(true).start();
    pair.network = () => false;
    pair.run(10_000).holder = 'unrecorded';
    pair.reachesWitness = (node) => node === 'node2';
    // The link returns just long enough for node2 to get a lease, and node1 to get none.
    const { lease } = pair.members.node2.engine;
    const firstRequest = lease.exchange.number + 1;
    pair.network = (from) => from === 'node1' || lease.exchange.number <= firstRequest;
    for (let waitedMs = 0; lease.view?.isValid !== true && waitedMs < 5000; waitedMs++) pair.run(1);
    expect(lease.view?.isValid).toBe(true);
    pair.network = () => false;
    expect(pair.run(20_000).ranTwice).toEqual(new Set());
  });

  it("makes a node that wins after a restart wait for the former holder's lease", () => {
    const pair = new WitnessedPair(false).start();
    pair.network = () => false;
    pair.run(10_000).holder = 'nobody';
    pair.members.node1.alive = false;
    expect(takeoverMs(pair)).toBeGreaterThan(2750);
    expect(pair.ranTwice).toEqual(new Set());
  });
});
