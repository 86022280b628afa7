/**
 * Keeps in order what runs here and depends on the machine's network: whenever devices, addresses or routes change, agents
 * that have a `refresh` look again. At once where nothing has changed for a moment, else no more often than the looking
 * costs little. Nothing is listened to while no such resource runs.
 */
import { derived } from '../../core/base/derived.ts';
import type { HostVoice, InventoryEntry } from '../../ports/agents.ts';
import type { Inventory } from './inventory.ts';
import type { OwnRunner } from './own-runner.ts';

export interface UpkeepSystem {
  readonly inventory: Pick<Inventory, 'entries'>;
  readonly own: Pick<OwnRunner, 'wantsRefresh' | 'refresh'>;
  /** Calls back after each change until closed. */
  listen(changed: () => void): { close(): void };
  nowMs(): number;
}

export interface Upkeep {
  /** Something was started, adopted or stopped. */
  inventoryChanged(): void;
  /** Who the other node is, and where it lives, as far as the daemon knows. */
  hear(voice: HostVoice | undefined): void;
  peerAddresses(): readonly string[];
  pingAddresses(): readonly string[];
}

/** Of the time at most this part is spent on looking. */
const shareOfTime = 1 / 20;
const leastPauseMs = 10;

export function createUpkeep(system: UpkeepSystem): Upkeep {
  let listening: { close(): void } | undefined;
  let pending: NodeJS.Timeout | undefined;
  let voice: HostVoice | undefined;
  let busy = false;
  /** A change came while the last one was being followed. */
  let again = false;
  let looked = { atMs: Number.NEGATIVE_INFINITY, tookMs: 0 };

  /** Asked of all that is held with each change of one. */
  const isConcern = derived((entry: InventoryEntry) => isRunning(entry) && system.own.wantsRefresh(entry));
  const concerned = (): InventoryEntry[] => system.inventory.entries().filter(isConcern);

  const look = async (): Promise<void> => {
    pending = undefined;
    busy = true;
    const beganMs = system.nowMs();
    for (const entry of concerned()) await system.own.refresh(entry);
    const atMs = system.nowMs();
    looked = { atMs, tookMs: atMs - beganMs };
    busy = false;
    if (again) changed();
  };

  const changed = (): void => {
    again = busy;
    if (busy || pending !== undefined || listening === undefined) return;
    const pauseMs = Math.max(leastPauseMs, looked.tookMs / shareOfTime);
    pending = setTimeout(() => void look(), Math.max(0, looked.atMs + pauseMs - system.nowMs()));
    pending.unref();
  };

  return {
    hear(given) {
      voice = given;
      changed();
    },
    peerAddresses: () => addressesOfPeer(voice),
    pingAddresses: () => voice?.pings ?? [],
    inventoryChanged() {
      const isConcerned = concerned().length > 0;
      if (isConcerned && listening === undefined) listening = system.listen(changed);
      if (isConcerned || listening === undefined) return;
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
function addressesOfPeer(voice: HostVoice | undefined): readonly string[] {
  const told = (voice?.addresses ?? []).map((each) => each.replace(/^\[?([^\]]+)\]?:\d+$/, '$1'));
  const named = (voice?.links ?? []).flatMap((link) => ('peerAddress' in link ? [link.peerAddress] : []));
  return [...new Set([...told, ...named])];
}
