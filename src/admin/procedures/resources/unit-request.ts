/** Adds and removes the request of a unit, and keeps those of the other units. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { UnitRequest } from '../../../core/network/client-request.ts';
import { unitRequestsSchema } from '../../../protocol/requests.ts';
import { chooseRequests, nodeAsker, noRequestText, storeRequests } from '../../requests.ts';
import type { TaskContext, TaskStep } from '../runner/task.ts';

export async function replaceRequests(
  { pair }: TaskContext,
  units: readonly string[],
  added: readonly UnitRequest[] = [],
  areAwaited = false,
): Promise<Result<unknown>> {
  const { runDir } = pair.directories;
  const listed = await nodeAsker(runDir)({ kind: 'list' });
  if (!listed.ok) return listed;
  const { requests = [], awaited = [] } = listed.value;
  const wanted = [...requests.filter(({ unit }) => !units.includes(unit)), ...added];
  if (wanted.length > unitRequestsSchema.maxItems)
    return failure('service-too-many-requests', { limit: unitRequestsSchema.maxItems });
  const stillAwaited = [...awaited.filter((unit) => !units.includes(unit)), ...(areAwaited ? units : [])];
  const isSame = added.length === 0 && wanted.length === requests.length && stillAwaited.length === awaited.length;
  return isSame ? listed : storeRequests(runDir, wanted, stillAwaited);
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
      const stored = request === undefined ? missing : await replaceRequests(context, [unit], [request], true);
      if (!stored.ok && url !== undefined) return stored;
      if (request === undefined) await replaceRequests(context, [unit], [], true);
      progress(
        stored.ok
          ? `${unit} answers ${request?.url}`
          : request === undefined
            ? noRequestText(unit)
            : 'It gets no request, so a hang goes unnoticed. "pairbeat request add" adds one later.',
      );
      return success(undefined);
    },
    undo: () => replaceRequests(context, [unit]),
  };
}
