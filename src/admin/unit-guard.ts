/** Turns the unit guard of the pair on or off, for `pairbeat guard-units` and `pairbeat init`. */
import { ask } from '../client/connection.ts';
import type { Result } from '../core/base/result.ts';
import { type UnitGuardAnswer, unitGuardWaitMs } from '../protocol/unit-guard.ts';

export const setUnitGuard = (runDir: string, isOn: boolean): Promise<Result<UnitGuardAnswer>> =>
  ask(runDir, 'guardUnits', { isOn }, { timeoutMs: 2 * unitGuardWaitMs });
