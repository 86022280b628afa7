/**
 * Decides whether a commit may turn on Pacemaker's options for fencing by watchdog alone (diskless SBD). With them, a
 * node assumes that its lost peer has reset itself. That is true only if something chooses one survivor, so they need a
 * witness and a `watchdog` line. `stonith-watchdog-timeout` then sets the shortest wait before a takeover.
 */
import { failure, type Problem, type Result, success } from '../base/result.ts';
import type { Cib } from './model.ts';
import { parseBoolean, parseDurationMs } from './values.ts';

/** What this node's files provide. `waitMs` is the wait before a takeover that follows from the deadtime. */
export interface WitnessFacts {
  readonly hasWatchdog: boolean;
  readonly waitMs: number;
}

/** Returns the timeout in milliseconds. A negative one asks for the derived wait, and 0 turns the feature off. */
export function watchdogTimeoutMs(text: string | undefined): number {
  const [, minus, duration] = /^\s*(-?)(.*)$/s.exec(text ?? '')!;
  return (parseDurationMs(duration) ?? 0) * (minus === '' ? 1 : -1);
}

/** Returns the properties that rely on a watchdog, whatever rules their sets have. */
function settingsIn(cib: Cib | undefined): { readonly option: string; readonly value: string }[] {
  const pairs = cib?.configuration.properties.flatMap((set) => set.pairs) ?? [];
  return pairs.flatMap(({ name: option = '', value = '' }) => {
    const isTimeout = /^(stonith|fencing)-watchdog-timeout$/.test(option) && watchdogTimeoutMs(value) !== 0;
    return isTimeout || (option === 'have-watchdog' && parseBoolean(value) === true) ? [{ option, value }] : [];
  });
}

/**
 * Fails if `after` adds such a property without the means for it. Otherwise the value is a warning, if one is due. A
 * property that is stored already never blocks a commit.
 *
 * @param hasDevice - whether a fence device exists. `have-watchdog` then only records a fact, as with SBD on a disk.
 */
export function checkWatchdogOptions(
  before: Cib | undefined,
  after: Cib,
  { witness, hasDevice }: { readonly witness: WitnessFacts | undefined; readonly hasDevice: boolean },
): Result<Problem | undefined> {
  const stored = settingsIn(before);
  const settings = settingsIn(after);
  const isFlag = ({ option }: { readonly option: string }): boolean => option === 'have-watchdog';
  if (witness?.hasWatchdog !== true) {
    const added = settings.filter((setting) => !stored.some((old) => isFlag(old) === isFlag(setting)));
    const refused = added.find((setting) => !isFlag(setting)) ?? (hasDevice ? undefined : added[0]);
    if (refused === undefined) return success(undefined);
    return failure(witness === undefined ? 'crm-watchdog-no-witness' : 'crm-watchdog-no-device', refused);
  }
  const short = settings
    .filter((setting) => !isFlag(setting) && !stored.some(({ value }) => value === setting.value))
    .find(({ value }) => watchdogTimeoutMs(value) > 0 && watchdogTimeoutMs(value) < witness.waitMs);
  const seconds = Math.ceil(witness.waitMs / 100) / 10;
  return success(short && { code: 'crm-watchdog-timeout-short', fields: { ...short, seconds } });
}

export const reliesOnWatchdog = (cib: Cib): boolean => settingsIn(cib).length > 0;
