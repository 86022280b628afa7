/** Tries every timing of the vote, the end of a paused peer's lease and two devices around the real rule. */
import { expect, it } from 'vitest';
import { mayDeviceStillConfirm } from '../../../../../src/core/node/fencing/device-wait-rule.ts';

type Rule = typeof mayDeviceStillConfirm;
interface Device {
  readonly ticks: number;
  readonly works: boolean;
}

const bound = 5;
const ticks = [0, 1, 2, 3, 4, 5, 6, 7];
const devices: Device[] = [1, 2, 3, 4, 20].flatMap((ticks) => [true, false].map((works) => ({ ticks, works })));

/** Time counts from the vote. A lease that ended before the vote ends at 0. */
function takeover(rule: Rule, leaseEnd: number, order: readonly Device[]): { at: number; isPeerOff: boolean } {
  let attempts = 0;
  let endsAt = 0;
  for (let at = 0; ; at++) {
    if (at === endsAt && order[attempts - 1]?.works) return { at, isPeerOff: true };
    const progress = { devices: order.length, attempts, isAttempting: at < endsAt, waitedMs: at };
    if (at >= leaseEnd && !rule(progress, bound)) return { at, isPeerOff: false };
    if (at === endsAt && attempts < order.length) endsAt += order[attempts++]!.ticks;
  }
}

function faultsOf(rule: Rule): string[] {
  const faults = new Set<string>();
  for (const leaseEnd of ticks)
    for (const first of devices)
      for (const second of devices) {
        const { at, isPeerOff } = takeover(rule, leaseEnd, [first, second]);
        const doneAt = first.ticks + (first.works ? 0 : second.ticks);
        if ((first.works || second.works) && doneAt <= bound && !isPeerOff) faults.add('overtaken');
        if (at > Math.max(leaseEnd, Math.min(bound, doneAt))) faults.add('late');
      }
  return [...faults];
}

it('overtakes no device that confirms within the bound, and waits no longer than necessary', () => {
  expect(faultsOf(mayDeviceStillConfirm)).toEqual([]);
});

it.each<[string, string, Rule]>([
  ['overtaken', 'a running attempt', (progress) => mayDeviceStillConfirm({ ...progress, isAttempting: false }, bound)],
  ['overtaken', 'an untried device', (progress) => mayDeviceStillConfirm({ ...progress, devices: 0 }, bound)],
  ['late', 'the bound', (progress) => mayDeviceStillConfirm(progress, Infinity)],
])('finds the fault "%s" if the rule ignores %s', (fault, _ignored, rule) => {
  expect(faultsOf(rule)).toEqual([fault]);
});
