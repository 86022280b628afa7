/**
 * Runs the same scenario in both modes: with haresources, and with the CIB that `pairbeat import haresources` generates
 * from it.
 */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { nonEmpty } from '../../../src/core/base/non-empty.ts';
import { groupKey } from '../../../src/core/base/types.ts';
import { setProperty } from '../../../src/core/cib/edit.ts';
import type { Cib, Primitive } from '../../../src/core/cib/model.ts';
import { importHaresources } from '../../../src/core/migration/import-cib.ts';
import type { InstalledScripts } from '../../../src/core/migration/resource.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { nodeNames, type Setup } from '../../../src/simulator/world/setup.ts';
import type { World } from '../../../src/simulator/world/world.ts';
import { parseScenario, runScenario } from './scenario.ts';

const stories = [
  'boot-alone',
  'both-restart',
  'crash-and-return',
  'crash-takeover',
  'daemon-restart-adopted',
  'failback',
  'graceful-stop',
  'guardian-acted',
  'host-crash',
  'joint-cold-start',
  'one-way-loss',
  'stall',
];

/** All agents count as installed. */
const places: InstalledScripts = {
  agent: () => true,
  unit: () => false,
  resourceScript: () => 'script',
  initScript: () => false,
  parameters: () => ({}),
};

/** The time for all operations to finish, including a planner that is sometimes slow. */
const restUs = 10_000_000;

function ownersAtTheEnd(world: World, setup: Setup): Record<string, string> {
  world.runUntil(world.nowUs + restUs);
  const written = setup.groups.flatMap(({ resources }) => resources.map((resource) => resource.written));
  const runsAt = (at: number, resource: string): boolean => world.truth.find(at, resource) !== undefined;
  return Object.fromEntries(
    written.map((resource) => [resource, nodeNames.filter((_, at) => runsAt(at, resource)).join(' ')]),
  );
}

function imported({ groups, autoFailback, startTimeoutMs, stopTimeoutMs, monitoring }: Setup): Cib {
  const times = { startTimeoutMs, stopTimeoutMs, statusTimeoutMs: startTimeoutMs, monitoring };
  const rest = { nodes: nodeNames, fenceLines: [], helpers: [], autoFailback: autoFailback ? 'on' : 'off' } as const;
  const { cib } = importHaresources({ groups, tuning: times, ...rest }, places);
  // The import advises this for a pair without fence devices.
  return setProperty(cib, 'stonith-enabled', 'false');
}

/** Converts a setup to crm mode, in which each resource is its own group with the ID that the import gave it. */
function inCrmMode(setup: Setup, cib: Cib): Setup {
  const primitives = cib.configuration.resources.flatMap((resource): readonly Primitive[] =>
    resource.kind === 'group' ? resource.members : resource.kind === 'primitive' ? [resource] : [],
  );
  const resources = setup.groups.flatMap((group) => group.resources.map((resource) => ({ group, resource })));
  const groups = resources.map(({ group, resource }, index) => ({
    ...group,
    key: groupKey(primitives[index]!.id),
    index,
    resources: nonEmpty([resource]),
  }));
  return { ...setup, groups, crm: true };
}

it.each(stories)('%s: both modes choose the same owners', (name) => {
  const scenario = parseScenario(readFileSync(join(import.meta.dirname, '../scenarios', `${name}.txt`), 'utf8'));
  const { setup } = scenario;
  const cib = imported(setup);
  const adviser = new PlanService(cib, {
    nowS: 0,
    md5: (text) => createHash('md5').update(text).digest('hex'),
  });
  const byHaresources = runScenario(scenario);
  const byCrm = runScenario(
    { ...scenario, setup: inCrmMode(setup, cib) },
    { planner: (question, nowS) => adviser.answer(question, nowS) },
  );
  const owners = ownersAtTheEnd(byHaresources.world, setup);
  expect(ownersAtTheEnd(byCrm.world, setup)).toEqual(owners);
  expect(byCrm.world.violation).toBeUndefined();
  expect(Object.values(owners)).not.toContain('');
});
