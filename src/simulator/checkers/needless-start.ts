/**
 * The simulator's checker for adoption: a daemon must not start or promote a resource that really runs, and that its
 * agent has last reported to that daemon as running. Some agents fail such a start.
 */
import type { Operation } from '../../ports/agents.ts';
import type { Daemon } from '../world/daemon.ts';
import type { Instance } from '../world/truth.ts';
import type { Checker } from './checker.ts';

interface Answers {
  readonly pending: Map<number, Operation>;
  /** By resource, the instance that the last status call has found running. */
  readonly healthy: Map<string, Instance | undefined>;
}

export function createNeedlessStartChecker(): Checker {
  const answers = new WeakMap<Daemon, Answers>();
  return {
    stepped(world, daemon, step, effects) {
      const { machine } = daemon;
      // Earlier releases start every resource that they keep.
      if (machine.version !== 'present') return;
      const known: Answers = answers.get(daemon) ?? { pending: new Map(), healthy: new Map() };
      answers.set(daemon, known);
      const { pending, healthy } = known;
      if (step?.to === 'node' && step.event.type === 'operationResult') {
        const { id, outcome } = step.event.result;
        const written = pending.get(id)?.resource.written;
        pending.delete(id);
        if (written !== undefined)
          healthy.set(written, outcome === 'running' ? world.truth.find(machine.index, written) : undefined);
      }
      for (const effect of effects) {
        if (effect.type !== 'operation') continue;
        const { id, action, resource } = effect.operation;
        // The result of a stop also ends what is known of the resource's health.
        if (action === 'status' || action === 'stop') pending.set(id, effect.operation);
        const instance = action === 'start' ? healthy.get(resource.written) : undefined;
        if (instance !== undefined && instance === world.truth.find(machine.index, resource.written))
          world.violate('L8', `${machine.name}: starts ${resource.written}, which it has found running`);
      }
    },
  };
}
