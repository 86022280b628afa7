/**
 * What runs is stopped with the parameters of its start, and in the order that held for it, also when the configuration says otherwise or
 * nothing of it since, and both the daemon and the host that knew it are gone. So calls and order of the last settings lie in the run
 * directory, with those of earlier ones that something still runs by.
 */
import { type StopOrderTable, withRemovedResources } from '../../core/config/resources/stop-order.ts';
import type { HostSettings } from '../../io/agents/host-settings.ts';
import { readPlainFile, replacePlainFile } from '../../io/files/plain-file.ts';
import type { InventoryEntry } from '../../ports/agents.ts';
import type { AgentCall } from '../../ports/planner.ts';

interface StoredCalls {
  readonly calls: Readonly<Record<string, AgentCall>>;
  readonly lettingGo: StopOrderTable;
}

const nothingStored: StoredCalls = { calls: {}, lettingGo: {} };

const bytesMax = 64 << 20;

/** For each settings that a daemon brings: the same with the calls and the order that it may not know any more. */
export function createCallStore(
  file: string,
  entries: () => readonly InventoryEntry[],
  unwritable: (reason: string) => void,
): (settings: HostSettings) => HostSettings {
  let stored = readStoredCalls(file);
  let written = '';
  return (settings) => {
    const held = entries();
    // A daemon in haresources mode may follow one in crm mode whose resources still run.
    if (settings.calls === undefined && !held.some(({ resource }) => resource.kind === 'call')) return settings;
    const former = held.flatMap(({ resource: { kind, args } }) => {
      const call = kind === 'call' && args[0] !== undefined ? stored.calls[args[0]] : undefined;
      return call === undefined ? [] : [[args[0]!, call] as const];
    });
    const next = settings.lettingGo ?? {};
    const removedGroups = new Set(held.flatMap(({ group }) => (next[group] === undefined ? [group] : [])));
    stored = {
      calls: { ...Object.fromEntries(former), ...settings.calls },
      lettingGo: withRemovedResources(next, stored.lettingGo, removedGroups),
    };
    const text = JSON.stringify(stored);
    try {
      if (text !== written) replacePlainFile(file, text, 0o600);
      written = text;
    } catch (error) {
      unwritable(String(error));
    }
    return { ...settings, ...stored };
  };
}

/** The table of the last settings that any agent host of this boot was given. */
export const storedStopPlan = (file: string): StopOrderTable => readStoredCalls(file).lettingGo;

function readStoredCalls(file: string): StoredCalls {
  try {
    const stored = JSON.parse(readPlainFile(file, bytesMax)?.toString() ?? '{}') as Partial<StoredCalls> | null;
    return { ...nothingStored, ...stored };
  } catch {
    return nothingStored;
  }
}
