/**
 * Changes the development cases as an administrator or a running cluster would, to get realistic CIBs that the
 * scheduler was not developed against. The results are compared at once and never stored, because the cases belong to
 * another project.
 */

import { caseNowS, inOlderVocabulary, type SchedulerCase } from './cases.ts';
import type { Change } from './mutations/elements.ts';
import * as settings from './mutations/settings.ts';
import * as statusChanges from './mutations/status.ts';
import * as structure from './mutations/structure.ts';
import { Draw } from './random-cib/draw.ts';
import { type Element, parseXml, writeXml } from './xml-tree.ts';

export interface MutatedCase {
  seed: number;
  /** The name of the case, and the changes. */
  title: string;
  cib: Element;
  nowS: number;
}

/** Each kind of change, with how often it is drawn. */
const changes: readonly (readonly [Change, number])[] = [
  [settings.changeOption, 5],
  [settings.changeMeta, 6],
  [settings.changeOperation, 2],
  [settings.changeParameter, 1],
  [settings.changeNode, 2],
  [settings.changeConstraint, 5],
  [statusChanges.changeResult, 5],
  [statusChanges.changeFailCount, 2],
  [statusChanges.changeNodeState, 3],
  [statusChanges.changeQuorum, 1],
  [statusChanges.changeCurrentNode, 2],
  [statusChanges.dropRecord, 1],
  [statusChanges.dropHistory, 2],
  [structure.dropConstraint, 2],
  [structure.dropResource, 2],
  [structure.swap, 2],
  [structure.makeClone, 1],
  [structure.makeGroup, 1],
  [structure.release, 1],
];

const urn = changes.flatMap(([change, weight]) => Array<Change>(weight).fill(change));

/** Cases in which Pacemaker 2.1 and 3.0 differ, so that the older version cannot judge their variants. */
const differsBetweenVersions = new Set([
  'coloc-cloned-group-promoted-dependent1',
  'failed-sticky-anticolocated-group',
  'group-anticolocation',
  'group-anticolocation-2',
  'group-anticolocation-4',
  'promoted-0',
  'utilization',
]);

/** One to four changes to one of the cases. The same cases and the same seed give the same. */
export function mutate(cases: readonly SchedulerCase[], seed: number): MutatedCase {
  const draw = new Draw(seed);
  const original = draw.pick(cases.filter(({ name }) => !differsBetweenVersions.has(name)));
  const cib = parseXml(inOlderVocabulary(original.xml));
  // An added element may be newer than the case. Since 3.0, schemas have only grown.
  if (cib.attributes['validate-with']?.startsWith('pacemaker-3') === true)
    cib.attributes['validate-with'] = 'pacemaker-3.9';
  const wanted = draw.between(1, 4);
  const made: string[] = [];
  for (let attempt = 0; attempt < 20 && made.length < wanted; attempt++) {
    const descriptions = draw.pick(urn)(draw, cib);
    if (descriptions !== undefined) made.push(descriptions);
  }
  // The CIB is written and parsed again, so that an element inserted twice becomes two objects.
  return {
    seed,
    title: `${original.name}: ${made.join('; ')}`,
    cib: parseXml(writeXml(cib)),
    nowS: caseNowS(original),
  };
}
