/**
 * Converts a user's files and CIB into a simulated pair, for `pairbeat prove`. The settings of each node come from the
 * code that the real planner and daemon use, so monitors, timeouts, stop orders and fence devices are those of the CIB.
 */

import { mapNonEmpty } from '../../core/base/non-empty.ts';
import type { Cib } from '../../core/cib/model.ts';
import { parseDurationMs } from '../../core/cib/values.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import { usesSbd } from '../../core/config/fencing/sbd.ts';
import type { FencingSettings } from '../../core/node/fencing/settings.ts';
import type { NodeSettings } from '../../core/node/settings.ts';
import { readClusterState } from '../../core/scheduler/cluster-state/read-cluster-state.ts';
import type { ClusterState } from '../../core/scheduler/model.ts';
import { withFencing } from '../../daemon/crm/crm-fencing.ts';
import { withResources } from '../../daemon/crm/crm-mode.ts';
import { nodeSettings } from '../../daemon/engine-factory.ts';
import { withNodes, withoutFormerNodes } from '../../planner/cib-nodes.ts';
import { type PreparedConfiguration, prepareConfiguration } from '../../planner/prepare-configuration.ts';
import type { CrmModel, PingResource } from '../crm-model.ts';
import { simulatedGroup, type UserPair, userPair } from '../user-pair.ts';
import { missingConstraintsOf } from './missing-constraints.ts';
import { environmentAt, simulatedName } from './planner.ts';

/** The same configuration, as each of the two nodes reads it. */
export type Views = readonly [Configuration, Configuration];

export interface BuiltPair {
  readonly pair: UserPair & { readonly crm: CrmModel };
  /** The files, extended by the resources and fence devices of the CIB. */
  readonly views: Views;
  /** What the planner of the first node makes of the CIB. */
  readonly prepared: PreparedConfiguration;
  /** The scheduler's model of the CIB. */
  readonly cluster: ClusterState;
}

export function buildPair(files: Views, document: Cib, nowS: number): BuiltPair {
  const names = files.map(({ localNode }) => localNode);
  // The simulated pair boots afresh, so of the status only the tickets count.
  const status = { nodes: [], tickets: document.status.tickets };
  const cib = { ...withoutFormerNodes(withNodes(document, names), names), status };
  const environment = environmentAt(nowS);
  const digest = environment.md5('simulated');
  const prepared = names.map((name) =>
    prepareConfiguration(cib, digest, name, { ...environment, nameCall: environment.md5 }),
  );
  const extended = (index: 0 | 1): Configuration =>
    withResources(withFencing(files[index], prepared[index]!.fencing), prepared[index]!.configuration);
  const views = [extended(0), extended(1)] as const;
  const plain = userPair(views);
  const daemonSettings = views.map((view) => simulatedSettings(view, plain));
  const cluster = readClusterState(cib, environment);
  const first = prepared[0]!;
  const missingConstraints = missingConstraintsOf(cluster, first.configuration.resources);
  const setup = { ...plain.setup, crm: true, groups: daemonSettings[0]!.groups, daemonSettings };
  const pair = { ...plain, setup, crm: { cib, nowS, pings: pingsOf(first), missingConstraints } };
  return { pair, views, prepared: first, cluster };
}

function simulatedSettings(view: Configuration, { names }: UserPair): NodeSettings {
  const settings = nodeSettings(view);
  const crm = view.crm!;
  const { maintenance } = crm;
  const nodes = maintenance?.nodes.map((name) => simulatedName(name, names)) ?? [];
  return {
    ...settings,
    fencing: settings.fencing && asPowerFencing(settings.fencing),
    crm: maintenance === undefined ? crm : { ...crm, maintenance: { ...maintenance, nodes } },
    // The simulator identifies a resource by `written`. For an address, that could differ between the nodes.
    groups: view.groups
      .map((group) => simulatedGroup(group, names))
      .map((group) => ({
        ...group,
        resources: mapNonEmpty(group.resources, (each) => ({ ...each, written: group.key })),
      })),
  };
}

/** The simulator has no shared disks, so an SBD or storage device is simulated as one that cuts the power. */
function asPowerFencing({ ownDevices: _own, ...fencing }: FencingSettings): FencingSettings {
  const devices = fencing.devices.map(({ cutsOnlyStorage: _storage, ...device }) =>
    usesSbd(device.type) ? { ...device, type: 'simulated' } : device,
  );
  return { ...fencing, devices };
}

/** The defaults are those of `ocf:pacemaker:ping`. */
function pingsOf({ configuration, calls }: PreparedConfiguration): PingResource[] {
  return configuration.resources
    .filter(({ agent }) => /^ocf:[^:]+:pingd?$/.test(agent))
    .map(({ id, call }) => {
      const { name = 'pingd', host_list = '', multiplier = '1', dampen = '5s' } = calls[call]!.parameters;
      const value = host_list.trim().split(/\s+/).length * (Number(multiplier) || 1);
      return { key: id, attribute: name, value, dampenMs: parseDurationMs(dampen) ?? 0 };
    });
}
