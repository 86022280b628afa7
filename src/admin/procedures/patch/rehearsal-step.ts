/** Rehearses the takeover on the patched host before the services move there. */
import { failure, success } from '../../../core/base/result.ts';
import { describe } from '../../../messages/catalogue.ts';
import { plainText } from '../../../messages/plain-text.ts';
import { isAccepted, type RehearsalFinding, type RehearsedResource } from '../../../protocol/rehearsal.ts';
import { readRecord } from '../../../readiness/compare/record.ts';
import { readRehearsal } from '../../../readiness/rehearsal/record.ts';
import { rehearsalSteps } from '../rehearsal/host-steps.ts';
import { rehearse } from '../rehearsal/rehearse.ts';
import { onBoth } from '../runner/running-pair.ts';
import type { TaskContext, TaskStep } from '../runner/task.ts';

/** A failure is ignored, because a peer of an earlier release has neither this step nor a finding. */
export const outdateRehearsal = ({ pair }: TaskContext): Promise<unknown> =>
  onBoth(pair, rehearsalSteps, (host) => host.outdate({}));

/** The hosts' files differ until both are patched. */
function isFault(finding: RehearsalFinding, stateDir: string): boolean {
  const [accepted, { ignored }] = [readRehearsal(stateDir, 'accepted'), readRecord(stateDir)];
  return finding.kind !== 'files' && !isAccepted(finding, accepted, (item) => ignored.includes(item));
}

function linesOf({ resource = 'the client tests', node, findings, reason }: RehearsedResource): string[] {
  const subject = `${resource} on ${node}`;
  const unjudged = reason === undefined ? [] : [`Not judged: ${subject}, because ${reason}.`];
  const lines = [...findings.map(({ text }) => `Note: ${subject}: ${text}.`), ...unjudged];
  return lines.length === 0 ? [`Passed: ${subject}`] : lines;
}

export const rehearsalStep = (context: TaskContext, node: string): TaskStep => ({
  title: `Rehearse the takeover on ${node}`,
  async perform() {
    const { pair, progress } = context;
    const rehearsed = await rehearse(pair, progress);
    if (!rehearsed.ok) return success(progress(`No rehearsal: ${describe(rehearsed.problem).what}`));
    for (const { resource, findings } of rehearsed.value.filter((one) => one.node === node)) {
      const fault = findings.find((finding) => isFault(finding, pair.directories.stateDir));
      if (fault === undefined) continue;
      const { text: reason, output } = fault;
      return failure('patch-rehearsal-failed', {
        node,
        reason,
        ...(resource && { resource }),
        ...(output && { output }),
      });
    }
    for (const line of rehearsed.value.flatMap(linesOf)) progress(plainText(line));
    await outdateRehearsal(context);
    return success(undefined);
  },
});
