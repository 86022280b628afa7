/** Lab tests of `pairbeat drill` in both modes: what it measures, what it records, and that it puts everything back. */

import type { Move } from '../../../src/admin/drill/run-drill.ts';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { failHttpd, seedAddress } from '../../../src/demo/lab/seed.ts';
import { cib, homeOf, writeCib } from './crm.lab.test.ts';
import { type LabTest, labTest } from './runner.ts';
import { openScene, type Scene } from './scene.ts';

export const drillTests: readonly LabTest[] = [
  labTest('a drill hands the groups over and back, also after a failed start', async (context) => {
    await drillTwice(await openScene(context));
  }),

  labTest('crm mode: a drill brings sticky resources back, and leaves the configuration as it was', async (context) => {
    const scene = await openScene(context, { start: false, extra: ['crm respawn'] });
    const { pair, node1, node2 } = scene;
    const sticky = cib('<nvpair id="o2" name="resource-stickiness" value="INFINITY"/>');
    for (const host of [node1, node2]) writeCib(host, sticky);
    await pair.startBoth();
    await homeOf(scene);
    const configuration = async () => (await pair.run(node1, 'cibadmin', '-Q', '-o', 'configuration')).stdout;
    const before = await configuration();
    await drillTwice(scene);
    expectTrue(before.includes('INFINITY'), 'the configuration was read', before);
    expectEqual(await configuration(), before, 'configuration');
    const attributes = (await pair.status(node1))?.nodes.map((node) => node.attributes?.['standby'] ?? 'unset');
    expectEqual(attributes, ['unset', 'unset'], 'standby attributes');
  }),
];

/** Runs a drill that passes on the passive node, and one with a failing start on the active node. */
async function drillTwice(scene: Scene): Promise<void> {
  const { pair, probe } = scene;
  const { home, other } = await homeOf(scene);
  const drillOn = async (host: Host, outcome: string): Promise<readonly Move[]> => {
    await eventually(
      'the pair is healthy',
      () => pair.status(host),
      (status) => status?.cluster?.verdict.state === 'ok',
    );
    const { code, stdout, stderr } = await pair.run(host, 'pairbeat', 'drill', '--yes', '--json');
    const { drill } = JSON.parse(stdout) as { drill?: { outcome: string; isRestored: boolean; moves: Move[] } };
    expectTrue(drill?.outcome === outcome && drill.isRestored, `${outcome} and restored`, stdout + stderr);
    expectEqual(code, outcome === 'passed' ? 0 : 1, 'exit code');
    expectEqual([pair.httpdRuns(home), pair.httpdRuns(other)], [true, false], 'where the service runs');
    await probe.steady({ owner: home.name });
    for (const reader of [home, other])
      await eventually(
        'the record',
        () => pair.status(reader),
        (status) => status?.lastDrill?.outcome === outcome,
      );
    return drill?.moves ?? [];
  };
  const moves = await drillOn(other, 'passed');
  const measured = moves.map(({ to, addresses }) => [to, addresses[0]?.address, typeof addresses[0]?.outageMs]);
  expectEqual(
    measured,
    [other, home].map(({ name }) => [name, seedAddress, 'number']),
    'measured moves',
  );
  failHttpd(other, 'start', true);
  await drillOn(home, 'failed');
  expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
}
