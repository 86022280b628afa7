/**
 * The built-in CLUSTERIP agent: an IP address that both nodes answer, each for a part of the clients.
 *
 * Clients are hashed into shares, and one node is the director, which answers ARP and neighbour requests for the
 * address. Each share, and the director role, is a separate resource (a "part") that runs on exactly one node.
 * haresources names the address once, and `src/core/config/resources/cluster-address.ts` expands it into the parts.
 *
 * The director receives every packet and forwards the packets of shares that it does not run to the peer. A share is
 * therefore answered even between its stop on one node and its start on the other, if that node already has the
 * address.
 *
 * After a node has stopped its last part, it keeps serving its established connections until they end. That is
 * called lingering. With the option `mac`, both nodes receive every packet at one hardware address, and there is no
 * director.
 *
 * `partsHeld` returns the parts that run or are starting on this node, without those that are stopping. `applyParts`
 * makes the address and the packet filter rules match a list of parts. `context.withLock` keeps the parts of one
 * address from changing the rules at the same time. `context.exclusive` is the lock under which all agents change
 * addresses.
 */

import { success } from '../src/core/base/result.ts';
import {
  applyParts,
  type ClusterMemory,
  findClusterPlacement,
  partsHeld,
  removeAddress,
  removeRules,
  rulesWereChanged,
} from './clusterip/apply-parts.ts';
import { clusteripDescription } from './clusterip/description.ts';
import {
  isOfDirector,
  type PartRequest,
  parametersFromArguments,
  partFromParameters,
  partsOf,
} from './clusterip/parameters.ts';
import { probeForPeer } from './clusterip/peer.ts';
import { reasonFor } from './clusterip/reasons.ts';
import { type AgentContext, type AgentResult, type BuiltInAgent, ocf } from './context.ts';
import { failureResultWith } from './failure-result.ts';
import { textOfAddress } from './ipaddr/address-text.ts';
import { announceOnce } from './ipaddr/announce.ts';
import { endOfLingering, lingeringIn } from './ipaddr/lingering.ts';

const refusal = failureResultWith(reasonFor);

/**
 * The delays after a change at which the peer is probed. It is probed several times because it may be about to fail or
 * to join.
 */
const peerProbeDelaysMs = [20, 400, 1500];
/** The time within which even a slow peer has started its parts and announced the address more than once. */
const lingerMinMs = 3000;
const connectionCheckIntervalMs = 1000;
/**
 * The longest time for which established connections are served after the last stop. After that, the peer resets them.
 */
const lingerMaxMs = 3_600_000;

export const CLUSTERIP: BuiltInAgent = {
  description: clusteripDescription,
  parametersFromArguments,
  validate(parameters) {
    const request = partFromParameters(parameters);
    return request.ok ? success(undefined) : request;
  },
  explain: reasonFor,
  start: (context) => withPart(context, start),
  stop: (context) => withPart(context, stop),
  monitor: (context) => withPart(context, monitor),
  announce: (context) => withPart(context, announcePart),
  async refresh(context) {
    await withPart(context, async (request, memory) => {
      // All parts share the rules, so only the first part refreshes them.
      if (partsHeld(context, request)[0] !== request.part) return { exitCode: ocf.success };
      await updatePeer(context, request, memory);
      return repair(context, request, memory);
    });
  },
};

type PartAction = (request: PartRequest, memory: ClusterMemory, context: AgentContext) => Promise<AgentResult>;

/**
 * Parses the parameters, and runs `action` with the `memory` that all parts of the address share in this process.
 * There, `loaded` is the text of the rules as last loaded, and `listed` is the kernel's listing of them. `peer` is
 * where packets are forwarded to, and is dropped after several probes without a reply, which `misses` counts.
 */
async function withPart(context: AgentContext, action: PartAction): Promise<AgentResult> {
  const request = partFromParameters(context.parameters);
  if (!request.ok) return refusal(request.problem);
  const memory = context.memory<ClusterMemory>(`CLUSTERIP ${request.value.ip}`, () => ({ misses: 0 }));
  return action(request.value, memory, context);
}

const start: PartAction = async (request, memory, context) => {
  setLingerEnd(undefined, request, context);
  // `partsOf` returns this resource's own parts: one, or a share combined with the director role. `isOfDirector` is
  // true if they include that role.
  const applied = await context.withLock(lockName(request), () =>
    applyParts(context, request, memory, [...new Set([...partsHeld(context, request), ...partsOf(request)])]),
  );
  if (!applied.ok) return refusal(applied.problem);
  schedulePeerProbes(context, request, memory);
  return { exitCode: ocf.success, ...(isOfDirector(request) ? applied.value : {}) };
};

const stop: PartAction = async (request, memory, context) => {
  const isLast = (): boolean => partsHeld(context, request).length === 0;
  // This process never loaded the rules, and may be a one-shot executable that cannot wait for connections to end.
  // (`urgent` means that the peer may already run the resource, so that nothing may be waited for.)
  if (isLast() && !context.urgent && memory.loaded === undefined)
    return removeAddressAndRules(request, memory, context, isLast);
  if (isLast() && context.urgent) {
    const removed = await context.exclusive(() => removeAddress(context, request));
    if (!removed.ok) return refusal(removed.problem);
    // The rules have no effect without the address, so they can be removed in the background.
    const isCleanUpWanted = (): boolean => isLast() && endOfLingering(context, request.address.address) === cleanUp;
    const cleanUp = async (): Promise<void> =>
      void (await removeAddressAndRules(request, memory, context, isCleanUpWanted));
    // A start in the meantime clears this registration, which cancels the clean-up.
    setLingerEnd(cleanUp, request, context);
    context.background(0, cleanUp);
    return { exitCode: ocf.success };
  }
  if (!context.urgent && memory.peer === undefined) await updatePeer(context, request, memory);
  // An urgent stop of the last part may have removed everything while this stop waited for the lock.
  const isRemovedByUrgentStop = (): boolean => context.urgent && isLast();
  const applied = await context.withLock(lockName(request), async () =>
    isRemovedByUrgentStop() ? success({}) : applyParts(context, request, memory, partsHeld(context, request)),
  );
  if (isRemovedByUrgentStop()) return { exitCode: ocf.success };
  // If forwarding cannot be set up for a share, this node keeps answering it. A director must stop answering in any
  // case, so it removes the address.
  if (!applied.ok) {
    context.log('error', applied.problem);
    return isLast() || isOfDirector(request) || request.mac !== undefined
      ? removeAddressAndRules(request, memory, context)
      : { exitCode: ocf.success };
  }
  if (isLast()) return linger(request, memory, context);
  schedulePeerProbes(context, request, memory);
  return { exitCode: ocf.success };
};

/**
 * Removes the address and its rules under one lock. If another part added the address again between the two steps, this
 * node would have it without rules and would reset the peer's connections. `isStillWanted` is checked once the lock is
 * held.
 */
async function removeAddressAndRules(
  request: PartRequest,
  memory: ClusterMemory,
  context: AgentContext,
  isStillWanted = (): boolean => true,
): Promise<AgentResult> {
  return context.withLock(lockName(request), async () => {
    if (!isStillWanted()) return { exitCode: ocf.success };
    setLingerEnd(undefined, request, context);
    const removed = await context.exclusive(() => removeAddress(context, request));
    if (!removed.ok) return refusal(removed.problem);
    const unloaded = await removeRules(context, request, memory);
    if (!unloaded.ok) context.log('warning', unloaded.problem);
    return { exitCode: ocf.success };
  });
}

/**
 * Keeps the address, without announcing it, while this node has connections on it. It stays for a short time even
 * without connections, because clients and the peer keep sending here until they learn of the change.
 */
const linger: PartAction = async (request, memory, context) => {
  const isIdle = (): boolean => partsHeld(context, request).length === 0;
  const isInUse = (): boolean => context.filter.connections(request.address.address) > 0;
  if (memory.loaded === undefined || (memory.peer === undefined && !isInUse()))
    return removeAddressAndRules(request, memory, context, isIdle);
  // If several parts wait, only the last one removes the address.
  const isWaiting = (): boolean => isIdle() && endOfLingering(context, request.address.address) === end;
  const end = async (): Promise<void> => void (await removeAddressAndRules(request, memory, context, isWaiting));
  const wait = (delayMs: number, leftMs: number): void =>
    context.background(delayMs, async () => {
      if (!isWaiting()) return;
      if (leftMs <= 0 || !isInUse()) await end();
      else wait(connectionCheckIntervalMs, leftMs - delayMs);
    });
  setLingerEnd(end, request, context);
  wait(lingerMinMs, lingerMaxMs);
  return { exitCode: ocf.success };
};

/**
 * Registers (or clears) the task that removes a lingering address when this process exits or another resource needs the
 * address.
 */
function setLingerEnd(end: (() => Promise<void>) | undefined, request: PartRequest, context: AgentContext): void {
  const address = textOfAddress(request.address.address);
  context.beforeExit(lockName(request), end);
  if (end === undefined) lingeringIn(context).delete(address);
  else lingeringIn(context).set(address, end);
}

/** Returns the number of parts of the address: the shares and, without `mac`, the director. */
const allParts = ({ shares, mac }: PartRequest): number => (mac === undefined ? shares + 1 : shares);

const lockName = ({ ip }: PartRequest): string => `CLUSTERIP ${ip}`;

const monitor: PartAction = async (request, memory, context) => {
  if (context.isStartedHere) {
    const parts = partsHeld(context, request);
    // The peer must be running the other parts, and their packets have to be forwarded to it.
    const isPeerMissing = memory.peer === undefined && parts.length < allParts(request);
    if (isPeerMissing && parts[0] === request.part) await updatePeer(context, request, memory);
    return repair(context, request, memory);
  }
  const found = await findClusterPlacement(context, request);
  // This process has not started the part, so the call asks whether it was left running. Only the address can show
  // that, and `held` lists the places where this node has it.
  const isHere = found.ok && found.value.held.length > 0;
  // If this process knows which parts run here, then the address belongs to another part.
  const isAnother = partsHeld(context, request).length > 0 || memory.loaded !== undefined;
  return { exitCode: isHere && !isAnother ? ocf.success : ocf.notRunning };
};

/**
 * Applies the running parts again, which restores a lost address, reloads rules that another program has changed, and
 * forwards to the peer as it is now known.
 */
async function repair(context: AgentContext, request: PartRequest, memory: ClusterMemory): Promise<AgentResult> {
  const parts = partsHeld(context, request);
  return context.withLock(lockName(request), async () => {
    // All parts were stopped while this call waited for the lock.
    if (partsHeld(context, request).length === 0) return { exitCode: ocf.notRunning };
    if (parts[0] === request.part) {
      const changed = await rulesWereChanged(context, request, memory);
      if (!changed.ok) return refusal(changed.problem);
      if (changed.value) context.log('warning', { code: 'cluster-rules-restored', fields: { ip: request.ip } });
    }
    const applied = await applyParts(context, request, memory, partsHeld(context, request));
    // Record the kernel's form of the rules now. Otherwise a change made before the first check would be taken for the
    // loaded rules.
    if (memory.listed === undefined) await rulesWereChanged(context, request, memory);
    return applied.ok ? { exitCode: ocf.success } : refusal(applied.problem);
  });
}

const announcePart: PartAction = async (request, _memory, context) => {
  if (!isOfDirector(request)) return { exitCode: ocf.success };
  const found = await findClusterPlacement(context, request);
  if (!found.ok) return refusal(found.problem);
  if (found.value.held.length === 0) return { exitCode: ocf.notRunning, reason: 'the address is not configured here' };
  return { exitCode: ocf.success, ...(await announceOnce(context, found.value)) };
};

function schedulePeerProbes(context: AgentContext, request: PartRequest, memory: ClusterMemory): void {
  for (const delayMs of peerProbeDelaysMs)
    context.background(delayMs, async () => {
      if (isOfDirector(request)) await announcePart(request, memory, context);
      if (await updatePeer(context, request, memory)) await repair(context, request, memory);
    });
}

/** Probes for the peer and returns whether the result changed. One probe at a time serves all parts. */
async function updatePeer(context: AgentContext, request: PartRequest, memory: ClusterMemory): Promise<boolean> {
  if (memory.isProbing === true) return false;
  const found = await findClusterPlacement(context, request);
  if (!found.ok) return false;
  memory.isProbing = true;
  try {
    return await probeForPeer(context, memory, found.value.link, found.value.own);
  } finally {
    memory.isProbing = false;
  }
}
