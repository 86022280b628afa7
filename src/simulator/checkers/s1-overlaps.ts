/**
 * Records every period in which a resource ran on both nodes, with its excuse and the verdict of the status before it.
 * `s1-single-owner.ts` rejects an overlap without an excuse. This checker rejects an excuse that contradicts the
 * verdict: after PROTECTED, only the failure of a documented assumption explains an overlap.
 */
import { isShared } from '../world/clones.ts';
import type { Daemon } from '../world/daemon.ts';
import type { Excuse, Instance } from '../world/truth.ts';
import type { World } from '../world/world.ts';
import type { Checker } from './checker.ts';
import { isExcused } from './exceptions.ts';
import { Verdicts } from './verdicts.ts';

/** A period ends when no resource runs twice, or when another one begins to with a different explanation. */
export interface Overlap {
  readonly sinceUs: number;
  readonly us: number;
  /** The first resource that ran twice. */
  readonly resource: string;
  readonly excuse: Excuse | 'none';
  /** The verdict on the node that made the excused start, with the code of its reason. */
  readonly verdict: string;
}

/** docs/internals/safety.md lists these under "What PROTECTED assumes". */
const brokenAssumptions: readonly Excuse[] = ['false confirmation', 'suspended machine', 'started by hand'];

export class Overlaps implements Checker {
  readonly #verdicts = new Verdicts();
  readonly #runningTwice = new Set<string>();
  readonly #ended: Overlap[] = [];
  #current: Omit<Overlap, 'us'> | undefined;

  stepped(_world: World, daemon: Daemon): void {
    this.#verdicts.update(daemon);
  }

  started(world: World, node: number, instance: Instance): void {
    const resource = instance.written;
    const other = world.truth.find(1 - node, resource);
    if (other === undefined || isShared(world, instance.group)) return;
    const taker = instance.excuse === undefined && other.excuse !== undefined ? 1 - node : node;
    const excuse = instance.excuse ?? other.excuse ?? 'none';
    const last = this.#verdicts.last(taker);
    const verdict = last === undefined ? 'none (no contact yet)' : `${last.state} (${last.code})`;
    this.#runningTwice.add(resource);
    if (excuse !== this.#current?.excuse || verdict !== this.#current.verdict) {
      this.#end(world);
      this.#current = { sinceUs: world.nowUs, resource, excuse, verdict };
    }
    if (excuse !== 'none' && !this.#fitsVerdict(taker, excuse))
      world.violate('S1', `${resource} runs on both nodes after PROTECTED, and the only excuse is "${excuse}"`);
  }

  stopped(world: World, _node: number, { written }: Instance): void {
    if (this.#runningTwice.delete(written) && this.#runningTwice.size === 0) this.#end(world);
  }

  /** Returns the periods so far, including one that still lasts. */
  all(world: World): readonly Overlap[] {
    return [...this.#ended, ...this.#lasting(world)];
  }

  #fitsVerdict(taker: number, excuse: Excuse): boolean {
    return (
      isExcused('S1: the status has promised no protection', !this.#verdicts.hasPromised(taker)) ||
      isExcused('S1: an assumption of PROTECTED has failed', brokenAssumptions.includes(excuse))
    );
  }

  #lasting({ nowUs }: World): Overlap[] {
    return this.#current === undefined ? [] : [{ ...this.#current, us: nowUs - this.#current.sinceUs }];
  }

  #end(world: World): void {
    this.#ended.push(...this.#lasting(world));
    this.#current = undefined;
  }
}
