/**
 * Applies changed parameters to a running OCF resource without restarting it. Under OCF API 1.1, an agent with the
 * `reload-agent` action can apply the parameters that its metadata marks as `reloadable`. If the agent lacks the
 * action, or another parameter has changed, the reload fails without being attempted, and the resource has to be
 * restarted.
 */

import { parseAgentMetadata } from '../../io/agents/agent-metadata.ts';
import type { ProcessResult } from '../../io/process/agent-process.ts';
import type { AgentCall } from '../../ports/planner.ts';
import type { ScriptResult } from './script-runner.ts';

/** Returns the names of the parameters whose values differ. */
export function changedParameters({ parameters: former }: AgentCall, { parameters: next }: AgentCall): string[] {
  const names = new Set([...Object.keys(former), ...Object.keys(next)]);
  return [...names].filter((name) => former[name] !== next[name]).sort();
}

/**
 * `changed` names the parameters that differ from those of the start. `call` runs one action of the agent, and
 * `toResult` turns its exit status into the result of the operation.
 */
export async function runReload(
  changed: readonly string[],
  call: (action: 'meta-data' | 'reload-agent') => Promise<ProcessResult>,
  toResult: (end: ProcessResult) => ScriptResult,
): Promise<ScriptResult> {
  const described = await call('meta-data');
  const metadata =
    described.kind === 'exited' && described.exitCode === 0 ? parseAgentMetadata(described.output) : undefined;
  if (metadata?.actions.some(({ name }) => name === 'reload-agent') !== true)
    return { outcome: 'failed', reason: 'its agent cannot reload parameters' };
  const notReloadable = changed.filter(
    (changedName) => !metadata.parameters.some(({ name, reloadable }) => name === changedName && reloadable === true),
  );
  if (notReloadable.length > 0)
    return { outcome: 'failed', reason: `its agent cannot reload ${notReloadable.join(', ')}` };
  return toResult(await call('reload-agent'));
}
