/**
 * What stands in for a missing script may stop, and be asked about, only what it has started itself. Somebody may have removed the
 * script of a service that runs: the stand-in would call stopped what it never saw, and the other node would start it too (S9).
 */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Operation } from '../../ports/agents.ts';
import type { ScriptResult } from './script-runner.ts';

/**
 * Undefined: go on. `wasStartedHere`: it runs here by a start, and has not merely been found running; whose start that was the mark tells.
 */
export function checkFallbackOperation(
  directory: string,
  { action, resource }: Operation,
  wasStartedHere: boolean,
): ScriptResult | undefined {
  const marker = markerPath(directory, resource.written);
  const mayManage = !wasStartedHere || existsSync(marker);
  if (action === 'start' && mayManage) {
    mkdirSync(directory, { recursive: true });
    writeFileSync(marker, '');
  }
  if (mayManage || (action !== 'stop' && action !== 'status')) return undefined;
  const reason = `The script with which ${resource.written} was started is gone. Put it back, or stop the service by hand.`;
  return { outcome: action === 'stop' ? 'failed' : 'unknown', reason };
}

/** After a stop that has succeeded. */
export const removeFallbackMarker = (directory: string, { resource }: Operation): void =>
  rmSync(markerPath(directory, resource.written), { force: true });

const markerPath = (directory: string, written: string): string =>
  join(directory, `stands-in-${written.replace(/[^A-Za-z0-9_.-]+/g, '_').slice(0, 180)}`);
