/**
 * Reads the outcome of a hook from the agent host's log message. A host from before 1.0.0 outlives an upgrade, and sends
 * `hookEnded` without an outcome, but directly after that message.
 */
import type { Problem } from '../../core/base/result.ts';
import type { HookOutcome } from '../../ports/agents.ts';

export function loggedOutcomeOf({ code, fields }: Problem): HookOutcome | undefined {
  if (code === 'hook-done') return { kind: 'succeeded', how: 'exit code 0' };
  // The hook's output is left out, because such a host does not mask secrets in it.
  return code === 'hook-failed' ? { kind: 'failed', how: String(fields['how']) } : undefined;
}
