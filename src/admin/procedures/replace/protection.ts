/** The parts of fencing and of the witness in `pairbeat replace`. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { isWitnessInEffect } from '../../witness-state.ts';
import type { ReplacementPart } from '../features.ts';
import { inOrder } from '../runner/run-procedure.ts';
import type { TaskContext, TaskStep } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';
import { localNode } from '../witness/local-node.ts';
import { credentialsIn } from '../witness/witness-files.ts';
import type { ReplacePlan } from './check.ts';
import { judge, settleMs } from './old-host.ts';

export const deviceLine =
  'A fence device from "pairbeat add fencing" is used only if it identifies the new machine. Test any other with "stonith_admin --reboot".';
const deviceLines = ({ hasDevices }: ReplacePlan): string[] => (hasDevices ? [deviceLine] : []);

export const fencingReplacement: ReplacementPart = { describe: deviceLines, report: deviceLines };

/** The old host could win the vote of the record that it knows. The nodes create one with a new ID, which only they agree on. */
export function renewWitnessStep(context: TaskContext): TaskStep {
  const { pair } = context;
  const awaitWitness = (): Promise<Result<unknown>> =>
    waitFor(context, settleMs, () =>
      judge(pair, (status) =>
        isWitnessInEffect(status)
          ? success(undefined)
          : failure('witness-not-bound', { reason: status.witness?.problem?.text ?? status.protection.reason }),
      ),
    );
  async function forget(): Promise<Result<unknown>> {
    const here = localNode(pair.directories.runDir);
    const survey = await here.survey({});
    if (!survey.ok || survey.value.witness === undefined) return survey;
    return here.forget({ witness: survey.value.witness, credentials: credentialsIn(survey.value.files) });
  }
  return {
    title: "Renew the pair's record in etcd, so that the old host gets no vote",
    perform: () => inOrder(awaitWitness, forget, async () => success(await pair.pause(3000)), awaitWitness),
  };
}

export const witnessReplacement: ReplacementPart = {
  afterStart: ({ witness }, context) => (witness === 'etcd' ? [renewWitnessStep(context)] : []),
};
