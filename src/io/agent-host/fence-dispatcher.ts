/**
 * Decides where the daemon's fencing attempts and device probes run. They go to the agent host if one is connected and
 * supports them. Otherwise the daemon runs the fence program itself: forking costs it more, but a takeover must not
 * wait for a new host. Every attempt gets exactly one result.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon. A probe tests a device
 * without fencing anything.
 */
import type { FenceCall, FenceProbe, FenceProbeResult, FenceResult } from '../../ports/agents.ts';
import type { Fencer } from '../fencing/fencer.ts';
import type { HostConnection } from './host-connection.ts';

export interface FenceDispatcher {
  fence(call: FenceCall): void;
  /** Cancels the attempt with this number, because the target is alive after all. It still gets a result. */
  endFence(attempt: number): void;
  probe(probe: FenceProbe): void;
  /** Takes a result that the agent host has sent. */
  answered(result: FenceResult): void;
  /**
   * Reports every attempt that was running in the lost host as `unknown`, since it may or may not have taken effect.
   * Such a result is not `verified`, which would mean that the target's power was seen to be off.
   */
  hostLost(reason: string): void;
}

export interface FenceDispatcherOptions {
  /** Returns undefined if no host is connected, or if the host cannot run fence devices. */
  readonly connection: () => Pick<HostConnection, 'send' | 'canQueryPower'> | undefined;
  readonly localFencer: Pick<Fencer, 'fence' | 'end' | 'probe'>;
  /** Receives the result of each attempt, wherever it ran. */
  readonly fenced: (result: FenceResult) => void;
  /** Receives the results of probes that ran in the daemon. Those from the host do not pass through this file. */
  readonly probed: (result: FenceProbeResult) => void;
}

export function createFenceDispatcher({
  connection,
  localFencer,
  fenced,
  probed,
}: FenceDispatcherOptions): FenceDispatcher {
  const attemptsAtHost = new Set<number>();
  return {
    fence(call) {
      const host = connection();
      if (host === undefined) return void localFencer.fence(call).then(fenced);
      attemptsAtHost.add(call.attempt);
      host.send({ type: 'fence', call });
    },
    endFence(attempt) {
      if (attemptsAtHost.has(attempt)) connection()?.send({ type: 'endFence', attempt });
      else localFencer.end(attempt);
    },
    probe(probe) {
      const host = connection();
      // A host of an older release cannot query the target's power state, so that query runs here.
      const isSupported = probe.power !== true || host?.canQueryPower() === true;
      if (host !== undefined && isSupported) return host.send({ type: 'probeFenceDevice', probe });
      void localFencer.probe(probe).then((result) => {
        // There is no result if a fencing attempt on the same device has preempted the probe.
        if (result !== undefined) probed(result);
      });
    },
    answered(result) {
      // An attempt that is not listed already has its result, for example from `hostLost`, or is not this daemon's.
      if (attemptsAtHost.delete(result.attempt)) fenced(result);
    },
    hostLost(reason) {
      for (const attempt of [...attemptsAtHost]) {
        attemptsAtHost.delete(attempt);
        fenced({ attempt, outcome: 'unknown', verified: false, detail: reason.slice(0, 200) });
      }
    },
  };
}
