/**
 * The interface of a fence adapter, which drives one kind of fence device for `fencer.ts`, and the reports that it
 * returns. It also has the helpers with which the adapters turn a program's exit status into a report.
 */
import type { FenceDevice } from '../../core/config/fencing/fence-device.ts';
import type { FenceAction, FenceOutcome, FencePower } from '../../core/node/fencing/settings.ts';
import type { ProcessResult } from '../process/agent-process.ts';
import { summarizeDeviceOutput } from './device-output.ts';
import type { FenceRun } from './fence-run.ts';

/** An adapter adds `mayResume` if the hypervisor reports a lock or saved memory. */
export type DeviceResult = ProcessResult & Pick<FenceReport, 'mayResume'>;

export interface FenceReport {
  /** `confirmed`: the device reported success. `failed`: it refused or was not run. `unknown`: no clear result. */
  readonly outcome: FenceOutcome;
  /** The device's status was OFF after the action. */
  readonly verified: boolean;
  /** The hypervisor reports a lock or saved memory, so the guest may continue with its resources. */
  readonly mayResume?: true;
  readonly detail: string;
  /**
   * Powers the target on again. It is run after the result has been reported, and its failure does not change the
   * result.
   */
  readonly restorePower?: (run: FenceRun) => Promise<ProcessResult>;
}

export interface ProbeReport extends Pick<FenceReport, 'mayResume'> {
  readonly ok: boolean;
  readonly detail: string;
  /** The target's power state, as the answer to a `power` query. */
  readonly power?: FencePower;
}

/** Drives one kind of device. `probe` checks that the device works, without affecting the target. */
export interface FenceAdapter {
  fence(run: FenceRun, action: FenceAction, target: string): Promise<FenceReport>;
  probe(run: FenceRun, target: string): Promise<ProbeReport>;
  /** Queries whether the target has power. Absent if this kind of device cannot report that. */
  power?(run: FenceRun, target: string): Promise<ProbeReport>;
  /** Powers the target on as a request of its own. `restorePower`, by contrast, completes a reset. */
  switchOn(run: FenceRun, target: string): Promise<ProbeReport>;
}

/** Returns the exit code, or undefined if the program was killed or never ran. */
export function exitCodeOf(end: ProcessResult): number | undefined {
  return end.kind === 'exited' ? end.exitCode : undefined;
}

/** Returns one line about how the program ended. If it exited, that is a line of its output with passwords masked. */
export function describeResult(device: FenceDevice, action: string, end: ProcessResult): string {
  switch (end.kind) {
    case 'not-started':
      return `${action}: the program could not be run (${end.reason})`;
    case 'timeout':
      return `${action}: timed out and was killed`;
    case 'signalled':
      return `${action}: ended by ${end.signal}`;
    default: {
      const summary = summarizeDeviceOutput(device, end.output, end.errorOutput);
      return summary === '' && end.exitCode !== 0 ? `${action}: exit code ${end.exitCode}` : summary;
    }
  }
}

/**
 * Returns the report for an action that did not succeed. A program that exited with an error or never ran has `failed`.
 * If it was killed, the outcome is `unknown`, because it may have acted. Neither counts as a confirmation.
 */
export function unconfirmedReport(device: FenceDevice, action: string, end: DeviceResult): FenceReport {
  const outcome = end.kind === 'exited' || end.kind === 'not-started' ? 'failed' : 'unknown';
  return { outcome, verified: false, detail: describeResult(device, action, end), ...resumable(end) };
}

export const resumable = ({ mayResume }: DeviceResult): Pick<FenceReport, 'mayResume'> =>
  mayResume ? { mayResume } : {};
