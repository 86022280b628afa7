import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { BrokenInvariant } from '../../../../../src/core/base/assert.ts';
import { groupKey, nodeName } from '../../../../../src/core/base/types.ts';
import type { Operation } from '../../../../../src/core/node/agents.ts';
import type { FenceProof, Permit } from '../../../../../src/core/node/evidence.ts';
import {
  authorizeStart,
  effectiveOwner,
  evidenceFor,
  evidenceForPart,
  type OwnershipFacts,
  type PeerFacts,
} from '../../../../../src/core/node/ownership/gate.ts';
import {
  isHeld,
  isOffered,
  type OwnershipState,
  ownershipStates,
} from '../../../../../src/core/node/ownership/ownership-state.ts';
import { encodeOwnership } from '../../../../../src/core/node/ownership/state-letters.ts';
import { sized } from '../../../../support/size.ts';
import { facts } from './gate-facts.ts';
import { type Exploration, explore, type Limits, type Rules } from './ownership-model.ts';

const node1 = nodeName('node1');
const node2 = nodeName('node2');
const states = ownershipStates;

describe('a peer in contact', () => {
  const held = (ownership: OwnershipState) => `start-refused-held-by-peer letter=${encodeOwnership(ownership)}`;
  it.each<[OwnershipState | 'none', string, string]>([
    // The state that the peer reports, the result for the owner, and the result for the other node.
    ['none', 'start-refused-unknown-to-peer', 'start-refused-unknown-to-peer'],
    ['stopped', 'peerConfirmedStopped', 'start-refused-not-offered letter=-'],
    ['offered', 'peerConfirmedStopped', 'peerConfirmedStopped'],
    ['startFailed', 'peerConfirmedStopped', 'peerConfirmedStopped'],
    ['starting', held('starting'), held('starting')],
    ['running', held('running'), held('running')],
    ['stopping', held('stopping'), held('stopping')],
    ['stopFailed', held('stopFailed'), held('stopFailed')],
    ['unknown', held('unknown'), held('unknown')],
  ])('that reports %s gives the owner %s, and the other node %s', (ownership, toOwner, toOther) => {
    const statement = ownership === 'none' ? undefined : { ownership, owner: node1 };
    expect(answer({ ownerByUs: node1 }, { statement })).toBe(toOwner);
    expect(answer({ ownerByUs: node2 }, { statement: statement && { ...statement, owner: node2 } })).toBe(toOther);
  });

  it('is recorded in the evidence with its generation, state and report version', () => {
    const result = evidenceFor(
      facts({}, { generation: 7, reportVersion: 12, statement: { ownership: 'offered', owner: node1 } }),
    );
    expect(result).toEqual({
      ok: true,
      value: { kind: 'peerConfirmedStopped', peerGeneration: 7, reportVersion: 12, letter: 'o' },
    });
  });

  it('proves nothing with a report that is not fresh, or that does not acknowledge our withdrawal', () => {
    expect(answer({}, { fresh: false })).toBe('start-refused-no-fresh-report');
    expect(answer({ withdrawnAtVersion: 8 }, { ack: 7 })).toBe('start-refused-withdrawal-not-seen');
    expect(answer({ withdrawnAtVersion: 8 }, { ack: 8 })).toBe('peerConfirmedStopped');
    expect(answer({ withdrawnAtVersion: 8 }, { ack: 7, statement: { ownership: 'offered', owner: node1 } })).toBe(
      'start-refused-withdrawal-not-seen',
    );
  });

  it('need not permit a shared group if both nodes have the same configuration', () => {
    const statement = { ownership: 'running', owner: node2 } as const;
    const said = { statement, configuration: 'abc' };
    expect(answer({ sharedBy: 'abc' }, said)).toBe('shared');
    expect(answer({ sharedBy: 'abc' }, { ...said, presence: 'silent' })).toBe('shared');
    expect(answer({ sharedBy: 'abc' }, { ...said, configuration: 'def' })).toBe(held('running'));
    expect(answer({ sharedBy: 'abc' }, { ...said, fresh: false })).toBe('start-refused-no-fresh-report');
    expect(answer({ sharedBy: 'abc', ownState: 'stopFailed' }, said)).toBe('start-refused-not-stopped-here letter=f');
    expect(answer({}, said)).toBe(held('running'));
  });

  it('that holds a group is not overruled by an administrator', () => {
    expect(answer({ confirmedStoppedBy: 'root' }, { statement: { ownership: 'stopFailed', owner: node1 } })).toBe(
      held('stopFailed'),
    );
  });
});

describe('a peer that is gone', () => {
  it.each<[string, Partial<PeerFacts>, string]>([
    ['left', { presence: 'left' }, 'peerShutDown'],
    ['silent', { presence: 'silent' }, 'unprotected peerSeen'],
    ['never seen, while it may still come', { presence: 'never' }, 'start-refused-peer-not-seen'],
    ['never seen during initdead', { presence: 'never', initdeadPassed: true }, 'unprotected'],
  ])('%s', (_, peer, expected) => {
    expect(answer({}, peer)).toBe(expected);
    // Its last state, its freshness and its acknowledgements no longer count.
    expect(answer({ withdrawnAtVersion: 9 }, { ...peer, fresh: false, ack: 0 })).toBe(expected);
    expect(answer({ ownerByUs: node2 }, { ...peer, statement: { ownership: 'running', owner: node2 } })).toBe(expected);
    // S9 (a failed stop blocks every start).
    const failedStopCase = { ...peer, failedStop: true };
    const waits = expected === 'start-refused-peer-not-seen';
    expect(answer({}, failedStopCase)).toBe(waits ? expected : 'start-refused-failed-stop-at-peer');
    expect(answer({ confirmedStoppedBy: 'root' }, failedStopCase)).toBe(waits ? expected : 'operator root');
  });

  it('fenced: the evidence names the device, the incarnation and the time', () => {
    const proof = deviceProof(5);
    expect(evidenceFor(facts({}, { presence: 'silent', fencingRequired: true, proof }))).toEqual({
      ok: true,
      value: {
        kind: 'peerFenced',
        device: 'ipmi',
        action: 'reset',
        verified: true,
        peerGeneration: 5,
        requestedUs: 10,
        confirmedUs: 20,
      },
    });
  });

  it('silent: the evidence names the time and the version of the link view', () => {
    const gone = { presence: 'silent', silentSinceUs: 5, deadtimeMs: 300, linkViewVersion: 3 } as const;
    expect(evidenceFor(facts({}, gone))).toEqual({
      ok: true,
      value: { kind: 'unprotected', peerSeen: true, silentSinceUs: 5, deadtimeMs: 300, linkViewVersion: 3 },
    });
  });
});

describe('the gate', () => {
  it('answers every combination of facts as the rules demand, in their order of precedence', () => {
    let permitted = 0;
    for (const combination of everything()) {
      const said = answer(combination, combination.peer);
      expect(said, JSON.stringify(combination)).toBe(expectedAnswer(combination));
      if (!said.startsWith('start-refused')) permitted++;
    }
    expect(permitted).toBeGreaterThan(100);
  });

  it('authorizes only starts that have evidence', () => {
    const operation: Operation<'start'> = {
      id: 1,
      group: groupKey('vip'),
      index: 0,
      resource: { written: '10.0.0.1', kind: 'script', type: 'IPaddr', args: ['10.0.0.1'] },
      action: 'start',
      timeoutMs: 1000,
    };
    const evidence = { kind: 'peerShutDown', peerGeneration: 3 } as Permit;
    expect(authorizeStart(operation, evidence)).toEqual({ type: 'operation', operation, evidence });
    expect(() => authorizeStart(operation, undefined)).toThrow('S2 (evidence): start of vip without evidence');
    for (const action of ['stop', 'status', 'announce'] as const) {
      // @ts-expect-error The compiler refuses these actions too.
      expect(() => authorizeStart({ ...operation, action }, evidence)).toThrow(BrokenInvariant);
    }
  });
});

describe('a part of a group that is held here', () => {
  const sinceUs = 5_000_000;
  const first = { kind: 'peerShutDown', peerGeneration: 3 } as const;

  it('names the evidence of the first start, even after many changes', () => {
    const part = evidenceForPart('starting', { sinceUs, first });
    expect(part).toEqual({ kind: 'heldHere', sinceUs, first: 'peerShutDown' });
    expect(evidenceForPart('starting', { sinceUs, first: part })).toEqual(part);
  });

  it('counts as adopted if this daemon has not started the group', () => {
    const part = evidenceForPart('starting', { sinceUs, first: undefined });
    expect(part).toEqual({ kind: 'heldHere', sinceUs, first: 'adopted' });
    expect(evidenceForPart('starting', { sinceUs, first: part })).toEqual(part);
  });

  it('is not started once the group has been released', () => {
    for (const ownership of states.filter((candidate) => candidate !== 'starting'))
      expect(() => evidenceForPart(ownership, { sinceUs, first }), ownership).toThrow(BrokenInvariant);
  });
});

describe('the owner of a group', () => {
  it('is the same on both nodes, whatever the two files say', async () => {
    const name = fc.constantFrom('node1', 'node2');
    await fc.assert(
      fc.property(name, name, (here, there) => {
        expect(effectiveOwner(here, there)).toBe(effectiveOwner(there, here));
        expect([here, there]).toContain(effectiveOwner(here, there));
      }),
    );
    expect(effectiveOwner('node2', 'node1')).toBe('node1');
    expect(effectiveOwner('node2', undefined)).toBe('node2');
  });
});

describe('two nodes in contact', () => {
  it('never both have evidence for one group from the same pair of states', async () => {
    const owner = fc.constantFrom(node1, node2);
    const version = fc.nat(6);
    await fc.assert(
      fc.property(
        fc.record({ ownership: fc.constantFrom(...states), owner, withdrawnAt: version, ack: version }),
        fc.record({ ownership: fc.constantFrom(...states), owner, withdrawnAt: version, ack: version }),
        (one, two) => {
          const here = answer(
            { self: node1, ownState: one.ownership, ownerByUs: one.owner, withdrawnAtVersion: one.withdrawnAt },
            { ack: two.ack, statement: two },
          );
          const there = answer(
            { self: node2, ownState: two.ownership, ownerByUs: two.owner, withdrawnAtVersion: two.withdrawnAt },
            { ack: one.ack, statement: one },
          );
          expect([here, there]).not.toEqual(['peerConfirmedStopped', 'peerConfirmedStopped']);
        },
      ),
      { numRuns: sized({ ci: 1000, full: 3000 }) },
    );
  });

  /**
   * Each node has a history of states, one for each version that it published, and its peer has read some version,
   * perhaps not the last. A report acknowledges at most the version that its sender has read.
   */
  it('never both have evidence from older states either, as long as acknowledgements are true', async () => {
    const history = fc.array(fc.constantFrom<OwnershipState>('stopped', 'offered', 'starting', 'startFailed'), {
      minLength: 1,
      maxLength: 8,
    });
    const owner = fc.constantFrom(node1, node2);
    let oneHadIt = 0;
    await fc.assert(
      fc.property(history, history, fc.nat(7), fc.nat(7), fc.nat(7), fc.nat(7), owner, (...drawn) => {
        const [before1, before2, readBy1, readBy2, ack1, ack2, ownerOf] = drawn;
        const history1: OwnershipState[] = [...before1, 'stopped'];
        const history2: OwnershipState[] = [...before2, 'stopped'];
        // Versions count from 1.
        const version2 = Math.min(readBy1 + 1, history2.length);
        const version1 = Math.min(readBy2 + 1, history1.length);
        const here = view(node1, ownerOf, history1, history2, version2, Math.min(ack2, version1));
        const there = view(node2, ownerOf, history2, history1, version1, Math.min(ack1, version2));
        if (here !== there) oneHadIt++;
        expect([here, there]).not.toEqual(['peerConfirmedStopped', 'peerConfirmedStopped']);
      }),
      { numRuns: sized({ ci: 1000, full: 3000 }) },
    );
    expect(oneHadIt).toBeGreaterThan(100);
  });

  it('both have evidence if an acknowledgement is forged', () => {
    expect(view(node1, node1, ['offered', 'stopped'], ['stopped'], 1, 2)).toBe('peerConfirmedStopped');
    expect(view(node2, node1, ['stopped'], ['offered', 'stopped'], 1, 0)).toBe('peerConfirmedStopped');
  });
});

// A timeout cannot interrupt a synchronous search. It would only fail a finished one on a busy machine.
describe('every order of reading, starting, offering, withdrawing and restarting', { timeout: 0 }, () => {
  const real: Rules = { facts: (each) => each, acceptsEveryReport: false };
  const oneIncarnation: Limits = { versions: [4, 3], generations: [1, 1] };
  const ownerReturns: Limits = { versions: [2, 2], generations: [2, 1] };
  const otherReturns: Limits = { versions: [2, 2], generations: [1, 2] };

  it.each([
    ['within one life', oneIncarnation],
    ['the owner comes back', ownerReturns],
    ['the other comes back', otherReturns],
  ])('never ends with the group on both nodes: %s', (_, limits) => {
    const explored = explore(real, limits);
    expect(explored.doubleStart).toBeUndefined();
    expect(explored.starts).toBeGreaterThan(100);
  });

  describe('with daemons that die while the group runs, and guardians that report', () => {
    const deaths: Limits = { versions: [2, 2], generations: [2, 1], deaths: true };

    it('never ends with the group on both nodes', () => {
      const explored = explore(real, deaths);
      expect(explored.doubleStart).toBeUndefined();
      expect(explored.starts).toBeGreaterThan(100);
    });

    it.each([
      ['a word counts whatever incarnations it names', { acceptsEveryGuardianReport: true }],
      ['the guardian speaks before it has stopped it', { reportsTooEarly: true }],
      ['an ended incarnation goes on', { startsAfterItsEnd: true }],
    ])('starts it twice if %s', (_, broken) => {
      const limits = 'startsAfterItsEnd' in broken ? { ...oneIncarnation, deaths: true } : deaths;
      expect(explore({ ...real, ...broken }, limits).doubleStart).toBeDefined();
    });
  });

  describe('with nodes that change the owner at any moment', () => {
    const owners: Limits = { versions: [4, 3], generations: [1, 1], owners: true };

    it('never ends with the group on both nodes', () => {
      const explored = explore(real, owners);
      expect(explored.doubleStart).toBeUndefined();
      expect(explored.starts).toBeGreaterThan(100);
    });

    it('starts it twice if the peer need not acknowledge the new owner', () => {
      expectDouble(explore({ ...real, forgetsOwners: true }, owners));
    });
  });

  describe('with nodes that change their configuration at any moment', () => {
    const limits: Limits = { versions: [4, 3], generations: [1, 1], configurations: true };

    it('never runs an unshared group on both nodes', () => {
      const explored = explore(real, limits);
      expect(explored.doubleStart).toBeUndefined();
      expect(explored.starts).toBeGreaterThan(100);
    });

    it('never runs it on both nodes if one of them restarts either', () => {
      for (const generations of [
        [2, 1],
        [1, 2],
      ] as const)
        expect(explore(real, { ...limits, versions: [2, 2], generations }).doubleStart).toBeUndefined();
    });

    it('starts it twice if the peer need not acknowledge the end of sharing', () => {
      expectDouble(explore({ ...real, forgetsSharing: true }, limits));
    });

    it('starts it twice if the configuration of one node is enough', () => {
      const alone = (each: OwnershipFacts): OwnershipFacts => ({
        ...each,
        peer: { ...each.peer, configuration: each.sharedBy },
      });
      expectDouble(explore({ ...real, facts: alone }, limits));
    });
  });

  describe('with a group that migrates while it runs', () => {
    const limits: Limits = { versions: [8, 5], generations: [1, 1], migrations: true };

    it.each<[string, Limits]>([
      ['within one life', limits],
      ['the owner comes back', { ...limits, versions: [5, 2], generations: [2, 1] }],
      ['the other comes back', { ...limits, versions: [6, 2], generations: [1, 2] }],
    ])('never ends with it on both nodes: %s', (_, within) => {
      const explored = explore(real, within);
      expect(explored.doubleStart).toBeUndefined();
      expect(explored.starts).toBeGreaterThan(50);
    });

    it('runs it twice if it leaves before the target has acknowledged the migration', () => {
      const returns: Limits = { ...limits, versions: [5, 2], generations: [2, 1] };
      expect(explore({ ...real, leavesAtOnce: true }, returns).doubleStart).toBeDefined();
    });

    it('runs it twice if the target ignores an announced migration that does not complete', () => {
      expect(explore({ ...real, forgetsGuests: true }, limits).doubleStart).toBeDefined();
    });
  });

  it('starts it twice without rule 1, if the other node need not wait for an offer', () => {
    const anybody = (each: OwnershipFacts): OwnershipFacts => ({
      ...each,
      ownerByUs: each.self,
      peer: alone(each.peer),
    });
    const alone = (peer: PeerFacts): PeerFacts => ({
      ...peer,
      statement: peer.statement && { ownership: peer.statement.ownership, owner: 'node9' },
    });
    expectDouble(explore({ ...real, facts: anybody }, oneIncarnation));
  });

  it('starts it twice without rule 2, if a report for an earlier incarnation counts', () => {
    expectDouble(explore({ ...real, acceptsEveryReport: true }, ownerReturns));
    const nothingYet = { ownership: 'stopped', owner: node1 } as const;
    const alwaysFresh = ({ peer, ...each }: OwnershipFacts) => ({
      ...each,
      peer: { ...peer, fresh: true, statement: peer.statement ?? nothingYet },
    });
    expectDouble(explore({ ...real, facts: alwaysFresh }, ownerReturns));
  });

  it('starts it twice without rule 3, if a withdrawal need not be acknowledged', () => {
    const forgetful = (each: OwnershipFacts) => ({ ...each, withdrawnAtVersion: 0 });
    expectDouble(explore({ ...real, facts: forgetful }, oneIncarnation));
  });
});

function expectDouble(explored: Exploration): void {
  expect(explored.doubleStart?.filter((step) => step.endsWith('starts'))).toHaveLength(2);
}

function answer(changes: Partial<Omit<OwnershipFacts, 'peer'>>, peer: Partial<PeerFacts>): string {
  const result = evidenceFor(facts({ ...changes }, peer));
  if (!result.ok) {
    const { code, fields } = result.problem;
    return [code, ...Object.entries(fields).map(([name, value]) => `${name}=${value}`)].join(' ');
  }
  const { value } = result;
  if (value.kind === 'unprotected') return value.peerSeen ? 'unprotected peerSeen' : 'unprotected';
  return value.kind === 'operator' ? `operator ${value.who}` : value.kind;
}

/**
 * Returns the gate's answer for a node with the history `ours`, which has read the peer's version `read` in a report
 * that acknowledged `ack`.
 */
function view(
  self: typeof node1,
  ownerByUs: typeof node1,
  ours: readonly OwnershipState[],
  theirs: readonly OwnershipState[],
  read: number,
  ack: number,
): string {
  let withdrawnAtVersion = 0;
  ours.forEach((ownership, index) => {
    if (index > 0 && isOffered(ours[index - 1]!) && !isOffered(ownership)) withdrawnAtVersion = index + 1;
  });
  return answer(
    { self, ownerByUs, ownState: ours.at(-1)!, withdrawnAtVersion },
    { ack, reportVersion: read, statement: { ownership: theirs[read - 1]!, owner: ownerByUs } },
  );
}

function* everything(): Generator<OwnershipFacts> {
  const both = [true, false];
  const statements = [
    undefined,
    ...states.flatMap((ownership) => [node1, node2].map((owner) => ({ ownership, owner: owner as string }))),
  ];
  for (const mayAct of both)
    for (const ownState of states)
      for (const withdrawnAtVersion of [0, 5])
        for (const ownerByUs of [node1, node2])
          for (const confirmedStoppedBy of [undefined, 'root'])
            for (const presence of ['never', 'up', 'silent', 'left'] as const)
              for (const fresh of both)
                for (const statement of statements)
                  for (const failedStop of both)
                    for (const initdeadPassed of both)
                      yield facts(
                        { mayAct, ownState, withdrawnAtVersion, ownerByUs, confirmedStoppedBy },
                        { presence, fresh, statement, failedStop, initdeadPassed },
                      );
  for (const mayAct of both)
    for (const ownState of states)
      for (const confirmedStoppedBy of [undefined, 'root'])
        for (const presence of ['never', 'up', 'silent', 'left'] as const)
          for (const statement of statements.slice(0, 9))
            for (const failedStop of both)
              for (const initdeadPassed of both)
                for (const fencingRequired of both)
                  for (const proof of [undefined, deviceProof(5), deviceProof(4), deviceProof(0), operatorProof])
                    yield facts(
                      { mayAct, ownState, confirmedStoppedBy },
                      { presence, statement, failedStop, initdeadPassed, fencingRequired, proof },
                    );
}

/** Returns a device's confirmation for that generation. The generation that this node knows is 5. */
function deviceProof(peerGeneration: number): FenceProof {
  const times = { requestedUs: 10, confirmedUs: 20 };
  return { by: 'device', name: 'ipmi', action: 'reset', verified: true, peerGeneration, ...times };
}

const operatorProof: FenceProof = { ...deviceProof(5), by: 'operator', name: 'admin', action: 'word', verified: false };

/** A second implementation of the rules, as a list of objections in order of precedence. */
function expectedAnswer({
  mayAct,
  ownState,
  withdrawnAtVersion,
  ownerByUs,
  confirmedStoppedBy,
  peer,
}: OwnershipFacts): string {
  const ownership = peer.statement?.ownership ?? 'stopped';
  const up = peer.presence === 'up';
  const gone = peer.presence === 'silent' || peer.presence === 'never';
  const proven = gone && peer.proof !== undefined && (peer.presence === 'never' || peer.proof.peerGeneration === 5);
  const owns = [ownerByUs as string, peer.statement?.owner ?? ownerByUs].sort()[0] === 'node1';
  const objections: [boolean, string][] = [
    [!mayAct, 'start-refused-not-member'],
    [ownState !== 'stopped', `start-refused-not-stopped-here letter=${encodeOwnership(ownState)}`],
    [up && !peer.fresh, 'start-refused-no-fresh-report'],
    [up && withdrawnAtVersion > 4, 'start-refused-withdrawal-not-seen'],
    [up && peer.statement === undefined, 'start-refused-unknown-to-peer'],
    [up && isHeld(ownership), `start-refused-held-by-peer letter=${encodeOwnership(ownership)}`],
    [up && !owns && !isOffered(ownership), `start-refused-not-offered letter=${encodeOwnership(ownership)}`],
    [gone && !proven && peer.presence === 'never' && !peer.initdeadPassed, 'start-refused-peer-not-seen'],
    [gone && !proven && peer.fencingRequired, 'start-refused-peer-not-fenced'],
    [!up && !proven && peer.failedStop && confirmedStoppedBy === undefined, 'start-refused-failed-stop-at-peer'],
  ];
  const objection = objections.find(([applies]) => applies);
  if (objection !== undefined) return objection[1];
  if (up) return 'peerConfirmedStopped';
  if (proven) return peer.proof?.by === 'operator' ? 'operator admin' : 'peerFenced';
  if (peer.failedStop) return `operator ${confirmedStoppedBy}`;
  return { left: 'peerShutDown', silent: 'unprotected peerSeen', never: 'unprotected', up: '' }[peer.presence];
}
