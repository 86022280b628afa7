/**
 * The disk of one node in the configuration store's simulation.
 *
 * It executes the steps of the product's own file procedures (src/io/files/plain-files.ts) on the simulator's disk
 * model, each after a random delay. The power can fail, or the process die, between any two steps.
 */

import type { Result } from '../../../src/core/base/result.ts';
import type { FileProcedure, FileStep } from '../../../src/io/files/file-procedure.ts';
import type { DiskFaults } from '../../../src/simulator/world/disk.ts';
import { DiskModel } from '../../../src/simulator/world/disk-model.ts';
import type { Draw } from '../../../src/simulator/world/draw.ts';
import { resumeProcedure, type WriteFailure, writeFailures } from '../../../src/simulator/world/file-steps.ts';

export class StoreDisk {
  readonly diskModel = new DiskModel();
  /** The probability that an operation fails, and the factor by which it is slowed. */
  readonly faults: DiskFaults;
  /** Makes the next `count` operations fail in this way. */
  failNext: { readonly how: WriteFailure; count: number } | undefined;
  /** Called before each step. Returning true stops the procedure there. */
  isCut: () => boolean = () => false;
  readonly #draw: Draw;
  readonly #plan: (delayUs: number, run: () => void) => void;

  constructor(draw: Draw, plan: (delayUs: number, run: () => void) => void, faults: DiskFaults) {
    this.#draw = draw;
    this.#plan = plan;
    this.faults = faults;
  }

  /** Executes a procedure step by step. It is abandoned once `isOver` reports that its process has ended. */
  run<Value>(
    procedure: FileProcedure<Result<Value>>,
    isOver: () => boolean,
    then: (result: Result<Value>) => void,
  ): void {
    const failing = this.#failing();
    const go = (resume: () => IteratorResult<FileStep, Result<Value>>): void => {
      const next = resume();
      if (next.done === true) return then(next.value);
      const step = next.value;
      if (this.isCut()) return;
      if (step.do === 'writeSynced' && failing !== 'EROFS') this.diskModel.write(step.path, step.bytes);
      this.#plan(this.#timeOf(step), () => {
        if (isOver() || this.isCut()) return;
        go(() => resumeProcedure(procedure, step, { model: this.diskModel, draw: this.#draw, failing }));
      });
    };
    go(() => procedure.next());
  }

  #failing(): WriteFailure | undefined {
    const planned = this.failNext;
    if (planned !== undefined && planned.count > 0) {
      planned.count -= 1;
      return planned.how;
    }
    return this.#draw.chance(this.faults.fails) ? this.#draw.pick(writeFailures) : undefined;
  }

  #timeOf(step: FileStep): number {
    const [low, high] = step.do === 'writeSynced' ? [500, 8000] : step.do === 'syncDirectory' ? [300, 4000] : [5, 50];
    return Math.round(this.#draw.between(low!, high!) * this.faults.slowness);
  }
}
