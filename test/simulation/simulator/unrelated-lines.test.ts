/** In haresources mode, the rescue of one line does not wait for a slow start or stop of another. */
import { describe, expect, it } from 'vitest';
import { usPerSecond } from '../../../src/core/base/types.ts';
import { allCheckers } from '../../../src/simulator/checkers/all.ts';
import { World } from '../../../src/simulator/world/world.ts';
import { act, parseScenario } from './scenario.ts';

const { setup } = parseScenario(`
  setup startTimeoutMs=100000 stopTimeoutMs=100000 intervalMs=500 pings=1 ipfail=on autoFailback=on
  group vip node1 address service
  group shop node1 service`);

const slowActions = [
  ['stop', 'node1', 'node1 dies shop#0'],
  ['start', 'node1', 'node1 dies shop#0'],
  ['stop', 'node1', 'node1 standby all shop'],
  ['start', 'node2', 'node1 standby all shop'],
] as const;

describe.each([
  ['node1 off', undefined],
  ['node1 stop', undefined],
  ['node1 unplugged', 'node1 plugged'],
  ['node1 loses-outside', 'node1 has-outside'],
  ['node1 checks vip failing', 'node1 checks vip passing'],
])('after "%s"', (accident, repair) => {
  it.each(slowActions)('the address moves during a slow %s on %s that follows "%s"', (action, node, cause) => {
    const world = new World({ seed: 1, setup, checkers: allCheckers(), ordered: true });
    const holdersAfter = (step: string, seconds: number): string[] => {
      act(world, step.split(' '));
      world.runUntil(world.nowUs + seconds * usPerSecond);
      expect(world.violation).toBeUndefined();
      return world.machines.filter(({ index }) => world.truth.ofGroup(index, 'vip').length > 0).map(({ name }) => name);
    };
    holdersAfter('node1 on', 0);
    holdersAfter('node2 on', 3);
    holdersAfter('node2 checks vip passing', 0);
    holdersAfter('node1 plugged', 3);
    const { agents } = world.machines.find(({ name }) => name === node)!;
    const behave = agents.behave.bind(agents);
    let slowCalls = 0;
    agents.behave = (operation) => {
      const isSlow = operation.group === 'shop' && operation.action === action && slowCalls++ === 0;
      return { ...behave(operation), ...(isSlow && { tookUs: 30 * usPerSecond }) };
    };
    expect(holdersAfter(cause, 4)).toEqual(['node1']);
    expect(slowCalls).toBe(1);
    expect(holdersAfter(accident, 4)).toEqual(['node2']);
    if (repair !== undefined) expect(holdersAfter(repair, 40)).toEqual(['node1']);
  });
});
