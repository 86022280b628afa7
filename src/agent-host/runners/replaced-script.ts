/**
 * Guards against misreading the status of a script that was replaced while its resource runs, for example by an
 * upgrade.
 *
 * As in Heartbeat, a script's resource counts as stopped if the status output does not contain "running" or "OK". That
 * is reliable for a script that has reported "running" before. A replacement may phrase its output differently, so only
 * a clear "stopped" from it counts, and any other `not-running` becomes `unknown`. Otherwise a healthy service would be
 * restarted, or a failed stop would count as successful, against S9 (a failed stop blocks every start).
 */
import { statSync } from 'node:fs';
import { inventoryKey } from '../../io/agents/inventory-key.ts';
import type { Operation } from '../../ports/agents.ts';
import type { StatusVerdict } from './script-status.ts';

/** For each resource, the version of the script (path, inode, size and time) that last reported it as running. */
const trustedScripts = new Map<string, string>();
/** The limit is far above any real number of resources. Beyond it, the oldest entry is dropped. */
const trustedScriptsMax = 2000;

export interface StatusAnswer {
  /** What the exit code and output mean by the usual rules for this kind of script. */
  readonly verdict: StatusVerdict;
  readonly exitCode: number;
  readonly output: string;
}

export function verdictForScriptVersion(file: string, operation: Operation, answer: StatusAnswer): StatusVerdict {
  // The key names the resource by its group and its entry as written in the configuration.
  const key = inventoryKey(operation);
  const identity = identityOf(file);
  if (answer.verdict === 'running') {
    // Deleting first moves the entry to the end of the map, so the first entry is always the least recently confirmed.
    trustedScripts.delete(key);
    trustedScripts.set(key, identity);
    if (trustedScripts.size > trustedScriptsMax) trustedScripts.delete(trustedScripts.keys().next().value ?? '');
    return 'running';
  }
  const before = trustedScripts.get(key);
  if (answer.verdict !== 'not-running' || before === undefined || before === identity) return answer.verdict;
  return isClearlyStopped(answer) ? 'not-running' : 'unknown';
}

/**
 * Recognizes "stopped" in the output, or LSB's exit code 3. Many scripts without a status action also exit with 3,
 * after a usage message.
 */
function isClearlyStopped({ exitCode, output }: StatusAnswer): boolean {
  if (/\b(not\s+running|stopped|dead|inactive|down)\b/i.test(output)) return true;
  return exitCode === 3 && !/usage/i.test(output);
}

function identityOf(file: string): string {
  const found = statSync(file, { throwIfNoEntry: false });
  return found === undefined ? file : `${file} ${found.ino} ${found.size} ${found.mtimeMs}`;
}
