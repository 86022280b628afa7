/** Builds a healthy pair of each kind, changes its release node by node, and returns the problems that this causes. */
import { allCheckers } from '../../../src/simulator/checkers/all.ts';
import { unmetConditions } from '../../../src/simulator/checkers/l1-recovers.ts';
import { faultKinds } from '../../../src/simulator/faults/kinds.ts';
import type { Machine } from '../../../src/simulator/world/machine.ts';
import { makeGroup, nodeNames, plainSetup, type Setup } from '../../../src/simulator/world/setup.ts';
import { presentCore, type Version } from '../../../src/simulator/world/versions.ts';
import { World } from '../../../src/simulator/world/world.ts';
import { filesOf, replicated } from './crm-configurations.ts';
import { adviserFor } from './crm-runs.ts';
import { earlierCore } from './previous/release.ts';

const fencing: Setup['fencing'] = {
  devices: 1,
  shared: false,
  action: 'off',
  timeoutMs: 5000,
  delayMs: 6000,
  waitForAll: true,
  probeIntervalMs: 10_000,
  latencyUs: [100_000, 200_000],
  bootUs: [5_000_000, 5_000_000],
};
const witness = (kind: 'etcd' | 'qnetd'): NonNullable<Setup['witness']> => ({
  kind,
  hasWatchdog: true,
  latencyUs: [200, 2000],
  bootUs: [5_000_000, 5_000_000],
});
const haresources: Setup = {
  ...plainSetup,
  ...{ keepaliveMs: 1000, warntimeMs: 2000, deadtimeMs: 4000, initdeadMs: 10_000, guardianMarginMs: 500 },
  groups: [makeGroup('vip', nodeNames[0], ['address', 'service'], 0), makeGroup('web', nodeNames[1], ['service'], 1)],
};
const scene = replicated();
const crm: Setup = { ...haresources, ...filesOf(scene), crm: true };

export const pairKinds = {
  'haresources with fencing': { ...haresources, fencing },
  'haresources with a witness': { ...haresources, witness: witness('qnetd') },
  'haresources with fencing and a witness': { ...haresources, fencing, witness: witness('etcd') },
  crm,
  'crm with fencing': { ...crm, fencing },
  'crm with a witness': { ...crm, witness: witness('etcd') },
  'crm with fencing and a witness': { ...crm, fencing, witness: witness('qnetd') },
} satisfies Record<string, Setup>;
export type PairKind = keyof typeof pairKinds;

/** This outlasts the extended deadtime and lease of a restart in place. */
export const settleUs = 45_000_000;

/** With `isControl`, every version runs the present code. */
export function startPair(kind: PairKind, versions: Setup['versions'], isControl = false): World {
  const setup: Setup = { ...pairKinds[kind], versions };
  const adviser = adviserFor(scene, { setup });
  const world = new World({
    seed: 1,
    setup,
    checkers: allCheckers(),
    earlierCore: isControl ? () => presentCore : earlierCore,
    planner: (question, nowS) => adviser.answer(question, nowS),
    isPlannerReliable: true,
  });
  for (const machine of world.machines) machine.powerOn();
  world.runUntil(setup.initdeadMs * 1000);
  return world;
}

export function problemsOf(world: World): string[] {
  const { violation } = world;
  return violation === undefined ? unmetConditions(world, false) : [`${violation.checker}: ${violation.text}`];
}

/** Returns the problems of the upgrade. Fencing is always one. In place, so is every start or stop, and a lost record. */
export function upgradeNode(machine: Machine, to: Version, inPlace: boolean): string[] {
  const { world, name, daemon } = machine;
  const problems: string[] = [];
  world.addChecker({
    effect: (_, { machine: from }, { type }) => type === 'fence' && problems.push(`${from.name} fences its peer`),
    started: (_, node, { written }) => inPlace && problems.push(`${written} starts on ${nodeNames[node]}`),
    stopped: (_, node, { written }) => inPlace && problems.push(`${written} stops on ${nodeNames[node]}`),
  });
  // The new daemon starts later than the deadtime, so the peer must have accepted the extension or the shutdown.
  faultKinds.upgrade.inject(world, { node: name, to, inPlace, isPrepared: true, offMs: 5000 });
  world.runUntil(world.nowUs + settleUs);
  if (machine.daemon === daemon) problems.push(`${name} still runs its former daemon`);
  return [...problems, ...(inPlace ? lostRecords(machine) : []), ...problemsOf(world)];
}

function lostRecords({ name, daemon, world: { setup } }: Machine): string[] {
  const expected = [
    ...(setup.fencing === undefined ? [] : (['fencingRule', 'peerContact'] as const)),
    ...(setup.witness === undefined ? [] : (['leaseRecord'] as const)),
  ];
  return expected.filter((record) => daemon?.written[record] === undefined).map((record) => `${name} lost ${record}`);
}
