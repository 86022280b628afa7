/** Seeds with complaints in which a move once went past the ledger. */
import { describe, expect, it } from 'vitest';
import type { Checker } from '../../../src/simulator/checkers/checker.ts';
import type { World } from '../../../src/simulator/world/world.ts';
import { complaintsPlan, runComplaints } from './complaint-runs.ts';

it.each([
  ['a failback from a sick host', 300_233_139, false],
  ['a failback of a failing primary to a node that has just joined', 300_401_750, true],
  ['a move from a sick host that was ordered during a split brain', 300_402_017, true],
  ['a move whose stops lost packets have delayed until the verdict had changed', 300_658_727, true],
  ['a move to a node whose reboot had not been noticed yet', 300_811_104, true],
])('counts %s', (_, seed, isCrm) => {
  expect(runComplaints(complaintsPlan(seed, isCrm)).violation).toBeUndefined();
});

it('counts the move of a service that reaches a sick host after the order to leave it', () => {
  const plan = complaintsPlan(300_106_344, false);
  const faults = plan.faults.map((fault) => (fault.kind === 'operator' ? { ...fault, atMs: 89_800 } : fault));
  expect(runComplaints({ ...plan, faults }).violation).toBeUndefined();
});

it('counts one move if the daemon of a sick host restarts between the verdict and the fencing', () => {
  expect(runComplaints(complaintsPlan(300_523_167, false)).violation).toBeUndefined();
});

it('lets a paused service follow the others from a sick host on which it was still starting', () => {
  expect(runComplaints(complaintsPlan(300_603_796, false)).violation).toBeUndefined();
});

it('leaves a failback uncounted that the end of a hold began just before a complaint', () => {
  expect(runComplaints(complaintsPlan(300_810_446, true)).violation).toBeUndefined();
});

it("leaves the failback after a cleanup out of the moves of a fault's first hour", () => {
  expect(runComplaints(complaintsPlan(300_702_332, true)).violation).toBeUndefined();
});

describe.each([false, true])('a sick host that boots within the deadtime after its reset (crm: %s)', (isCrm) => {
  /** Returns the nodes that start the address after the reset, in their order. */
  function startsAfterReset(losesPowerAfterUs?: number): string[] {
    const hang = {
      atMs: 17_000,
      kind: 'complaint',
      sources: ['hungDisk'],
      service: 0,
      nodes: ['node1'],
      forMs: 30_000,
    };
    const plan = { ...complaintsPlan(300_523_167, isCrm), faults: [hang] };
    const isAfterReset = ({ nowUs }: World): boolean => nowUs > 40e6 && nowUs < 200e6;
    const starts: string[] = [];
    let hasReturned = false;
    const observer: Checker = {
      started(world, node, { isAddress }) {
        if (isAddress && isAfterReset(world)) starts.push(world.machines[node]!.name);
      },
      effect(world, { machine }, effect) {
        if (effect.type !== 'log' || effect.message.code !== 'peer-heard' || !isAfterReset(world) || hasReturned)
          return;
        hasReturned = true;
        if (losesPowerAfterUs === undefined) return;
        world.schedule(losesPowerAfterUs, () => machine.other.crash());
        world.schedule(150e6, () => machine.other.powered || machine.other.powerOn());
      },
    };
    expect(runComplaints(plan, { moreCheckers: [observer] }).violation).toBeUndefined();
    expect(hasReturned).toBe(true);
    return starts;
  }

  it('leaves its service to the peer', () => {
    expect(startsAfterReset()[0]).toBe('node2');
  });

  it.each([0, 300, 2000])('is fenced again if it loses its power %d µs after its first keepalive', (afterUs) => {
    expect(startsAfterReset(afterUs)).toContain('node2');
  });
});
