/**
 * Other parameters for a resource that runs. OCF (API 1.1): an agent that has `reload-agent` takes in those that its meta-data calls
 * `reloadable`. Where another one has changed, or the agent cannot do it, nothing is called, and the resource has to be restarted.
 */

import { parseAgentMetadata } from '../../io/agents/agent-metadata.ts';
import type { ProcessResult } from '../../io/process/agent-process.ts';
import type { AgentCall } from '../../ports/planner.ts';
import type { ScriptResult } from './script-runner.ts';

/** Names of what is not the same in both; the configuration may say the same in other words. */
export function changedParameters({ parameters: former }: AgentCall, { parameters: next }: AgentCall): string[] {
  const names = new Set([...Object.keys(former), ...Object.keys(next)]);
  return [...names].filter((name) => former[name] !== next[name]).sort();
}

export async function runReload(
  changed: readonly string[],
  call: (action: 'meta-data' | 'reload-agent') => Promise<ProcessResult>,
  toResult: (end: ProcessResult) => ScriptResult,
): Promise<ScriptResult> {
  const described = await call('meta-data');
  const metadata =
    described.kind === 'exited' && described.exitCode === 0 ? parseAgentMetadata(described.output) : undefined;
  if (metadata?.actions.some(({ name }) => name === 'reload-agent') !== true)
    return { outcome: 'failed', reason: 'its agent takes in no parameters while it runs' };
  const notReloadable = changed.filter(
    (changedName) => !metadata.parameters.some(({ name, reloadable }) => name === changedName && reloadable === true),
  );
  if (notReloadable.length > 0)
    return { outcome: 'failed', reason: `its agent does not take in ${notReloadable.join(', ')}` };
  return toResult(await call('reload-agent'));
}
