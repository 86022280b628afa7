/**
 * Runs a fence agent on behalf of this node itself, for storage fencing: it finds out whether the agent fences storage,
 * unfences this node, or asks whether it still has access. The daemon runs these calls in its own process.
 */
import type { FenceDevice } from '../../core/config/fencing/fence-device.ts';
import type { UnfenceAction, UnfenceOutcome } from '../../core/node/fencing/unfencing-state.ts';
import { askFenceAgent, declaresStorageFencing, hasAction, statusIsOff } from './fence-agent.ts';
import { describeResult, exitCodeOf } from './fence-report.ts';
import type { FenceRun } from './fence-run.ts';
import { findFenceProgram, notInstalled } from './find-device.ts';

export interface UnfenceReport {
  readonly outcome: UnfenceOutcome;
  readonly detail: string;
}

export async function runOnOwnDevice(
  device: FenceDevice,
  action: UnfenceAction,
  { run, node, haDir }: { readonly run: FenceRun; readonly node: string; readonly haDir: string },
): Promise<UnfenceReport> {
  const file = findFenceProgram(device.type, haDir);
  if (file === undefined) return { outcome: 'failed', detail: notInstalled };
  if (action === 'identify') {
    const isStorage = await declaresStorageFencing(file, run);
    if (isStorage === undefined) return { outcome: 'failed', detail: 'metadata: timed out' };
    return { outcome: isStorage ? 'storage' : 'power', detail: '' };
  }
  if (!(await hasAction(file, run, action)))
    return { outcome: 'failed', detail: `the fence agent has no "${action}" action` };
  const end = await askFenceAgent(device, file, run, action, node);
  const detail = describeResult(device, action, end);
  if (exitCodeOf(end) === 0) return { outcome: 'open', detail };
  return { outcome: action === 'status' && exitCodeOf(end) === statusIsOff ? 'cut' : 'failed', detail };
}
