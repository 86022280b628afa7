/**
 * The conformance suite of the port `Witness`: what the lease machine relies on, checked against a real server. Each back
 * end calls `describeWitness` in a test file of its own.
 */
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { WitnessRequest } from '../../../../src/core/lease/witness-request.ts';
import { openWitness } from '../../../../src/io/witness/open-witness.ts';
import { templateOf } from '../../../../src/messages/catalogue.ts';
import type { Witness } from '../../../../src/ports/witness.ts';
import type { Ability } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { soon } from '../../../support/soon.ts';
import type { WitnessServer } from './witness-server.ts';

export interface BackEnd {
  readonly startServer: () => Promise<WitnessServer>;
  readonly keepsState: boolean;
  readonly programs: readonly Ability[];
}

/** Repeats a request until the witness answers it, as the lease machine does, and returns the holder. */
export function holderAfter(witness: Witness, request: WitnessRequest): Promise<string> {
  return soon(async () => {
    const answer = await witness.ask(request, 2000);
    if (!answer.ok) throw new Error(JSON.stringify(answer.problem));
    return answer.holder;
  });
}

export function describeWitness(title: string, { startServer, keepsState, programs }: BackEnd): void {
  describe(title, () => {
    needs(...programs);
    let server: WitnessServer;
    let pairs = 0;
    const opened: Witness[] = [];

    const open = async (name: string, self: string, peer: string): Promise<Witness> => {
      const witness = openWitness(await server.configurationFor(name), { self, peer });
      opened.push(witness);
      return witness;
    };
    /** Returns a new pair whose nodes have been together. */
    const newPair = async (): Promise<{ name: string; alpha: Witness; beta: Witness }> => {
      const name = `pair${++pairs}`;
      const alpha = await open(name, 'alpha', 'beta');
      const beta = await open(name, 'beta', 'alpha');
      expect([await holderAfter(alpha, 'create'), await holderAfter(beta, 'release')]).toEqual(['nobody', 'nobody']);
      return { name, alpha, beta };
    };
    const claimTogether = async (...nodes: Witness[]): Promise<string[]> =>
      (await Promise.all(nodes.map((node) => holderAfter(node, 'claim')))).sort();
    const expectFailure = async (witness: Witness): Promise<void> => {
      const answer = await witness.ask('claim', 200);
      expect(answer.ok).toBe(false);
      expect(answer.ok || templateOf(answer.problem.code)).toHaveProperty('what');
    };

    beforeAll(async () => {
      server = await startServer();
    });
    afterEach(() => {
      server.thaw();
      for (const witness of opened.splice(0)) witness.close();
    });
    afterAll(() => server.close());

    it('gives the vote to the first node that claims it, and confirms it', async () => {
      const { alpha, beta } = await newPair();
      expect(await holderAfter(beta, 'claim')).toBe('self');
      expect(await holderAfter(alpha, 'claim')).toBe('peer');
      expect(await holderAfter(beta, 'claim')).toBe('self');
    });

    it('has exactly one winner when both nodes claim at once', async () => {
      const { alpha, beta } = await newPair();
      for (let round = 0; round < 10; round++) {
        expect(await claimTogether(alpha, beta)).toEqual(['peer', 'self']);
        await Promise.all([holderAfter(alpha, 'release'), holderAfter(beta, 'release')]);
      }
    });

    it('takes no vote for a check', async () => {
      const { alpha, beta } = await newPair();
      expect(await holderAfter(alpha, 'check')).toBe('nobody');
      expect(await holderAfter(beta, 'claim')).toBe('self');
    });

    it("releases the node's own vote, and never the peer's", async () => {
      const { alpha, beta } = await newPair();
      await holderAfter(alpha, 'claim');
      await holderAfter(beta, 'release');
      expect(await holderAfter(beta, 'claim')).toBe('peer');
      expect(await holderAfter(alpha, 'release')).toBe('nobody');
      await soon(async () => expect(await holderAfter(beta, 'claim')).toBe('self'));
    });

    it('carries out requests in the order in which they were made', async () => {
      const { alpha, beta } = await newPair();
      // An election in the server can fail a request, which says nothing about the order.
      await soon(async () => {
        const requests = ['claim', 'release', 'claim', 'release'] as const;
        const answers = await Promise.all(requests.map((next) => alpha.ask(next, 60_000)));
        expect(answers.filter(({ ok }) => !ok)).toEqual([]);
      });
      await soon(async () => expect(await holderAfter(beta, 'claim')).toBe('self'));
    });

    it('keeps the votes of two pairs apart', async () => {
      const [first, second] = [await newPair(), await newPair()];
      expect(await claimTogether(first.alpha, second.beta)).toEqual(['self', 'self']);
    });

    it('confirms no vote while the server is frozen, and has one winner afterwards', async () => {
      const { alpha, beta } = await newPair();
      await holderAfter(alpha, 'claim');
      await server.freeze();
      await Promise.all([expectFailure(alpha), expectFailure(beta)]);
      server.thaw();
      expect(await claimTogether(alpha, beta)).toEqual(['peer', 'self']);
    });

    it('confirms no vote while the server is down, and has one winner after its restart', async () => {
      const { alpha, beta } = await newPair();
      await holderAfter(alpha, 'claim');
      await server.stop();
      await Promise.all([expectFailure(alpha), expectFailure(beta)]);
      await server.start();
      if (keepsState) expect(await holderAfter(beta, 'claim')).toBe('peer');
      expect(await claimTogether(alpha, beta)).toEqual(['peer', 'self']);
    });

    it('works again after the server has lost its state', async () => {
      const { alpha, beta } = await newPair();
      await holderAfter(alpha, 'claim');
      await server.wipe();
      if (keepsState) expect(await claimTogether(alpha, beta)).toEqual(['unrecorded', 'unrecorded']);
      if (keepsState) expect(await holderAfter(beta, 'release')).toBe('unrecorded');
      await Promise.all([holderAfter(alpha, 'create'), holderAfter(beta, 'create')]);
      expect(await claimTogether(alpha, beta)).toEqual(['peer', 'self']);
    });

    it('answers with a problem once it is closed', async () => {
      const { alpha } = await newPair();
      alpha.close();
      await expectFailure(alpha);
    });

    if (!keepsState) return;

    it('remembers the last survivor when both clients have ended', async () => {
      const { name, alpha, beta } = await newPair();
      await holderAfter(alpha, 'claim');
      alpha.close();
      beta.close();
      expect(await holderAfter(await open(name, 'beta', 'alpha'), 'claim')).toBe('peer');
      expect(await holderAfter(await open(name, 'alpha', 'beta'), 'claim')).toBe('self');
    });

    it('gives no vote to a pair without a record, unless it is seized', async () => {
      const alpha = await open('unknown', 'alpha', 'beta');
      for (const request of ['claim', 'check', 'claim'] as const)
        expect(await holderAfter(alpha, request)).toBe('unrecorded');
      expect(await holderAfter(alpha, 'seize')).toBe('self');
    });

    it('lets a node seize the vote of its peer', async () => {
      const { alpha, beta } = await newPair();
      await holderAfter(alpha, 'claim');
      expect(await holderAfter(beta, 'seize')).toBe('self');
      expect(await holderAfter(alpha, 'claim')).toBe('peer');
    });
  });
}
