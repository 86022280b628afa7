/**
 * One part of an address that both nodes answer: a share of its clients, or the role of the one who is asked for the address
 * on the network. haresources names the address once; the parts are made from that line (src/core/config/resources/cluster-address.ts),
 * and each is a group with one owner.
 *
 * The director hears every packet and sends on those of shares that are not held there. So a share has always somebody who
 * answers it, also between the stop on one node and the start on the other one, if that one has the address already.
 *
 * A node that has given its last part away goes on serving the connections that it has, until they are over.
 */

import { success } from '../src/core/base/result.ts';
import {
  arrange,
  type ClusterMemory,
  findPlace,
  partsHeld,
  removeAddress,
  removeRules,
  rulesWereChanged,
} from './clusterip/arrange.ts';
import { clusteripDescription } from './clusterip/description.ts';
import {
  isOfDirector,
  type PartRequest,
  parametersFromArguments,
  partFromParameters,
  partsOf,
} from './clusterip/parameters.ts';
import { lookForPeer } from './clusterip/peer.ts';
import { reasonFor } from './clusterip/reasons.ts';
import { type AgentAnswer, type AgentContext, type OwnAgent, ocf } from './context.ts';
import { textOfAddress } from './ipaddr/address-text.ts';
import { announceOnce } from './ipaddr/announce.ts';
import { endOfLingering, lingeringIn } from './ipaddr/lingering.ts';
import { refusing } from './refusal.ts';

const refusal = refusing(reasonFor);

/** When the other node is looked for after a change: soon, and again, since it may be about to die or to come. */
const lookAgainMs = [20, 400, 1500];
/** By then the other node has started, also a slow one, and announced the address more than once. */
const changeIsKnownMs = 3000;
const connectionsEveryMs = 1000;
/** Nobody's connection lasts for ever; after that the other node answers its packets with a reset. */
const lastConnectionMs = 3_600_000;

export const CLUSTERIP: OwnAgent = {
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
  announce: (context) => withPart(context, announce),
  async refresh(context) {
    await withPart(context, async (request, memory) => {
      // One part looks after all.
      if (partsHeld(context, request)[0] !== request.part) return { exitCode: ocf.success };
      await look(context, request, memory);
      return putRight(context, request, memory);
    });
  },
};

type Act = (request: PartRequest, memory: ClusterMemory, context: AgentContext) => Promise<AgentAnswer>;

async function withPart(context: AgentContext, act: Act): Promise<AgentAnswer> {
  const request = partFromParameters(context.parameters);
  if (!request.ok) return refusal(request.problem);
  const memory = context.memory<ClusterMemory>(`CLUSTERIP ${request.value.ip}`, () => ({ misses: 0 }));
  return act(request.value, memory, context);
}

const start: Act = async (request, memory, context) => {
  endLaterBy(undefined, request, context);
  const arranged = await context.inTurn(lingering(request), () =>
    arrange(context, request, memory, [...new Set([...partsHeld(context, request), ...partsOf(request)])]),
  );
  if (!arranged.ok) return refusal(arranged.problem);
  lookLater(context, request, memory);
  return { exitCode: ocf.success, ...(isOfDirector(request) ? arranged.value : {}) };
};

const stop: Act = async (request, memory, context) => {
  const isLast = (): boolean => partsHeld(context, request).length === 0;
  // This process has not served it, and may be one that ends with its answer.
  if (isLast() && !context.urgent && memory.loaded === undefined) return leave(request, memory, context, isLast);
  if (isLast() && (context.urgent || request.mac !== undefined)) {
    const removed = await context.exclusive(() => removeAddress(context, request));
    if (!removed.ok) return refusal(removed.problem);
    // Without the address they do nothing; nobody waits for them.
    const isToTidy = (): boolean => isLast() && endOfLingering(context, request.address.address) === tidy;
    const tidy = async (): Promise<void> => void (await leave(request, memory, context, isToTidy));
    endLaterBy(tidy, request, context);
    context.background(0, tidy);
    return { exitCode: ocf.success };
  }
  if (!context.urgent && memory.peer === undefined) await look(context, request, memory);
  // The last part, let go of while this one waited for its turn, has taken everything away.
  const isLetGo = (): boolean => context.urgent && isLast();
  const arranged = await context.inTurn(lingering(request), async () =>
    isLetGo() ? success({}) : arrange(context, request, memory, partsHeld(context, request)),
  );
  if (isLetGo()) return { exitCode: ocf.success };
  // A share that could not be sent on is answered here as before. A director has to fall silent, whatever that takes.
  if (!arranged.ok) {
    context.log('error', arranged.problem);
    return isLast() || isOfDirector(request) || request.mac !== undefined
      ? leave(request, memory, context)
      : { exitCode: ocf.success };
  }
  if (isLast()) return linger(request, memory, context);
  lookLater(context, request, memory);
  return { exitCode: ocf.success };
};

/**
 * Everything of it, for good, in one turn: an address that another part put back between the two steps would be here without
 * rules, and reset the connections of the other node. `isStillToGo` is asked when the turn has come.
 */
async function leave(
  request: PartRequest,
  memory: ClusterMemory,
  context: AgentContext,
  isStillToGo = (): boolean => true,
): Promise<AgentAnswer> {
  return context.inTurn(lingering(request), async () => {
    if (!isStillToGo()) return { exitCode: ocf.success };
    endLaterBy(undefined, request, context);
    const removed = await context.exclusive(() => removeAddress(context, request));
    if (!removed.ok) return refusal(removed.problem);
    const unloaded = await removeRules(context, request, memory);
    if (!unloaded.ok) context.log('warning', unloaded.problem);
    return { exitCode: ocf.success };
  });
}

/**
 * The address stays, unseen, as long as this node has connections with it; and for a moment in any case, since clients and the
 * other node go on sending here until they have heard of the change.
 */
const linger: Act = async (request, memory, context) => {
  const isIdle = (): boolean => partsHeld(context, request).length === 0;
  const isInUse = (): boolean => context.filter.connections(request.address.address) > 0;
  if (memory.loaded === undefined || (memory.peer === undefined && !isInUse()))
    return leave(request, memory, context, isIdle);
  // Of the waits of several parts only the last one counts.
  const isWaiting = (): boolean => isIdle() && endOfLingering(context, request.address.address) === end;
  const end = async (): Promise<void> => void (await leave(request, memory, context, isWaiting));
  const wait = (delayMs: number, leftMs: number): void =>
    context.background(delayMs, async () => {
      if (!isWaiting()) return;
      if (leftMs <= 0 || !isInUse()) await end();
      else wait(connectionsEveryMs, leftMs - delayMs);
    });
  endLaterBy(end, request, context);
  wait(changeIsKnownMs, lastConnectionMs);
  return { exitCode: ocf.success };
};

/** What takes a stopped address away when this process ends, or another resource is to have it. */
function endLaterBy(end: (() => Promise<void>) | undefined, request: PartRequest, context: AgentContext): void {
  const address = textOfAddress(request.address.address);
  context.beforeEnd(lingering(request), end);
  if (end === undefined) lingeringIn(context).delete(address);
  else lingeringIn(context).set(address, end);
}

const allParts = ({ shares, mac }: PartRequest): number => (mac === undefined ? shares + 1 : shares);

const lingering = ({ ip }: PartRequest): string => `CLUSTERIP ${ip}`;

const monitor: Act = async (request, memory, context) => {
  if (context.kept) {
    const parts = partsHeld(context, request);
    // Somebody has the others, and they are to be sent on.
    const isPeerMissing = memory.peer === undefined && parts.length < allParts(request);
    if (isPeerMissing && parts[0] === request.part) await look(context, request, memory);
    return putRight(context, request, memory);
  }
  const found = await findPlace(context, request);
  const isHere = found.ok && found.value.held.length > 0;
  // Which parts are held here is known: this one is not.
  const isAnother = partsHeld(context, request).length > 0 || memory.loaded !== undefined;
  return { exitCode: isHere && !isAnother ? ocf.success : ocf.notRunning };
};

async function putRight(context: AgentContext, request: PartRequest, memory: ClusterMemory): Promise<AgentAnswer> {
  const parts = partsHeld(context, request);
  return context.inTurn(lingering(request), async () => {
    // All of it was released while this waited.
    if (partsHeld(context, request).length === 0) return { exitCode: ocf.notRunning };
    if (parts[0] === request.part) {
      const changed = await rulesWereChanged(context, request, memory);
      if (!changed.ok) return refusal(changed.problem);
      if (changed.value) context.log('warning', { code: 'cluster-rules-restored', fields: { ip: request.ip } });
    }
    const arranged = await arrange(context, request, memory, partsHeld(context, request));
    // At once: what somebody changes before the first look would be taken for what was loaded.
    if (memory.shown === undefined) await rulesWereChanged(context, request, memory);
    return arranged.ok ? { exitCode: ocf.success } : refusal(arranged.problem);
  });
}

const announce: Act = async (request, _memory, context) => {
  if (!isOfDirector(request)) return { exitCode: ocf.success };
  const found = await findPlace(context, request);
  if (!found.ok) return refusal(found.problem);
  if (found.value.held.length === 0) return { exitCode: ocf.notRunning, reason: 'the address is not configured here' };
  return { exitCode: ocf.success, ...(await announceOnce(context, found.value)) };
};

function lookLater(context: AgentContext, request: PartRequest, memory: ClusterMemory): void {
  for (const delayMs of lookAgainMs)
    context.background(delayMs, async () => {
      if (isOfDirector(request)) await announce(request, memory, context);
      if (await look(context, request, memory)) await putRight(context, request, memory);
    });
}

/** One question is enough for all parts. */
async function look(context: AgentContext, request: PartRequest, memory: ClusterMemory): Promise<boolean> {
  if (memory.looking === true) return false;
  const found = await findPlace(context, request);
  if (!found.ok) return false;
  memory.looking = true;
  try {
    return await lookForPeer(context, memory, found.value.link, found.value.own);
  } finally {
    memory.looking = false;
  }
}
