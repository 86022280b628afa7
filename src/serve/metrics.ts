/**
 * Converts the daemon's status report into Prometheus metrics, for `/metrics` of `pairbeat serve` and for Ganglia. The
 * `ha_cluster_*` metrics have the names and labels of ha_cluster_exporter, so that existing dashboards and alert rules
 * keep working. The `pairbeat_*` metrics are specific to Pairbeat. All are rebuilt for each scrape, so the series of a
 * removed resource disappear. Those of the verdict, the nodes and the resources are in model-metrics.ts.
 */

import { Counter, Gauge, Registry } from 'prom-client';
import type { MetricSettings } from '../protocol/serve-options.ts';
import type { NodeReport, StatusReport } from '../protocol/status.ts';
import type { Family, Row } from './metric-family.ts';
import { modelFamilies } from './model-metrics.ts';
import { witnessFamilies } from './witness-metrics.ts';

export async function metricsText(
  status: StatusReport | undefined,
  scrapeSeconds: number,
  settings: MetricSettings = {},
): Promise<string> {
  const registry = new Registry();
  const families = metricFamilies(status, scrapeSeconds, settings);
  // An empty family is skipped, because prom-client would report it with the value 0.
  for (const { name, help, rows } of families.filter((family) => family.rows.length > 0)) {
    const labelNames = [...new Set(rows.flatMap(([labels]) => Object.keys(labels)))];
    const options = { name, help, labelNames, registers: [registry] };
    // By the convention of Prometheus, only counters have this suffix.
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

/** Returns all metric families. Without a status, they show only that the daemon is down. */
export function metricFamilies(
  status: StatusReport | undefined,
  scrapeSeconds: number,
  settings: MetricSettings = {},
): Family[] {
  const ofCluster = status === undefined ? [] : [...modelFamilies(status, settings), ...membershipFamilies(status)];
  const ofWitness = status?.witness === undefined ? [] : witnessFamilies(status.witness);
  return [...pairbeatFamilies(status, scrapeSeconds), ...ofCluster, ...ofWitness];
}

export const metricsType = Registry.PROMETHEUS_CONTENT_TYPE;

function pairbeatFamilies(status: StatusReport | undefined, scrapeSeconds: number): Family[] {
  const up = status === undefined ? 0 : 1;
  const families: Family[] = [
    { name: 'pairbeat_up', help: 'Whether the heartbeat daemon on this node responds.', rows: [[{}, up]] },
    {
      name: 'ha_cluster_scrape_duration_seconds',
      help: 'Time taken to read the status.',
      rows: [[collector, scrapeSeconds]],
    },
    { name: 'ha_cluster_scrape_success', help: 'Whether the status could be read.', rows: [[collector, up]] },
  ];
  if (status === undefined) return families;
  const { protection, lastFailover, alarms, counters, node, product } = status;
  const states = ['PROTECTED', 'UNPROTECTED', 'CANNOT FAIL OVER'] as const;
  return [
    ...families,
    { name: 'pairbeat_build_info', help: 'Version of the daemon.', rows: [[{ version: product.version, node }, 1]] },
    { name: 'pairbeat_uptime_seconds', help: 'Time since the daemon started.', rows: [[{}, status.uptimeMs / 1000]] },
    {
      name: 'pairbeat_protection',
      help: 'Whether a failover would be safe; 1 for the current state.',
      rows: states.map((state): Row => [{ state }, protection.state === state ? 1 : 0]),
    },
    { name: 'pairbeat_alarms', help: 'Active alarms, by code.', rows: countBy(alarms.map(({ code }) => code)) },
    {
      name: 'pairbeat_last_heard_seconds',
      help: 'Age of the last keepalive from the peer, by link.',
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
            help: 'Duration of the last takeover in the pair.',
            rows: [[{}, lastFailover.totalMs / 1000] as Row],
          },
        ]),
    ...rehearsalFamilies(status),
    {
      name: 'pairbeat_events_total',
      help: 'Events counted since the daemon started, by name.',
      rows: Object.entries(counters).map(([name, value]): Row => [{ name }, value]),
    },
  ];
}

function rehearsalFamilies({ rehearsal, nodes }: StatusReport): Family[] {
  if (rehearsal === undefined) return [];
  return [
    {
      name: 'pairbeat_rehearsal_automatic',
      help: 'Whether the pair rehearses the takeover by itself.',
      rows: [[{}, Number(rehearsal.isOn)]],
    },
    {
      name: 'pairbeat_rehearsal_passed_timestamp_seconds',
      help: 'When the node last passed a rehearsal; 0 if it never has.',
      rows: nodes.map(({ name: node }): Row => [{ node }, (rehearsal.passedMs[node] ?? 0) / 1000]),
    },
  ];
}

const collector = { collector: 'pairbeat' };

const countBy = (codes: readonly string[]): Row[] =>
  [...new Set(codes)].sort().map((code): Row => [{ code }, codes.filter((other) => other === code).length]);

/** Returns ha_cluster_exporter's metrics about attributes, fencing, quorum and links. */
function membershipFamilies(status: StatusReport): Family[] {
  const { nodes, fencing } = status;
  const members = nodes.filter(isMember).length;
  const withWitness = status.quorum?.witness === undefined ? undefined : status.quorum;
  const isQuorate = withWitness?.quorate ?? nodes.some((node) => node.self && isMember(node));
  const expected = withWitness?.expected ?? 2;
  return [
    {
      name: 'ha_cluster_pacemaker_node_attributes',
      help: 'Attributes of the nodes.',
      rows: nodes.flatMap(({ name: node, attributes = {} }) =>
        Object.entries(attributes).map(([name, value]): Row => [{ node, name, value }, 1]),
      ),
    },
    {
      name: 'ha_cluster_pacemaker_stonith_enabled',
      help: 'Whether a fence device is configured.',
      rows: [[{}, (fencing?.devices.length ?? 0) > 0 ? 1 : 0]],
    },
    {
      name: 'ha_cluster_corosync_quorate',
      help: '1 while this node is a member; with a witness, while it has quorum.',
      rows: [[{}, Number(isQuorate)]],
    },
    {
      name: 'ha_cluster_corosync_quorum_votes',
      help: 'Votes of the two-node cluster.',
      rows: (
        [
          ['expected_votes', expected],
          ['highest_expected', expected],
          ['total_votes', withWitness?.votes ?? members],
          ['quorum', expected - 1],
        ] as const
      ).map(([type, votes]): Row => [{ type }, votes]),
    },
    {
      name: 'ha_cluster_corosync_rings',
      help: 'Heartbeat links; 1 means that the link receives packets from the peer.',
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
      help: 'Number of heartbeat links that receive no packets from the peer.',
      rows: [[{}, nodes.filter(({ self }) => !self).flatMap(({ links }) => links.filter(({ up }) => !up)).length]],
    },
  ];
}

/**
 * These are Heartbeat's statuses. `up` is a node that is joining or paused, and `active` one that takes full part. The
 * others are `init` (not heard yet) and `dead`.
 */
const isMember = ({ status }: NodeReport): boolean => status === 'up' || status === 'active';
