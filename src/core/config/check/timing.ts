/** The five times of ha.cf: defaults that depend on each other, and the combinations that cannot work. */

import type { Timing } from '../configuration.ts';
import type { Place, Reporter } from '../findings.ts';
import { wholeFile } from '../findings.ts';
import { booleanValue, numberValue } from '../parse/directive-value.ts';
import type { ParsedDirectives } from '../parse/parsed-directives.ts';
import { guardianMarginMs } from '../runtime/guardian-margin.ts';
import { printTime } from '../syntax/values.ts';

/** Below this a boot is hardly over before the dead time runs; Heartbeat warns at the same mark. */
const shortInitdeadMs = 10_000;
/** A daemon that is started again within this keeps its resources only with luck. */
const shortRestartMs = 1000;
/** A guardian that has less time than this will not see many scripts through their stop. */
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

function defaultInitdead(deadtimeMs: number): number {
  if (deadtimeMs > 10_000) return deadtimeMs;
  return deadtimeMs < 6000 ? 12_000 : 2 * deadtimeMs;
}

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
  checkGuardian(tuning, keepaliveMs, deadtimeMs, place('deadtime'), reporter);
}

/** With fence devices a node that starts alone starts nothing, however early it gives up waiting. */
const waitsForPeer = ({ fenceLines }: ParsedDirectives, tuning: ParsedDirectives): boolean =>
  fenceLines.length > 0 && booleanValue(tuning, 'wait_for_all');

/** Addresses go in no time; a script needs its time to stop, and the guardian has only the margin for it. */
export function checkGuardianStopTime(
  haCf: ParsedDirectives,
  tuning: ParsedDirectives,
  scripts: readonly Place[],
  reporter: Reporter,
): void {
  const first = scripts[0];
  const unknown = timeDirectives.some((name) => haCf.invalid.has(name)) || tuning.invalid.has('guardian_margin');
  // With fence devices the peer starts nothing before this machine is off.
  if (first === undefined || unknown || haCf.fenceLines.length > 0) return;
  const { deadtimeMs } = effectiveTiming(haCf);
  const marginMs = numberValue(tuning, 'guardian_margin') || guardianMarginMs(deadtimeMs);
  if (marginMs >= shortReleaseMs) return;
  const resource = first.source.slice(first.column - 1, first.column - 1 + first.length);
  reporter.report('guardian-scripts', first, { resource, margin: `${marginMs} ms`, deadtime: printTime(deadtimeMs) });
}

/** The time between the last keepalive and the guardian's act must exceed the interval between two keepalives. */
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
