/**
 * Attempts to fence as the daemon sees them: handed to the agent host, or, when there is none that can, run by the daemon
 * itself (its forks are dearer, and a takeover that waits for nothing else is worth it). Each is answered exactly once.
 */
import type { FenceCall, FenceProbe, FenceProbeResult, FenceResult } from '../../ports/agents.ts';
import type { Fencer } from '../fencing/fencer.ts';
import type { HostConnection } from './host-connection.ts';

export interface FenceDispatcher {
  fence(call: FenceCall): void;
  endFence(attempt: number): void;
  probe(probe: FenceProbe): void;
  /** By the host. */
  answered(result: FenceResult): void;
  /** What it had under way is unknown: it may have happened, or may not. */
  hostLost(reason: string): void;
}

export interface FenceDispatcherOptions {
  readonly connection: () => Pick<HostConnection, 'send' | 'canQueryPower'> | undefined;
  readonly localFencer: Pick<Fencer, 'fence' | 'end' | 'probe'>;
  readonly fenced: (result: FenceResult) => void;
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
      const isSupported = probe.power !== true || host?.canQueryPower() === true;
      if (host !== undefined && isSupported) return host.send({ type: 'probeFenceDevice', probe });
      void localFencer.probe(probe).then((result) => {
        if (result !== undefined) probed(result);
      });
    },
    answered(result) {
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
