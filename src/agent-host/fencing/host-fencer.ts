/**
 * Fencing inside the agent host. The fence devices themselves are driven by `src/io/fencing`, which the daemon also
 * uses while it has no host. This file connects that code to the host's settings, and kills fence programs that have
 * lost their owner: a late power-off could otherwise hit a peer that is back in service.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon. Every fence program has a
 * marker in its environment that tells whether a host or a daemon started it. The host's marker is the path of its PID
 * file (`files.identity`).
 */
import { dirname } from 'node:path';
import type { HostFiles } from '../../io/agent-host/host-files.ts';
import type { HostSettings } from '../../io/agents/host-settings.ts';
import { createFencer, daemonMarker, type Fencer, reapFencing } from '../../io/fencing/fencer.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';

export interface HostFencer extends Fencer {
  /** Ends all attempts of a daemon that has disconnected, including those that it ran in its own process. */
  daemonDisconnected(): void;
}

export function createHostFencer(
  files: HostFiles,
  settings: () => HostSettings,
  clock: Clock,
  log: Log['write'],
): HostFencer {
  const devices = () => settings().fenceDevices ?? [];
  const fencer = createFencer({
    nowMs: () => clock.nowUs() / 1000,
    devices,
    haDir: () => settings().haDir,
    // The directory for the helper tools that fence scripts call.
    toolsDir: () => settings().fenceToolsDir ?? '',
    // A stonith plugin gets its passwords in a temporary file, which is created in the run directory.
    secretsDir: dirname(files.identity),
    marker: files.identity,
    log,
  });
  return {
    ...fencer,
    daemonDisconnected() {
      // `endAll` ends the attempts that this host runs. The daemon's own programs are found by their marker, and can
      // exist only if a fence device is configured.
      fencer.endAll();
      if (devices().length > 0) killMarkedPrograms(daemonMarker(files.identity), log);
    },
  };
}

/** Kills the fence programs that the previous agent host left running. */
export function killFenceProgramsOfPredecessor(files: HostFiles, log: Log['write']): void {
  killMarkedPrograms(files.identity, log);
}

function killMarkedPrograms(marker: string, log: Log['write']): void {
  const pids = reapFencing(marker);
  if (pids.length > 0) log('warning', { code: 'fencing-reaped', fields: { processes: pids.join(' ') } });
}
