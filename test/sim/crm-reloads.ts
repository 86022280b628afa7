/**
 * What an administrator does to the configuration of a pair that lives: resources get other names and other parameters, come and
 * go. Each change is a version of its own, which the two nodes take up one after the other.
 */
import { groupKey } from '../../src/core/base/types.ts';
import type { GroupConfiguration, ResourceConfiguration } from '../../src/core/config/configuration.ts';
import type { Fault } from '../../src/simulator/faults/fault.ts';
import { Draw } from '../../src/simulator/world/draw.ts';
import { type CrmScene, filesOf, inTurn, primitive } from './crm-configurations.ts';

interface Member {
  readonly name: string;
  readonly resource: ResourceConfiguration;
}

const lengthMax = 4;

/** The scene of each reload, in their order; `begin` is a chain. */
export function laterScenes(begin: CrmScene, seed: number, count: number): CrmScene[] {
  const draw = new Draw(seed, 'crm reloads');
  let scene = begin;
  return Array.from({ length: count }, (_, version) => {
    scene = editedChain(scene, draw, version);
    return scene;
  });
}

/** `version` makes new names. */
export function editedChain({ groups }: CrmScene, draw: Draw, version: number): CrmScene {
  const members: readonly Member[] = groups.map(({ key, resources }) => ({ name: key, resource: resources[0]! }));
  return sceneOf(draw.pick([rename, reparameterize, remove, add])(members, draw, version), groups[0]!);
}

function sceneOf(members: readonly Member[], like: GroupConfiguration): CrmScene {
  return {
    groups: members.map(({ name, resource }, index) => ({
      ...like,
      key: groupKey(name),
      index,
      resources: [resource],
    })),
    orders: inTurn(members.map(({ name }) => name)),
    resources: `<group id="all">${members.map(({ name }) => primitive(name)).join('')}</group>`,
    constraints: '',
  };
}

type Edit = (members: readonly Member[], draw: Draw, version: number) => readonly Member[];

/**
 * The same thing: it must not run under both names. With other parameters as well, which the one that still runs may not have yet,
 * nobody could tell that it is the same.
 */
const rename: Edit = (members, draw, version) => {
  const at = draw.between(0, members.length - 1);
  const { resource } = members[at]!;
  if (resource.type !== 'IPaddr' && resource.args.length > 0) return add(members, draw, version);
  return members.with(at, { ...members[at]!, name: `renamed${version}` });
};

const reparameterize: Edit = (members, draw, version) => {
  const at = draw.between(0, members.length - 1);
  const { name, resource } = members[at]!;
  // An address with another argument is another address.
  if (resource.type === 'IPaddr' || name.startsWith('renamed')) return add(members, draw, version);
  return members.with(at, { name, resource: { ...resource, args: [`version${version}`] } });
};

const remove: Edit = (members, draw, version) =>
  members.length === 1 ? add(members, draw, version) : members.toSpliced(draw.between(0, members.length - 1), 1);

const add: Edit = (members, _, version) => {
  if (members.length >= lengthMax) return members.slice(1);
  const name = `added${version}`;
  return [...members, { name, resource: { written: name, kind: 'script', type: name, args: [] } }];
};

/** Equal on both nodes, and by its beginning another one for each version. */
export const digestOf = (version: number): string => String(version).padStart(16, '0').repeat(2);

const versionOf = (reload: object): number =>
  Number((reload as { files?: { crmDigest?: string } }).files?.crmDigest?.slice(0, 16) ?? -1);

/** Up to the last one that is written: a plan that was shrunk lacks some before it. */
export const versionsIn = (faults: readonly Fault[]): number =>
  Math.max(0, ...faults.map((fault) => (fault.kind === 'reload' ? versionOf(fault) + 1 : 0)));

/** Each reload writes the next version. */
export function withVersions(reloads: readonly Fault[], begin: CrmScene, seed: number): Fault[] {
  return withScenes(reloads, laterScenes(begin, seed, reloads.length));
}

export function withScenes(reloads: readonly Fault[], scenes: readonly CrmScene[]): Fault[] {
  const inTime = reloads.toSorted((one, other) => (one.atMs ?? 0) - (other.atMs ?? 0));
  return inTime.map((fault, at) => ({
    ...fault,
    files: { ...filesOf(scenes[at]!), crmDigest: digestOf(at) },
  }));
}
