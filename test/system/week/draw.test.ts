/** Tests how the events of `npm test -- week` are drawn. */
import { expect, it } from 'vitest';
import { drawEvents, roundLength, witnessRoundLength } from './draw.ts';
import {
  describeEvent,
  devices,
  handicaps,
  losses,
  programs,
  scopes,
  type WeekEvent,
  witnessFaults,
} from './events.ts';

function draw(seed: number, count: number, hasWitness = false): WeekEvent[] {
  const events = drawEvents(seed, hasWitness);
  return Array.from({ length: count }, () => events.next().value);
}

it('draws the same events from the same seed, and others from another', () => {
  expect(draw(5, 100)).toEqual(draw(5, 100));
  expect(draw(6, 100)).not.toEqual(draw(5, 100));
});

it.each([1, 2, 3])('has every main action and accident in the first round of seed %i', (seed) => {
  const text = draw(seed, roundLength).map(describeEvent).join('\n');
  const wanted = [
    ...['add', 'change', 'remove', 'standby', 'move', 'stop', 'restart', 'reboot'].map((name) => `action: ${name}`),
    ...losses.map((name) => `loss: ${name}`),
    ...['slow', 'unreachable', 'absent'].map((name) => `device ${name}`),
    ...programs.flatMap((name) => [`accident: kill-${name}`, `accident: stall-${name}`]),
    ...['pulled-cable', 'on the survivor', 'maintenance (cluster): split', 'ends early', 'failure: db'],
  ];
  expect(wanted.filter((words) => !text.includes(words))).toEqual([]);
});

it('has every fault of the witness in the first round, but only if the pair has one', () => {
  const faultsIn = (events: WeekEvent[]) =>
    new Set(events.flatMap((event) => (event.kind === 'witness' ? [event.fault] : [])));
  expect(faultsIn(draw(1, witnessRoundLength, true))).toEqual(new Set(witnessFaults));
  expect(faultsIn(draw(1, 500))).toEqual(new Set());
});

it('combines faults in a long week', () => {
  const text = draw(1, 2000).map(describeEvent).join('\n');
  const wanted = [
    ...losses.flatMap((loss) => devices.map((device) => `${loss} on the primary, device ${device}`)),
    ...scopes.flatMap((scope) => ['stop', 'restart', 'reboot', 'stall-daemon'].map((work) => `(${scope}): ${work} `)),
    ...handicaps.map((name) => `with ${name}`),
    ...['ms after change on the primary', 'ms after move on the secondary', 'its stop hangs', 'its promote fails'],
  ];
  expect(wanted.filter((words) => !text.includes(words))).toEqual([]);
});

it('draws no event in which the pair could not keep its promises', () => {
  const impossible = /pulled-cable.*eth1|\((node|unmanaged)\): split|failure: (app|files) on the secondary/;
  const texts = draw(2, 5000).map(describeEvent);
  expect(texts.filter((text) => impossible.test(text))).toEqual([]);
});
