/** Adds and removes the request of a unit, and keeps those of the other units. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { UnitRequest } from '../../../core/network/client-request.ts';
import { unitRequestsSchema } from '../../../protocol/requests.ts';
import { chooseRequests, nodeAsker, storeRequests } from '../../requests.ts';
import type { TaskContext, TaskStep } from '../runner/task.ts';

export async function replaceRequests(
  { pair }: TaskContext,
  units: readonly string[],
  added: readonly UnitRequest[] = [],
): Promise<Result<unknown>> {
  const { runDir } = pair.directories;
  const listed = await nodeAsker(runDir)({ kind: 'list' });
  if (!listed.ok) return listed;
  const { requests = [] } = listed.value;
  const wanted = [...requests.filter(({ unit }) => !units.includes(unit)), ...added];
  if (wanted.length > unitRequestsSchema.maxItems)
    return failure('service-too-many-requests', { limit: unitRequestsSchema.maxItems });
  return added.length === 0 && wanted.length === requests.length ? listed : storeRequests(runDir, wanted);
}

/** Only a request that the administrator has asked for can fail the command. */
export function requestStep(context: TaskContext, unit: string, url: string | undefined): TaskStep {
  const { pair, interrupted, progress } = context;
  return {
    title: url === undefined ? `Find a request with which to monitor ${unit}` : `Monitor ${unit} with ${url}`,
    async perform() {
      const choice = { unit, url, interrupted, waitMs: url === undefined ? 3000 : 30_000 };
      const chosen = await chooseRequests(nodeAsker(pair.directories.runDir), pair.nodes, choice);
      const [request] = chosen.ok ? chosen.value : [];
      const missing = chosen.ok ? failure('request-none-found', { unit }) : chosen;
      const stored = request === undefined ? missing : await replaceRequests(context, [unit], [request]);
      if (!stored.ok && url !== undefined) return stored;
      progress(
        stored.ok
          ? `${unit} answers ${request?.url}`
          : 'It gets no request, so a hang goes unnoticed. "pairbeat request add" adds one later.',
      );
      return success(undefined);
    },
    undo: () => replaceRequests(context, [unit]),
  };
}
