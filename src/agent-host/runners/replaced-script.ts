/**
 * A status that says "running" of a resource makes its later "stopped" count. That holds for the script that said it: an
 * administrator or an upgrade may put another one in its place, whose words nobody has heard yet. Of such a one only a
 * plain "stopped" counts; silence, other words or its usage are no answer, or a healthy service would be restarted for
 * them, and a stop that failed be taken for done (S9).
 */
import { statSync } from 'node:fs';
import { inventoryKey } from '../../io/agents/inventory-key.ts';
import type { Operation } from '../../ports/agents.ts';
import type { StatusVerdict } from './script-status.ts';

/** Resource to the script that said "running" of it last. */
const trustedScripts = new Map<string, string>();
/** Far more than a pair has; the oldest is forgotten. */
const trustedScriptsMax = 2000;

export interface StatusAnswer {
  readonly verdict: StatusVerdict;
  readonly exitCode: number;
  readonly output: string;
}

export function verdictForScriptVersion(file: string, operation: Operation, answer: StatusAnswer): StatusVerdict {
  const key = inventoryKey(operation);
  const identity = identityOf(file);
  if (answer.verdict === 'running') {
    trustedScripts.delete(key);
    trustedScripts.set(key, identity);
    if (trustedScripts.size > trustedScriptsMax) trustedScripts.delete(trustedScripts.keys().next().value ?? '');
    return 'running';
  }
  const before = trustedScripts.get(key);
  if (answer.verdict !== 'not-running' || before === undefined || before === identity) return answer.verdict;
  return isClearlyStopped(answer) ? 'not-running' : 'unknown';
}

/** In words, or with the exit code that LSB has for it; 3 is also how many a script ends that knows no status. */
function isClearlyStopped({ exitCode, output }: StatusAnswer): boolean {
  if (/\b(not\s+running|stopped|dead|inactive|down)\b/i.test(output)) return true;
  return exitCode === 3 && !/usage/i.test(output);
}

function identityOf(file: string): string {
  const found = statSync(file, { throwIfNoEntry: false });
  return found === undefined ? file : `${file} ${found.ino} ${found.size} ${found.mtimeMs}`;
}
