/**
 * Builds the `fencing` section of the status from the state of the node machine: the last test result of each device,
 * whether the peer can fence this node, the fencing that is in progress or confirmed, and the history. The section is
 * absent if fencing is not configured.
 *
 * The node machine is the daemon's pure state machine for membership, fencing and resources. Its `proof` is the
 * confirmation, by a device or an operator, that the peer is off. A device in the state `lied` once reported a running
 * peer as off. The ability `untold` means that the peer's release does not report whether it can fence.
 */

import { usPerMs } from '../../core/base/types.ts';
import { fencePhaseOf, healthOf } from '../../core/node/fencing/fencing-state.ts';
import { hasPowerAgain } from '../../core/node/fencing/power.ts';
import { isStalePeerAlive } from '../../core/node/ownership/facts.ts';
import { unmanagedAtPeer } from '../../core/node/ownership/unmanaged-at-peer.ts';
import type { NodeState } from '../../core/node/state.ts';
import { cutsOnlyStorage } from '../../core/node/storage-access.ts';
import { describeLine } from '../../messages/catalogue.ts';
import type { AbsenceProof, FencingReport } from '../../protocol/status.ts';

export function fencingReport(node: NodeState, nowUs: number): { readonly fencing?: FencingReport } {
  const settings = node.options.fencing;
  if (settings === undefined) return {};
  const now = currentActivityText(node);
  return {
    fencing: {
      devices: settings.devices.map(({ name, type }) => {
        const { state, repliedUs, detail } = healthOf(node.fencing, name);
        // `repliedUs` is the time of the device's last reply, or 0 if it has never replied.
        const age = repliedUs === 0 ? {} : { ageMs: Math.round((nowUs - repliedUs) / usPerMs) };
        return {
          name,
          type,
          // Such a device is not used until a cleanup, so it is shown as failing.
          state: state === 'lied' ? 'failing' : state,
          ...age,
          ...(detail === '' ? {} : { detail }),
        };
      }),
      ...peerReport(node, nowUs),
      action: settings.action,
      timeoutMs: settings.timeoutMs,
      // The node that runs fewer groups waits this long before fencing, so that the two do not fence each other.
      delayMs: settings.delayMs,
      // If true, a node that boots without its peer waits for it or for an operator, instead of fencing it.
      waitForAll: settings.waitForAll,
      // The phase of the current request: idle, waiting, attempting, recording (being written to disk) or confirmed.
      request: fencePhaseOf(node.fencing),
      ...(node.fencing.proof && { confirmedBy: node.fencing.proof.by }),
      attempts: node.fencing.attempts,
      ...(node.fencing.lastFailure === undefined ? {} : { lastFailure: node.fencing.lastFailure }),
      ...(now === undefined ? {} : { now }),
      ...historyOf(node, nowUs),
    },
  };
}

/** Storage fencing and a lease without enforcement permit a takeover, but leave the peer's resources running. */
export function absenceProof(node: NodeState): { readonly proof?: AbsenceProof } {
  const { proof } = node.fencing;
  const mayRun = unmanagedAtPeer(node).length > 0 || node.groups.some(({ stopFailedAtPeer }) => stopFailedAtPeer);
  if (mayRun || isStalePeerAlive(node)) return {};
  if (proof === undefined) return node.peer.presence === 'left' ? { proof: 'shutdown' } : {};
  const isWeak = proof.action === 'none' || (proof.by === 'device' && cutsOnlyStorage(node, proof.name));
  return isWeak ? {} : { proof: proof.by };
}

/** Lists past fencings, newest first. `who` is the user who ordered one, and is absent if the cluster decided it. */
function historyOf({ fencing }: NodeState, nowUs: number): Pick<FencingReport, 'history'> {
  if (fencing.history.length === 0) return {};
  const past = fencing.history.toReversed();
  return {
    history: past.map(({ atUs, who, ...rest }) => ({
      ageMs: Math.round((nowUs - atUs) / usPerMs),
      ...rest,
      ...(who === undefined ? {} : { who }),
    })),
  };
}

/** Returns what the peer has reported about its ability to fence this node. It is shown only while the peer is up. */
function peerReport({ peer, fencing }: NodeState, nowUs: number): Pick<FencingReport, 'peer'> {
  const { peerReport: reported } = fencing;
  if (peer.presence !== 'up' || reported === undefined || reported.ability === 'untold') return {};
  const { ability, device, repliedUs } = reported;
  return {
    peer: {
      state: ability,
      ...(device === '' ? {} : { device }),
      ...(repliedUs === 0 ? {} : { ageMs: Math.round((nowUs - repliedUs) / usPerMs) }),
    },
  };
}

/** Returns one sentence for the operator about the current fencing, or undefined if there is nothing to tell. */
function currentActivityText(node: NodeState): string | undefined {
  const { fencing, options } = node;
  const { proof } = fencing;
  const { peer } = options;
  // A device reports power on a peer that was confirmed off and has not been heard since.
  if (hasPowerAgain(node))
    return describeLine({ code: 'fencing-now-power', fields: { peer, device: fencing.power?.device ?? '' } });
  if (proof?.by === 'witness') {
    const unmanaged = unmanagedAtPeer(node).join(', ');
    return describeLine({
      code: 'peer-lease-ended',
      fields: { peer, enforcement: proof.action, ...(unmanaged === '' ? {} : { unmanaged }) },
    });
  }
  if (proof?.by === 'operator')
    return describeLine({ code: 'fencing-now-operator', fields: { peer, who: proof.name } });
  if (proof !== undefined && cutsOnlyStorage(node, proof.name))
    return describeLine({ code: 'peer-cut-off', fields: { peer, device: proof.name } });
  if (proof?.action === 'reset')
    return describeLine({ code: 'fencing-now-reset', fields: { peer, device: proof.name } });
  // `verified` means that the device reported the power as off when it was queried afterwards.
  if (proof !== undefined)
    return describeLine({ code: 'fencing-now-off', fields: { peer, device: proof.name, verified: proof.verified } });
  const phase = fencePhaseOf(fencing);
  if (phase === 'idle' || phase === 'confirmed') return undefined;
  const { attempts, lastFailure } = fencing;
  const failed = lastFailure === undefined ? {} : { lastFailure };
  return describeLine({ code: `fencing-now-${phase}`, fields: { peer, attempts, ...failed } });
}
