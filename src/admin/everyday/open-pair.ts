/** Reads the running pair for an everyday command, and chooses the steps of its mode. */
import { ask } from '../../client/connection.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { haresourcesMode } from './haresources-mode.ts';
import type { CommandContext, Pair } from './mode.ts';

export async function openPair(context: CommandContext): Promise<Result<Pair>> {
  const status = await ask(context.runDir, 'status', {});
  if (!status.ok) return status;
  const { node: self, cluster: before, resourceManager } = status.value;
  if (before === undefined) return failure('command-not-applied', { node: self });
  const pair = { ...context, self, before };
  // Only crm mode needs the scheduler, which takes long to load.
  const mode =
    resourceManager === 'crm'
      ? await (await import('./crm-mode.ts')).openCrmMode(pair)
      : success(haresourcesMode(pair));
  return mode.ok ? success({ ...pair, mode: mode.value }) : mode;
}
