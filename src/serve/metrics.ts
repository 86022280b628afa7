/**
 * The status as metrics. Names and labels of ha_cluster_exporter, so that dashboards and alert rules that people have go on
 * working; beside them what only this product knows, as `pairbeat_*`. Made anew for each scrape: a series of something that
 * is gone is gone too.
 */
import { Counter, Gauge, Registry } from 'prom-client';
import type { GroupReport, NodeReport, StatusReport } from '../protocol/status.ts';

type Row = readonly [labels: Readonly<Record<string, string>>, value: number];

export interface Family {
  readonly name: string;
  readonly help: string;
  readonly rows: readonly Row[];
}

export async function metricsText(status: StatusReport | undefined, scrapeSeconds: number): Promise<string> {
  const registry = new Registry();
  const families = metricFamilies(status, scrapeSeconds);
  // Without a line a family would claim the value 0.
  for (const { name, help, rows } of families.filter((family) => family.rows.length > 0)) {
    const labelNames = [...new Set(rows.flatMap(([labels]) => Object.keys(labels)))];
    const options = { name, help, labelNames, registers: [registry] };
    if (name.endsWith('_total')) {
      const counter = new Counter(options);
      for (const [labels, value] of rows) counter.inc({ ...labels }, value);
    } else {
      const gauge = new Gauge(options);
      for (const [labels, value] of rows) gauge.set({ ...labels }, value);
    }
  }
  return registry.metrics();
}

/** Without a status: that there is none. */
export function metricFamilies(status: StatusReport | undefined, scrapeSeconds: number): Family[] {
  return [...pairbeatFamilies(status, scrapeSeconds), ...(status === undefined ? [] : clusterFamilies(status))];
}

export const metricsType = Registry.PROMETHEUS_CONTENT_TYPE;

function pairbeatFamilies(status: StatusReport | undefined, scrapeSeconds: number): Family[] {
  const up = status === undefined ? 0 : 1;
  const families: Family[] = [
    { name: 'pairbeat_up', help: 'The heartbeat daemon of this node answers.', rows: [[{}, up]] },
    {
      name: 'ha_cluster_scrape_duration_seconds',
      help: 'How long the status took.',
      rows: [[collector, scrapeSeconds]],
    },
    { name: 'ha_cluster_scrape_success', help: 'The status could be read.', rows: [[collector, up]] },
  ];
  if (status === undefined) return families;
  const { protection, lastFailover, alarms, counters, node, product } = status;
  const states = ['PROTECTED', 'UNPROTECTED', 'CANNOT FAIL OVER'] as const;
  return [
    ...families,
    { name: 'pairbeat_build_info', help: 'Version of the daemon.', rows: [[{ version: product.version, node }, 1]] },
    { name: 'pairbeat_uptime_seconds', help: 'Since the daemon was started.', rows: [[{}, status.uptimeMs / 1000]] },
    {
      name: 'pairbeat_protection',
      help: 'What a failover would rest on; 1 for the state that holds.',
      rows: states.map((state): Row => [{ state }, protection.state === state ? 1 : 0]),
    },
    { name: 'pairbeat_alarms', help: 'Troubles that last, by code.', rows: countBy(alarms.map(({ code }) => code)) },
    {
      name: 'pairbeat_last_heard_seconds',
      help: 'Age of the last keepalive of the other node, by link.',
      rows: status.nodes.flatMap(({ self, name, links }) =>
        links.flatMap(({ link, lastHeardMs }): Row[] =>
          self || lastHeardMs === undefined ? [] : [[{ node: name, link }, lastHeardMs / 1000]],
        ),
      ),
    },
    ...(lastFailover === undefined
      ? []
      : [
          {
            name: 'pairbeat_last_failover_seconds',
            help: 'How long the last takeover took that this node saw.',
            rows: [[{}, lastFailover.totalMs / 1000] as Row],
          },
        ]),
    {
      name: 'pairbeat_events_total',
      help: 'What the daemon has counted since its start, by name.',
      rows: Object.entries(counters).map(([name, value]): Row => [{ name }, value]),
    },
  ];
}

const collector = { collector: 'pairbeat' };

const countBy = (codes: readonly string[]): Row[] =>
  [...new Set(codes)].sort().map((code): Row => [{ code }, codes.filter((other) => other === code).length]);

/** As that exporter has it: each status is a series of its own, 0 or 1. */
function clusterFamilies(status: StatusReport): Family[] {
  const { nodes, groups, fencing } = status;
  const members = nodes.filter(isMember).length;
  return [
    {
      name: 'ha_cluster_pacemaker_nodes',
      help: 'The nodes, one line for each status; 1 means that the node has it.',
      rows: nodes.flatMap((node) =>
        Object.entries(statesOf(node)).map(
          ([state, isSet]): Row => [{ node: node.name, type: 'member', status: state }, isSet ? 1 : 0],
        ),
      ),
    },
    {
      name: 'ha_cluster_pacemaker_resources',
      help: 'The resources, one line for each status; 1 means that the resource has it.',
      rows: groups.flatMap((group) => nodes.flatMap(({ name }) => resourceRows(group, name))),
    },
    {
      name: 'ha_cluster_pacemaker_fail_count',
      help: 'Failures of resources within the window of the monitor.',
      rows: monitored(groups, status.node, ({ failures }) => failures),
    },
    {
      name: 'ha_cluster_pacemaker_migration_threshold',
      help: 'So many failures move a resource to the other node.',
      rows: monitored(groups, status.node, ({ failuresMax }) => failuresMax),
    },
    {
      name: 'ha_cluster_pacemaker_node_attributes',
      help: 'Attributes of the nodes.',
      rows: nodes.flatMap(({ name: node, attributes = {} }) =>
        Object.entries(attributes).map(([name, value]): Row => [{ node, name, value }, 1]),
      ),
    },
    {
      name: 'ha_cluster_pacemaker_stonith_enabled',
      help: 'A fence device is configured.',
      rows: [[{}, (fencing?.devices.length ?? 0) > 0 ? 1 : 0]],
    },
    {
      name: 'ha_cluster_corosync_quorate',
      help: 'This pair decides without a quorum: 1 while this node is a member.',
      rows: [[{}, nodes.some((node) => node.self && isMember(node)) ? 1 : 0]],
    },
    {
      name: 'ha_cluster_corosync_quorum_votes',
      help: 'Votes as a pair has them.',
      rows: (
        [
          ['expected_votes', 2],
          ['highest_expected', 2],
          ['total_votes', members],
          ['quorum', 1],
        ] as const
      ).map(([type, votes]): Row => [{ type }, votes]),
    },
    {
      name: 'ha_cluster_corosync_rings',
      help: 'Heartbeat links; 1 means that the other node is heard on it.',
      rows: nodes
        .filter(({ self }) => !self)
        .flatMap(({ links }) =>
          links.map(
            ({ link, device, up }, index): Row => [
              { ring_id: link, node_id: status.node, number: String(index), address: device },
              up ? 1 : 0,
            ],
          ),
        ),
    },
    {
      name: 'ha_cluster_corosync_ring_errors',
      help: 'Heartbeat links on which the other node is not heard.',
      rows: [[{}, nodes.filter(({ self }) => !self).flatMap(({ links }) => links.filter(({ up }) => !up)).length]],
    },
  ];
}

const isMember = ({ status }: NodeReport): boolean => status === 'up' || status === 'active';

function statesOf(node: NodeReport): Record<string, boolean> {
  return {
    online: isMember(node),
    standby: false,
    standby_onfail: false,
    maintenance: false,
    pending: node.status === 'init',
    unclean: node.status === 'dead',
    shutdown: false,
    expected_up: node.status !== 'dead',
    // Each node decides for itself: a dashboard that asks for the coordinator is to look at the node that it has.
    dc: node.self,
  };
}

function resourceRows(group: GroupReport, node: string): Row[] {
  const held = group.holdings[node] ?? 'unknown';
  const running = held === 'running';
  const states: Record<string, boolean> = {
    active: running,
    orphaned: false,
    blocked: held === 'stop-failed',
    failed: held === 'start-failed' || held === 'stop-failed',
    failure_ignored: false,
  };
  return group.resources.flatMap((resource) =>
    Object.entries(states).map(([state, isSet]): Row => {
      const labels = {
        resource: resource.split('::').slice(0, 2).join('::'),
        agent: resource.includes('::') ? (resource.split('::')[0] ?? '') : resource,
        node,
        group: group.key,
        clone: '',
        managed: String(group.unmanaged === undefined),
        role: running ? 'started' : 'stopped',
        status: state,
      };
      return [labels, isSet ? 1 : 0];
    }),
  );
}

function monitored(
  groups: readonly GroupReport[],
  node: string,
  metricOf: (monitoring: NonNullable<GroupReport['monitoring']>) => number,
): Row[] {
  return groups.flatMap(({ key, monitoring }): Row[] =>
    monitoring === undefined ? [] : [[{ node, resource: key }, metricOf(monitoring)]],
  );
}
