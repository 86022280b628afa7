import { describe, expect, it } from 'vitest';
import {
  candidateFromVersion,
  fileOfVersion,
  readVersion,
  versionsOf,
} from '../../../../../src/core/cib/store/history.ts';
import { nodeSha256 } from '../../../../../src/io/files/configuration-store.ts';
import { cib, Pair } from './pair.ts';

/** Both nodes start from a common version and then commit during a partition, beta more often. */
function diverged(prepare: (pair: Pair) => void = () => {}): Pair {
  const pair = new Pair();
  pair.meet();
  pair.alpha.commit(cib('<common/>'));
  pair.run();
  pair.part();
  prepare(pair);
  pair.alpha.commit(cib('<alpha/>'));
  for (const number of [1, 2, 3]) pair.beta.commit(cib(`<beta n="${number}"/>`));
  return pair;
}

describe('diverged histories', () => {
  it.each([
    ['beta fenced', (pair: Pair) => pair.beta.stand({ fenced: true }), '<beta n="3"/>', 'fenced'],
    ['alpha fenced, beta had quorum', both({ fenced: true }, { quorum: true, held: 9 }), '<alpha/>', 'fenced'],
    ['alpha had quorum, beta ran more', both({ quorum: true }, { held: 9 }), '<alpha/>', 'quorum'],
    ['beta ran more', both({ held: 1 }, { held: 2 }), '<beta n="3"/>', 'held'],
    ['nothing speaks for either: the coordinator', () => {}, '<alpha/>', 'leads'],
  ] as const)('%s', (_, prepare, content, reason) => {
    const pair = diverged(prepare);
    pair.meet();
    expect(pair.alpha.document).toContain(content);
    expect(pair.beta.document).toBe(pair.alpha.document);
    expect(pair.alpha.state.current?.entry.settled?.reason).toBe(reason);
  });

  it('end in a version above both, and both nodes keep and report the loser', () => {
    const pair = diverged();
    const lost = pair.beta.state.current!.entry;
    pair.meet();
    for (const node of [pair.alpha, pair.beta]) {
      expect(node.state.current!.entry.version.epoch).toBeGreaterThan(lost.version.epoch);
      expect(node.reports).toMatchObject([{ code: 'configuration-diverged', fields: { digest: lost.digest } }]);
      expect(
        versionsOf(node.state)
          .filter(({ place }) => place === 'lost')
          .map(({ entry }) => entry),
      ).toEqual([lost]);
      const bytes = node.files.get(fileOfVersion(node.state, lost.digest)!)!;
      expect(readVersion(bytes, lost.digest, nodeSha256)?.entry).toEqual(lost);
    }
  });

  it('count the precedence facts of a node even after its restart', () => {
    const pair = diverged((each) => each.beta.stand({ fenced: true }));
    pair.beta.restart();
    pair.meet();
    expect(pair.alpha.document).toContain('<beta n="3"/>');
  });

  it('count no facts from before the last common version', () => {
    const pair = diverged((each) => each.beta.stand({ fenced: true }));
    pair.beta.stand({});
    pair.meet();
    pair.part();
    pair.alpha.commit(cib('<alpha n="later"/>'));
    pair.beta.commit(cib('<beta n="later"/>'));
    pair.meet();
    expect(pair.alpha.document).toContain('<alpha n="later"/>');
  });

  it('are settled again if the settlement was lost in transit', () => {
    const pair = diverged();
    pair.alpha.handle({ type: 'peer', isMember: true, isLocalCoordinator: true });
    pair.beta.handle({ type: 'peer', isMember: true, isLocalCoordinator: false });
    const { deliver } = pair.alpha;
    pair.alpha.deliver = (message) => {
      if (message.kind !== 'offer') deliver(message);
    };
    pair.run();
    expect(pair.alpha.state.current?.entry.settled).toBeDefined();
    pair.alpha.deliver = deliver;
    pair.part();
    pair.beta.commit(cib('<beta n="more"/>'));
    pair.beta.stand({ fenced: true });
    pair.meet();
    expect(pair.alpha.document).toContain('<beta n="more"/>');
    expect(pair.beta.document).toBe(pair.alpha.document);
  });

  /** Beta has won and has received the settling version. It must fetch the loser, but alpha's copies are dropped. */
  function fetching(content = '<last/>'): {
    pair: Pair;
    lost: string;
    mend: () => void;
    wait: (seconds: number) => void;
  } {
    const pair = diverged((each) => each.beta.stand({ fenced: true }));
    pair.alpha.commit(cib(content));
    const lost = pair.alpha.state.current!.entry.digest;
    const { deliver } = pair.alpha;
    pair.alpha.deliver = (message) => {
      if (message.kind !== 'offer' || message.purpose !== 'copy') deliver(message);
    };
    pair.meet();
    const wait = (seconds: number): void => {
      for (let tenths = 0; tenths < 10 * seconds; tenths++) {
        pair.beta.passTime(100_000);
        pair.run();
      }
    };
    return { pair, lost, mend: () => Object.assign(pair.alpha, { deliver }), wait };
  }

  it('keep the loser on both nodes even if the link fails while it is fetched', () => {
    const { pair, lost, mend: restoreLink, wait } = fetching();
    pair.alpha.deliver = () => {};
    wait(8);
    restoreLink();
    wait(1);
    expect(pair.beta.document).toBe(pair.alpha.document);
    expect(fileOfVersion(pair.beta.state, lost)).toBeDefined();
  });

  it('keep the loser on both nodes even if its copy arrives slowly', () => {
    const { pair, lost, mend: restoreLink, wait } = fetching(`<alpha text="${'x'.repeat(100_000)}"/>`);
    restoreLink();
    const { deliver } = pair.alpha;
    pair.alpha.deliver = (message) => {
      if (message.kind !== 'part') deliver(message);
    };
    wait(5);
    restoreLink();
    wait(1);
    expect(pair.beta.document).toBe(pair.alpha.document);
    expect(fileOfVersion(pair.beta.state, lost)).toBeDefined();
  });

  it.each(['requests', 'copies'])('keep the loser on both nodes if heads arrive while the %s are lost', (dropped) => {
    const { pair, lost, mend: restoreLink, wait } = fetching();
    const { deliver } = pair.beta;
    if (dropped === 'requests') pair.beta.deliver = () => {};
    for (let halves = 0; halves < 120; halves++) {
      pair.alpha.passTime(500_000);
      wait(0.5);
    }
    pair.beta.deliver = deliver;
    restoreLink();
    wait(1);
    expect(pair.beta.document).toBe(pair.alpha.document);
    expect(fileOfVersion(pair.beta.state, lost)).toBeDefined();
  });

  it('keep and report the loser on both nodes if a further commit overtakes the settlement', () => {
    const { pair, lost, mend: restoreLink, wait } = fetching();
    pair.alpha.commit(cib('<further/>'));
    pair.run();
    restoreLink();
    wait(1);
    pair.alpha.commit(cib('<final/>'));
    pair.run();
    expect(pair.beta.document).toContain('<final/>');
    expect(fileOfVersion(pair.beta.state, lost)).toBeDefined();
    for (const { reports } of [pair.alpha, pair.beta])
      expect(reports).toMatchObject([{ code: 'configuration-diverged', fields: { digest: lost } }]);
  });

  it('are not reported again by a node that copies the whole store from its peer', () => {
    const pair = diverged();
    pair.meet();
    pair.part();
    pair.beta.files.clear();
    pair.beta.restart();
    pair.meet();
    expect(pair.beta.document).toBe(pair.alpha.document);
    expect(pair.beta.reports).toHaveLength(1);
  });

  it.each(['knows', 'has not noticed'])(
    'are not blocked by a peer that %s that its copy of the loser is gone',
    (how) => {
      const { pair, lost, wait } = fetching();
      pair.part();
      for (const [name, { entry }] of pair.alpha.state.files) if (entry.digest === lost) pair.alpha.files.delete(name);
      if (how === 'knows') pair.alpha.restart();
      pair.meet();
      expect(pair.beta.document).not.toBe(pair.alpha.document);
      wait(4);
      expect(pair.beta.document).toBe(pair.alpha.document);
    },
  );

  it('let the loser be committed again with one call', () => {
    const pair = diverged();
    const lost = pair.beta.state.current!.entry;
    pair.meet();
    const { alpha } = pair;
    const file = readVersion(alpha.files.get(fileOfVersion(alpha.state, lost.digest)!)!, lost.digest, nodeSha256)!;
    const candidate = candidateFromVersion(file, alpha.state, { who: 'ines', when: 'later', tool: 'crm' })!;
    alpha.commit(candidate.document, candidate);
    pair.run();
    expect(alpha.lastAnswer()).toMatchObject({ ok: true, value: { where: 'both' } });
    expect(pair.beta.document).toContain('<beta n="3"/>');
  });

  it.each(['lost', 'winner'] as const)(
    'never count a version as acknowledged if the peer has no file of it: the %s',
    (side) => {
      const pair = diverged((each) => each.alpha.stand(side === 'winner' ? {} : { fenced: true }));
      const digest = pair.beta.state.current!.entry.digest;
      if (side === 'winner') pair.beta.stand({ fenced: true });
      pair.meet();
      pair.alpha.sent.length = 0;
      const offer = { purpose: 'version', file: digest, bytes: 5, base: '', sum: '', data: new Uint8Array(5) } as const;
      pair.alpha.handle({ type: 'message', message: { kind: 'offer', digest, ...offer } });
      expect(pair.alpha.sent.map(({ kind }) => kind)).toEqual(['head']);
    },
  );

  it('keep a commit queued until they are settled, and then refuse it as stale', () => {
    const pair = diverged();
    pair.alpha.handle({ type: 'peer', isMember: true, isLocalCoordinator: true });
    expect(pair.alpha.commit(cib('<c/>'))).toBe(undefined);
    pair.meet();
    expect(pair.alpha.lastAnswer()).toMatchObject({ problem: { code: 'configuration-stale' } });
  });
});

describe('a node that is only behind', () => {
  it.each([
    ['a node without anything', (pair: Pair) => pair.beta.files.clear()],
    ['an older version', () => {}],
  ])('adopts the version of its peer: %s', (_, prepare) => {
    const pair = new Pair();
    pair.meet();
    pair.alpha.commit(cib('<a/>'));
    pair.run();
    pair.part();
    for (const number of [1, 2, 3]) pair.alpha.commit(cib(`<a n="${number}"/>`));
    prepare(pair);
    pair.beta.restart();
    pair.meet();
    expect(pair.beta.document).toContain('<a n="3"/>');
    expect(pair.beta.reports).toEqual([]);
  });
});

type Facts = Parameters<Pair['alpha']['stand']>[0];

function both(alpha: Facts, beta: Facts): (pair: Pair) => void {
  return (pair) => {
    pair.alpha.stand(alpha);
    pair.beta.stand(beta);
  };
}
