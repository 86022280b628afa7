/** Decides which data becomes the primary, and what happens to the peer's. It is pure. */

import { failure, type Result, success } from '../../../core/base/result.ts';
import { allPrimitives } from '../../../core/cib/lookup.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { oldestVersion } from '../../../postgresql/server/installation.ts';
import type { Both } from '../init/host.ts';
import { type Database, databasesIn, hintsOf, lostOptions, valueIn } from './configured.ts';
import { type Cluster, labelOf, type Survey } from './node/steps.ts';
import type { DataPlan } from './plan.ts';

export const isNamed = (cluster: Cluster, name: string): boolean =>
  [labelOf(cluster), cluster.debianCluster, cluster.pgdata].includes(name);

/** Returns the ID of a resource that starts this cluster. One that names no cluster may start any. */
function managerOf(cib: Cib, cluster: Cluster): string | undefined {
  const units = [
    'postgresql',
    `postgresql-${cluster.version}`,
    `postgresql@${cluster.version}-${cluster.debianCluster}`,
  ];
  return allPrimitives(cib.configuration.resources).find(({ type = '', params }) => {
    if (!['PostgreSQL', 'pgsql', 'pgsqlms'].includes(type)) return units.includes(type.replace(/\.service$/, ''));
    const paths = ['pgdata', 'datadir', 'config'].flatMap((name) => valueIn(params, name)?.replace(/\/+$/, '') ?? []);
    return paths.length === 0 || paths.includes(cluster.pgdata) || paths.includes(cluster.config);
  })?.id;
}

function newCluster([here, there]: Both<Survey>): Result<Cluster> {
  const version = here.versions.findLast((own) => there.versions.includes(own)) ?? here.versions.at(-1);
  if (version === undefined || version < oldestVersion)
    return failure('postgresql-not-installed', { node: here.networks.name });
  return success({
    version,
    pgdata: `/var/lib/postgresql/${version}/main`,
    config: `/etc/postgresql/${version}/main/postgresql.conf`,
    bindir: `/usr/lib/postgresql/${version}/bin`,
    systemUser: 'postgres',
    debianCluster: 'main',
    port: 5432,
    isRunning: false,
    isStandby: false,
    isStreaming: false,
  });
}

function chooseCluster(cib: Cib, surveys: Both<Survey>, wanted: string | undefined): Result<Cluster> {
  const [{ clusters, named, unusable, networks }] = surveys;
  const node = networks.name;
  const matching = named ? [named] : clusters.filter((cluster) => wanted === undefined || isNamed(cluster, wanted));
  const [reason] = unusable;
  if (reason !== undefined && (wanted === undefined || matching.length === 0))
    return failure('postgresql-cluster-unusable', { node, reason });
  const free = matching.filter((cluster) => managerOf(cib, cluster) === undefined);
  if (free.length > 1) return failure('postgresql-several-clusters', { node, clusters: free.map(labelOf).join(', ') });
  const chosen = free[0] ?? matching[0];
  if (chosen === undefined)
    return wanted === undefined
      ? newCluster(surveys)
      : failure('postgresql-no-such-cluster', { node, cluster: wanted });
  const resource = managerOf(cib, chosen);
  return resource === undefined
    ? success(chosen)
    : failure('postgresql-already-managed', { cluster: labelOf(chosen), resource });
}

export function chooseData(cib: Cib, surveys: Both<Survey>, wanted: string | undefined): Result<DataPlan> {
  const [here, there] = surveys;
  const [node, peer] = [here.networks.name, there.networks.name];
  const chosen = chooseCluster(cib, surveys, wanted);
  if (!chosen.ok) return chosen;
  const cluster = chosen.value;
  const { version, port } = cluster;
  if (cluster.debianCluster !== undefined && !there.versions.includes(version))
    return failure('postgresql-not-installed', {
      node: peer,
      version,
      ...(there.versions.length > 0 && { found: there.versions.join(' and ') }),
    });
  const sharesPath = (other: Cluster): boolean => other.pgdata === cluster.pgdata || other.config === cluster.config;
  const setAside = there.clusters
    .filter((other) => other.data !== undefined || other.debianCluster !== undefined)
    .filter((other) => sharesPath(other) || other.port === port);
  if (setAside.some((other) => managerOf(cib, other) !== undefined))
    return failure('postgresql-port-in-use', { node: peer, port });
  // An empty database is not chosen silently while the peer has a used one, whatever its name is.
  const isEmpty = cluster.userData === undefined;
  const rivals = isEmpty && wanted === undefined ? there.clusters.filter((other) => !managerOf(cib, other)) : setAside;
  const used = rivals.find(({ userData }) => userData !== undefined);
  if (used?.userData !== undefined) {
    const code = isEmpty || cluster.isStandby ? 'postgresql-data-on-peer' : 'postgresql-peer-has-data';
    return failure(code, { node: peer, cluster: labelOf(used), userData: used.userData });
  }
  if (cluster.isStandby) return failure('postgresql-is-standby', { node, cluster: labelOf(cluster) });
  if (here.clusters.length === 0) return success({ cluster, origin: { kind: 'new' }, setAside });
  if (cluster.data === undefined) return failure('postgresql-no-such-cluster', { node, cluster: labelOf(cluster) });
  if (here.clusters.some((other) => !sharesPath(other) && other.isRunning && other.port === port))
    return failure('postgresql-port-in-use', { node, port });
  return success({ cluster, origin: { kind: 'existing' }, setAside });
}

export function chooseConversion(former: Database, [here, there]: Both<Survey>): Result<DataPlan> {
  const [cluster, replica] = [here.named, there.named];
  if (cluster === undefined || replica === undefined) {
    const { networks, unusable } = cluster === undefined ? here : there;
    return failure('postgresql-cluster-unusable', { node: networks.name, reason: unusable[0] ?? '' });
  }
  const resource = former.primitive.id;
  if (!cluster.isRunning || cluster.isStandby) return failure('postgresql-not-on-primary', { resource });
  const options = lostOptions(former, cluster.port);
  if (options !== '') return failure('postgresql-start-options', { resource, options });
  const isCopy = replica.data?.systemId === cluster.data?.systemId;
  if (!isCopy && replica.userData !== undefined)
    return failure('postgresql-peer-has-data', {
      node: there.networks.name,
      cluster: labelOf(replica),
      userData: replica.userData,
    });
  const keepsReplica = isCopy && replica.isStreaming;
  return success({
    cluster,
    origin: { kind: 'converted', former, keepsReplica },
    setAside: keepsReplica || replica.data === undefined ? [] : [replica],
  });
}

/** Returns the database under another agent that a request with a new address means. */
export function formerDatabase(cib: Cib, wanted: string | undefined): Database | undefined {
  const matching = databasesIn(cib).filter(
    (database) => database.agent !== 'PostgreSQL' && (wanted === undefined || hintsOf(database).pgdata === wanted),
  );
  return matching.length === 1 ? matching[0] : undefined;
}
