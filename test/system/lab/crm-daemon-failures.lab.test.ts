/**
 * Lab tests in crm mode in which the coordinator or a planner is killed during a transition, or a daemon restarts while
 * its planner hangs. Nothing may run twice, and the final placement must match `crm_simulate` for the same CIB.
 */
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { findCommand } from '../../../src/demo/lab/enter.ts';
import { eventually, expectEqual } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { sendSignal } from '../../../src/demo/lab/machine.ts';
import { killPlanner, writeCib } from './crm.lab.test.ts';
import { type LabTest, type LabTestContext, labTest } from './runner.ts';
import { openScene, type Scene, type SceneOptions } from './scene.ts';

export const crmDyingTests: readonly LabTest[] = [
  labTest('crm mode: the coordinator is killed in the middle of a transition', async (context) => {
    // The deadtime lets the daemon return before its guardian acts, even on a slow machine.
    const scene = await openChains(context, { deadtimeMs: 60_000 });
    const twice = watch(scene);
    for (const [round, moved] of [1, 4, 7, 2].entries()) {
      const [from, to] = round % 2 === 0 ? [scene.node1, scene.node2] : [scene.node2, scene.node1];
      await standby(scene, from, to);
      await eventually(
        'the transition is under way',
        () => runningOn(to).length,
        (count) => count >= moved,
      );
      const coordinator = await coordinatorOf(scene);
      scene.pair.daemon(coordinator).kill('SIGKILL');
      await scene.pair.daemon(coordinator).exited;
      await scene.pair.start(coordinator);
      await allOn(scene, to);
    }
    expectEqual(twice(), [], 'what has run on both nodes');
  }),

  labTest('crm mode: planners are killed at every stage of a transition', async (context) => {
    const scene = await openChains(context);
    const { node1, node2 } = scene;
    const twice = watch(scene);
    for (const [round, [moved, whose]] of ends.entries()) {
      const [from, to] = round % 2 === 0 ? [node1, node2] : [node2, node1];
      await standby(scene, from, to);
      await eventually(
        `${moved} have moved`,
        () => runningOn(to).length,
        (count) => count >= moved,
      );
      const coordinator = await coordinatorOf(scene);
      const hosts = [node1, node2].filter(
        (host) => whose === 'both' || (host === coordinator) === (whose === 'coordinator'),
      );
      for (const host of hosts) await eventually(`a planner of ${host.name} to kill`, () => killPlanner(host), Boolean);
      await allOn(scene, to);
    }
    expectEqual(twice(), [], 'what has run on both nodes');
  }),

  labTest('crm mode: a renamed resource keeps running across daemon restarts, and can be stopped', async (context) => {
    const scene = await openChains(context, { deadtimeMs: 60_000 });
    const { node1, node2, pair } = scene;
    const home = runs(node1, 'a1') ? node1 : node2;
    const before = names.map((name) => bornAt(node1, name) + bornAt(node2, name));
    const renamed = await pair.run(node2, 'crm', 'configure', 'rename', 'a1', 'other');
    expectEqual(renamed.code, 0, `exit code of crm configure rename: ${renamed.stderr}`);
    await pair.settled();
    pair.daemon(home).kill('SIGKILL');
    await pair.daemon(home).exited;
    await pair.start(home);
    await pair.settled();
    const after = names.map((name) => bornAt(node1, name) + bornAt(node2, name));
    expectEqual(after, before, 'since when each of them runs');
    const stopped = await pair.run(node1, 'crm', 'resource', 'stop', 'other');
    expectEqual(stopped.code, 0, `exit code of crm resource stop: ${stopped.stderr}`);
    await eventually(
      'it is stopped',
      () => runs(home, 'a1'),
      (isUp) => !isUp,
    );
  }),

  labTest('crm mode: a restarted daemon stops nothing, even while its planner hangs', async (context) => {
    // The deadtime lets the daemon start before its guardian acts, even on a slow machine.
    const scene = await openChains(context, { deadtimeMs: 60_000 }, clone);
    const { node1, node2, pair } = scene;
    await eventually('the clone runs on both', () => [node1, node2].every((host) => runs(host, 'both')), Boolean);
    await pair.settled();
    const began = () => [node1, node2].map((host) => [...names, 'both'].map((name) => bornAt(host, name)));
    const before = began();
    for (const host of [node1, node2]) {
      const daemon = pair.daemon(host);
      const hanging = hangPlanners(host);
      daemon.kill('SIGKILL');
      await daemon.exited;
      await pair.start(host);
      await pair.settled();
      expectEqual(began(), before, 'since when each of them runs, while the planner hangs');
      hanging();
      await eventually(
        'the planner answers',
        async () => (await host.exec([command('cibadmin'), '--query'])).code,
        (code) => code === 0,
      );
      await pair.settled();
    }
    expectEqual(began(), before, 'since when each of them runs');
  }),
];

/** The points at which a planner is killed: the number of resources that have moved, and the planner's node. */
const ends: readonly (readonly [moved: number, whose: 'both' | 'coordinator' | 'other'])[] = [
  [0, 'both'],
  [3, 'coordinator'],
  [7, 'other'],
  [9, 'both'],
];

const clone = (text: string): string =>
  text.replace('</resources>', `<clone id="all">${dummy('both')}</clone></resources>`);

const chains = ['a', 'b', 'c'];
const names = chains.flatMap((chain) => [0, 1, 2].map((at) => `${chain}${at}`));
const command = (name: string): string => join(import.meta.dirname, '../../../commands', name);

/** A resource with the stock Dummy agent, whose start and stop each take a second. */
const dummy = (id: string): string => `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy">
  <instance_attributes id="${id}-p">
    <nvpair id="${id}-p1" name="state" value="/run/${id}.state"/><nvpair id="${id}-p2" name="op_sleep" value="1"/>
  </instance_attributes>
  <operations><op id="${id}-m" name="monitor" interval="5s"/></operations></primitive>`;

const cib = `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
<resources>${chains.map((chain) => `<group id="${chain}">${[0, 1, 2].map((at) => dummy(`${chain}${at}`)).join('')}</group>`).join('')}</resources>
<constraints/></configuration><status/></cib>
`;

async function openChains(
  context: LabTestContext,
  options: SceneOptions = {},
  change = (text: string): string => text,
): Promise<Scene> {
  const authkeys = 'auth 1\n1 sha256 a-key-that-nobody-else-has-4711\n';
  const scene = await openScene(context, { start: false, extra: ['crm respawn'], authkeys, ...options });
  for (const host of [scene.node1, scene.node2]) writeCib(host, change(cib));
  await scene.pair.startBoth();
  await eventually(
    'everything runs',
    () => names.filter((name) => runs(scene.node1, name) || runs(scene.node2, name)),
    isAll,
  );
  // The state file appears before the start has finished, and a restarted daemon stops a half-started resource.
  await scene.pair.settled();
  return scene;
}

const runs = (host: Host, name: string): boolean => host.running && existsSync(host.path(`/run/${name}.state`));
/** Returns the start time of a resource, from the file that its agent writes once. */
const bornAt = (host: Host, name: string): number =>
  runs(host, name) ? statSync(host.path(`/run/${name}.state`)).mtimeMs : 0;
const runningOn = (host: Host): string[] => names.filter((name) => runs(host, name));
const isAll = (found: readonly string[]): boolean => found.length === names.length;

/** Returns a function that lists the resources that were seen on both nodes at once. */
function watch({ node1, node2 }: Scene): () => string[] {
  const seen = new Set<string>();
  const timer = setInterval(() => {
    for (const name of runningOn(node1)) if (runs(node2, name)) seen.add(name);
  }, 10);
  return () => {
    clearInterval(timer);
    return [...seen];
  };
}

/** Moves all resources from one node to the other. */
async function standby({ pair }: Scene, from: Host, to: Host): Promise<void> {
  for (const [host, value] of [
    [to, 'off'],
    [from, 'on'],
  ] as const) {
    const set = await pair.run(to, 'crm_attribute', '--node', host.name, '--name', 'standby', '--update', value);
    expectEqual(set.code, 0, `exit code of crm_attribute for ${host.name}`);
  }
}

async function coordinatorOf({ pair, lab, node1 }: Scene): Promise<Host> {
  const { stdout } = await pair.run(node1, 'crmadmin', '--dc_lookup', '--quiet');
  return lab.host(stdout.trim());
}

async function allOn({ pair }: Scene, host: Host): Promise<void> {
  await eventually(`everything runs on ${host.name}`, () => runningOn(host), isAll);
  await pair.settled();
  await eventually(
    'crm_simulate has nothing to do',
    () => pendingActions(host),
    (wanted) => wanted === '',
  );
}

/** Returns the actions that `crm_simulate` would take. It uses Pacemaker's if that is installed. */
async function pendingActions(host: Host): Promise<string> {
  const { stdout: live } = await host.exec([command('cibadmin'), '--query']);
  const simulator = findCommand('crm_simulate') ?? command('crm_simulate');
  const { code, stdout, stderr } = await host.exec([simulator, '--xml-pipe', '--simulate', '--quiet'], { input: live });
  return code === 0 ? stdout : `exit code ${code}: ${stderr}`;
}

/** Suspends every planner that starts, until the returned function is called. */
function hangPlanners(host: Host): () => void {
  const planners = (): number[] =>
    host.processes().flatMap(({ pid, argv }) => (argv.some((word) => word.endsWith('/planner.js')) ? [pid] : []));
  const stop = (): void => {
    for (const pid of planners()) sendSignal(pid, 'SIGSTOP');
  };
  stop();
  const timer = setInterval(stop, 20);
  return () => {
    clearInterval(timer);
    for (const pid of planners()) sendSignal(pid, 'SIGCONT');
  };
}
