/**
 * Watches a trial of `pairbeat prove` in crm mode for the bad results that are neither a double run nor a lasting outage:
 * resources that run apart or start in the wrong order, a needless move back, and nodes that fence each other.
 */
import type { Checker } from '../../simulator/checkers/checker.ts';
import type { World } from '../../simulator/world/world.ts';
import { type CrmModel, labelOf } from '../crm-model.ts';
import type { Measure, Services } from '../measure.ts';
import type { SeenSetback } from '../trial.ts';
import { isReadyOn, runsAnywhere, runsOn } from './services.ts';

/** After these failures, a second outage can only come from a move back to the node that has returned. */
const kindsWithReturn: readonly string[] = ['power-lost', 'rebooted'];

export class SetbackWatch {
  readonly #model: CrmModel;
  #early: string | undefined;

  readonly observer: Checker = {
    started: (world, node, { group }) => {
      for (const { kind, dependent, primary } of this.#model.missingConstraints)
        if (kind === 'order' && dependent === group && !isReadyOn(world, world.machines[node]!, primary))
          this.#early ??= `${labelOf(dependent)} started before ${labelOf(primary)} was ready on its node`;
    },
  };

  constructor(model: CrmModel) {
    this.#model = model;
  }

  /** Call this at the end of the trial. */
  setbacks(world: World, kind: string, { keys }: Services, measure: Measure): SeenSetback[] {
    const movedBack = kindsWithReturn.includes(kind) ? keys.find((key) => measure.recoveriesOf(key) > 1) : undefined;
    const found = {
      'ran-apart': this.#apart(world),
      'started-early': this.#early,
      'moved-back': movedBack && `${labelOf(movedBack)} was interrupted a second time when the failed node came back`,
      'fenced-each-other': haveFencedEachOther(world, kind)
        ? 'the nodes fenced each other, so both were off'
        : undefined,
    };
    return Object.entries(found).flatMap(([result, what]) =>
      what === undefined ? [] : [{ result: result as SeenSetback['result'], what }],
    );
  }

  #apart(world: World): string | undefined {
    const found = this.#model.missingConstraints.find(
      ({ kind, dependent, primary }) =>
        kind === 'colocation' &&
        runsAnywhere(world, primary) &&
        world.machines.some((machine) => runsOn(world, machine, dependent) && !runsOn(world, machine, primary)),
    );
    return found && `${labelOf(found.dependent)} ended up on a node without ${labelOf(found.primary)}`;
  }
}

/** No delay can decide the race if the devices themselves misbehave, so those trials do not count. */
function haveFencedEachOther({ fences }: World, kind: string): boolean {
  const done = fences.recent.filter(({ doneUs }) => doneUs !== undefined);
  return (
    kind !== 'fence-device-lied' &&
    done.some((one) =>
      done.some(({ by, beganUs, doneUs }) => by !== one.by && beganUs <= one.doneUs! && doneUs! >= one.doneUs!),
    )
  );
}
