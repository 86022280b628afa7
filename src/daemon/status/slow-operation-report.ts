/** What `status` says of a start or a stop that takes long: what is waited for, until when, and which process it is. */

import { usPerMs } from '../../core/base/types.ts';
import type { GroupState } from '../../core/node/groups/group-state.ts';
import { hostFiles } from '../../io/agent-host/host-files.ts';
import { currentRecords, readInventoryFile } from '../../io/agent-host/inventory-file.ts';
import { inventoryKey } from '../../io/agents/inventory-key.ts';
import type { Operation } from '../../ports/agents.ts';
import type { GroupReport } from '../../protocol/status.ts';

/** Most services are up by then; who looks sooner sees `starting`. */
const reportAfterMs = 60_000;

/** The process group of the script that carries out an operation, if there is one. */
export type ProcessGroupOf = (operation: Operation) => number | undefined;

export function slowOperationReport(
  group: GroupState,
  nowUs: number,
  processGroupOf: ProcessGroupOf,
): Pick<GroupReport, 'underWay'> {
  const { inFlight, inFlightSinceUs } = group;
  const isChanging = group.ownership === 'starting' || group.ownership === 'stopping';
  if (inFlight === undefined || inFlightSinceUs === undefined || !isChanging) return {};
  const sinceMs = Math.round((nowUs - inFlightSinceUs) / usPerMs);
  const { action, resource, timeoutMs } = inFlight;
  if (sinceMs < reportAfterMs || (action !== 'start' && action !== 'stop')) return {};
  const processGroup = processGroupOf(inFlight);
  return {
    underWay: {
      resource: resource.written,
      action,
      sinceMs,
      limitMs: timeoutMs,
      ...(processGroup === undefined ? {} : { processGroup }),
    },
  };
}

/** The agent host writes down what it runs before it runs it; also one of an earlier version does. */
export function processGroupsIn(runDir: string | undefined): ProcessGroupOf {
  return (operation) => {
    if (runDir === undefined) return undefined;
    const records = currentRecords(readInventoryFile(hostFiles(runDir).inventory)?.records ?? []);
    return records.find(({ key }) => key === inventoryKey(operation))?.process?.pid;
  };
}
