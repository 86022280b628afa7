/**
 * Builds the `witness` section of the status from the state of the lease machine (core/lease).
 */

import { type Microseconds, usPerMs } from '../../core/base/types.ts';
import { worstFailoverMs } from '../../core/config/runtime/lease-timing.ts';
import type { WitnessConfiguration } from '../../core/config/runtime/witness.ts';
import type { Engine } from '../../core/engine.ts';
import { canFallBack } from '../../core/lease/fallback.ts';
import { pairLacksWatchdog } from '../../core/lease/reliance.ts';
import type { LeaseState } from '../../core/lease/state.ts';
import type { LeaseTerms } from '../../core/lease/terms.ts';
import { asksFirst } from '../../core/lease/turn.ts';
import { reliesOnDevices } from '../../core/lease/view.ts';
import { deviceWaitMs, skipsDeviceWait } from '../../core/node/fencing/device-wait.ts';
import { leaseFacts } from '../../core/node/lease-facts.ts';
import { wouldKeepLease } from '../../core/node/status/witness-protection.ts';
import { describeLine } from '../../messages/catalogue.ts';
import type { WitnessNodeReport, WitnessReport } from '../../protocol/witness-status.ts';
import type { WitnessTroubles } from './witness-watch.ts';

/** Returns `undefined` for a node that has no witness and is not bound to one. */
export function witnessReport(
  engine: Engine,
  configuration: WitnessConfiguration | undefined,
  nowUs: Microseconds,
  { whyUnenforced, certificateExpiry }: Partial<WitnessTroubles> = {},
): WitnessReport | undefined {
  const { lease, node } = engine;
  const { record, witness, exchange } = lease;
  if (configuration === undefined && record.bound === undefined && record.peerTerms === undefined) return undefined;
  const { self, peer } = node.options;
  const reachable = witness.problem === undefined && witness.holder === undefined ? undefined : !witness.problem;
  const peerFlags = node.peer.presence === 'up' ? exchange.received?.flags : undefined;
  const holder = witness.holder === 'peer' ? peer : witness.vote && self;
  const cededBy = record.hasCeded ? self : record.holdsCession ? peer : undefined;
  const splitSurvivor = splitSurvivorOf(engine);
  const [skipsForSelf, skipsForPeer] = [peerFlags?.includes('noWait') === true, skipsDeviceWait(node)];
  const fenceWaitMs = skipsForSelf && skipsForPeer ? 0 : deviceWaitMs(node);
  return {
    ...(configuration && { kind: configuration.kind, addresses: configuration.addresses, name: configuration.name }),
    ...(reachable === undefined ? {} : { reachable }),
    ...answerOf(lease, nowUs),
    ...(holder === undefined ? {} : { voteHolder: holder }),
    ...(cededBy === undefined ? {} : { cededBy }),
    ...(record.bound && { leaseLeftMs: Math.max(0, Math.floor((lease.untilUs - nowUs) / usPerMs)) }),
    ...(splitSurvivor === undefined ? {} : { splitSurvivor }),
    ...(certificateExpiry && { certificateExpires: certificateExpiry.toISOString() }),
    ...(hasWatchdogs(engine.lease) && { hasWatchdogs: true }),
    ...(fenceWaitMs > 0 && { fenceWaitMs }),
    ...fallbackOf(engine),
    ...(node.fencing.proof !== undefined && node.peer.presence !== 'up' && { hasPeerEnded: true }),
    nodes: [
      {
        ...nodeReport(engine, self, record.bound && (exchange.terms ?? 'ending'), reachable),
        ...(whyUnenforced && { whyUnenforced: describeLine(whyUnenforced) }),
        ...(skipsForSelf && { skipsFenceWait: true }),
      },
      {
        ...nodeReport(engine, peer, record.peerTerms, peerFlags && !peerFlags.includes('noWitness')),
        ...(skipsForPeer && { skipsFenceWait: true }),
      },
    ],
  };
}

function fallbackOf({ node, lease }: Engine): Pick<WitnessReport, 'fallback'> {
  if (reliesOnDevices(node.fallback)) return { fallback: 'active' };
  return canFallBack({ state: lease, facts: leaseFacts(node, true), effects: [] }) ? { fallback: 'available' } : {};
}

const hasWatchdogs = (lease: LeaseState): boolean =>
  lease.record.bound !== undefined && lease.record.peerTerms !== undefined && !pairLacksWatchdog(lease);

/** If both nodes could get the vote, the one that asks first gets it. */
function splitSurvivorOf({ node, lease }: Engine): string | undefined {
  if (node.peer.presence !== 'up' || node.lease === undefined) return undefined;
  const { self, peer } = node.options;
  const isFirst = asksFirst({ state: lease, facts: leaseFacts(node, true), effects: [] });
  return (isFirst ? [self, peer] : [peer, self]).find((name) => wouldKeepLease(node, name));
}

function answerOf({ witness }: LeaseState, nowUs: Microseconds): Pick<WitnessReport, 'problem' | 'answerMs'> {
  if (witness.problem === undefined)
    return witness.holder === undefined ? {} : { answerMs: witness.answerUs / usPerMs };
  const { cause, sinceUs } = witness.problem;
  return { problem: { code: cause.code, text: describeLine(cause), forMs: Math.floor((nowUs - sinceUs) / usPerMs) } };
}

/** `ending` stands for a node that has withdrawn its terms, and is bound until the peer has confirmed that. */
function nodeReport(
  { node, lease }: Engine,
  name: string,
  terms: LeaseTerms | 'ending' | undefined,
  reachesWitness: boolean | undefined,
): WitnessNodeReport {
  // The server that answers counts as the witness only when both nodes have agreed on it.
  const ability = name === node.options.self ? node.lease?.ability : node.lease?.peerAbility;
  const isOpen = node.peer.presence === 'up' && (ability === 'unconfirmed' || ability === 'unrecorded');
  const report = {
    name,
    bound: terms !== undefined,
    ...(reachesWitness === undefined || isOpen ? {} : { reachesWitness }),
  };
  if (terms === undefined || terms === 'ending') return report;
  const { keepsState = false, minimumWaitMs = 0 } = node.options.witness ?? {};
  // After a restart in place, the peer's longer lease for that restart is still waited for.
  const promisedMs = name === node.options.peer ? Math.floor((lease.promisedUntilUs - lease.nowUs) / usPerMs) : 0;
  const failoverMs = Math.max(
    worstFailoverMs(terms.deadtimeMs, terms.enforcement, keepsState),
    minimumWaitMs,
    promisedMs,
  );
  return { ...report, enforcement: terms.enforcement.kind, failoverMs };
}
