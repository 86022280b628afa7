/** Asks both nodes whether they could serve, for `pairbeat readiness` and before a planned move. */
import { ask } from '../client/connection.ts';
import { failure, type Problem, type Result, success } from '../core/base/result.ts';
import type { ClusterModel, ClusterResource } from '../protocol/cluster-model.ts';
import {
  type Acceptance,
  findingCodes,
  isNamedBy,
  type ReadinessAnswer,
  readinessWaitMs,
} from '../protocol/readiness.ts';

const answerMarginMs = 10_000;

export const checkReadiness = (runDir: string, waitMs: number = readinessWaitMs): Promise<Result<ReadinessAnswer>> =>
  ask(runDir, 'checkReadiness', { waitMs }, { timeoutMs: waitMs + answerMarginMs });

export const isFullyChecked = (runDir: string): Promise<boolean> =>
  checkReadiness(runDir).then((answer) => answer.ok && answer.value.isCurrent);

/** A host may just have been broken or repaired, or a unit may have written its first data. If it does not answer soon, its last result applies. */
export const checkBeforeMove = (runDir: string): Promise<unknown> => checkReadiness(runDir, 10_000);

const differencesOf = ({ nodes }: ReadinessAnswer): string[] => [
  ...new Set(
    nodes.flatMap(({ findings }) =>
      findings.flatMap(({ differences = [], edits = [], folder }) => [
        ...differences,
        ...edits,
        ...(folder ? [folder] : []),
      ]),
    ),
  ),
];

const foldersOf = ({ nodes }: ReadinessAnswer): string[] =>
  nodes.flatMap(({ findings }) => findings.flatMap(({ folder }) => folder ?? []));

/** Returns the names of the differences that have ended. */
export async function acceptDifferences(runDir: string, { scope, names }: Acceptance): Promise<Result<string[]>> {
  const before = await checkReadiness(runDir);
  if (!before.ok) return before;
  const present = differencesOf(before.value);
  const name = names.find((one) => !present.some((item) => isNamedBy(one, item)));
  if (scope === 'present' && name !== undefined && before.value.nodes.length === 2)
    return failure('readiness-no-such-difference', { name });
  const folder = foldersOf(before.value).find((item) => names.some((one) => isNamedBy(one, item)));
  if (scope === 'present' && folder !== undefined)
    return failure('usage', {
      reason: `To accept that the data in ${folder} stays behind in a failover, add --always.`,
    });
  const after = await ask(
    runDir,
    'acceptDifferences',
    { scope, names: [...names] },
    { timeoutMs: readinessWaitMs + answerMarginMs },
  );
  if (!after.ok) return after;
  const ended = present.filter((item) => !differencesOf(after.value).includes(item));
  return after.value.isCurrent || ended.length > 0 ? success(ended) : failure('readiness-unfinished');
}

/** Returns why the node that does not serve this resource could not take it. */
export const unreadyTargets = ({ id, on, servingOn }: ClusterResource): Problem[] =>
  Object.entries(on).flatMap(([node, { unready: text, unreadyCode }]) =>
    text === undefined || servingOn.includes(node)
      ? []
      : [
          {
            code: unreadyCode === findingCodes.data ? 'move-leaves-data' : 'move-target-not-ready',
            fields: { resource: id, node, text },
          },
        ],
  );

/** Returns the cluster as a move sees it that stops the units with local data, and leaves them behind. */
export const leavingData = (cluster: ClusterModel): ClusterModel => ({
  ...cluster,
  resources: cluster.resources.map((resource) => (resource.data ? { ...resource, servingOn: [] } : resource)),
  verdict: { ...cluster.verdict, reasons: cluster.verdict.reasons.filter(({ code }) => code !== 'unit-data-parted') },
});

/** Returns the cluster as a forced move sees it. */
export const assumingReady = (cluster: ClusterModel): ClusterModel => ({
  ...cluster,
  resources: leavingData(cluster).resources.map((resource) => ({
    ...resource,
    on: Object.fromEntries(Object.entries(resource.on).map(([node, { unready: _, ...there }]) => [node, there])),
  })),
});
