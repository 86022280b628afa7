/**
 * Judges from the configuration files how well a pair is protected against running a resource on both nodes, for
 * `pairbeat check`. PROTECTED means that a fence device confirms that the peer is off before its resources are started,
 * or that a witness picks the survivor and the other node's lease is enforced (`witness-protection.ts`).
 * UNPROTECTED means that silence alone causes a takeover. CANNOT FAIL OVER means that no automatic takeover is
 * possible.
 */

import type { Configuration } from '../configuration.ts';
import type { FencingConfiguration } from '../fencing/fence-device.ts';
import { usesSbd } from '../fencing/sbd.ts';
import { isStorageDevice } from '../fencing/storage-fencing.ts';
import { addressTypes } from '../resources/address-types.ts';
import { witnessProtection } from './witness-protection.ts';

export interface ConfiguredProtection {
  readonly state: 'PROTECTED' | 'UNPROTECTED' | 'CANNOT FAIL OVER';
  readonly reason: string;
  readonly advice: string;
}

const fencingDisabled: ConfiguredProtection = {
  state: 'UNPROTECTED',
  reason:
    "stonith-enabled=false: the fence devices are not used, so after deadtime of silence, the peer's resources are started without proof that it has stopped",
  advice: 'run "crm configure property stonith-enabled=true"',
};

const whenReady = 'fencing turns on by itself once each node has a working fence device';

/** Returns the verdict with its reason and advice. `hasCib` is true if this node has a CIB for crm mode. */
export function configuredProtection(configuration: Configuration, hasCib = false): ConfiguredProtection {
  if (configuration.resourceManager === 'crm' && !hasCib) {
    return {
      state: 'CANNOT FAIL OVER',
      reason: 'crm mode is enabled, but there is no CIB yet, so there are no resources to fail over',
      advice:
        'create a CIB from haresources with "pairbeat import haresources", or a new one with "crm configure"; or remove the crm line from ha.cf on both nodes to use haresources',
    };
  }
  if (configuration.nodes.length < 2) {
    return {
      state: 'CANNOT FAIL OVER',
      reason: 'only one node is named',
      advice: 'name the second machine on the node line of ha.cf on both nodes',
    };
  }
  const { witness, crm, tuning } = configuration;
  if (witness === undefined && crm !== undefined && !tuning.twoNode && crm.noQuorumPolicy !== 'ignore') {
    return {
      state: 'CANNOT FAIL OVER',
      reason: 'with two_node off, a node that loses its peer has no quorum, and takes nothing over',
      advice: 'set "two_node on" in pairbeat.conf on both nodes, or add a witness (pairbeat add witness)',
    };
  }
  const fencing = enabledFencing(configuration);
  const byWitness = witness === undefined ? undefined : witnessProtection(configuration, witness);
  // A witness with enforcement needs no device. Without enforcement, the devices decide.
  if (byWitness?.state === 'PROTECTED') return byWitness;
  const unarmed = crm?.requiresFencing === true ? withoutDevice(configuration, byWitness) : undefined;
  if (unarmed !== undefined) return unarmed;
  if (fencing !== undefined) return withFencing(configuration, fencing);
  if (byWitness !== undefined) return byWitness;
  if (configuration.fencing !== undefined)
    return crm?.awaitsFencing
      ? { ...fencingDisabled, advice: `${whenReady} (docs/configure/fencing.md)` }
      : fencingDisabled;
  if (crm !== undefined) {
    return {
      state: 'UNPROTECTED',
      reason:
        'with stonith-enabled=false, the resources of a silent peer are started without fencing, so they can run on both nodes',
      advice: crm.awaitsFencing
        ? `add a witness (pairbeat add witness) or fence devices (pairbeat add fencing); ${whenReady}`
        : 'set stonith-enabled=true with a fence device for each node (pairbeat add fencing), or add a witness (pairbeat add witness)',
    };
  }
  // Several links over one device share its cable.
  const devices = [...new Set(configuration.links.map(({ device }) => device))];
  return {
    state: 'UNPROTECTED',
    reason:
      "no fence device: after deadtime of silence, the peer's groups are started without proof that the peer has stopped",
    advice:
      devices.length > 1
        ? `add a fence device (a stonith_host line in ha.cf, docs/configure/fencing.md) or a witness (pairbeat add witness); links over ${devices.length} devices make a split brain unlikely if they use separate cables and switches`
        : `add a fence device (a stonith_host line in ha.cf, docs/configure/fencing.md) or a witness (pairbeat add witness), and a link over another network; with only ${devices.join()}, one broken cable causes a split brain`,
  };
}

/** Returns the devices that fence a lost peer. With `stonith-enabled=false`, none does. */
export const enabledFencing = ({ fencing, crm }: Configuration): FencingConfiguration | undefined =>
  crm?.requiresFencing === false ? undefined : fencing;

/** Judges a CIB that demands fencing. Returns `undefined` if each node has a device for the other. */
function withoutDevice(
  { fencing, localNode, nodes }: Configuration,
  byWitness: ConfiguredProtection | undefined,
): ConfiguredProtection | undefined {
  const unfenced = nodes.filter((node) => (node === localNode ? !fencing?.peerCanFence : !fencing?.devices.length));
  if (unfenced.length === 0) return undefined;
  const reason = `the CIB demands fencing, and no fence device can fence ${unfenced.join(' or ')}, so nothing is taken over if that node fails`;
  return {
    state: 'CANNOT FAIL OVER',
    reason: byWitness === undefined ? reason : `${byWitness.reason}; ${reason}`,
    advice: byWitness?.advice ?? 'add or start a stonith resource for each node (docs/configure/fencing.md)',
  };
}

function withFencing(
  { localNode, nodes, groups }: Configuration,
  { devices, peerCanFence }: FencingConfiguration,
): ConfiguredProtection {
  const peer = nodes.find((node) => node !== localNode) ?? '';
  if (devices.length === 0) {
    return {
      state: 'CANNOT FAIL OVER',
      reason: `ha.cf names no fence device with which ${localNode} can fence ${peer}: if ${peer} falls silent, its groups wait for an operator (\`pairbeat confirm-off ${peer}\`)`,
      advice: `add a stonith_host line for ${localNode} to ha.cf, with the device of ${peer} (docs/configure/fencing.md)`,
    };
  }
  if (!peerCanFence) {
    return {
      state: 'CANNOT FAIL OVER',
      reason: `ha.cf names no fence device with which ${peer} can fence ${localNode}: if ${localNode} falls silent, its groups wait for an operator (\`pairbeat confirm-off ${localNode}\`)`,
      advice: `add a stonith_host line for ${peer} to ha.cf, with the device of ${localNode} (docs/configure/fencing.md)`,
    };
  }
  const storage = devices.find(isStorageDevice);
  if (storage !== undefined) {
    const hasAddress = groups.some(({ resources }) => resources.some(({ type }) => addressTypes.includes(type)));
    return {
      state: hasAddress ? 'UNPROTECTED' : 'PROTECTED',
      reason: `${storage.name} cuts ${peer} off from the shared storage before its groups are started, but ${peer} keeps its addresses until it notices`,
      advice: hasAddress ? 'use a device that cuts the power, or SBD (docs/configure/sbd.md)' : 'nothing',
    };
  }
  if (devices.every(({ type }) => usesSbd(type))) {
    return {
      state: 'PROTECTED',
      reason: `fenced by ${devices[0]!.name}, but only while the sbd daemon runs on both nodes`,
      advice: 'run "systemctl enable --now pairbeat-sbd" on both nodes; "pairbeat status" shows whether it works',
    };
  }
  const names = devices.map(({ name }) => name).join(', then ');
  return {
    state: 'PROTECTED',
    reason: `fenced by ${names}: the groups of ${peer} are started only when it is confirmed that ${peer} is off`,
    advice:
      devices.length > 1
        ? 'nothing'
        : `add a second device in case this one does not answer, for example if it shares its power or network with ${peer}`,
  };
}
