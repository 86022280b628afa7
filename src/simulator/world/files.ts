/**
 * Draws random configuration changes for a simulation run in haresources mode. Each call makes one change of a kind
 * that a reload supports: it adds, removes, moves or reorders a resource, adds or removes a group, or changes the owner
 * or the timing.
 *
 * `files` is the simulated content of ha.cf and haresources, and `draw` is a seeded source of random numbers. `written`
 * is a resource as the configuration spells it, and serves as its ID.
 */
import { nonEmpty } from '../../core/base/non-empty.ts';
import type { GroupConfiguration, ResourceConfiguration } from '../../core/config/configuration.ts';
import type { Draw } from './draw.ts';
import { makeGroup, nodeNames, type Setup } from './setup.ts';

/** The counter that gives each added resource and group a new name. */
let serial = 0;

/** Returns the configuration after one random change. */
export function changedFiles(files: Setup, draw: Draw): Setup {
  // A change that is listed twice is twice as likely.
  const change = draw.pick([
    addResource,
    addResource,
    removeResource,
    removeResource,
    moveResource,
    addGroup,
    removeGroup,
    retime,
    reorder,
    otherOwner,
  ]);
  return change(files, draw);
}

function addResource(files: Setup, draw: Draw): Setup {
  const group = draw.pick(files.groups);
  const resources = [...group.resources];
  // The first resource names the group, so it must stay first.
  resources.splice(draw.between(1, resources.length), 0, newResource(draw));
  return withGroup(files, group, resources);
}

/** Removes a resource other than the first, which is the name of the group. */
function removeResource(files: Setup, draw: Draw): Setup {
  const group = draw.pick(files.groups);
  if (group.resources.length === 1) return addResource(files, draw);
  const at = draw.between(1, group.resources.length - 1);
  return withGroup(files, group, group.resources.toSpliced(at, 1));
}

function moveResource(files: Setup, draw: Draw): Setup {
  const [from, to] = draw.shuffled(files.groups);
  if (from === undefined || to === undefined || from.resources.length === 1) return addResource(files, draw);
  const at = draw.between(1, from.resources.length - 1);
  const moved = from.resources[at]!;
  return withGroup(withGroup(files, from, from.resources.toSpliced(at, 1)), to, [...to.resources, moved]);
}

function reorder(files: Setup, draw: Draw): Setup {
  const group = draw.pick(files.groups);
  const [first, ...rest] = group.resources;
  return withGroup(files, group, [first, ...draw.shuffled(rest)]);
}

function addGroup(files: Setup, draw: Draw): Setup {
  if (files.groups.length > 3) return removeGroup(files, draw);
  const key = `later${++serial}`;
  // The last argument is the group's index. The offset keeps it apart from those of the initial groups.
  const group = makeGroup(key, draw.pick(nodeNames), ['service'], 50 + serial);
  return { ...files, groups: [...files.groups, { ...group, resources: [...group.resources, newResource(draw)] }] };
}

function removeGroup(files: Setup, draw: Draw): Setup {
  if (files.groups.length === 1) return addResource(files, draw);
  const gone = draw.pick(files.groups);
  return { ...files, groups: files.groups.filter((group) => group !== gone) };
}

function otherOwner(files: Setup, draw: Draw): Setup {
  const changed = draw.pick(files.groups);
  const owner = draw.pick(nodeNames);
  return { ...files, groups: files.groups.map((group) => (group === changed ? { ...group, owner } : group)) };
}

function retime(files: Setup, draw: Draw): Setup {
  const deadtimeMs = draw.pick([3, 4, 5, 10, 20]) * files.keepaliveMs;
  return { ...files, deadtimeMs, autoFailback: draw.chance(0.5) };
}

function newResource(draw: Draw): ResourceConfiguration {
  const name = `added${++serial}`;
  return draw.chance(0.5)
    ? {
        written: `10.1.${serial >> 8}.${serial & 255}`,
        kind: 'script',
        type: 'IPaddr',
        args: [`10.1.${serial >> 8}.${serial & 255}`],
      }
    : { written: name, kind: 'script', type: name, args: [] };
}

function withGroup(files: Setup, changed: GroupConfiguration, resources: readonly ResourceConfiguration[]): Setup {
  return {
    ...files,
    groups: files.groups.map((group) =>
      group.key === changed.key ? { ...group, resources: nonEmpty(resources) } : group,
    ),
  };
}

/** Resets the name counter, so that a run does not depend on earlier runs in the same process. */
export function resetNames(): void {
  serial = 0;
}
