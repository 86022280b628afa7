/**
 * Connects the reference model (`reference-model.ts`) to a simulation run as a checker. The model verifies the evidence
 * of every start independently of the node's own logic.
 *
 * Evidence is the reason for which a node believes that its peer does not run a group. The model is shown each effect
 * of a daemon (`does`) and each packet that it sends (`sends`).
 */
import type { Daemon } from '../world/daemon.ts';
import { Draw } from '../world/draw.ts';
import type { World } from '../world/world.ts';
import type { Checker } from './checker.ts';
import { ReferenceModel } from './reference-model.ts';

/** The fraction of runs that use the model. It parses every packet a second time, which is slow. */
const share = 0.2;

/** Decides from the seed alone whether a run uses the model. 'second opinion' only names the random stream. */
export function usesReferenceModel(seed: number): boolean {
  return new Draw(seed, 'second opinion').chance(share);
}

export function createReferenceChecker(): Checker {
  return {
    effect: (world, daemon, effect) => modelOf(world, daemon)?.does(effect),
    stepped: (world, daemon, _event, effects) => {
      const model = modelOf(world, daemon);
      if (model === undefined) return;
      // Every link carries the same packets, so the first one is enough.
      const [link] = world.setup.links;
      for (const effect of effects) if (effect.type === 'transmit' && effect.link === link) model.sends(effect.bytes);
    },
  };
}

/**
 * Returns the daemon's model, which is created on first use, or `undefined` in a run without models. The simulated
 * daemon calls this too, to show the model its incoming events and packets.
 */
export function modelOf(world: World, daemon: Daemon): ReferenceModel | undefined {
  if (!world.usesReferenceModel) return undefined;
  daemon.model ??= new ReferenceModel(daemon);
  return daemon.model;
}
