/**
 * The history of this node's attempts to fence its peer, as `stonith_admin --history` and `crm_mon` show it.
 *
 * The daemon's own record is evidence, and is never erased. `stonith_admin --cleanup` stores its time in the run
 * directory instead, and these commands leave out the attempts before it.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RawElement } from '../../../core/cib/model.ts';
import type { FenceAttemptReport, StatusReport } from '../../../protocol/status.ts';
import { element } from './element.ts';

const fileIn = (runDir: string): string => join(runDir, 'fence-history-cleared');

/** Throws if the file cannot be written, as for any user but root. */
export const clearFenceHistory = (runDir: string): void =>
  writeFileSync(fileIn(runDir), `${Date.now()}\n`, { mode: 0o644 });

/** Returns this node's attempts to fence its peer since the last cleanup, newest first. */
export function unclearedAttempts(runDir: string, status: StatusReport): readonly FenceAttemptReport[] {
  const sinceCleanupMs = Date.now() - clearedAtMs(runDir);
  // A cleanup that seems to be in the future hides nothing: the clock was set back.
  return (status.fencing?.history ?? []).filter(({ ageMs }) => !(sinceCleanupMs >= 0 && ageMs > sinceCleanupMs));
}

function clearedAtMs(runDir: string): number {
  try {
    return Number(readFileSync(fileIn(runDir), 'utf8'));
  } catch {
    return 0;
  }
}

export interface FenceEvent {
  readonly attempt: FenceAttemptReport;
  readonly target: string;
  /** The node that made the attempt. */
  readonly origin: string;
}

export function fenceEventElement({ attempt, target, origin }: FenceEvent): RawElement {
  const isConfirmed = attempt.outcome === 'confirmed';
  return element('fence_event', {
    action: attempt.action === 'reset' ? 'reboot' : 'off',
    target,
    // `who` is the user who asked for the fencing. It is absent if the daemon fenced on its own.
    client: attempt.who ?? 'heartbeat',
    origin,
    status: isConfirmed ? 'success' : 'failed',
    delegate: isConfirmed ? origin : undefined,
    completed: dateText(attempt),
  });
}

/** Returns the line of `crm_mon` for an attempt. */
export function fenceEventText(event: FenceEvent): string {
  const { action, target, client, origin, status, completed } = fenceEventElement(event).attributes;
  const source = `client=${client}, origin=${origin}`;
  const outcome = status === 'success' ? `successful: delegate=${origin}, ${source}` : `failed: ${source}`;
  return `${action} of ${target} ${outcome}, completed='${completed}'`;
}

export const epochOf = ({ ageMs }: FenceAttemptReport): number => Math.floor((Date.now() - ageMs) / 1000);

/** Formats the time as Pacemaker does: `2022-12-01 10:00:00 +01:00`. */
export function dateText(attempt: FenceAttemptReport): string {
  const at = new Date(epochOf(attempt) * 1000);
  const minutes = -at.getTimezoneOffset();
  const local = new Date(at.getTime() + minutes * 60_000).toISOString();
  const two = (value: number): string => String(Math.floor(Math.abs(value))).padStart(2, '0');
  return `${local.slice(0, 10)} ${local.slice(11, 19)} ${minutes < 0 ? '-' : '+'}${two(minutes / 60)}:${two(minutes % 60)}`;
}

export function fenceEventsOf(runDir: string, status: StatusReport): FenceEvent[] {
  const target = status.nodes.find(({ self }) => !self)?.name ?? '';
  return unclearedAttempts(runDir, status).map((attempt) => ({ attempt, target, origin: status.node }));
}
