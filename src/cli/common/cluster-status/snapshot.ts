/**
 * Collects everything that `crm_mon` and `crm status` can show into one `Snapshot` of plain data, from a CIB with its
 * status section. The text, XML and HTML renderers all work from it.
 */

import type { ClusterView } from '../../../admin/cluster-view.ts';
import type { StatusView } from '../../../admin/status-view.ts';
import { constraintWithId } from '../../../core/cib/lookup.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { infinity } from '../../../core/cib/values.ts';
import { CibReader } from '../../../core/scheduler/cluster-state/cib-reader.ts';
import type { ClusterState } from '../../../core/scheduler/model.ts';
import type { ContactCause } from '../../../protocol/contact.ts';
import type { WitnessReport } from '../../../protocol/witness-status.ts';
import { pacemakerVersion } from '../pacemaker/command.ts';
import type { FenceEvent } from '../pacemaker/fence-history.ts';
import { ctime } from '../pacemaker/operation-history.ts';
import { type Failure, failuresIn, historiesIn, type NodeHistory } from './histories.ts';

export interface Snapshot {
  /** The nodes and resources with their current states. */
  readonly view: StatusView;
  /** The number of all nodes, even if `--node` has removed some from `view`. */
  readonly nodesConfigured: number;
  /** The name of the cluster's messaging layer, such as `heartbeat`. */
  readonly stack: string;
  readonly dc: { readonly name: string; readonly id: string; readonly version: string | undefined } | undefined;
  readonly quorum: boolean;
  /** Present if the running pair has a witness. */
  readonly witness?: WitnessReport;
  /** The likely reason why the nodes have not met. */
  readonly noContact?: ContactCause | undefined;
  /** The attempts of this node to fence its peer, newest first. Present if the command line asks for them. */
  readonly fenceEvents?: readonly FenceEvent[];
  /** The time at which this snapshot was made, formatted for output. */
  readonly updated: string;
  readonly lastChange: {
    readonly time: string;
    readonly user: string;
    readonly client: string;
    readonly origin: string;
  };
  readonly options: ClusterState['options'];
  readonly fencingTimeoutMs: number;
  readonly priorityFencingDelayMs: number;
  readonly histories: readonly NodeHistory[];
  readonly failures: readonly Failure[];
  readonly bans: readonly Ban[];
  /** The value that each ping attribute has at full connectivity, by attribute name. */
  readonly pings: ReadonlyMap<string, number>;
  readonly tickets: readonly { readonly id: string; readonly status: string; readonly standby: boolean }[];
}

export interface Ban {
  readonly id: string;
  readonly resource: string;
  readonly node: string;
  /** The negative location score. */
  readonly weight: number;
  readonly promotedOnly: boolean;
}

/**
 * Returns the negative location scores, with rules evaluated for the present time. They are in reverse order of the
 * configuration, as in Pacemaker.
 */
function bansIn({ locations, cib }: ClusterState): Ban[] {
  // If a constraint applies to both a resource and its parent, only the entry of the parent is kept.
  const named = locations.filter(
    ({ id, resource }) => !locations.some((other) => other.id === id && other.resource === resource.parent),
  );
  return named.toReversed().flatMap(({ id, resource, promotedOnly, scores }) =>
    [...scores]
      .filter(([, weight]) => weight < 0)
      .map(([node, weight]) => {
        const place = { resource: resource.name, node: node.name };
        return { id: ruleOf(cib, id) ?? id, ...place, weight: Math.max(weight, -infinity), promotedOnly };
      }),
  );
}

/** Returns the ID of the constraint's first rule, which Pacemaker shows instead of the constraint's own ID. */
function ruleOf(cib: Cib, id: string): string | undefined {
  const constraint = constraintWithId(cib, id);
  return constraint?.kind === 'location' ? constraint.rules[0]?.id : undefined;
}

/** Returns, for the attribute of each `ping` resource, the value that it has while every host answers. */
function pingsIn({ configuration }: Cib): ReadonlyMap<string, number> {
  const primitives = configuration.resources.flatMap((resource) => {
    const inner = resource.kind === 'clone' ? resource.child : resource;
    return inner.kind === 'primitive' ? [inner] : inner.kind === 'group' ? inner.members : [];
  });
  const pings = primitives.filter(({ type }) => type === 'ping' || type === 'pingd');
  return new Map(
    pings.map(({ params }) => {
      const options = new Map(params.flatMap(({ pairs }) => pairs.map(({ name, value }) => [name, value ?? ''])));
      const hosts = (options.get('host_list') ?? '').split(/\s+/).filter((host) => host !== '');
      return [options.get('name') ?? 'pingd', hosts.length * Number(options.get('multiplier') ?? '1')];
    }),
  );
}

export function snapshotOf({ tree, clusterState: cluster, view }: ClusterView): Snapshot {
  const { cib } = tree;
  const option = (name: string): string | undefined =>
    cib.configuration.properties.flatMap(({ pairs }) => pairs).find((pair) => pair.name === name)?.value;
  const { clusterOptionReader } = new CibReader(cib, cluster.environment);
  const dc = view.nodes.find(({ isDc }) => isDc);
  const { 'cib-last-written': time = '', 'update-user': user = '', ...more } = cib.attributes;
  return {
    view,
    nodesConfigured: view.nodes.length,
    // `isLive` means that the CIB comes from the running cluster, and not from a file. Only then is the stack known to
    // be Pairbeat.
    stack: option('cluster-infrastructure') ?? (tree.source.isLive ? 'heartbeat' : 'unknown'),
    dc:
      dc === undefined
        ? undefined
        : {
            name: dc.name,
            id: dc.id,
            version: option('dc-version') ?? (tree.source.isLive ? `${pacemakerVersion}-pairbeat` : undefined),
          },
    quorum: cluster.quorum,
    updated: ctime(Math.floor(Date.now() / 1000)),
    lastChange: {
      time: asWritten(time),
      user,
      client: more['update-client'] ?? '',
      origin: more['update-origin'] ?? '',
    },
    options: cluster.options,
    fencingTimeoutMs: clusterOptionReader.durationMs('stonith-timeout') ?? 0,
    priorityFencingDelayMs: clusterOptionReader.durationMs('priority-fencing-delay') ?? 0,
    histories: historiesIn(cib, cluster),
    failures: failuresIn(cib),
    bans: bansIn(cluster),
    pings: pingsIn(cib),
    tickets: cib.status.tickets.map(({ id, attributes }) => ({
      id,
      status: attributes['granted'] === 'true' ? 'granted' : 'revoked',
      standby: attributes['standby'] === 'true',
    })),
  };
}

/** Converts the ISO 8601 time that Pairbeat writes in `cib-last-written` to Pacemaker's format. */
function asWritten(time: string): string {
  return /^\d{4}-\d\d-\d\dT/.test(time) ? ctime(Math.floor(Date.parse(time) / 1000)) : time;
}
