/** Copies what has changed until the stop of a unit, before that unit can start on the peer. */
import { success } from '../../../core/base/result.ts';
import { deciderOf, pathsOf, readSets, readState } from '../../../io/kept-files/records.ts';
import { stampOf } from '../../../io/kept-files/walk.ts';
import type { NodeStep, StepTable } from '../runner/node-steps.ts';
import { runningPair } from '../runner/running-pair.ts';
import { inHurry } from './hurry.ts';

/** It exceeds the resolution of the files' times, so that a later edit always has a later time. */
const quietMs = 1000;

export const afterStopSteps: StepTable<{
  readonly copy: NodeStep<{ readonly peer: string; readonly unit: string }, unknown>;
}> = {
  name: 'fileSyncAfterStop',
  on: (context) => ({
    async copy({ peer, unit }) {
      const { agreed } = readState(context);
      if (pathsOf(readSets(context)).every((path) => stampOf(path).stamp === agreed[path]?.stamp))
        return success(undefined);
      // The service is down meanwhile, so the usual case loads as little as it can.
      const { syncSteps } = await import('./sync.ts');
      const pair = runningPair(context, [context.node, peer], 'files');
      const cause = { kind: 'afterStop', node: context.node, unit } as const;
      return inHurry(pair, () =>
        pair.on(deciderOf(pair.nodes), syncSteps).run({ choices: [], quietMs, isCommand: false, cause }),
      );
    },
  }),
};
