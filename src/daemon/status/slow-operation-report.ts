/**
 * Builds the `underWay` part of a group's status, for a start or stop that is taking long. It names the resource, the
 * elapsed time, the timeout, and the process group that an operator could kill.
 *
 * A group is a line of haresources, or one resource or promoted role in crm mode. The agent host is the separate
 * process that runs resource agents.
 */

import { usPerMs } from '../../core/base/types.ts';
import type { GroupState } from '../../core/node/groups/group-state.ts';
import { hostFiles } from '../../io/agent-host/host-files.ts';
import { currentRecords, readInventoryFile } from '../../io/agent-host/inventory-file.ts';
import { inventoryKey } from '../../io/agents/inventory-key.ts';
import type { Operation } from '../../ports/agents.ts';
import type { GroupReport } from '../../protocol/status.ts';

/** Most resources start within this time. Before it, the status shows only `starting` or `stopping`. */
const reportAfterMs = 60_000;

/** Returns the process group of the script that runs an operation, if there is one. */
export type ProcessGroupOf = (operation: Operation) => number | undefined;

export function slowOperationReport(
  group: GroupState,
  nowUs: number,
  processGroupOf: ProcessGroupOf,
): Pick<GroupReport, 'underWay'> {
  // `inFlight` is the group's operation that has been sent to the agent host and has no result yet.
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

/**
 * Looks process groups up in the agent host's inventory file. Hosts of all releases record an operation there before
 * they run it.
 */
export function processGroupsIn(runDir: string | undefined): ProcessGroupOf {
  return (operation) => {
    if (runDir === undefined) return undefined;
    // The file is a log, and `currentRecords` keeps the last record of each resource that is held or being operated on.
    // Each script leads its own process group, so its pid is also the ID of that group.
    const records = currentRecords(readInventoryFile(hostFiles(runDir).inventory)?.records ?? []);
    return records.find(({ key }) => key === inventoryKey(operation))?.process?.pid;
  };
}
