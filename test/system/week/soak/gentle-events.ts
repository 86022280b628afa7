/** Selects the events of the soak's second half. A process that an event restarts cannot show a leak. */
import type { WeekEvent } from '../events.ts';

/** Returns whether both hosts and all their permanent processes outlive the event. */
export function leavesProcessesRunning(event: WeekEvent): boolean {
  switch (event.kind) {
    case 'action':
      return !['stop', 'restart', 'reboot'].includes(event.action);
    case 'accident':
      return event.accident === 'pulled-cable';
    case 'failure':
      // A stop or demotion that fails is a reason to fence.
      return event.recovery === undefined || ['start', 'promote'].includes(event.recovery.action);
    case 'maintenance':
      return event.work === 'stop-by-hand';
    case 'loss':
    case 'witness':
      return false;
  }
}
