/**
 * Renders the model of the cluster (protocol/cluster-model.ts) as metrics: its verdict, its nodes and its resources. The
 * `ha_cluster_*` metrics have the names and labels of ha_cluster_exporter. As in that exporter, each possible status is a
 * series with the value 0 or 1.
 */

import { infinity } from '../core/cib/values.ts';
import { replicationStates } from '../core/replication/report.ts';
import type {
  ClusterModel,
  ClusterNode,
  ClusterResource,
  Replication,
  ResourceOnNode,
} from '../protocol/cluster-model.ts';
import { modelOf } from '../protocol/model-of-status.ts';
import type { MetricSettings } from '../protocol/serve-options.ts';
import type { StatusReport } from '../protocol/status.ts';
import { formerResourceRows, withRoleSeries } from './former-labels.ts';
import { type Family, type Labels, type Row, statusRows } from './metric-family.ts';

export function modelFamilies(status: StatusReport, { metricLabels }: MetricSettings): Family[] {
  const model = modelOf(status);
  const ofInstances = failureSeries(model, status);
  const failures = metricLabels === '0.1' ? withRoleSeries(ofInstances, status) : ofInstances;
  return [
    ...verdictFamilies(model),
    ...replicationFamilies(model),
    {
      name: 'ha_cluster_pacemaker_nodes',
      help: 'The nodes, one line for each status; 1 means that the node has it.',
      rows: model.nodes.flatMap((node) => statusRows({ node: node.name, type: 'member' }, nodeStates(node, status))),
    },
    {
      name: 'ha_cluster_pacemaker_resources',
      help: 'The resources, one line for each status; 1 means that the resource has it.',
      rows:
        metricLabels === '0.1'
          ? formerResourceRows(status)
          : model.resources.flatMap((resource) => resourceRows(resource, status)),
    },
    {
      name: 'ha_cluster_pacemaker_fail_count',
      help: 'Failures of each resource on each node that still count.',
      rows: failures.map(([labels, { failCount }]) => [labels, failCount < infinity ? failCount : Infinity]),
    },
    {
      name: 'ha_cluster_pacemaker_migration_threshold',
      help: 'Number of failures after which a resource moves to the peer; 1000000 means never.',
      rows: failures.map(([labels, { failureThreshold = infinity }]) => [labels, failureThreshold]),
    },
  ];
}

/** A daemon of an earlier release sends no model, so in crm mode too it gives only what haresources mode has. */
const hasCibModel = ({ resourceManager, cluster }: StatusReport): boolean =>
  resourceManager === 'crm' && cluster !== undefined;

function verdictFamilies({ verdict, resources }: ClusterModel): Family[] {
  const wanted = resources.filter(({ shouldRun }) => shouldRun);
  return [
    {
      name: 'pairbeat_health',
      help: 'The verdict on the cluster; 1 for the current state.',
      rows: ['ok', 'degraded', 'down'].map((state) => [{ state }, Number(verdict.state === state)]),
    },
    {
      name: 'pairbeat_can_fail_over',
      help: 'Whether everything that should run would survive the loss of either node.',
      rows: [[{}, Number(verdict.canFailOver)]],
    },
    {
      name: 'pairbeat_resource_serving',
      help: 'Whether a resource that should run serves on some node; a promotable clone must be promoted.',
      rows: wanted.map((resource) => [identityOf(resource), Number(resource.servingOn.length > 0)]),
    },
    {
      name: 'pairbeat_resource_can_fail_over',
      help: 'Whether a resource that should run would survive the loss of either node.',
      rows: wanted.map((resource) => [
        identityOf(resource),
        Number(Object.values(resource.survivesLossOf).every(({ answer }) => answer === 'yes')),
      ]),
    },
  ];
}

function replicationFamilies({ resources }: ClusterModel): Family[] {
  const reported = resources.flatMap((resource) =>
    resource.replication === undefined ? [] : [[identityOf(resource), resource.replication] as const],
  );
  const rowsOf = (figure: (replication: Replication) => number | undefined): Row[] =>
    reported.flatMap(([labels, replication]): Row[] => {
      const value = figure(replication);
      return value === undefined ? [] : [[labels, value]];
    });
  const families: Family[] = [
    {
      name: 'pairbeat_replication_state',
      help: 'The state of the replication that the agent reports; 1 for the current state.',
      rows: reported.flatMap(([labels, replication]) =>
        replicationStates.map((state): Row => [{ ...labels, state }, Number(replication.state === state)]),
      ),
    },
    {
      name: 'pairbeat_replication_redundant',
      help: 'Whether the replica is current, so that the resource can move.',
      rows: rowsOf(({ redundant }) => Number(redundant)),
    },
    {
      name: 'pairbeat_replication_lag_bytes',
      help: 'The amount of data that the replica lacks.',
      rows: rowsOf(({ lagBytes }) => lagBytes),
    },
    {
      name: 'pairbeat_replication_lag_seconds',
      help: 'The time by which the replica is behind.',
      rows: rowsOf(({ lagSeconds }) => lagSeconds),
    },
    {
      name: 'pairbeat_replication_progress_ratio',
      help: 'The finished part of a rewind or a copy, from 0 to 1.',
      rows: rowsOf(({ progressPercent }) => progressPercent && progressPercent / 100),
    },
  ];
  return families.filter(({ rows }) => rows.length > 0);
}

/** A haresources entry is `AGENT::ARG1::ARG2`. Its label keeps only the agent and the first argument. */
function identityOf({ id, group = '', clone = '' }: ClusterResource): Labels {
  return { resource: id.split('::').slice(0, 2).join('::'), group, clone };
}

/** The states that are always false exist because dashboards expect the series. */
function nodeStates(
  { name, online, standby, maintenance, coordinator }: ClusterNode,
  status: StatusReport,
): Record<string, boolean> {
  // This is Heartbeat's status. `init` means that the node has not been heard yet.
  const membership = status.nodes.find((node) => node.name === name)?.status;
  return {
    online,
    standby,
    standby_onfail: false,
    maintenance,
    pending: membership === 'init',
    unclean: membership === 'dead',
    shutdown: false,
    expected_up: membership !== 'dead',
    // Haresources mode has no DC. Each node then names itself, so that a dashboard that filters by DC finds a node.
    dc: hasCibModel(status) ? coordinator === true : name === status.node,
  };
}

function resourceRows(resource: ClusterResource, { groups }: StatusReport): Row[] {
  const identity = { ...identityOf(resource), agent: resource.agent, managed: String(resource.managed) };
  return Object.entries(resource.on).flatMap(([node, { state, isActive = state === 'running', role = 'started' }]) =>
    statusRows(
      { ...identity, node, role: isActive ? role : 'stopped' },
      {
        active: isActive,
        orphaned: false,
        // The model does not tell a failed stop, which blocks every start, from other failures.
        blocked: state === 'failed' && groups.find(({ key }) => key === resource.key)?.holdings[node] === 'stop-failed',
        failed: state === 'failed',
        failure_ignored: false,
      },
    ),
  );
}

/** In haresources mode failures count for a whole line, and each node knows only its own. */
function failureSeries({ resources }: ClusterModel, status: StatusReport): (readonly [Labels, ResourceOnNode])[] {
  const oneForEachKey = new Map(resources.map(({ key, on }) => [key, on]));
  return [...oneForEachKey].flatMap(([resource, on]) =>
    Object.entries(on)
      .filter(([node]) => node === status.node || hasCibModel(status))
      .map(([node, there]) => [{ node, resource }, there] as const),
  );
}
