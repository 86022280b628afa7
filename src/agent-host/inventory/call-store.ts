/**
 * Remembers how running resources were started in crm mode, in `<run-dir>/host-calls.json`. A "call" is the agent and
 * the parameters of one resource.
 *
 * A resource must be stopped with the parameters of its start and in the order that applied then, even if the
 * configuration has changed since and both the daemon and the agent host were restarted. So the file holds the calls
 * and the stop order of the latest settings, plus earlier ones that a running resource still needs.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon. `entries` returns the
 * resources that it has started and not stopped. In crm mode such a resource has the kind `call`, its first argument is
 * the name of its call, and its `group` is its key in the stop order. The name of a call contains a digest of the agent
 * and parameters, so changed parameters get a new name and do not overwrite the old call.
 */
import { createTranslation, translatingParser } from '../../core/base/format-names.ts';
import { type JsonValidator, jsonValidator } from '../../core/base/json.ts';
import { type StopOrderTable, withRemovedResources } from '../../core/config/resources/stop-order.ts';
import { hostSettingsNames } from '../../io/agent-host/host-names.ts';
import type { HostSettings } from '../../io/agents/host-settings.ts';
import { readPlainFile, replacePlainFile } from '../../io/files/plain-file.ts';
import type { InventoryEntry } from '../../ports/agents.ts';
import type { AgentCall } from '../../ports/planner.ts';

interface StoredCalls {
  readonly calls: Readonly<Record<string, AgentCall>>;
  /** The order in which the resources are stopped if the daemon dies and the agent host has to stop them itself. */
  readonly stopOrder: StopOrderTable;
}

const nothingStored: StoredCalls = { calls: {}, stopOrder: {} };

const validateStoredCalls: JsonValidator<Partial<StoredCalls>> = jsonValidator({
  type: 'object',
  properties: {
    calls: {
      type: 'object',
      additionalProperties: {
        type: 'object',
        properties: { class: { type: 'string' }, type: { type: 'string' }, parameters: { type: 'object' } },
        required: ['class', 'type', 'parameters'],
      },
    },
    stopOrder: {
      type: 'object',
      additionalProperties: {
        type: 'object',
        properties: { after: { type: 'array', items: { type: 'string' } } },
        required: ['after'],
      },
    },
  },
});

/** Some properties have other names in the file than in the code, so that hosts of all releases can read it. */
const storedNames = createTranslation(hostSettingsNames);
const parseStoredCalls = translatingParser(storedNames, validateStoredCalls);

const bytesMax = 64 << 20;

/**
 * Returns a function that completes a daemon's settings with the calls and stop order of running resources that the
 * daemon no longer knows, and stores the result. If the file cannot be written, `unwritable` is called with the reason,
 * and the completed settings are still returned.
 */
export function createCallStore(
  file: string,
  entries: () => readonly InventoryEntry[],
  unwritable: (reason: string) => void,
): (settings: HostSettings) => HostSettings {
  let stored = readStoredCalls(file);
  let written = '';
  return (settings) => {
    const held = entries();
    // Haresources mode needs no calls, unless resources that a daemon in crm mode started are still running.
    if (settings.calls === undefined && !held.some(({ resource }) => resource.kind === 'call')) return settings;
    const former = held.flatMap(({ resource: { kind, args } }) => {
      const call = kind === 'call' && args[0] !== undefined ? stored.calls[args[0]] : undefined;
      return call === undefined ? [] : [[args[0]!, call] as const];
    });
    const next = settings.stopOrder ?? {};
    const removedGroups = new Set<string>(held.flatMap(({ group }) => (next[group] === undefined ? [group] : [])));
    // An order may lead through resources that do not run here. The loop also visits the keys that it adds.
    for (const key of removedGroups)
      for (const dependent of stored.stopOrder[key]?.after ?? [])
        if (next[dependent] === undefined) removedGroups.add(dependent);
    stored = {
      calls: { ...Object.fromEntries(former), ...settings.calls },
      // Running resources that the new order lacks keep their entries from the stored one.
      stopOrder: withRemovedResources(next, stored.stopOrder, removedGroups),
    };
    const text = JSON.stringify(storedNames.encode(stored));
    try {
      if (text !== written) replacePlainFile(file, text, 0o600);
      written = text;
    } catch (error) {
      unwritable(String(error));
    }
    return { ...settings, ...stored };
  };
}

/** Returns the stop order that the last agent host of this boot stored. */
export const storedStopOrder = (file: string): StopOrderTable => readStoredCalls(file).stopOrder;

/** A missing or damaged file counts as empty, so that it does not keep the host from starting. */
function readStoredCalls(file: string): StoredCalls {
  try {
    const stored = parseStoredCalls(readPlainFile(file, bytesMax)?.toString() ?? '{}');
    return stored.ok ? { ...nothingStored, ...stored.value } : nothingStored;
  } catch {
    return nothingStored;
  }
}
