/**
 * `crm_resource -a` and `-A`: print the location and colocation constraints that affect a resource, in Pacemaker's
 * layout. `-A` and `--recursive` also follow the colocations of the resources that are found.
 *
 * In a colocation, the `dependent` resource is placed with the `primary` one. Location rules are evaluated for the
 * present time.
 */

import { type ClusterView, findResource } from '../../../admin/cluster-view.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { printScore } from '../../../core/cib/values.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import { Outline } from '../../common/pacemaker/outline.ts';

interface Report {
  readonly cluster: ClusterView;
  readonly isRecursive: boolean;
  readonly outline: Outline;
  readonly elements: RawElement[];
}

export function printConstraints(call: Call, cluster: ClusterView, id: string): number {
  // A member of a group or clone is placed by the constraints of its top-level resource.
  const top = findResource(cluster.view.resources, id)!.top.id;
  const isRecursive = call.options.has('stack', 'recursive');
  const report: Report = { cluster, isRecursive, outline: new Outline(), elements: [] };
  addLocations(report, top);
  addColocations(report, top, 'primary', new Set([top]));
  addColocations(report, top, 'dependent', new Set([top]));
  const text = report.outline.text().trimEnd();
  if (text !== '' || call.isXml) call.print(text, element('constraints', {}, report.elements));
  return exitCodes.ok;
}

function addLocations({ cluster: { clusterState, tree }, outline, elements }: Report, rsc: string): void {
  // As in Pacemaker, the last constraint comes first, and one with a rule is shown under the ID of the rule.
  const entries = clusterState.locations
    .filter(({ resource }) => resource.id === rsc)
    .toReversed()
    .flatMap(({ id, scores }) => {
      const written = tree.cib.configuration.constraints.find((constraint) => constraint.id === id);
      const shownId = (written?.kind === 'location' ? written.rules[0]?.id : undefined) ?? id;
      return [...scores].map(([{ name }, score]) => ({ node: name, rsc, id: shownId, score: printScore(score) }));
    });
  if (entries.length === 0) return;
  elements.push(...entries.map((entry) => element('rsc_location', entry)));
  outline.list('Locations', () => {
    for (const { node, id, score } of entries) outline.item(`Node ${node} (score=${score}, id=${id}, rsc=${rsc})`);
  });
}

/** Adds the resources that are on `side` of a colocation with `rsc`. `seen` keeps a loop from being followed twice. */
function addColocations(report: Report, rsc: string, side: 'primary' | 'dependent', seen: Set<string>): void {
  const { cluster, outline, elements } = report;
  const ownSide = side === 'primary' ? 'dependent' : 'primary';
  const colocations = cluster.clusterState.colocations.filter(
    (colocation) => colocation[ownSide].id === rsc && colocation[side].parent?.id !== rsc,
  );
  if (colocations.length === 0) return;
  outline.list(side === 'primary' ? `Resources ${rsc} is colocated with` : `Resources colocated with ${rsc}`, () => {
    for (const colocation of colocations) {
      const { id, dependent, primary } = colocation;
      const [other, score] = [colocation[side].id, printScore(colocation.score)];
      elements.push(element('rsc_colocation', { id, rsc: dependent.id, 'with-rsc': primary.id, score }));
      outline.item(seen.has(other) ? `${other} (id=${id} - loop)` : `${other} (score=${score}, id=${id})`);
      if (seen.has(other)) continue;
      if (report.isRecursive) seen.add(other);
      outline.deeper(() => {
        addLocations(report, other);
        if (report.isRecursive) addColocations(report, other, side, seen);
      });
    }
  });
}
