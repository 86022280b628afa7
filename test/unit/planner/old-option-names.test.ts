/** The scheduler and the daemon must read an option with underscores alike, or a node is fenced during maintenance. */
import { expect, it } from 'vitest';
import { readClusterState } from '../../../src/core/scheduler/cluster-state/read-cluster-state.ts';
import { prepareConfiguration } from '../../../src/planner/prepare-configuration.ts';
import { cibOf, dummy, environment } from './cluster.ts';

it.each([
  ['pacemaker-1.2', true],
  ['pacemaker-3.9', false],
  ['pacemaker-next', false],
  [undefined, false],
])('with the schema %s, the effect of maintenance_mode and stonith_enabled is %s for both', (schema, hasEffect) => {
  const sample = cibOf(dummy('web'));
  const pairs = [
    { name: 'maintenance_mode', value: 'true' },
    { name: 'stonith_enabled', value: 'false' },
  ];
  const cib = {
    ...sample,
    attributes: schema === undefined ? {} : { 'validate-with': schema },
    configuration: { ...sample.configuration, properties: [{ id: 'cib-bootstrap-options', pairs }] },
  };
  const { options } = readClusterState(cib, environment);
  const { configuration } = prepareConfiguration(cib, 'd', 'node1', { ...environment, nameCall: environment.md5 });
  expect([options.maintenance, configuration.maintenance?.isClusterWide ?? false]).toEqual([hasEffect, hasEffect]);
  expect([options.fencing, configuration.requiresFencing]).toEqual([!hasEffect, !hasEffect]);
});
