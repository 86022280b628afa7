/**
 * Tests the fence devices at an administrator's request, and powers the peer on. A test fences nothing. The agent host
 * runs the devices, and their answers also go to the core, so that the status shows the same result.
 * `probeFenceDevicesWithoutDaemon` does the test in the calling process.
 *
 * The agent host is the separate process that runs agents. The core is the daemon's pure logic: it takes events and
 * returns effects, and does no I/O.
 */

import { failure, type Result, success } from '../../core/base/result.ts';
import { nodeName, usPerMs } from '../../core/base/types.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import type { NodeEvent } from '../../core/node/events.ts';
import { healthOf } from '../../core/node/fencing/fencing-state.ts';
import { isWrongOutlet } from '../../core/node/fencing/wrong-outlet.ts';
import type { NodeState } from '../../core/node/state.ts';
import { createFencer, type Fencer } from '../../io/fencing/fencer.ts';
import { createClock } from '../../io/system/clock.ts';
import type { AgentHost, AgentHostHandlers, FenceProbeResult } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';
import type { FenceProbeAnswer, FenceProbeReport } from '../../protocol/fence-probe.ts';

export interface FenceProber {
  /** Tests all devices in parallel. Problem code: `fencing-not-configured`. */
  run(asksPower?: boolean): Promise<Result<FenceProbeReport>>;
  /** Powers the peer on, with the first device that succeeds. */
  switchOn(): Promise<Result<void>>;
  /** Receives the result of any test, including the core's periodic ones. */
  answered(result: FenceProbeResult): void;
  /** Returns the agent host's handlers for fencing results, which forward them to the core. */
  handlers(notify: (event: NodeEvent) => void, clock: Pick<Clock, 'nowUs'>): FenceHandlers;
}

type FenceHandlers = Required<Pick<AgentHostHandlers, 'fenced' | 'fenceDeviceProbed'>>;

/**
 * The time to wait beyond the device's timeout. No answer arrives if the device is busy fencing or the agent host was
 * lost.
 */
const graceMs = 5000;

export function createFenceProber(
  configuration: Configuration,
  peer: string,
  host: Pick<AgentHost, 'probeFenceDevice'>,
  clock: Pick<Clock, 'nowUs'> = createClock(),
): FenceProber {
  const waiting = new Map<string, ((result: FenceProbeResult | undefined) => void)[]>();

  /** Sends one request to the device. Resolves with its next result, or with undefined if none arrives in time. */
  const ask = (
    device: string,
    timeoutMs: number,
    more?: { readonly switchOn: true } | { readonly power: true },
  ): Promise<FenceProbeResult | undefined> =>
    new Promise((resolve) => {
      const timer = setTimeout(() => resolve(undefined), timeoutMs + graceMs);
      timer.unref();
      const callbacks = waiting.get(device) ?? [];
      callbacks.push((result) => {
        clearTimeout(timer);
        resolve(result);
      });
      waiting.set(device, callbacks);
      // With `switchOn`, the same request powers the peer on instead of testing the device.
      host.probeFenceDevice({ device, target: nodeName(peer), timeoutMs, ...more });
    });

  const answered = (result: FenceProbeResult): void => {
    for (const notify of waiting.get(result.device) ?? []) notify(result);
    waiting.delete(result.device);
  };

  return {
    async run(asksPower = false) {
      const { fencing, tuning, localNode } = configuration;
      if (fencing === undefined) return failure('fencing-not-configured');
      const devices = await Promise.all(
        fencing.devices.map(async ({ name, type }): Promise<FenceProbeAnswer> => {
          const askedUs = clock.nowUs();
          const result = await ask(name, tuning.fenceTimeoutMs, asksPower ? { power: true } : undefined);
          const power = asksPower && result?.power !== undefined ? { power: result.power } : {};
          const took = result?.ok === true ? { tookMs: Math.round((clock.nowUs() - askedUs) / usPerMs) } : {};
          return { name, type, ok: result?.ok ?? false, detail: result?.detail ?? notAnswered, ...took, ...power };
        }),
      );
      // `delayMs` is how long one node waits before it fences, so that the two do not power each other off.
      return success({ node: localNode, peer, devices, delayMs: tuning.fenceDelayMs });
    },
    async switchOn() {
      const { fencing, tuning } = configuration;
      let detail = '';
      for (const { name } of fencing?.devices ?? []) {
        const result = await ask(name, tuning.fenceTimeoutMs, { switchOn: true });
        if (result?.ok === true) return success(undefined);
        detail = `${name}: ${result?.detail ?? notAnswered}`;
      }
      return failure('fence-on-failed', { node: peer, ...(detail === '' ? {} : { detail }) });
    },
    answered,
    handlers: (notify, { nowUs }) => ({
      fenced: (result) => notify({ type: 'fenceResult', nowUs: nowUs(), ...result }),
      fenceDeviceProbed(result) {
        notify({ type: 'fenceDeviceProbed', nowUs: nowUs(), ...result });
        answered(result);
      },
    }),
  };
}

/** Tests the devices, and reports one that answers as failing if the core does not use it. */
export async function probeAsUsed(
  prober: FenceProber,
  node: () => NodeState,
  asksPower: boolean,
): Promise<Result<FenceProbeReport>> {
  const report = await prober.run(asksPower);
  if (!report.ok) return report;
  // The core judges a device by its answer about the power, which follows a good test.
  if (!asksPower && report.value.devices.every(({ ok }) => ok)) await prober.run(true);
  const devices = report.value.devices.map((device) => {
    const { state, detail } = healthOf(node().fencing, device.name);
    return state === 'lied' || isWrongOutlet(node(), device.name) ? { ...device, ok: false, detail } : device;
  });
  return success({ ...report.value, devices });
}

const notAnswered = 'not tested: the device is fencing right now, or the agent host is restarting';

/**
 * Tests the devices from this process, for when no daemon is running. `toolsDir` has the helper tools that stonith
 * plugins call, and `secretsDir` receives their temporary parameter files.
 */
export async function probeFenceDevicesWithoutDaemon(
  configuration: Configuration,
  toolsDir: string,
  secretsDir: string,
): Promise<Result<FenceProbeReport>> {
  const clock = createClock();
  const { fencing, directory, nodes, localNode } = configuration;
  const fencer: Fencer = createFencer({
    nowMs: () => clock.nowUs() / 1000,
    devices: () => fencing?.devices ?? [],
    haDir: () => directory,
    toolsDir: () => toolsDir,
    secretsDir,
    // Labels the fence programs, in their environment, as belonging to this process.
    marker: `probe ${process.pid}`,
    log: () => undefined,
  });
  const peer = nodes.find((node) => node !== localNode);
  if (peer === undefined) return failure('no-peer-configured', { node: localNode });
  const prober = createFenceProber(configuration, peer, {
    probeFenceDevice: (probe) =>
      void fencer.probe(probe).then((result) => {
        // The result is undefined if a fencing attempt on the same device has interrupted the test.
        if (result !== undefined) prober.answered(result);
      }),
  });
  return prober.run();
}
