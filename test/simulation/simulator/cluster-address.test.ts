/** Simulates a CLUSTERIP address. Its director and each share face the same faults and checkers as any other group. */
import { expect, it } from 'vitest';
import { clusterAddressGroups, readClusterAddress } from '../../../src/core/config/resources/cluster-address.ts';
import { nodeNames, plainSetup } from '../../../src/simulator/world/setup.ts';
import { drawFaults } from './draw-faults.ts';
import { skipIfPlanLacksCore } from './previous/skip.ts';
import { runPlan } from './run-seed.ts';
import { drawPlan } from './swarm.ts';

const args = ['10.0.0.100/24/eth0', '4'];
const address = readClusterAddress(args);
const resource = { written: `CLUSTERIP::${args.join('::')}`, kind: 'script', type: 'CLUSTERIP', args } as const;
const groups = address.ok ? clusterAddressGroups(resource, address.value, nodeNames[0], nodeNames, 0) : [];
const faultsForMs = 60_000;

it.for([1, 2, 3, 4, 5, 6, 7, 8])('each part has one owner under all faults (seed %i)', (seed, context) => {
  const plan = drawPlan(seed);
  const setup = { ...plan.setup, groups, versions: plainSetup.versions };
  const faults = drawFaults(seed, { setup, together: 0 }, faultsForMs, 1500);
  skipIfPlanLacksCore(context, { ...plan, setup, ...faults });
  const outcome = runPlan({ ...plan, setup, mute: [], faultsForMs, ...faults });
  expect(outcome.violation).toBeUndefined();
  expect(outcome.faults).toBeGreaterThan(0);
});
