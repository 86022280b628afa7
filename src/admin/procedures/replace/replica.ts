/** Prepares the new host for a replica, with the steps of `pairbeat add postgresql`. The agent copies the data later. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { changingSteps } from '../postgresql/node/changes.ts';
import { findClusters } from '../postgresql/node/clusters.ts';
import { checkReplica } from '../postgresql/node/needs.ts';
import { testPort } from '../postgresql/node/port-test.ts';
import {
  type Cluster,
  keptDataPath,
  labelOf,
  type Needs,
  type PortTest,
  type SettingsFile,
} from '../postgresql/node/steps.ts';
import { removeLog } from '../postgresql/node/undo-log.ts';
import type { NodeContext, NodeStep } from '../runner/node-steps.ts';
import { inOrder } from '../runner/run-procedure.ts';

export interface ReplicaSteps {
  /** Returns the data directories that will be set aside. */
  readonly checkReplica: NodeStep<{ readonly primary: Cluster; readonly needs: Needs }, readonly string[]>;
  readonly testPort: NodeStep<PortTest, readonly boolean[]>;
  /** Returns the new paths of the data directories that were set aside. */
  readonly prepareReplica: NodeStep<
    { readonly resource: string; readonly primary: Cluster; readonly files: readonly SettingsFile[] },
    readonly string[]
  >;
}

export const timeStamp = (): string => new Date().toISOString().replace(/[-:]|\..*/g, '');

/** Only an unused cluster or a copy of the pair's database is set aside. Other data suggests that the host is the wrong one. */
async function clustersInTheWay(node: string, primary: Cluster): Promise<Result<Cluster[]>> {
  const { pgdata, config, bindir, systemUser, port } = primary;
  const { clusters } = await findClusters({ pgdata, config, bindir, systemUser });
  const inTheWay = clusters.filter(
    (other) => other.pgdata === pgdata || other.config === config || other.port === port,
  );
  const used = inTheWay.find(
    ({ userData, data }) => userData !== undefined && data?.systemId !== primary.data?.systemId,
  );
  return used?.userData === undefined
    ? success(inTheWay)
    : failure('postgresql-peer-has-data', { node, cluster: labelOf(used), userData: used.userData });
}

export const replicaSteps = ({ node, runDir, stateDir }: NodeContext): ReplicaSteps => ({
  async checkReplica({ primary, needs }) {
    const setAside = await clustersInTheWay(node, primary);
    if (!setAside.ok) return setAside;
    const checked = await checkReplica(node, { location: primary, needs, setAside: setAside.value });
    return checked.ok ? success(setAside.value.flatMap(({ data, pgdata }) => (data ? pgdata : []))) : checked;
  },
  testPort: async (test) => success((await testPort(test, 5000)).reached),
  async prepareReplica({ resource, primary, files }) {
    const inTheWay = await clustersInTheWay(node, primary);
    if (!inTheWay.ok) return inTheWay;
    const changes = changingSteps({ node, runDir, stateDir, hasAgent: true });
    // A repeated step sets its own unfinished folder of settings aside, which needs another name.
    const stamp = timeStamp();
    const prepared = await inOrder(
      () => changes.begin({ location: primary, resource }),
      ...inTheWay.value.map(
        (location) => () =>
          changes.setAside({
            location,
            stamp,
            copyOf: location.config === primary.config ? primary.data?.systemId : undefined,
          }),
      ),
      () => changes.writeSettings({ location: primary, files, stamp }),
      async () => success(removeLog(stateDir)),
    );
    return prepared.ok
      ? success(inTheWay.value.flatMap((cluster) => (cluster.data ? keptDataPath(cluster, stamp) : [])))
      : prepared;
  },
});
