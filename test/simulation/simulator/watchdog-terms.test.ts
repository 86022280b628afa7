/** A watchdog resets its node before the peer takes over, also when the agent host dies or the settings change. */
import { describe, expect, it } from 'vitest';
import { protectionOf } from '../../../src/core/node/status/protection.ts';
import { allCheckers } from '../../../src/simulator/checkers/all.ts';
import type { Machine } from '../../../src/simulator/world/machine.ts';
import { restartInPlace } from '../../../src/simulator/world/restart-in-place.ts';
import { makeGroup, nodeNames, plainSetup, type Setup } from '../../../src/simulator/world/setup.ts';
import { World } from '../../../src/simulator/world/world.ts';
import { cutLinks, killHostBeforeReset } from './witness-trials.ts';

/** Returns a PROTECTED pair whose first node runs a service. */
function servingPair(kind: 'etcd' | 'qnetd') {
  const setup: Setup = {
    ...{ ...plainSetup, keepaliveMs: 500, warntimeMs: 2000, deadtimeMs: 4000, initdeadMs: 60_000 },
    groups: [makeGroup('web', nodeNames[0]!, ['service'], 0)],
    witness: { kind, hasWatchdog: true, latencyUs: [200, 500], bootUs: [900e6, 900e6] },
  };
  const world = new World({ seed: 1, setup, checkers: allCheckers(), ordered: true });
  const [node1, node2] = world.machines;
  const serving = (): string[] =>
    world.machines.filter(({ index }) => [...world.truth.all(index)].length > 0).map(({ name }) => name);
  const pass = (seconds: number): string[] => {
    for (let step = 0; step < 10 * seconds; step += 1) {
      world.runUntil(world.nowUs + 100_000);
      expect(world.violation).toBeUndefined();
      // A simulated stop that fails may still end the service, so the takeover is compared with the reset itself.
      expect(serving().includes('node2') && node1.powered, 'node2 serves before the reset').toBe(false);
    }
    return serving();
  };
  for (const machine of world.machines) machine.powerOn();
  expect([pass(10), reasonOn(node2)]).toEqual([['node1'], 'protection-witness']);
  return { world, node1, node2, pass };
}

const reasonOn = ({ daemon }: Machine): string => protectionOf(daemon!.engine.node).code;

describe.each(['etcd', 'qnetd'] as const)('with %s, the peer waits for the reset', (kind) => {
  it('of a node without a daemon whose agent host is killed at the last moment', () => {
    const { node1, pass } = servingPair(kind);
    node1.agents.broken.set('web#0', 'stop');
    node1.isServiceDisabled = true;
    node1.killDaemon();
    killHostBeforeReset(node1, node1.boots);
    expect([pass(40), node1.powered]).toEqual([['node2'], false]);
  });

  it('of an isolated node that cannot stop, and loses one agent host after another', () => {
    const { world, node1, pass } = servingPair(kind);
    node1.agents.broken.set('web#0', 'stop');
    cutLinks(world);
    world.witness!.lostRequests[0]!++;
    killHostBeforeReset(node1, node1.boots);
    expect([pass(40), node1.powered]).toEqual([['node2'], false]);
  });
});

const longerDeadtime = (files: Setup): Setup => ({ ...files, deadtimeMs: 30_000 });
const noWatchdog = (files: Setup): Setup => ({ ...files, witness: { ...files.witness!, hasWatchdog: false } });

describe.each([
  ['a longer deadtime', longerDeadtime],
  ['the removal of the watchdog', noWatchdog],
])('%s during a split', (_name, change) => {
  function changedInSplit() {
    const pair = servingPair('qnetd');
    const { world, node1, pass } = pair;
    cutLinks(world);
    pass(40);
    const daemon = node1.daemon!;
    node1.write(change(node1.files));
    restartInPlace(daemon, 300);
    expect([pass(20), daemon.restart]).toEqual([['node1'], 'done']);
    return pair;
  }

  it.each([false, true])('does not delay the reset after a hang (with a new agent host: %s)', (isHostReplaced) => {
    const { node1, pass } = changedInSplit();
    if (isHostReplaced) node1.killHost(20_000);
    expect([pass(20), node1.boots]).toEqual([['node1'], 1]);
    node1.hang();
    expect(pass(60)).toEqual(['node2']);
  });

  it('applies when the nodes have met again', () => {
    const { world, node1, pass } = changedInSplit();
    cutLinks(world, false);
    expect(pass(20)).toEqual(['node1']);
    expect(node1.kernel.watchdogDueUs ?? Infinity).toBeGreaterThan(world.nowUs + 30e6);
  });
});
