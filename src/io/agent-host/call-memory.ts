/**
 * What runs is stopped with the parameters of its start, and in the order that held for it, also when the configuration says otherwise or
 * nothing of it since, and both the daemon and the host that knew it are gone. So calls and order of the last settings lie in the run
 * directory, with those of earlier ones that something still runs by.
 */
import { type StopOrderTable, withRemovedResources } from '../../core/config/resources/stop-order.ts';
import type { InventoryEntry } from '../../ports/agents.ts';
import type { AgentCall } from '../../ports/planner.ts';
import { readPlainFile, replacePlainFile } from '../files/plain-file.ts';
import type { HostSettings } from './host-settings.ts';

interface Known {
  readonly calls: Readonly<Record<string, AgentCall>>;
  readonly lettingGo: StopOrderTable;
}

const nothingKnown: Known = { calls: {}, lettingGo: {} };

const bytesMax = 64 << 20;

/** For each settings that a daemon brings: the same with the calls and the order that it may not know any more. */
export function createCallMemory(
  file: string,
  entries: () => readonly InventoryEntry[],
  unwritable: (reason: string) => void,
): (settings: HostSettings) => HostSettings {
  let known = lastKnown(file);
  let written = '';
  return (settings) => {
    const held = entries();
    // A daemon in haresources mode may follow one in crm mode whose resources still run.
    if (settings.calls === undefined && !held.some(({ resource }) => resource.kind === 'call')) return settings;
    const former = held.flatMap(({ resource: { kind, args } }) => {
      const call = kind === 'call' && args[0] !== undefined ? known.calls[args[0]] : undefined;
      return call === undefined ? [] : [[args[0]!, call] as const];
    });
    const next = settings.lettingGo ?? {};
    const gone = new Set(held.flatMap(({ group }) => (next[group] === undefined ? [group] : [])));
    known = {
      calls: { ...Object.fromEntries(former), ...settings.calls },
      lettingGo: withRemovedResources(next, known.lettingGo, gone),
    };
    const text = JSON.stringify(known);
    try {
      if (text !== written) replacePlainFile(file, text, 0o600);
      written = text;
    } catch (error) {
      unwritable(String(error));
    }
    return { ...settings, ...known };
  };
}

/** The table of the last settings that any agent host of this boot was given. */
export const lastLettingGo = (file: string): StopOrderTable => lastKnown(file).lettingGo;

function lastKnown(file: string): Known {
  try {
    const known = JSON.parse(readPlainFile(file, bytesMax)?.toString() ?? '{}') as Partial<Known> | null;
    return { ...nothingKnown, ...known };
  } catch {
    return nothingKnown;
  }
}
