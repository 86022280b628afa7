/** Tries every timing of the vote, the end of a paused peer's lease and two devices around the real rule. */
import { expect, it } from 'vitest';
import { isKnownPhysical, mayDeviceStillConfirm } from '../../../../../src/core/node/fencing/device-wait-rule.ts';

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

type Trust = typeof isKnownPhysical;
interface Scene {
  /** The peer as it really is. `states` is false for a release that says nothing. */
  readonly peer: { readonly incarnation: number; readonly isGuest: boolean; readonly states: boolean };
  readonly heard: number;
  readonly physical: number | undefined;
  readonly unheard: number;
}

const trust = 2;

/** A restart takes no time, and a move into a guest takes longer than the trust lasts. */
function successorsOf(scene: Scene): Scene[] {
  const { peer } = scene;
  const incarnation = peer.incarnation + 1;
  const heard = { ...scene, heard: peer.incarnation, unheard: 0 };
  return [
    { ...scene, unheard: scene.unheard + 1 },
    // A lease message, and a keepalive.
    heard,
    { ...heard, physical: peer.states && !peer.isGuest ? peer.incarnation : undefined },
    ...[true, false].flatMap((states) => [
      { ...scene, peer: { ...peer, incarnation, states } },
      { ...scene, peer: { incarnation, states, isGuest: !peer.isGuest }, unheard: scene.unheard + trust + 1 },
    ]),
  ];
}

/** Tries every order of six events, and lets the vote arrive after each. */
function trustFaultsOf(rule: Trust): string[] {
  const faults = new Set<string>();
  let scenes: Scene[] = [
    { peer: { incarnation: 1, isGuest: false, states: true }, heard: 0, physical: undefined, unheard: 0 },
  ];
  for (let depth = 0; depth < 6; depth++) {
    scenes = [...new Map(scenes.flatMap(successorsOf).map((scene) => [JSON.stringify(scene), scene])).values()];
    for (const { peer, heard, physical, unheard } of scenes) {
      const known = { incarnation: String(heard), physicalIncarnation: physical?.toString(), unheardMs: unheard };
      const skips = rule(known, trust);
      if (skips && peer.isGuest) faults.add('overtaken');
      if (!skips && physical === peer.incarnation && unheard <= trust) faults.add('late');
    }
  }
  return [...faults];
}

it('skips the wait for no guest, and for every physical host that has said so until it was lost', () => {
  expect(trustFaultsOf(isKnownPhysical)).toEqual([]);
});

it.each<[string, string, Trust]>([
  ['overtaken', 'an earlier incarnation', (peer, ms) => peer.physicalIncarnation !== undefined && peer.unheardMs <= ms],
  ['overtaken', 'a long silence', (peer) => isKnownPhysical(peer, Infinity)],
  ['overtaken', 'a peer that says nothing', (peer, ms) => peer.unheardMs <= ms],
  ['late', 'nobody', () => false],
])('finds the fault "%s" if the rule trusts %s', (fault, _trusted, rule) => {
  expect(trustFaultsOf(rule)).toEqual([fault]);
});
