/**
 * Chooses the agent calls that the daemon passes to the agent host. Those of earlier configurations are included, because
 * a removed or changed resource must still be stopped with its old parameters.
 */
import { resourceSettingsMax } from '../../io/agent-host/host-messages.ts';
import type { AgentCall } from '../../ports/planner.ts';

type Calls = Readonly<Record<string, AgentCall>>;

/**
 * Leaves out the oldest calls if the agent host would otherwise refuse the message. The host itself keeps the call of
 * each resource that runs.
 */
export function keptCalls(known: Calls, current: Calls, stopOrder: object | undefined): Calls {
  const former = Object.entries(known).filter(([name]) => current[name] === undefined);
  if (former.length === 0) return current;
  let room = resourceSettingsMax - JSON.stringify([current, stopOrder]).length;
  const newestDropped = former.findLastIndex((entry) => {
    room -= JSON.stringify(entry).length;
    return room < 0;
  });
  return { ...Object.fromEntries(former.slice(newestDropped + 1)), ...current };
}
