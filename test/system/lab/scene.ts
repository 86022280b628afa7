/** Sets up the start of most lab tests: the seed configuration running on two hosts, with a probe and an observer. */

import type { Host } from '../../../src/demo/lab/host.ts';
import type { Lab, LabOptions } from '../../../src/demo/lab/lab.ts';
import { Pair } from '../../../src/demo/lab/pair.ts';
import type { Observer, Probe } from '../../../src/demo/lab/probe.ts';
import { type SeedOptions, seedAddress } from '../../../src/demo/lab/seed.ts';
import type { LabTestContext } from './runner.ts';

export interface Scene {
  readonly lab: Lab;
  readonly pair: Pair;
  readonly node1: Host;
  readonly node2: Host;
  readonly probe: Probe;
  readonly observer: Observer;
  /** Returns the milliseconds in which two hosts answered for the address, since the scene began. */
  readonly doubleOwnerMs: () => Promise<number>;
}

/** Timing that tolerates a busy machine and still keeps a test short. */
export const quickTimers = { keepaliveMs: 100, deadtimeMs: 2000 } as const;

export interface SceneOptions extends Partial<SeedOptions> {
  readonly address?: string;
  readonly lab?: LabOptions;
  /** If this is false, the test starts the daemons itself. */
  readonly start?: boolean;
}

export async function openScene(context: LabTestContext, options: SceneOptions = {}): Promise<Scene> {
  const { address = seedAddress, lab: labOptions, start = true, ...seed } = options;
  const lab = await context.lab(labOptions);
  const pair = new Pair(lab, { ...quickTimers, ...seed });
  const [probe, observer] = await Promise.all([
    lab.probe(address),
    lab.observe(address.includes(':') ? seedAddress : address),
  ]);
  const scene: Scene = {
    lab,
    pair,
    node1: lab.host('node1'),
    node2: lab.host('node2'),
    probe,
    observer,
    doubleOwnerMs: async () => {
      const spells = await observer.doubleOwners();
      return spells.reduce((sum, spell) => sum + (spell.toUs - spell.fromUs) / 1000 + 2, 0);
    },
  };
  if (start) {
    await pair.startBoth();
    await probe.steady({ owner: 'node1' });
    // The address answers before the services behind it have started.
    await pair.settled();
  }
  return scene;
}

export const ms = (value: number): string => `${value.toFixed(1)} ms`;
