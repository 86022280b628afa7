/**
 * Computes and checks the five times in ha.cf: `keepalive`, `deadtime`, `warntime`, `initdead` and `deadping`. Some of
 * their defaults depend on each other, and some combinations cannot work.
 *
 * It also checks `guardian_margin`. Resource agents run in a separate process that outlives the daemon. The guardian is
 * the part of that process that stops this node's resources when the daemon has died or hangs; it acts that margin
 * before the peer would take over. A margin of 0 stands for `auto`.
 */

import type { Timing } from '../configuration.ts';
import type { Place, Reporter } from '../findings.ts';
import { wholeFile } from '../findings.ts';
import { booleanValue, numberValue } from '../parse/directive-value.ts';
import type { ParsedDirectives } from '../parse/parsed-directives.ts';
import { leavesTimeForLifetimes } from '../runtime/container-timing.ts';
import { guardianMarginMs } from '../runtime/guardian-margin.ts';
import { fallsBackAtSilence, shortestDeadtimeForFallbackMs } from '../runtime/small-packets.ts';
import { printTime } from '../syntax/values.ts';

/** An `initdead` below this may expire before the network is up after a boot. Heartbeat warns at the same value. */
const shortInitdeadMs = 10_000;
/** A daemon that has less time than this to restart is unlikely to keep its resources. */
const shortRestartMs = 1000;
/** Few stop scripts finish if the guardian has less time than this. */
const shortReleaseMs = 1000;

const timeDirectives = ['keepalive', 'deadtime', 'warntime', 'initdead', 'deadping'];

export function effectiveTiming({ scalars }: ParsedDirectives): Timing {
  const time = (name: string, fallback: number): number => Number(scalars.get(name)?.value ?? fallback);
  const keepaliveMs = numberValue({ scalars }, 'keepalive');
  const deadtimeMs = numberValue({ scalars }, 'deadtime');
  return {
    keepaliveMs,
    deadtimeMs,
    warntimeMs: time('warntime', Math.floor(deadtimeMs / 2)),
    initdeadMs: time('initdead', defaultInitdead(deadtimeMs)),
    deadpingMs: time('deadping', deadtimeMs),
  };
}

/**
 * `initdead` replaces the deadtime just after a start. A short deadtime gets at least 12 s, so that the network has
 * time to come up.
 */
function defaultInitdead(deadtimeMs: number): number {
  if (deadtimeMs > 10_000) return deadtimeMs;
  return deadtimeMs < 6000 ? 12_000 : 2 * deadtimeMs;
}

/**
 * Reports combinations of times that cannot work. It does nothing if one of them has already been reported as invalid.
 */
export function checkTiming(haCf: ParsedDirectives, tuning: ParsedDirectives, reporter: Reporter): void {
  if (timeDirectives.some((name) => haCf.invalid.has(name)) || tuning.invalid.has('guardian_margin')) return;
  const timing = effectiveTiming(haCf);
  const { keepaliveMs, deadtimeMs } = timing;
  const place = (...names: string[]): Place => {
    const written = names.map((name) => haCf.scalars.get(name)).find((scalar) => scalar !== undefined);
    return written?.place ?? wholeFile('ha.cf');
  };
  const fields = {
    keepalive: printTime(keepaliveMs),
    deadtime: printTime(deadtimeMs),
    warntime: printTime(timing.warntimeMs),
    initdead: printTime(timing.initdeadMs),
    deadping: printTime(timing.deadpingMs),
    smallest: `${2 * keepaliveMs + 1}ms`,
  };
  if (deadtimeMs <= 2 * keepaliveMs) {
    reporter.report('deadtime-too-small', place('deadtime', 'keepalive'), fields);
    return;
  }
  if (timing.deadpingMs <= 2 * keepaliveMs) reporter.report('deadping-too-small', place('deadping'), fields);
  if (timing.initdeadMs < deadtimeMs) reporter.report('initdead-too-small', place('initdead', 'deadtime'), fields);
  else if (timing.initdeadMs < shortInitdeadMs && !waitsForPeer(haCf, tuning))
    reporter.report('initdead-short', place('initdead'), fields);
  if (timing.warntimeMs >= deadtimeMs) reporter.report('warntime-above-deadtime', place('warntime'), fields);
  else if (timing.warntimeMs <= keepaliveMs)
    reporter.report('warntime-below-keepalive', place('warntime', 'keepalive'), fields);
  if (!fallsBackAtSilence(deadtimeMs))
    reporter.report('deadtime-needs-mtu', place('deadtime'), {
      deadtime: fields.deadtime,
      smallest: printTime(shortestDeadtimeForFallbackMs),
    });
  checkGuardian(tuning, keepaliveMs, deadtimeMs, place('deadtime'), reporter);
}

/**
 * Returns true if a node that starts alone starts nothing until it has seen its peer. A short `initdead` is harmless
 * then.
 */
const waitsForPeer = ({ fenceLines }: ParsedDirectives, tuning: ParsedDirectives): boolean =>
  fenceLines.length > 0 && booleanValue(tuning, 'wait_for_all');

/**
 * Warns if the guardian's margin is too short to stop script resources. Addresses are released at once, but a script
 * needs time. `scripts` are the positions of those resources in haresources.
 */
export function checkGuardianStopTime(
  haCf: ParsedDirectives,
  tuning: ParsedDirectives,
  scripts: readonly Place[],
  reporter: Reporter,
): void {
  const first = scripts[0];
  const unknown = timeDirectives.some((name) => haCf.invalid.has(name)) || tuning.invalid.has('guardian_margin');
  // With fence devices, the peer starts nothing until this machine is off.
  if (first === undefined || unknown || haCf.fenceLines.length > 0) return;
  const { deadtimeMs } = effectiveTiming(haCf);
  // The automatic margin is a tenth of the deadtime, but at least 2 ms and at most 2 s.
  const marginMs = numberValue(tuning, 'guardian_margin') || guardianMarginMs(deadtimeMs);
  if (marginMs >= shortReleaseMs) return;
  const resource = first.source.slice(first.column - 1, first.column - 1 + first.length);
  reporter.report('guardian-scripts', first, { resource, margin: `${marginMs} ms`, deadtime: printTime(deadtimeMs) });
}

/**
 * Checks that the time between the last keepalive and the guardian's deadline exceeds the keepalive interval, and
 * leaves time for a restart.
 */
function checkGuardian(
  tuning: ParsedDirectives,
  keepaliveMs: number,
  deadtimeMs: number,
  deadtime: Place,
  reporter: Reporter,
): void {
  const written = tuning.scalars.get('guardian_margin');
  const marginMs = numberValue(tuning, 'guardian_margin') || guardianMarginMs(deadtimeMs);
  const restartWindowMs = deadtimeMs - marginMs;
  if (written !== undefined && restartWindowMs <= keepaliveMs) {
    reporter.report('guardian-no-room', written.place, {
      margin: written.written,
      deadtime: printTime(deadtimeMs),
      keepalive: printTime(keepaliveMs),
      largest: `${deadtimeMs - keepaliveMs - 1}ms`,
    });
  } else if (restartWindowMs < shortRestartMs) {
    reporter.report('guardian-little-room', deadtime, {
      room: `${restartWindowMs} ms`,
      deadtime: printTime(deadtimeMs),
    });
  }
}

export function checkContainerTiming(haCf: ParsedDirectives, tuning: ParsedDirectives, reporter: Reporter): void {
  if (timeDirectives.some((name) => haCf.invalid.has(name)) || tuning.invalid.has('guardian_margin')) return;
  const { keepaliveMs, deadtimeMs } = effectiveTiming(haCf);
  const isEnough = (ms: number): boolean =>
    leavesTimeForLifetimes(keepaliveMs, ms, numberValue(tuning, 'guardian_margin') || guardianMarginMs(ms));
  if (isEnough(deadtimeMs)) return;
  let seconds = Math.ceil(deadtimeMs / 1000);
  while (!isEnough(seconds * 1000)) seconds += 1;
  reporter.report('deadtime-too-small-for-container', haCf.scalars.get('deadtime')?.place ?? wholeFile('ha.cf'), {
    deadtime: printTime(deadtimeMs),
    keepalive: printTime(keepaliveMs),
    smallest: String(seconds),
  });
}
