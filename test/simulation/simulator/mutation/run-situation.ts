/**
 * Runs a situation: a script in the language of the scenarios (`../scenario.ts`) for a pair that may have fence devices,
 * a witness or a CIB. It has no recorded trace, so only the checkers judge it. Both nodes boot at its beginning.
 */

import { nonEmpty } from '../../../../src/core/base/non-empty.ts';
import { allCheckers } from '../../../../src/simulator/checkers/all.ts';
import { unmetConditions } from '../../../../src/simulator/checkers/l1-recovers.ts';
import { usesReferenceModel } from '../../../../src/simulator/checkers/reference-checker.ts';
import type { Overlaps } from '../../../../src/simulator/checkers/s1-overlaps.ts';
import { orderFencing } from '../../../../src/simulator/faults/fence.ts';
import type { Machine } from '../../../../src/simulator/world/machine.ts';
import type { Setup } from '../../../../src/simulator/world/setup.ts';
import { World } from '../../../../src/simulator/world/world.ts';
import { type CrmScene, filesOf } from '../crm-configurations.ts';
import { filesWith, type MaintenanceKind, plannerFor } from '../crm-maintenance.ts';
import { act, parseScenario } from '../scenario.ts';

export interface Situation extends Partial<Pick<Setup, 'fencing' | 'witness'>> {
  /** The resources of a pair in crm mode. */
  readonly scene?: CrmScene;
  /** The lines of the script, separated by semicolons or line breaks. */
  readonly script: string;
}

type Action = (machine: Machine, words: readonly string[], situation: Situation) => void;

/** The actions that a situation has in addition to those of a scenario. */
const actions: Readonly<Record<string, Action>> = {
  hang: (machine) => machine.hang(),
  'orders-fencing': orderFencing,
  commits: (machine, words, { scene }) =>
    machine.write({ ...machine.files, ...filesWith(words.join(' ') as MaintenanceKind, scene!) }),
  /** `moves a b` moves the last resource of group `a` to the end of group `b`, or removes it if there is no `b`. */
  moves(machine, [from, to]) {
    const moved = machine.files.groups.find(({ key }) => key === from)!.resources.at(-1)!;
    const groups = machine.files.groups.map((group) => {
      const others = group.resources.filter((resource) => resource !== moved);
      return { ...group, resources: nonEmpty(group.key === to ? [...others, moved] : others) };
    });
    machine.world.files = { ...machine.files, groups };
    machine.write(machine.world.files);
  },
  'waits-for-all': (machine) =>
    machine.write({ ...machine.files, fencing: { ...machine.files.fencing!, waitForAll: true } }),
  'loses-device': ({ world, name }) => world.fences.unreachable.add(`${name}/fence0`),
  /** A reload makes its device control a machine outside the pair. */
  'gets-foreign-device'(machine) {
    machine.world.fences.foreign.add(`${machine.name}/fence0`);
    machine.writeFenceLines({ ...machine.fenceLines, areNew: true });
  },
  'loses-witness': ({ world, index }) => world.witness!.lostRequests[index]!++,
  /** Delivers the last datagram again, with another sequence number under the same signature. */
  'gets-forgery'(machine) {
    const text = Buffer.from(machine.daemon!.arrivals.at(-1)!.bytes).toString('latin1');
    const forged = text.replace(/\)seq=\w/, ')seq=7');
    machine.receive(machine.files.links[0]!, Buffer.from(forged, 'latin1'), false, true);
  },
  /** Delivers every datagram that the daemon remembers once more. */
  'gets-replays'(machine) {
    const { daemon, replayChecker, files } = machine;
    for (const { bytes } of [...daemon!.arrivals])
      replayChecker.expectOnce(daemon!, bytes, () => machine.receive(files.links[0]!, bytes, true));
  },
  'has-recovered'({ world }) {
    const problems = unmetConditions(world, true);
    if (problems.length > 0) world.violate('L1', problems.join('; '));
  },
};

export function runSituation(situation: Situation, onTrace?: (line: string) => void, overlaps?: Overlaps): World {
  const { script, scene, ...devices } = situation;
  const { setup, steps, untilUs } = parseScenario(script.replaceAll(';', '\n'));
  let seed = 1;
  while (!usesReferenceModel(seed)) seed++;
  const world = new World({
    seed,
    setup: { ...setup, ...devices, ...(scene === undefined ? {} : { ...filesOf(scene), crm: true }) },
    checkers: allCheckers(overlaps),
    ordered: true,
    isPlannerReliable: true,
    ...(scene === undefined ? {} : { planner: plannerFor(scene, devices.fencing !== undefined) }),
    ...(onTrace === undefined ? {} : { onTrace }),
  });
  for (const { atUs, words } of steps) {
    const [subject, verb = '', ...rest] = words;
    const machine = world.machines.find(({ name }) => name === subject);
    const action = actions[verb];
    world.schedule(atUs, () => (machine && action ? action(machine, rest, situation) : act(world, words)));
  }
  // The steps at time 0 come first.
  for (const machine of world.machines) world.schedule(0, () => machine.powerOn());
  world.runUntil(untilUs);
  return world;
}
