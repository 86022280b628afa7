/**
 * `crm_resource -a` and `-A`: print the location and colocation constraints that affect a resource, in Pacemaker's
 * layout.
 *
 * Both options print the same here, although Pacemaker's `-A` also follows colocations recursively. The text omits
 * location constraints that use rules. In a colocation, the `dependent` resource is placed with the `primary` one.
 */

import { type ClusterView, findResource } from '../../../admin/cluster-view.ts';
import type { ColocationConstraint, Constraint, LocationConstraint } from '../../../core/cib/model.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import { Outline } from '../../common/pacemaker/outline.ts';

export function printConstraints(call: Call, { tree, view }: ClusterView, id: string): number {
  const { constraints } = tree.cib.configuration;
  // A member of a group or clone is placed by the constraints of its top-level resource.
  const top = findResource(view.resources, id)!.top.id;
  const outline = new Outline();
  writeLocations(outline, constraints, top);
  const others = colocations(constraints);
  const primaries = others
    .filter(({ dependent }) => dependent === top)
    .map((constraint) => ({ ...constraint, other: constraint.primary }));
  const dependents = others
    .filter(({ primary }) => primary === top)
    .map((constraint) => ({ ...constraint, other: constraint.dependent }));
  writeColocations(outline, `Resources ${top} is colocated with`, primaries, constraints);
  writeColocations(outline, `Resources colocated with ${top}`, dependents, constraints);
  const text = outline.text().trimEnd();
  const elements = [
    ...locationsOf(constraints, top).map(({ node = '', resource = '', id: name, score = '' }) =>
      element('rsc_location', { node, rsc: resource, id: name, score }),
    ),
    ...colocations(constraints)
      .filter(({ dependent, primary }) => dependent === top || primary === top)
      .map(({ id: name, dependent, primary, score }) =>
        element('rsc_colocation', { id: name, rsc: dependent, 'with-rsc': primary, score: score ?? 'INFINITY' }),
      ),
  ];
  if (text !== '' || call.isXml) call.print(text, element('constraints', {}, elements));
  return exitCodes.ok;
}

const colocations = (constraints: readonly Constraint[]): ColocationConstraint[] =>
  constraints.filter((constraint): constraint is ColocationConstraint => constraint.kind === 'colocation');

const locationsOf = (constraints: readonly Constraint[], id: string): LocationConstraint[] =>
  constraints.filter(
    (constraint): constraint is LocationConstraint => constraint.kind === 'location' && constraint.resource === id,
  );

function writeLocations(outline: Outline, constraints: readonly Constraint[], id: string): void {
  const locations = locationsOf(constraints, id).filter(({ node }) => node !== undefined);
  if (locations.length === 0) return;
  outline.list('Locations', () => {
    for (const { node, score, id: name } of locations)
      outline.item(`Node ${node} (score=${score ?? 'INFINITY'}, id=${name}, rsc=${id})`);
  });
}

function writeColocations(
  outline: Outline,
  title: string,
  others: readonly (ColocationConstraint & { readonly other: string | undefined })[],
  constraints: readonly Constraint[],
): void {
  if (others.length === 0) return;
  outline.list(title, () => {
    for (const { other = '', id, score } of others) {
      outline.item(`${other} (score=${score ?? 'INFINITY'}, id=${id})`);
      outline.deeper(() => writeLocations(outline, constraints, other));
    }
  });
}
