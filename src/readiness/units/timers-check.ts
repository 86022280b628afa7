/** Names the timers that work after a boot, but not when the cluster starts them on another host. */
import type { Check, Service } from '../check.ts';
import { propertyOf } from '../unit-properties.ts';
import { listOf } from './unit-files.ts';

function timerText({ unit, properties }: Service): string | undefined {
  const job = propertyOf(properties, 'Unit');
  const startsJob = ['Requires', 'Wants'].some((name) => listOf(properties, name).includes(job));
  if (properties.has('TimersCalendar'))
    return startsJob
      ? `${unit} runs ${job} again after every move, because it has Requires= or Wants= for it. Remove that setting on both hosts.`
      : undefined;
  const events = properties.get('TimersMonotonic')?.join() ?? '';
  // With the time of an earlier run, systemd takes a past OnBootSec= for done.
  const first = propertyOf(properties, 'Persistent') === 'yes' ? /OnActive/ : /On(Active|Boot|Startup)/;
  return startsJob || !events.includes('OnUnit') || first.test(events)
    ? undefined
    : `${unit} may never run ${job} after a move, because it counts from an earlier run on the same host. Add OnActiveSec=, or use OnCalendar=, on both hosts.`;
}

export const timersCheck: Check = {
  name: 'timers',
  run: ({ services }) => ({
    checked: [],
    findings: services.flatMap((service) => {
      const text = timerText(service);
      return text === undefined ? [] : { resource: service.id, level: 'warning' as const, text };
    }),
  }),
};
