/**
 * Keeps in order what runs here and depends on the machine's network: whenever devices, addresses or routes change, agents
 * that have a `refresh` look again. At once where nothing has changed for a moment, else no more often than the looking
 * costs little. Nothing is listened to while no such resource runs.
 */
import { derived } from '../../core/base/derived.ts';
import type { BuiltInRunner } from '../../io/agents/built-in/runner.ts';
import type { GuardianCredentials, InventoryEntry } from '../../ports/agents.ts';
import type { Inventory } from '../inventory/inventory.ts';

export interface NetworkRefresherSystem {
  readonly inventory: Pick<Inventory, 'entries'>;
  readonly builtIn: Pick<BuiltInRunner, 'wantsRefresh' | 'refresh'>;
  /** Calls back after each change until closed. */
  listen(changed: () => void): { close(): void };
  nowMs(): number;
}

export interface NetworkRefresher {
  /** Something was started, adopted or stopped. */
  inventoryChanged(): void;
  /** Who the other node is, and where it lives, as far as the daemon knows. */
  setCredentials(credentials: GuardianCredentials | undefined): void;
  peerAddresses(): readonly string[];
  pingAddresses(): readonly string[];
}

/** Of the time at most this part is spent on looking. */
const shareOfTime = 1 / 20;
const minimumPauseMs = 10;

export function createNetworkRefresher(system: NetworkRefresherSystem): NetworkRefresher {
  let listening: { close(): void } | undefined;
  let pending: NodeJS.Timeout | undefined;
  let credentials: GuardianCredentials | undefined;
  let busy = false;
  /** A change came while the last one was being followed. */
  let changedWhileBusy = false;
  let lastRefresh = { atMs: Number.NEGATIVE_INFINITY, tookMs: 0 };

  /** Asked of all that is held with each change of one. */
  const needsRefresh = derived((entry: InventoryEntry) => isRunning(entry) && system.builtIn.wantsRefresh(entry));
  const entriesToRefresh = (): InventoryEntry[] => system.inventory.entries().filter(needsRefresh);

  const refreshAll = async (): Promise<void> => {
    pending = undefined;
    busy = true;
    const beganMs = system.nowMs();
    for (const entry of entriesToRefresh()) await system.builtIn.refresh(entry);
    const atMs = system.nowMs();
    lastRefresh = { atMs, tookMs: atMs - beganMs };
    busy = false;
    if (changedWhileBusy) changed();
  };

  const changed = (): void => {
    changedWhileBusy = busy;
    if (busy || pending !== undefined || listening === undefined) return;
    const pauseMs = Math.max(minimumPauseMs, lastRefresh.tookMs / shareOfTime);
    pending = setTimeout(() => void refreshAll(), Math.max(0, lastRefresh.atMs + pauseMs - system.nowMs()));
    pending.unref();
  };

  return {
    setCredentials(newCredentials) {
      credentials = newCredentials;
      changed();
    },
    peerAddresses: () => addressesOfPeer(credentials),
    pingAddresses: () => credentials?.pings ?? [],
    inventoryChanged() {
      const hasEntries = entriesToRefresh().length > 0;
      if (hasEntries && listening === undefined) listening = system.listen(changed);
      if (hasEntries || listening === undefined) return;
      listening.close();
      listening = undefined;
      clearTimeout(pending);
      pending = undefined;
    },
  };
}

/** What ran when the host before this one died runs on until somebody decides otherwise. */
const isRunning = ({ state, wasRunning }: InventoryEntry): boolean => state === 'running' || wasRunning === true;

/** Its own addresses, as it has told them, and those that the unicast links name. */
function addressesOfPeer(credentials: GuardianCredentials | undefined): readonly string[] {
  const advertised = (credentials?.addresses ?? []).map((address) => address.replace(/^\[?([^\]]+)\]?:\d+$/, '$1'));
  const configured = (credentials?.links ?? []).flatMap((link) => ('peerAddress' in link ? [link.peerAddress] : []));
  return [...new Set([...advertised, ...configured])];
}
