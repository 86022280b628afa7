/** Adds the units that may not start on a node (core/node/groups/withheld.ts) to the model and its verdict. */

import type { Problem } from '../../core/base/result.ts';
import { waitsForProtection } from '../../core/node/attributes/unit-records.ts';
import { findGroup } from '../../core/node/groups/find-group.ts';
import { recordFor, withheldHere } from '../../core/node/groups/withheld.ts';
import type { NodeState } from '../../core/node/state.ts';
import { findingCodes } from '../../protocol/readiness.ts';
import type { VerdictFinding } from './model-readiness.ts';
import type { ListedResource } from './model-resources.ts';

function entryOf(node: NodeState, { key, id }: ListedResource) {
  const group = findGroup(node, key);
  const resource = group?.wanted?.resources.find(({ kind, written }) => kind === 'call' || written === id);
  return group && resource && ([node, group, resource] as const);
}

export function withRecord(node: NodeState, listed: ListedResource): ListedResource {
  const entry = entryOf(node, listed);
  const { data, takeover } = (entry && recordFor(...entry)) ?? {};
  if (entry === undefined || (data === undefined && !waitsForProtection({ takeover }) && !withheldHere(...entry)))
    return listed;
  const { self, peer, uuid } = node.options;
  // A peer that this daemon has never heard has no known UUID.
  const isAtPeer = data?.node !== self && [undefined, '', data?.uuid].includes(node.peer.uuid);
  const holder = data?.uuid === uuid ? self : isAtPeer ? peer : undefined;
  const isWithheld = (name: string): boolean =>
    name === self ? withheldHere(...entry) !== undefined : data !== undefined && holder !== peer;
  // In haresources mode, the states are those of the whole line.
  const isLeftOut = (name: string): boolean => node.crm === undefined && isWithheld(name);
  const on = Object.entries(listed.on).map(([name, there]) => [
    name,
    isLeftOut(name) && there.state === 'running' ? { ...there, state: 'stopped' } : there,
  ]);
  return {
    ...listed,
    servingOn: listed.servingOn.filter((name) => !isLeftOut(name)),
    on: Object.fromEntries(on),
    ...(data && { data: { ...(holder && { node: holder }), folder: data.folder } }),
    ...(waitsForProtection({ takeover }) && { awaitsProtection: true }),
  };
}

/** Turns the finding of the data's host, which names the choices, into a blocker of the other node. */
export function withDataBlockers(
  findings: readonly VerdictFinding[],
  resources: readonly ListedResource[],
): VerdictFinding[] {
  const held = resources.filter(({ data, shouldRun }) => data !== undefined && shouldRun);
  const blockers = held.flatMap(({ id, data, on }) => {
    const found = findings.find(({ node, folder }) => node === data?.node && folder === data.folder);
    const text =
      found?.text ?? `${id} has its current data only in ${data?.folder} on ${data?.node ?? 'a former host'}`;
    return Object.keys(on)
      .filter((node) => node !== data?.node)
      .map((node): VerdictFinding => ({ node, resource: id, code: findingCodes.data, level: 'blocker', text }));
  });
  // Nobody should repair the old copy, for example by adding a missing file to it.
  const isOldCopy = ({ node, folder, resource, text }: VerdictFinding): boolean =>
    held.some(({ id, data }) => {
      const folders = [data, ...findings.filter((one) => one.resource === id)].flatMap((one) => one?.folder ?? []);
      return id === resource && data?.node !== node && (folder || folders.some((one) => text.includes(`${one}/`)));
    });
  return [...findings.filter((one) => !isOldCopy(one)), ...blockers];
}

/** Returns why a withheld unit runs nowhere, with the command that starts it. */
export function withheldOutages(node: NodeState, resources: readonly ListedResource[]): Map<ListedResource, Problem> {
  const { self, peer } = node.options;
  const problemOf = (listed: ListedResource): Problem | undefined => {
    const { id: resource, data, key, group } = listed;
    if (data === undefined) {
      const entry = entryOf(node, listed);
      return entry && withheldHere(...entry)
        ? { code: 'unit-awaits-protection', fields: { resource, peer } }
        : undefined;
    }
    const { node: holder = '', folder } = data;
    if (holder === '' || (holder === peer && node.peer.presence !== 'up'))
      return { code: 'unit-data-lost', fields: { resource, folder, holder, self } };
    const other = holder === self ? peer : self;
    const isParted = resources.some(
      (one) => (one.group ?? one.key) === (group ?? key) && one.servingOn.includes(other),
    );
    return isParted ? { code: 'unit-data-parted', fields: { resource, folder, holder, other } } : undefined;
  };
  const stopped = resources.filter(({ shouldRun, managed, servingOn }) => shouldRun && managed && !servingOn.length);
  return new Map(stopped.flatMap((listed) => [problemOf(listed)].flatMap((one) => (one ? [[listed, one]] : []))));
}
