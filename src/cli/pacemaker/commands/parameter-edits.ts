/**
 * Decides which name-value pairs `crm_resource --set-parameter` and `--delete-parameter` change, by Pacemaker's rules.
 * One request may concern several resources, and `--set-name` and `--nvpair` choose among the pairs of each.
 */
import type { ClusterView } from '../../../admin/cluster-view.ts';
import { findOption, type OptionAddress } from '../../../admin/resource-options.ts';
import { descendantsOf, findDefinition, outermostParentOf } from '../../../admin/resources.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';

/**
 * Returns the options to change. Without `--force`, a meta attribute for the child of a clone goes to the clone, unless
 * the child has its own. One for a group or clone also goes to the members that have their own, which would override it.
 */
export function affectedOptions(call: Call, { tree: { cib } }: ClusterView, address: OptionAddress): OptionAddress[] {
  const { owner, kind, name, setId, pairId } = address;
  if (kind !== 'meta' || call.options.has('force')) return [address];
  const parent = outermostParentOf(cib, owner);
  if (parent?.kind === 'clone' && parent.child.id === owner && findOption(cib, address).length === 0) {
    call.print(`Performing update of '${name}' on '${parent.id}', the parent of '${owner}'`);
    return [{ ...address, owner: parent.id }];
  }
  const definition = findDefinition(cib, owner);
  if (definition === undefined || setId !== undefined || pairId !== undefined) return [address];
  const members = descendantsOf(definition).map(({ id }) => ({ ...address, owner: id }));
  return [address, ...members.filter((member) => findOption(cib, member).length > 0)];
}

/** Returns the same meta attribute of all resources that are colocated with its owner, directly or through others. */
export function optionsOfDependents(
  { clusterState }: ClusterView,
  { owner, kind, name }: OptionAddress,
): OptionAddress[] {
  const found = new Set([owner]);
  // Iterating over a set also visits the entries that are added meanwhile.
  for (const id of found)
    for (const { primary, dependent, score } of clusterState.colocations)
      if (primary.id === id && score > 0) found.add(dependent.name);
  return [...found].slice(1).map((id) => ({ owner: id, kind, name }));
}

/** If one of the options is defined in several sets, prints them and returns the exit code. */
export function refuseAmbiguity(call: Call, cib: Cib, addresses: readonly OptionAddress[]): number | undefined {
  for (const address of addresses) {
    const found = findOption(cib, address).filter(({ pair }) => pair.name === address.name);
    if (found.length < 2) continue;
    const ids = found.map(({ pair }) => pair.id).join(', ');
    call.printError(
      `${call.name}: ${address.owner} has ${address.name} more than once (${ids}). Choose one with --nvpair or --set-name.`,
    );
    return call.fail(exitCodes.multiple);
  }
  return undefined;
}
