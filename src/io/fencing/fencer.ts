/**
 * Runs fencing attempts and device probes, with the adapter that fits each device. It normally runs in the agent host,
 * and in the daemon while no host is available.
 *
 * A device does one thing at a time. An attempt preempts a probe, and also the restoring of power. Nothing is stored,
 * so the outcome of an attempt whose process dies is unknown. An attempt must end with the daemon that requested it,
 * because it could otherwise hit a peer that has come back since.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon. An attempt is one request
 * to fence the target through one device, and a probe tests a device without fencing.
 *
 * In a report, `confirmed` means that the device reported success, and `verified` that the target's power was then seen
 * to be off. For a reset an adapter may only switch the target off, and return `restorePower` to switch it on again.
 *
 * A `FenceRun` runs the programs of one attempt or probe under a common timeout. Its `end` cancels it: the running
 * program is killed, and no other is started.
 */
import { readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import type { Problem } from '../../core/base/result.ts';
import { type NodeName, nodeName } from '../../core/base/types.ts';
import { type FenceDevice, missingSecretOf, ownOutletOf } from '../../core/config/fencing/fence-device.ts';
import { actsOnGuest } from '../../core/config/fencing/hypervisors.ts';
import { isHeuristic, type NoProofReason, noProofReason, noProofTexts } from '../../core/config/fencing/no-proof.ts';
import type { FenceCall, FenceProbe, FenceProbeResult, FenceResult } from '../../ports/agents.ts';
import type { LogLevel } from '../../ports/log.ts';
import { allProcesses, signal } from '../process/process-identity.ts';
import { createExternalPlugin } from './external-plugin.ts';
import { createFenceAgent } from './fence-agent.ts';
import { createFenceLevel } from './fence-level.ts';
import { describeResult, exitCodeOf, type FenceAdapter, type FenceReport, type ProbeReport } from './fence-report.ts';
import { createFenceRun, type FenceEnvironment, type FenceRun, fenceMarker, installTools } from './fence-run.ts';
import { findFenceProgram, notInstalled } from './find-device.ts';
import { forGuest } from './guest.ts';
import { type Heuristic, withHeuristics } from './heuristic.ts';
import { createStonithPlugin } from './stonith-plugin.ts';
import { withStoredSecrets } from './stored-secrets.ts';

export interface FencerSystem {
  readonly nowMs: () => number;
  readonly devices: () => readonly FenceDevice[];
  readonly haDir: () => string;
  /** Returns the directory for the helper tools that cluster-glue scripts call. */
  readonly toolsDir: () => string;
  /** The directory for the temporary parameter file of a stonith plugin. */
  readonly secretsDir: string;
  /** A value in the environment of every fence program, by which `reapFencing` finds leftover ones. */
  readonly marker: string;
  readonly log: (level: LogLevel, message: Problem) => void;
}

export interface Fencer {
  /** Always resolves, at the latest shortly after the call's timeout. */
  fence(call: FenceCall): Promise<FenceResult>;
  /** Cancels an attempt because the target is alive after all, and kills its program. */
  end(attempt: number): void;
  /** Resolves to undefined if an attempt on the same device preempted the probe. */
  probe(probe: FenceProbe): Promise<FenceProbeResult | undefined>;
  /**
   * Cancels all running and waiting attempts and probes, because the daemon that requested them is gone. Their programs
   * are killed at once, and their promises still resolve.
   */
  endAll(): void;
  /**
   * Does the same for a daemon that has stalled and may continue, but lets the probes that only test a device finish.
   * They are harmless, and the daemon would not repeat them before its probe interval has passed.
   */
  endAllButDeviceTests(): void;
}

/** The limit on concurrent attempts over all devices. Probes have a separate limit of the same size. */
const runsMax = 8;
const powerOnTimeoutMs = 60_000;

/** After a cancelled power-off, the target's power is checked at this interval, in case the device acts late. */
const lateCheckMs = 2000;
const lateChecksMax = 10;

interface DeviceWithAdapter {
  readonly device: FenceDevice;
  readonly adapter: FenceAdapter;
}

interface DeviceQueue {
  /** Resolves when everything queued so far has finished. */
  free: Promise<void>;
  /** The running and waiting work that an attempt cancels. */
  readonly preemptible: Set<FenceRun>;
  /**
   * Joins the last probe of each kind if it has not begun, and gives it the timeout of the newer run. Otherwise a few
   * quick commits would fill the queue of a slow device, which would then count as failing.
   */
  readonly waiting: Map<string, (newer: FenceRun) => Promise<FenceProbeResult | undefined> | undefined>;
}

export function createFencer(system: FencerSystem): Fencer {
  const queues = new Map<string, DeviceQueue>();
  const attempts = { running: 0 };
  const probes = { running: 0 };
  /**
   * The attempts and probes that a daemon waits for. Restoring power is not included, because it is harmless and need
   * not be cancelled.
   */
  const activeRuns = new Set<FenceRun>();
  const deviceTests = new WeakSet<FenceRun>();
  const byAttempt = new Map<number, FenceRun>();

  const queueOf = (device: string): DeviceQueue => {
    const queue = queues.get(device) ?? { free: Promise.resolve(), preemptible: new Set(), waiting: new Map() };
    queues.set(device, queue);
    return queue;
  };

  /**
   * Runs `work` after all earlier work on the device, whether that succeeded or not. A run that was cancelled meanwhile
   * starts no program.
   */
  async function enqueue<Value>(
    queue: DeviceQueue,
    run: FenceRun,
    isPreemptible: boolean,
    work: () => Promise<Value>,
  ): Promise<Value> {
    const before = queue.free;
    let done = (): void => undefined;
    queue.free = new Promise((resolve) => {
      done = resolve;
    });
    if (isPreemptible) queue.preemptible.add(run);
    await before;
    try {
      return await work();
    } finally {
      queue.preemptible.delete(run);
      done();
    }
  }

  const fenceEnvironment = (): FenceEnvironment => ({ ...system, toolsDir: system.toolsDir() });

  /**
   * Returns the device with its adapter, or the reason why it cannot be used. A device with `parts` is a fencing level:
   * several devices that must all succeed, such as the two power supplies of one machine.
   */
  function adapterOf(name: string, target: NodeName): DeviceWithAdapter | string {
    const device = system.devices().find((candidate) => candidate.name === name);
    if (device === undefined) return 'this device is no longer configured on this node';
    if (device.parts === undefined) return adapterFor(device, target);
    const hasSeveral = device.parts.filter(({ type }) => !isHeuristic(type)).length > 1;
    const heuristics: Heuristic[] = [];
    const parts: { readonly name: string; readonly adapter: FenceAdapter }[] = [];
    for (const part of device.parts) {
      if (isHeuristic(part.type)) {
        const file = findFenceProgram(part.type, system.haDir());
        if (file === undefined) return `${part.name}: ${notInstalled}`;
        heuristics.push({ device: part, file });
        continue;
      }
      const found = adapterFor(part, target, hasSeveral);
      if (typeof found === 'string') return `${part.name}: ${found}`;
      parts.push({ name: part.name, adapter: found.adapter });
    }
    const [first] = parts;
    if (first === undefined) return noProofText('probes');
    // A single device may reboot the target by itself. Several must all be off at the same time.
    const adapter = hasSeveral ? createFenceLevel(parts) : first.adapter;
    return { device, adapter: withHeuristics(adapter, heuristics) };
  }

  function adapterFor(device: FenceDevice, target: NodeName, isOneOfSeveral = false): DeviceWithAdapter | string {
    // Some types of device, such as `ssh`, do not prove that the target has stopped.
    const reason = noProofReason(device.type);
    if (reason !== undefined) return noProofText(reason);
    if (device.isUnidentified) return `it may control the former machine of ${target}: repeat "pairbeat add fencing"`;
    // The test of some devices passes without a login.
    const secret = missingSecretOf(device);
    if (secret !== undefined) return `its parameter ${secret} holds a placeholder: set the real value`;
    // A device whose outlet is this node's own would switch off the wrong machine.
    const ownOutlet = ownOutletOf(device, target);
    if (ownOutlet !== undefined)
      return `its parameters name ${ownOutlet}, which is this machine itself: not used against ${target}`;
    const file = findFenceProgram(device.type, system.haDir());
    if (file === undefined) return notInstalled;
    // `agent` is a `fence_*` program, and `plugin` a compiled plugin of cluster-glue. The rest are its `external/`
    // scripts.
    const using = (adapter: FenceAdapter): DeviceWithAdapter => ({
      device,
      adapter: actsOnGuest(device) ? forGuest(adapter) : adapter,
    });
    if (device.kind === 'agent')
      return using(createFenceAgent(withStoredSecrets(device, system.haDir()), file, isOneOfSeveral));
    if (device.kind === 'plugin') return using(createStonithPlugin(device, file, system.secretsDir));
    // These scripts log by calling `ha_log.sh`, so a replacement for it is put in their PATH.
    installTools(system.toolsDir());
    return using(createExternalPlugin(device, file));
  }

  async function attempt(call: FenceCall, run: FenceRun, queue: DeviceQueue): Promise<FenceReport> {
    const found = adapterOf(call.device, nodeName(call.target));
    if (typeof found === 'string') return { outcome: 'failed', verified: false, detail: found };
    const report = await found.adapter.fence(run, call.action, call.target);
    const { restorePower, ...answer } = report;
    if (restorePower !== undefined)
      void (run.isEnded() ? undoCancelledPowerOff : powerOn)(queue, found, call.target, restorePower);
    return answer;
  }

  /**
   * Restores power and logs the result, with the message code `done` on success. A failure does not affect the fencing,
   * which has succeeded.
   */
  async function powerOn(
    queue: DeviceQueue,
    { device }: DeviceWithAdapter,
    target: string,
    restorePower: NonNullable<FenceReport['restorePower']>,
    done = 'fence-power-on-done',
  ): Promise<void> {
    const run = createFenceRun(fenceEnvironment(), powerOnTimeoutMs);
    const end = await enqueue(queue, run, true, () => restorePower(run));
    const fields = { device: device.name, node: target };
    if (exitCodeOf(end) === 0) return system.log('notice', { code: done, fields });
    const detail = describeResult(device, 'on', end);
    system.log('error', { code: 'fence-power-on-failed', fields: { ...fields, detail } });
  }

  /**
   * Handles an attempt that was cancelled after the power-off was requested. The device may have acted, may still act,
   * or may never act. So power is restored at once, and once more if the target goes off later.
   */
  async function undoCancelledPowerOff(
    queue: DeviceQueue,
    found: DeviceWithAdapter,
    target: string,
    restorePower: NonNullable<FenceReport['restorePower']>,
  ): Promise<void> {
    // The last argument only selects the log message for a target that was not to be fenced after all.
    await powerOn(queue, found, target, restorePower, 'fence-left-on');
    const { power } = found.adapter;
    if (power === undefined) return;
    for (let checks = 1; checks <= lateChecksMax; checks += 1) {
      // These checks do not keep the process from exiting.
      await delay(lateCheckMs, undefined, { ref: false });
      const run = createFenceRun(fenceEnvironment(), powerOnTimeoutMs);
      const report = await enqueue(queue, run, true, () => power(run, target));
      // A new attempt has preempted this check, and its power-off must not be undone.
      if (run.isEnded()) return;
      if (report.power === 'off') return powerOn(queue, found, target, restorePower);
    }
  }

  /**
   * Runs `work`, or returns `resultIfFull` if too many runs are in progress. `failed` turns an exception into a result.
   */
  async function withinLimit<Value>(
    runs: { running: number },
    run: FenceRun,
    resultIfFull: Value,
    failed: (reason: string) => Value,
    work: () => Promise<Value>,
  ): Promise<Value> {
    if (runs.running >= runsMax) return resultIfFull;
    runs.running += 1;
    activeRuns.add(run);
    try {
      return await work();
    } catch (error) {
      return failed(error instanceof Error ? error.message.slice(0, 200) : 'fault');
    } finally {
      activeRuns.delete(run);
      runs.running -= 1;
    }
  }

  return {
    async fence(call) {
      const queue = queueOf(call.device);
      const run = createFenceRun(fenceEnvironment(), call.timeoutMs);
      byAttempt.set(call.attempt, run);
      const report = await withinLimit<FenceReport>(
        attempts,
        run,
        { outcome: 'failed', verified: false, detail: 'too many fencing attempts are in progress' },
        (detail) => ({ outcome: 'unknown', verified: false, detail }),
        () => {
          for (const preemptible of queue.preemptible) preemptible.end();
          return enqueue(queue, run, false, () => attempt(call, run, queue));
        },
      );
      byAttempt.delete(call.attempt);
      return { attempt: call.attempt, ...report };
    },

    end(attempt) {
      byAttempt.get(attempt)?.end();
    },

    // With `power`, the probe queries the target's power state. With `switchOn`, it powers the target on.
    async probe({ device, target, timeoutMs, power, switchOn }) {
      const queue = queueOf(device);
      let run = createFenceRun(fenceEnvironment(), timeoutMs);
      const question = `${target} ${power === true}`;
      const shared = switchOn === true ? undefined : queue.waiting.get(question)?.(run);
      if (shared !== undefined) return shared;
      let hasBegun = false;
      const preemptible: FenceRun = {
        remainingMs: () => run.remainingMs(),
        isEnded: () => run.isEnded(),
        call: (program) => run.call(program),
        end: () => run.end(),
      };
      const isQueued = probes.running < runsMax;
      if (power !== true && switchOn !== true) deviceTests.add(preemptible);
      const result = withinLimit<ProbeReport>(
        probes,
        preemptible,
        { ok: false, detail: 'too many device probes are in progress' },
        (detail) => ({ ok: false, detail }),
        () =>
          enqueue(queue, preemptible, true, async () => {
            hasBegun = true;
            const found = adapterOf(device, nodeName(target));
            if (typeof found === 'string') return { ok: false, detail: found };
            if (switchOn === true) return found.adapter.switchOn(preemptible, target);
            return power === true
              ? powerOf(found.adapter, preemptible, target)
              : found.adapter.probe(preemptible, target);
          }),
      ).then((report): FenceProbeResult | undefined =>
        run.isEnded()
          ? undefined
          : { device, ...report, ...(power === true ? { power: report.power ?? 'unknown' } : {}) },
      );
      if (isQueued && switchOn !== true)
        queue.waiting.set(question, (newer) => {
          if (hasBegun || run.isEnded()) return undefined;
          run = newer;
          return result;
        });
      return result;
    },

    endAll() {
      for (const run of activeRuns) run.end();
    },

    endAllButDeviceTests() {
      for (const run of activeRuns) if (!deviceTests.has(run)) run.end();
    },
  };
}

const noProofText = (reason: NoProofReason): string =>
  `${noProofTexts[reason]}: no proof; use a device that cuts its power`;

/** Queries the target's power. A device that cannot report it is probed instead, and does not count as broken. */
async function powerOf(adapter: FenceAdapter, run: FenceRun, target: string): Promise<ProbeReport> {
  return adapter.power === undefined ? adapter.probe(run, target) : adapter.power(run, target);
}

/** The search is repeated, because a process that forks while it is being killed leaves a child that was not listed. */
const reapRoundsMax = 10;

/**
 * Kills the fence programs that carry `marker`, and returns their process IDs. A program left by a dead daemon or agent
 * host must not power off the peer later, when that is no longer expected.
 */
export function reapFencing(marker: string): number[] {
  const markerVariable = `${fenceMarker}=${marker}`;
  const reaped = new Set<number>();
  for (let round = 0; round < reapRoundsMax; round += 1) {
    const present = allProcesses().filter(({ pid, state }) => pid !== process.pid && state !== 'Z' && !reaped.has(pid));
    const marked = new Set(present.map(({ pid }) => pid).filter((pid) => environmentOf(pid).includes(markerVariable)));
    // A fence program leads its own session. The whole session is killed, because a process shows no environment, and
    // so no marker, during an exec.
    const pids = present
      .filter(({ pid, session }) => marked.has(pid) || marked.has(session) || reaped.has(session))
      .map(({ pid }) => pid);
    if (pids.length === 0) break;
    for (const pid of pids) {
      signal(pid, 'SIGKILL');
      reaped.add(pid);
    }
  }
  return [...reaped];
}

/**
 * Returns the marker for fence programs that a daemon runs itself. The next daemon of this node finds leftovers by it.
 */
export const daemonMarker = (hostIdentityFile: string): string => `${hostIdentityFile} daemon`;

function environmentOf(pid: number): string[] {
  try {
    return readFileSync(`/proc/${pid}/environ`, 'latin1').split('\0');
  } catch {
    return [];
  }
}
