/**
 * Maintains the `no-carrier` alarm of a node whose devices have all lost their carrier. Such a node takes nothing over
 * (ownership/gate.ts) until `initdead` after the carrier returns, so this rule also arms a timer for
 * that moment. It is called after each event, in haresources and in crm mode.
 *
 * The carrier is the link signal of a network device.
 */
import { arm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { endAlarm, hasAlarm, raiseAlarm } from '../alarms.ts';
import type { NodeState } from '../state.ts';
import { isCutOff } from './carrier-view.ts';

export function settleCutOff(state: NodeState): void {
  const { carrier, options } = state;
  if (isCutOff(state)) {
    if (hasAlarm(state, 'no-carrier')) return;
    // `cutOff` lists the devices of the heartbeat links and the service addresses.
    const devices = carrier.reachability?.cutOff.join(' ') ?? '';
    const problem = { code: 'no-carrier', fields: { devices, peer: options.peer } };
    raiseAlarm(state, problem);
    state.effects.push({ type: 'log', level: 'error', message: problem });
    return;
  }
  endAlarm(state, 'no-carrier');
  // `cutOffUs` is when the carrier returned. Clearing it permits takeovers again. The timer only wakes the daemon, so
  // that this rule runs again and a waiting takeover begins.
  if (carrier.cutOffUs === undefined) return;
  const overUs = carrier.cutOffUs + options.initdeadMs * usPerMs;
  // A packet that has arrived since shows that the network works, so a later silence is the peer's own.
  const isPeerHeard = state.peer.presence === 'up' && state.peer.lastHeardUs > carrier.cutOffUs;
  if (state.nowUs < overUs && !isPeerHeard) arm(state.timers, 'carrier back', overUs);
  else carrier.cutOffUs = undefined;
}
