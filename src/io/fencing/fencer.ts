/**
 * Runs fence devices: told to act, or asked whether they could. A device does one thing at a time, and what is urgent goes
 * first: a probe, or power that is being given back, is broken off for an attempt. Nothing is remembered; an attempt whose
 * host dies is unknown. An attempt ends with the daemon that wants it: it must not hit a node that has been heard since.
 */
import { readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import type { Problem } from '../../core/base/result.ts';
import { type NodeName, nodeName } from '../../core/base/types.ts';
import { type FenceDevice, ownOutletOf } from '../../core/config/fencing/fence-device.ts';
import { noProofReason, noProofTexts } from '../../core/config/fencing/no-proof.ts';
import type { FenceCall, FenceProbe, FenceProbeResult, FenceResult } from '../../ports/agents.ts';
import type { LogLevel } from '../../ports/log.ts';
import { allProcesses, signal } from '../process/process-identity.ts';
import { createExternalPlugin } from './external-plugin.ts';
import { createFenceAgent } from './fence-agent.ts';
import { createFenceLevel } from './fence-level.ts';
import { describeResult, exitCodeOf, type FenceAdapter, type FenceReport, type ProbeReport } from './fence-report.ts';
import { createFenceRun, type FenceEnvironment, type FenceRun, fenceMarker, installTools } from './fence-run.ts';
import { findFenceProgram } from './find-device.ts';
import { createStonithPlugin } from './stonith-plugin.ts';

export interface FencerSystem {
  readonly nowMs: () => number;
  readonly devices: () => readonly FenceDevice[];
  readonly haDir: () => string;
  readonly toolsDir: () => string;
  /** Where a parameter file lies while a plugin reads it. */
  readonly secretsDir: string;
  readonly marker: string;
  readonly log: (level: LogLevel, message: Problem) => void;
}

export interface Fencer {
  /** Answers always, and within the call's time and a moment. */
  fence(call: FenceCall): Promise<FenceResult>;
  /** Its target is there after all: what runs for it is killed. */
  end(attempt: number): void;
  /** Undefined when an attempt with the device went first. */
  probe(probe: FenceProbe): Promise<FenceProbeResult | undefined>;
  /** Whoever asked is gone: ends every attempt and question, running or waiting; those who wait are answered. Kills at once. */
  endAll(): void;
}

/** Attempts under way at once, over all devices; and as many questions, which take no attempt's place. */
const runsMax = 8;
const powerOnTimeoutMs = 60_000;

/** After an attempt was called back: how often and for how long its late effect is looked for. */
const lateCheckMs = 2000;
const lateChecksMax = 10;

interface DeviceWithAdapter {
  readonly device: FenceDevice;
  readonly adapter: FenceAdapter;
}

interface DeviceQueue {
  /** Resolves when nothing runs on the device any more. */
  free: Promise<void>;
  /** What gives way, running or waiting for its turn. */
  readonly preemptible: Set<FenceRun>;
}

export function createFencer(system: FencerSystem): Fencer {
  const queues = new Map<string, DeviceQueue>();
  const attempts = { running: 0 };
  const probes = { running: 0 };
  /** What somebody waits for. Power that is being given back is not among them: it harms nobody. */
  const activeRuns = new Set<FenceRun>();
  const byAttempt = new Map<number, FenceRun>();

  const queueOf = (device: string): DeviceQueue => {
    const queue = queues.get(device) ?? { free: Promise.resolve(), preemptible: new Set() };
    queues.set(device, queue);
    return queue;
  };

  /** One after the other on a device, whatever becomes of them. One that was ended meanwhile runs nothing in its turn. */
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

  function adapterOf(name: string, target: NodeName): DeviceWithAdapter | string {
    const device = system.devices().find((candidate) => candidate.name === name);
    if (device === undefined) return 'this node has no such device any more';
    if (device.parts === undefined) return adapterFor(device, target);
    const parts: { readonly name: string; readonly adapter: FenceAdapter }[] = [];
    for (const part of device.parts) {
      const found = adapterFor(part, target);
      if (typeof found === 'string') return `${part.name}: ${found}`;
      parts.push({ name: part.name, adapter: found.adapter });
    }
    return { device, adapter: createFenceLevel(parts) };
  }

  function adapterFor(device: FenceDevice, target: NodeName): DeviceWithAdapter | string {
    const reason = noProofReason(device.type);
    if (reason !== undefined) return `${noProofTexts[reason]}: no proof; use a device that cuts its power`;
    const ownOutlet = ownOutletOf(device, target);
    if (ownOutlet !== undefined)
      return `its parameters name ${ownOutlet}, which is this machine itself: not used against ${target}`;
    const file = findFenceProgram(device.type, system.haDir());
    if (file === undefined) return 'its program is not installed, or others may write to it';
    if (device.kind === 'agent') return { device, adapter: createFenceAgent(device, file) };
    if (device.kind === 'plugin') return { device, adapter: createStonithPlugin(device, file, system.secretsDir) };
    installTools(system.toolsDir());
    return { device, adapter: createExternalPlugin(device, file) };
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

  /** Best effort: the target is off, which is all that was promised. */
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
   * Off was said, and is wanted no more: the device may have done it, may do it yet, or never. Power is given back at once,
   * and once more if it goes after all.
   */
  async function undoCancelledPowerOff(
    queue: DeviceQueue,
    found: DeviceWithAdapter,
    target: string,
    restorePower: NonNullable<FenceReport['restorePower']>,
  ): Promise<void> {
    await powerOn(queue, found, target, restorePower, 'fence-left-on');
    const { power } = found.adapter;
    if (power === undefined) return;
    for (let checks = 1; checks <= lateChecksMax; checks += 1) {
      await delay(lateCheckMs, undefined, { ref: false });
      const run = createFenceRun(fenceEnvironment(), powerOnTimeoutMs);
      const report = await enqueue(queue, run, true, () => power(run, target));
      // Another attempt has gone first: what it does is wanted.
      if (run.isEnded()) return;
      if (report.power === 'off') return powerOn(queue, found, target, restorePower);
    }
  }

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
        { outcome: 'failed', verified: false, detail: 'too many attempts are under way' },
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

    async probe({ device, target, timeoutMs, power, switchOn }) {
      const queue = queueOf(device);
      const run = createFenceRun(fenceEnvironment(), timeoutMs);
      let wasPreempted = false;
      const end = run.end;
      const preemptible: FenceRun = {
        ...run,
        end() {
          wasPreempted = true;
          end();
        },
      };
      const report = await withinLimit<ProbeReport>(
        probes,
        preemptible,
        { ok: false, detail: 'too many devices are being asked' },
        (detail) => ({ ok: false, detail }),
        () =>
          enqueue(queue, preemptible, true, async () => {
            const found = adapterOf(device, nodeName(target));
            if (typeof found === 'string') return { ok: false, detail: found };
            if (switchOn === true) return found.adapter.switchOn(preemptible, target);
            return power === true
              ? powerOf(found.adapter, preemptible, target)
              : found.adapter.probe(preemptible, target);
          }),
      );
      if (wasPreempted) return undefined;
      return { device, ...report, ...(power === true ? { power: report.power ?? 'unknown' } : {}) };
    },

    endAll() {
      for (const run of activeRuns) run.end();
    },
  };
}

/** A device that cannot tell is no worse for it: whether it works is another question. */
async function powerOf(adapter: FenceAdapter, run: FenceRun, target: string): Promise<ProbeReport> {
  return adapter.power === undefined ? adapter.probe(run, target) : adapter.power(run, target);
}

/** One that forks while it is being ended leaves a child that was not there when the processes were listed. */
const reapRoundsMax = 10;

/** What a process that is gone left running must not switch anything off later, when nobody expects it any more. */
export function reapFencing(marker: string): number[] {
  const markerVariable = `${fenceMarker}=${marker}`;
  const reaped = new Set<number>();
  for (let round = 0; round < reapRoundsMax; round += 1) {
    const present = allProcesses().filter(({ pid, state }) => pid !== process.pid && state !== 'Z' && !reaped.has(pid));
    const marked = new Set(present.map(({ pid }) => pid).filter((pid) => environmentOf(pid).includes(markerVariable)));
    // A device leads a session of its own. What is in it may show no mark: no process does in the middle of an exec.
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

/** Of attempts that a daemon makes itself. The next daemon of this node finds by it what became nobody's. */
export const daemonMarker = (hostIdentityFile: string): string => `${hostIdentityFile} daemon`;

function environmentOf(pid: number): string[] {
  try {
    return readFileSync(`/proc/${pid}/environ`, 'latin1').split('\0');
  } catch {
    return [];
  }
}
