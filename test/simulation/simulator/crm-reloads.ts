/**
 * Draws configuration changes for simulation runs in crm mode: resources are renamed, added or removed, or get new
 * parameters. Each change is a new version, which the two nodes apply one after the other.
 */
import { groupKey } from '../../../src/core/base/types.ts';
import type { GroupConfiguration, ResourceConfiguration } from '../../../src/core/config/configuration.ts';
import type { Fault } from '../../../src/simulator/faults/fault.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import { type CrmScene, filesOf, inTurn, primitive } from './crm-configurations.ts';

interface Member {
  readonly name: string;
  readonly resource: ResourceConfiguration;
}

const lengthMax = 4;

/** Returns the scene after each reload, in order. `begin` must be a chain. */
export function laterScenes(begin: CrmScene, seed: number, count: number): CrmScene[] {
  const draw = new Draw(seed, 'crm reloads');
  let scene = begin;
  return Array.from({ length: count }, (_, version) => {
    scene = editedChain(scene, draw, version);
    return scene;
  });
}

/** Applies one random edit. `version` is used to make new names. */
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
 * Renames a resource, which must then not run under both names. Its parameters stay the same, because otherwise the
 * nodes could not recognize it.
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
  // An address with another argument would be a different address.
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

/** Returns a digest that is the same on both nodes, and whose first characters differ for each version. */
export const digestOf = (version: number): string => String(version).padStart(16, '0').repeat(2);

const versionOf = (reload: object): number =>
  Number((reload as { files?: { crmDigest?: string } }).files?.crmDigest?.slice(0, 16) ?? -1);

/** Returns the highest version that a plan writes. A shrunk plan may lack some earlier versions. */
export const versionsIn = (faults: readonly Fault[]): number =>
  Math.max(0, ...faults.map((fault) => (fault.kind === 'reload' ? versionOf(fault) + 1 : 0)));

/** Makes each reload write the next version. */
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
