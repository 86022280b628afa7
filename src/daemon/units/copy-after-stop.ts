/**
 * Lets the files of `pairbeat add files` follow a unit, with what it saves at its stop. It delays the result of the stop
 * until they are copied, so the core sees only a slow stop, and the peer starts nothing meanwhile.
 */
import { existsSync } from 'node:fs';
import { stopReasonOf } from '../../core/node/recovery/placement.ts';
import type { NodeState } from '../../core/node/state.ts';
import { type Folders, settingsFile } from '../../io/kept-files/records.ts';
import { packText } from '../../io/system/packing.ts';
import { withinMs } from '../../io/system/within.ts';
import type { Operation, OperationResult } from '../../ports/agents.ts';
import type { StepRequest } from '../../protocol/procedures.ts';
import { unitOf } from '../requests/services.ts';

export interface CopyAfterStopParts {
  readonly node: () => NodeState;
  readonly directories: Folders;
  readonly performStep: (request: StepRequest) => Promise<unknown>;
}

/** A copy in the background may first wait 10 s for the files to stop changing. */
export const copyMsMax: number = 30_000;

export class CopyAfterStop {
  readonly #parts: CopyAfterStopParts;
  /** The units by the IDs of their planned stops. */
  readonly #stops = new Map<number, string>();
  /** The other units of a move do not wait for a copy that has exceeded its time. */
  #isCopyLate = false;

  constructor(parts: CopyAfterStopParts) {
    this.#parts = parts;
  }

  beforeOperation({ id, action, group, resource, isDeleted }: Operation): void {
    const unit = action === 'stop' && !isDeleted ? unitOf(resource) : undefined;
    // A recovery must not wait, and the latest change may be the cause of the failure.
    if (unit !== undefined && stopReasonOf(this.#parts.node(), group) === 'planned') this.#stops.set(id, unit);
  }

  /** Calls `deliver` exactly once. `wasDelayed` means that other results may have overtaken this one. */
  afterResult({ id, outcome }: OperationResult, deliver: (wasDelayed: boolean) => void): void {
    const { node, directories, performStep } = this.#parts;
    const unit = this.#stops.get(id);
    if (
      !this.#stops.delete(id) ||
      outcome !== 'done' ||
      this.#isCopyLate ||
      node().peer.presence !== 'up' ||
      !existsSync(settingsFile(directories))
    )
      return deliver(false);
    const packed = packText(JSON.stringify({ peer: node().options.peer, unit }));
    const copy = performStep({ table: 'fileSyncAfterStop', step: 'copy', packed });
    const ended = Promise.allSettled([copy]);
    void withinMs(copyMsMax, ended).then((inTime) => {
      this.#isCopyLate ||= inTime === undefined;
      void ended.then(() => (this.#isCopyLate = false));
      deliver(true);
    });
  }
}
