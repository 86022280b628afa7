/** Tests how the chaos watcher reads which node is promoted. */
import { describe, expect, it } from 'vitest';
import { promotedOn, type WatchedMachine } from './roles.ts';

const machines: readonly WatchedMachine[] = [
  { name: 'node1', pid: 1 },
  { name: 'node2', pid: 2 },
];

/** Returns a reader that gives these results for each machine, one after the other. */
function readsOf(found: Readonly<Record<string, readonly boolean[]>>): (machine: WatchedMachine) => boolean {
  const counts = new Map<string, number>();
  return ({ name }) => {
    const count = counts.get(name) ?? 0;
    counts.set(name, count + 1);
    return found[name]![Math.min(count, found[name]!.length - 1)]!;
  };
}

describe('the promoted nodes', () => {
  it('are both if both report it at the same time', () => {
    expect(promotedOn(machines, '', readsOf({ node1: [true], node2: [true] }))).toEqual(['node1', 'node2']);
  });

  it('are one if the role moved between two reads', () => {
    expect(promotedOn(machines, '', readsOf({ node1: [true, false], node2: [true] }))).toEqual(['node2']);
  });

  it('exclude a node without power', () => {
    expect(promotedOn([{ name: 'node1', pid: 2 ** 31 - 1 }], '/run/state')).toEqual([]);
  });
});
