/** The witness of the virtual pair, in memory. It keeps the promises of core/lease/witness-request.ts for both kinds. */
import type { WitnessConfiguration } from '../../../../src/core/config/runtime/witness.ts';
import type { WitnessAnswer, WitnessRequest } from '../../../../src/core/lease/witness-request.ts';

const answerMs = 4;
/** The time after which qnetd drops a client that has fallen silent. */
const membershipMs = 1500;

export class VirtualWitness {
  /** The nodes that do not reach it. */
  readonly cutOff = new Set<string>();
  #hasRecord = false;
  #holder: string | undefined;
  #claimedMs = 0;

  ask(
    kind: WitnessConfiguration['kind'],
    node: string,
    request: WitnessRequest,
    timeoutMs: number,
  ): Promise<WitnessAnswer> {
    const answer: WitnessAnswer = this.cutOff.has(node)
      ? { ok: false, problem: { code: 'witness-timeout', fields: { address: 'witness.example' } } }
      : kind === 'etcd'
        ? this.#askEtcd(node, request)
        : this.#askQnetd(node, request);
    const source = answer.ok && answer.holder !== 'unrecorded' ? { source: { id: kind } } : {};
    return new Promise((resolve) => setTimeout(resolve, answer.ok ? answerMs : timeoutMs, { ...answer, ...source }));
  }

  #askEtcd(node: string, request: WitnessRequest): WitnessAnswer {
    this.#hasRecord ||= request === 'create' || request === 'seize';
    if (!this.#hasRecord) return { ok: true, holder: 'unrecorded' };
    if (request === 'seize' || (request === 'claim' && this.#holder === undefined)) this.#holder = node;
    if (request === 'release' && this.#holder === node) this.#holder = undefined;
    if (this.#holder === undefined) return { ok: true, holder: 'nobody' };
    return { ok: true, holder: this.#holder === node ? 'self' : 'peer' };
  }

  #askQnetd(node: string, request: WitnessRequest): WitnessAnswer {
    const leaves = request === 'check' || request === 'release';
    if (Date.now() - this.#claimedMs > membershipMs || (leaves && this.#holder === node)) this.#holder = undefined;
    if (leaves) return { ok: true, holder: 'nobody' };
    const isUnbroken = this.#holder === node;
    this.#holder ??= node;
    if (this.#holder !== node) return { ok: true, holder: 'peer' };
    this.#claimedMs = Date.now();
    return { ok: true, holder: 'self', isUnbroken };
  }
}
