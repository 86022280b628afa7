/** A node without any carrier takes nothing over (`isTooCutOffFor`): it says so, and wakes when the wait after it is over. */
import { arm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { endAlarm, hasAlarm, raiseAlarm } from '../alarms.ts';
import type { NodeState } from '../state.ts';
import { isCutOff } from './carrier-view.ts';

export function settleCutOff(state: NodeState): void {
  const { carrier, options } = state;
  if (isCutOff(state)) {
    if (hasAlarm(state, 'no-carrier')) return;
    const devices = carrier.reachability?.cutOff.join(' ') ?? '';
    const problem = { code: 'no-carrier', fields: { devices, peer: options.peer } };
    raiseAlarm(state, problem);
    state.effects.push({ type: 'log', level: 'error', message: problem });
    return;
  }
  endAlarm(state, 'no-carrier');
  if (carrier.cutOffUs === undefined) return;
  const overUs = carrier.cutOffUs + options.initdeadMs * usPerMs;
  if (state.nowUs < overUs) arm(state.timers, 'carrier back', overUs);
  else carrier.cutOffUs = undefined;
}
