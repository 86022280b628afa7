/**
 * The agent host's inventory: the resources that it has started and not stopped, and the operations in progress. The
 * guardian stops what is listed here, and a restarted daemon adopts it.
 *
 * Every change is appended to `<run-dir>/host-inventory.ndjson` before it takes effect, so that the next host knows
 * what a crashed one left behind. There is no fsync: the record only has to outlive the process, and after a reboot
 * nothing runs.
 *
 * The agent host is the separate process that runs resource agents. It outlives the daemon, and its guardian stops the
 * resources if the daemon dies or hangs. A listed resource is called held. A group is a line of haresources, or one
 * resource or promoted role in crm mode. A token is the unique ID of one operation, by which the next host recognizes
 * its processes.
 *
 * An entry's key consists of its group and its resource as written in the configuration. Its `index` is the resource's
 * position in the group, which is stopped from last to first.
 */

import type { InventoryFile, InventoryRecord } from '../../io/agent-host/inventory-file.ts';
import { inventoryKey } from '../../io/agents/inventory-key.ts';
import type { ProcessIdentity } from '../../io/process/process-identity.ts';
import type { GroupRenamed, InventoryEntry, Operation, OperationOutcome } from '../../ports/agents.ts';

export interface Inventory {
  entries(): InventoryEntry[];
  entryOf(operation: Pick<Operation, 'group' | 'resource'>): InventoryEntry | undefined;
  holds(operation: Pick<Operation, 'group' | 'resource'>): boolean;
  /**
   * Returns whether the resource's status action has reported "running" at least once, which makes its later "stopped"
   * credible.
   */
  statusSeenRunning(operation: Pick<Operation, 'group' | 'resource'>): boolean;
  isEmpty(): boolean;
  /**
   * Updates the positions of a group's resources after a reload has changed its list. The list names each resource as
   * it is `written` in haresources.
   */
  reorder(group: string, resources: readonly string[]): void;
  /** Moves the entries of a group to its new name. Returns the former and the present key of each entry. */
  rename(renamed: GroupRenamed): readonly (readonly [former: string, present: string])[];
  /**
   * Records a resource that already runs although this host has not started it. With `operation.isAdopted`, the daemon
   * has decided that it may stay. Otherwise a probe has only found it, and the entry is marked `found` until the daemon
   * decides.
   */
  keep(operation: Operation): void;
  /** Records that an operation is about to begin. */
  begin(operation: Operation, token: string): void;
  processStarted(operation: Operation, token: string, process: ProcessIdentity): void;
  /**
   * Records the result of an operation. `gone`: it is certain that the resource does not run, although a start or an
   * earlier stop has failed.
   */
  end(operation: Operation, outcome: OperationOutcome, gone: boolean): void;
}

/** `changed` is called synchronously after each change. */
export function createInventory(
  file: InventoryFile,
  initial: readonly InventoryEntry[],
  changed: () => void = () => undefined,
): Inventory {
  const entries = new Map<string, InventoryEntry>();
  const inFlight = new Map<string, Pick<InventoryRecord, 'token' | 'process'>>();
  for (const entry of initial) entries.set(inventoryKey(entry), inheritedEntry(entry));
  const record = (key: string): InventoryRecord => {
    const entry = entries.get(key);
    return { key, ...(entry === undefined ? {} : { entry }), ...inFlight.get(key) };
  };
  const write = (key: string): void => {
    // The callback supplies the whole state, in case the file has to be rewritten.
    file.append(record(key), () => [...new Set([...entries.keys(), ...inFlight.keys()])].map(record));
    changed();
  };

  return {
    entries: () => [...entries.values()],
    entryOf: (operation) => entries.get(inventoryKey(operation)),
    holds: (operation) => entries.has(inventoryKey(operation)),
    statusSeenRunning: (operation) => entries.get(inventoryKey(operation))?.statusSeenRunning === true,
    isEmpty: () => entries.size === 0,
    reorder(group, resources) {
      for (const [key, entry] of entries) {
        const index = resources.indexOf(entry.resource.written);
        if (entry.group !== group || index < 0 || index === entry.index) continue;
        entries.set(key, { ...entry, index });
        write(key);
      }
    },
    rename({ from, group, resources }) {
      const renamed = [...entries].filter(([, entry]) => entry.group === from);
      return renamed.map(([former, entry]) => {
        const present = { ...entry, group, resource: resources[entry.index] ?? entry.resource };
        const key = inventoryKey(present);
        // The new entry is written first. If the host dies in between, its successor sees the resource twice instead of
        // not at all.
        entries.set(key, present);
        write(key);
        entries.delete(former);
        write(former);
        return [former, key] as const;
      });
    },
    keep(operation) {
      const key = inventoryKey(operation);
      const held = entries.get(key);
      if (operation.isAdopted === true) entries.set(key, { ...entryOf(operation, 'running'), ...seenRunning(held) });
      else if (held === undefined) entries.set(key, { ...entryOf(operation, 'running'), found: true });
      else return;
      write(key);
    },
    begin(operation, token) {
      const key = inventoryKey(operation);
      // A resource counts as held from the beginning of its start, because the start may be half done when the host
      // dies.
      if (isStarting(operation))
        entries.set(key, { ...entryOf(operation, 'unknown'), ...seenRunning(entries.get(key)) });
      // During a stop its state is `unknown`, so that a daemon that connects meanwhile does not adopt it.
      if (operation.action === 'stop' && entries.get(key)?.state === 'running')
        entries.set(key, { ...entryOf(operation, 'unknown'), ...seenRunning(entries.get(key)) });
      inFlight.set(key, { token });
      write(key);
    },
    processStarted(operation, token, process) {
      const key = inventoryKey(operation);
      inFlight.set(key, { token, process });
      write(key);
    },
    end(operation, outcome, gone) {
      const key = inventoryKey(operation);
      inFlight.delete(key);
      const held = entries.get(key);
      if (operation.action === 'status' && outcome === 'running' && held !== undefined)
        entries.set(key, { ...held, statusSeenRunning: true });
      // For a status query, `gone` means that it has shown a resource to be stopped whose stop had failed, or that the
      // resource was never held.
      if (operation.action === 'status' && gone) entries.delete(key);
      // After a reload, the resource must be stopped with its new parameters.
      if (operation.action === 'reload-agent' && outcome === 'done' && held !== undefined)
        entries.set(key, { ...held, resource: operation.resource });
      if (isStarting(operation) || operation.action === 'stop') {
        const state = stateAfter(operation, outcome, gone);
        if (state === undefined) entries.delete(key);
        else entries.set(key, { ...entryOf(operation, state), ...seenRunning(held) });
      }
      write(key);
    },
  };
}

/** `migrate_from` completes a live migration to this node, so it leaves the resource running here as a start does. */
const isStarting = ({ action }: Operation): boolean => action === 'start' || action === 'migrate_from';

/**
 * Converts an entry of a crashed host. Its state becomes `unknown`. `wasRunning` records that it was running with no
 * start or stop in progress, so that the daemon can tell it from one that is half started or half stopped. The state
 * `stop-failed` is kept: S9 (a failed stop blocks every start).
 */
function inheritedEntry(entry: InventoryEntry): InventoryEntry {
  if (entry.state === 'stop-failed') return entry;
  return { ...entry, state: 'unknown', ...(entry.state === 'running' ? { wasRunning: true } : {}) };
}

/** Returns the state after a start or a stop, or undefined if the resource leaves the inventory. */
function stateAfter(
  operation: Operation,
  outcome: OperationOutcome,
  gone: boolean,
): InventoryEntry['state'] | undefined {
  if (operation.action === 'stop') return outcome === 'done' ? undefined : 'stop-failed';
  if (outcome === 'done') return 'running';
  // A failed start may have started part of the resource. Only a successful stop removes the entry then.
  return gone ? undefined : 'unknown';
}

const seenRunning = (entry: InventoryEntry | undefined): Pick<InventoryEntry, 'statusSeenRunning'> =>
  entry?.statusSeenRunning === true ? { statusSeenRunning: true } : {};

function entryOf(operation: Operation, state: InventoryEntry['state']): InventoryEntry {
  return { group: operation.group, index: operation.index, resource: operation.resource, state };
}
