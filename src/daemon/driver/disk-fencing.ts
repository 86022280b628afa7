/**
 * Connects the node machine, the daemon's pure logic, to the two kinds of fencing that need something of this machine
 * itself. For SBD, it reports the state of the `sbd` daemon whenever that changes. For storage fencing, it carries out
 * the `unfence` effects. A pair without such devices runs no program here and reads no file.
 */

import { isDeepStrictEqual } from 'node:util';
import type { Configuration } from '../../core/config/configuration.ts';
import type { WatchdogDriver } from '../../core/config/runtime/watchdog-driver.ts';
import type { NodeEffect } from '../../core/node/effects.ts';
import type { NodeEvent } from '../../core/node/events.ts';
import { needsSbd } from '../../core/node/fencing/sbd.ts';
import type { NodeState } from '../../core/node/state.ts';
import { createFenceRun } from '../../io/fencing/fence-run.ts';
import { SbdObserver, sbdCommand } from '../../io/fencing/sbd-observer.ts';
import { readSbdSettings } from '../../io/fencing/sbd-settings.ts';
import { runOnOwnDevice, type UnfenceReport } from '../../io/fencing/unfence.ts';
import { listedDriver } from '../../io/system/watchdog-facts.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Activity } from '../activity.ts';

const observeIntervalMs = 1000;

export interface DiskFencingParts {
  /** The live configuration, which a reload updates in place. */
  readonly configuration: Pick<Configuration, 'fencing' | 'directory' | 'localNode'>;
  readonly node: () => NodeState;
  readonly feed: (event: NodeEvent) => void;
  readonly isWatchdogReliable: (driver: WatchdogDriver) => boolean;
  readonly activity: Activity;
  readonly clock: Pick<Clock, 'nowUs'>;
}

export interface DiskFencing {
  /** Begins to observe. Called once the node has booted. */
  open(): void;
  unfence(effect: Extract<NodeEffect, { type: 'unfence' }>): void;
  close(): void;
}

export function createDiskFencing(parts: DiskFencingParts): DiskFencing {
  const { configuration, node, feed, activity, clock } = parts;
  const nowMs = (): number => clock.nowUs() / 1000;
  // These programs need none of the helper tools of cluster-glue scripts.
  const environment = { toolsDir: '/usr/sbin', marker: `own node ${process.pid}`, nowMs };
  const observer = new SbdObserver({
    node: configuration.localNode,
    command: sbdCommand(environment),
    listedDriver,
    isReliable: parts.isWatchdogReliable,
    defaultDisks: () => readSbdSettings().disks,
    nowMs,
  });
  let stopObserving = (): void => {};
  let isObserving = false;
  let isClosed = false;

  async function observe(): Promise<void> {
    isObserving = true;
    const observation = await observer.observe(configuration.fencing?.devices ?? []);
    isObserving = false;
    if (!isClosed && !isDeepStrictEqual(observation, node().fencing.sbd?.own))
      feed({ type: 'sbdObserved', nowUs: clock.nowUs(), observation });
  }

  /** The `sbd` daemon is polled, because it reports its state to nobody. */
  function observeIfNeeded(): number | undefined {
    if (!needsSbd(node())) return undefined;
    if (!isObserving) void observe();
    return observeIntervalMs;
  }

  return {
    open() {
      observeIfNeeded();
      stopObserving = activity.follow({ intervalMs: observeIntervalMs, run: observeIfNeeded });
    },
    unfence({ id, device: name, action, timeoutMs }) {
      const device = configuration.fencing?.ownDevices?.find((candidate) => candidate.name === name);
      // The node machine forgets a request when its device is removed.
      if (device === undefined) return;
      const run = createFenceRun(environment, timeoutMs);
      void runOnOwnDevice(device, action, { run, node: configuration.localNode, haDir: configuration.directory })
        .catch((error: unknown): UnfenceReport => ({ outcome: 'failed', detail: String(error).slice(0, 200) }))
        .then((report) => {
          if (!isClosed) feed({ type: 'unfenceResult', nowUs: clock.nowUs(), id, device: name, ...report });
        });
    },
    close() {
      isClosed = true;
      stopObserving();
    },
  };
}
