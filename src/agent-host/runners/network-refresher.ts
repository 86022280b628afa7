/**
 * Calls the `refresh` action of built-in agents whenever devices, addresses, routes or packet filter rules change, so
 * that they can repair what their running resources depend on. The first change is handled at once, and further ones at
 * a rate that keeps the cost low. The agent host subscribes to changes only while such a resource runs.
 *
 * This file also gives the agents the addresses of the peer and of the ping nodes.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon. A built-in agent, such as
 * IPsrcaddr, runs inside it. The credentials are what the daemon sends so that the host can reach the peer if the
 * daemon dies; only their addresses are used here.
 */
import { derived } from '../../core/base/derived.ts';
import type { BuiltInRunner } from '../../io/agents/built-in/runner.ts';
import type { GuardianCredentials, InventoryEntry } from '../../ports/agents.ts';
import type { Inventory } from '../inventory/inventory.ts';

export interface NetworkRefresherSystem {
  readonly inventory: Pick<Inventory, 'entries'>;
  readonly builtIn: Pick<BuiltInRunner, 'wantsRefresh' | 'refresh'>;
  /** Calls `changed` after each change of the network, until it is closed. */
  listen(changed: () => void): { close(): void };
  nowMs(): number;
}

export interface NetworkRefresher {
  /** Called when a resource has been started, adopted or stopped. */
  inventoryChanged(): void;
  /** Takes the peer's addresses and the ping nodes from the credentials that the daemon sends for the guardian. */
  setCredentials(credentials: GuardianCredentials | undefined): void;
  peerAddresses(): readonly string[];
  pingAddresses(): readonly string[];
}

/** At most this share of the time is spent on refreshing. */
const shareOfTime = 1 / 20;
const minimumPauseMs = 10;

export function createNetworkRefresher(system: NetworkRefresherSystem): NetworkRefresher {
  let listening: { close(): void } | undefined;
  let pending: NodeJS.Timeout | undefined;
  let credentials: GuardianCredentials | undefined;
  let busy = false;
  /** A change arrived while a refresh was running. */
  let changedWhileBusy = false;
  let lastRefresh = { atMs: Number.NEGATIVE_INFINITY, tookMs: 0 };

  /** `derived` caches the answer per entry, because every change of the inventory asks it for all entries. */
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
      // The agents' routes depend on these addresses, so new ones count as a change of the network.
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

/** A resource that was running when the previous agent host died still counts as running. */
const isRunning = ({ state, wasRunning }: InventoryEntry): boolean => state === 'running' || wasRunning === true;

/** Returns the addresses that the peer has advertised, and those that the unicast links name. */
function addressesOfPeer(credentials: GuardianCredentials | undefined): readonly string[] {
  // They have the form `HOST:PORT` or `[IPV6]:PORT`, and only the host is kept.
  const advertised = (credentials?.addresses ?? []).map((address) => address.replace(/^\[?([^\]]+)\]?:\d+$/, '$1'));
  const configured = (credentials?.links ?? []).flatMap((link) => ('peerAddress' in link ? [link.peerAddress] : []));
  return [...new Set([...advertised, ...configured])];
}
