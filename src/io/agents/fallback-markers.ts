/**
 * If the script that a haresources entry names is missing, Pairbeat uses an agent of the same purpose instead, a
 * fallback. This file restricts the fallback to the resources that it has started itself. A marker file in the agents'
 * state directory records each such start.
 *
 * An administrator may delete the script of a running service. The fallback knows nothing of that service and would
 * report it as stopped, and the peer would then start it a second time. So its stop fails instead: S9 (a failed stop
 * blocks every start).
 */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Operation, OperationResult } from '../../ports/agents.ts';
import { usesFallbackAgent } from './built-in/lookup.ts';
import type { HostSettings } from './host-settings.ts';

/**
 * Returns the result with which the operation is refused, or undefined if it may run. For a start, it creates the
 * marker. `wasStartedHere` means that this node has started the resource, and has not merely found it running.
 */
export function checkFallbackOperation(
  directory: string,
  { action, resource }: Operation,
  wasStartedHere: boolean,
): Pick<OperationResult, 'outcome' | 'reason'> | undefined {
  const marker = markerPath(directory, resource.written);
  // A resource that this node started without a marker was started by the script that is now missing.
  const mayManage = !wasStartedHere || existsSync(marker);
  if (action === 'start' && mayManage) {
    mkdirSync(directory, { recursive: true });
    writeFileSync(marker, '');
  }
  // Only a stop or status could wrongly report the service as stopped. A start runs even then, but leaves no marker.
  if (mayManage || (action !== 'stop' && action !== 'status')) return undefined;
  const reason = `The script that started ${resource.written} no longer exists. Restore it, or stop the service manually.`;
  return { outcome: action === 'stop' ? 'failed' : 'unknown', reason };
}

/**
 * Creates the marker for a resource that is adopted because the fallback has reported it running, so that it can be
 * monitored and stopped. The daemon does this, because the agent host may be of an older release. Returns the
 * operation for the host's inventory.
 */
export function markAdopted(settings: HostSettings, operation: Operation): Operation {
  if (operation.isConfirmed !== true || !usesFallbackAgent(operation.resource, settings)) return operation;
  try {
    checkFallbackOperation(settings.agentStateDir, operation, /* wasStartedHere */ false);
    return operation;
  } catch {
    // A resource that the host lists as merely found needs no marker.
    const { isAdopted: _, ...found } = operation;
    return found;
  }
}

/** Removes the marker after a successful stop. */
export const removeFallbackMarker = (directory: string, { resource }: Operation): void =>
  rmSync(markerPath(directory, resource.written), { force: true });

/** `written` is the resource as it is spelt in haresources, such as `apache::/etc/httpd.conf`. */
const markerPath = (directory: string, written: string): string =>
  join(directory, `stands-in-${written.replace(/[^A-Za-z0-9_.-]+/g, '_').slice(0, 180)}`);
