/**
 * What this host started and has not stopped, and what it is doing right now. Every change is written to
 * `<run-dir>/host-inventory.ndjson` before it takes effect, so that the next host knows what a dead one left behind.
 * The file is append-only (one line a change, the last line of a key counts): a line costs a few microseconds, and a
 * line torn by a crash is the last one and stands for a change that had not begun. No fsync: run-dir is a tmpfs, and a
 * record that outlives the process is all that is asked for; after a reboot nothing runs and the file is ignored.
 */

import type { InventoryFile, InventoryRecord } from '../../io/agent-host/inventory-file.ts';
import { inventoryKey } from '../../io/agents/inventory-key.ts';
import type { ProcessIdentity } from '../../io/process/process-identity.ts';
import type { GroupRenamed, InventoryEntry, Operation, OperationOutcome } from '../../ports/agents.ts';

export interface Inventory {
  entries(): InventoryEntry[];
  entryOf(operation: Pick<Operation, 'group' | 'resource'>): InventoryEntry | undefined;
  holds(operation: Pick<Operation, 'group' | 'resource'>): boolean;
  /** Its status has told the truth once: "running" of what runs. */
  statusSeenRunning(operation: Pick<Operation, 'group' | 'resource'>): boolean;
  isEmpty(): boolean;
  /** A reload has put other resources between those that run. */
  reorder(group: string, resources: readonly string[]): void;
  /** What is held of a group belongs to another one from now on. Returns the former key of each entry, and the present one. */
  rename(renamed: GroupRenamed): readonly (readonly [former: string, present: string])[];
  /** Found running, and left alone until it is decided what becomes of it, or adopted without a start. */
  keep(operation: Operation): void;
  /** Before an operation begins. */
  begin(operation: Operation, token: string): void;
  processStarted(operation: Operation, token: string, process: ProcessIdentity): void;
  /** After it ended. `gone`: the agent made sure that a failed start left nothing behind, or a failed stop. */
  end(operation: Operation, outcome: OperationOutcome, gone: boolean): void;
}

/** `changed` is called after each change, before anything else is done. */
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
        // First the new line: a host that dies between the two knows it twice, and not at all otherwise.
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
      // A start in flight counts as held: it may have done half its work when the host dies.
      if (isStarting(operation))
        entries.set(key, { ...entryOf(operation, 'unknown'), ...seenRunning(entries.get(key)) });
      // A stop in flight as well: a daemon that connects meanwhile must not adopt what is about to be gone.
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
      if (operation.action === 'status' && gone) entries.delete(key);
      // It is to be stopped with the parameters that it has now.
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

const isStarting = ({ action }: Operation): boolean => action === 'start' || action === 'migrate_from';

/** What ran under a dead host runs perhaps; a failed stop stays one (S9). */
function inheritedEntry(entry: InventoryEntry): InventoryEntry {
  if (entry.state === 'stop-failed') return entry;
  return { ...entry, state: 'unknown', ...(entry.state === 'running' ? { wasRunning: true } : {}) };
}

function stateAfter(
  operation: Operation,
  outcome: OperationOutcome,
  gone: boolean,
): InventoryEntry['state'] | undefined {
  if (operation.action === 'stop') return outcome === 'done' ? undefined : 'stop-failed';
  if (outcome === 'done') return 'running';
  // Half started: only a successful stop makes sure (S9).
  return gone ? undefined : 'unknown';
}

const seenRunning = (entry: InventoryEntry | undefined): Pick<InventoryEntry, 'statusSeenRunning'> =>
  entry?.statusSeenRunning === true ? { statusSeenRunning: true } : {};

function entryOf(operation: Operation, state: InventoryEntry['state']): InventoryEntry {
  return { group: operation.group, index: operation.index, resource: operation.resource, state };
}
