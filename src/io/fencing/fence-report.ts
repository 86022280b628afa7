/** What an attempt, or a question whether a device could act, ends with; and how programs' ends are read. */
import type { FenceDevice } from '../../core/config/fencing/fence-device.ts';
import type { FenceAction, FenceOutcome, FencePower } from '../../core/node/fencing/settings.ts';
import type { ProcessResult } from '../process/agent-process.ts';
import { summarizeDeviceOutput } from './device-output.ts';
import type { FenceRun } from './fence-run.ts';

export interface FenceReport {
  readonly outcome: FenceOutcome;
  /** The device's own status said OFF afterwards. */
  readonly verified: boolean;
  readonly detail: string;
  /** Best effort, after the answer has gone out: power is given back. */
  readonly restorePower?: (run: FenceRun) => Promise<ProcessResult>;
}

export interface ProbeReport {
  readonly ok: boolean;
  readonly detail: string;
  readonly power?: FencePower;
}

/** How a kind of device is driven. Each is told to act, or only asked. */
export interface FenceAdapter {
  fence(run: FenceRun, action: FenceAction, target: string): Promise<FenceReport>;
  probe(run: FenceRun, target: string): Promise<ProbeReport>;
  /** Whether the target has power; absent where such a device cannot tell. */
  power?(run: FenceRun, target: string): Promise<ProbeReport>;
  switchOn(run: FenceRun, target: string): Promise<ProbeReport>;
}

/** It ended by itself with this code; undefined when it was killed, or died, or never ran. */
export function exitCodeOf(end: ProcessResult): number | undefined {
  return end.kind === 'exited' ? end.exitCode : undefined;
}

export function describeResult(device: FenceDevice, action: string, end: ProcessResult): string {
  switch (end.kind) {
    case 'not-started':
      return `${action}: it could not be run (${end.reason})`;
    case 'timeout':
      return `${action}: no end in time, killed`;
    case 'signalled':
      return `${action}: ended by ${end.signal}`;
    default: {
      const summary = summarizeDeviceOutput(device, end.output, end.errorOutput);
      return summary === '' && end.exitCode !== 0 ? `${action}: exit code ${end.exitCode}` : summary;
    }
  }
}

/**
 * S8: an action that did not end with success. What said "no" by itself has failed; of what was killed or died nobody
 * knows whether it had done its work.
 */
export function unconfirmedReport(device: FenceDevice, action: string, end: ProcessResult): FenceReport {
  const outcome = end.kind === 'exited' || end.kind === 'not-started' ? 'failed' : 'unknown';
  return { outcome, verified: false, detail: describeResult(device, action, end) };
}
