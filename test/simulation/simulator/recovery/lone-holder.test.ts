/** Tests lasting faults that need more steps than a case of the matrix has. */
import { describe, expect, it } from 'vitest';
import type { SimulatedCase } from './cases.ts';
import { Site } from './site.ts';
import { accidentSteps } from './steps.ts';

/** Boots a pair in which node1 serves. `fenced` collects the targets of all fence attempts. */
function boot(kind: Pick<SimulatedCase, 'mode' | 'protection' | 'workload'>) {
  const site = new Site({
    state: 'healthy',
    accident: 'split',
    target: 'active',
    holder: 'active',
    endsFirst: 'accident',
    first: 'node1',
    ...kind,
  });
  const { world } = site;
  const fenced: string[] = [];
  world.addChecker({
    effect(_world, _daemon, effect) {
      if (effect.type === 'fence') fenced.push(effect.target);
    },
  });
  const serverAfter = (seconds: number): string | undefined => {
    site.wait(seconds);
    expect(world.violation).toBeUndefined();
    return site.observer.server?.name;
  };
  for (const machine of world.machines) machine.powerOn();
  expect(serverAfter(4)).toBe('node1');
  return { site, fenced, serverAfter, node1: world.machines[0], node2: world.machines[1] };
}

const unenforced = { protection: 'device-and-witness', workload: 'no-watchdog' } as const;

describe.each(['haresources', 'crm'] as const)('without a watchdog in %s mode, the holder of the vote', (mode) => {
  it('spares a peer behind a one-way link while it serves, and fences it once after a restart', () => {
    const { site, fenced, serverAfter, node1 } = boot({ mode, ...unenforced });
    site.cutLinks([node1]);
    expect([serverAfter(20), fenced]).toEqual(['node1', []]);
    accidentSteps['service-restart'](site, node1);
    expect([serverAfter(50), fenced]).toEqual(['node1', ['node2']]);
  });

  it('fences a peer that it hears once, and takes over', () => {
    const { site, fenced, serverAfter, node1, node2 } = boot({ mode, ...unenforced });
    site.cutWitness(node1);
    site.cutLinks([node2]);
    expect([serverAfter(50), fenced]).toEqual(['node2', ['node1']]);
  });

  it('starts nothing while the device fails, and stops fencing when the link works again', () => {
    const { site, fenced, serverAfter, node1, node2 } = boot({ mode, ...unenforced });
    site.cutWitness(node1);
    site.cutDevices(node2);
    const repair = site.cutLinks([node2]);
    expect(serverAfter(20)).toBeUndefined();
    repair();
    expect(serverAfter(8)).toBeDefined();
    expect(fenced.splice(0)).toContain('node1');
    serverAfter(35);
    expect(fenced).toEqual([]);
  });
});

it.each(['a split', 'a one-way link'])('two nodes in standby do not keep resetting each other in %s', (fault) => {
  const { site, fenced, serverAfter, node1, node2 } = boot({ mode: 'crm', ...unenforced });
  site.commit(node1, { standby: 'both' });
  serverAfter(3);
  site.cutLinks(fault === 'a split' ? [node1, node2] : [node1]);
  serverAfter(120);
  expect(fenced.toSorted()).toEqual(['node1', 'node2']);
});
