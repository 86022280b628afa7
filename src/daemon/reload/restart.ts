/**
 * `heartbeat -R`: the daemon starts again, in the same process, and what it holds goes on running. The agent host keeps
 * it and watches over it; the new daemon adopts it. For the time in between the other node is told to wait longer, and
 * nothing happens before it has acknowledged that. So an upgrade of the software stops no resource.
 */

import { failure, type Result, success } from '../../core/base/result.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import { guardianMarginMs } from '../../core/config/runtime/guardian-margin.ts';
import type { Engine } from '../../core/engine.ts';
import { isHandingOver } from '../../core/node/groups/handover-phase.ts';
import { isInTransition } from '../../core/node/ownership/ownership-state.ts';
import { stageOf } from '../../core/node/state.ts';

export interface RestartParts {
  readonly engine: Engine;
  readonly configuration: () => Configuration;
  /** Goes on with the same configuration and another deadtime. */
  readonly advertise: (deadtimeMs: number) => void;
  /** Nobody hears this node: the guardian alone counts by another deadtime, from the next keepalive on. */
  readonly setGuardianDeadtime: (deadtimeMs: number) => void;
  readonly pause: (milliseconds: number) => Promise<void>;
}

/** What a start takes on a slow and busy machine, with a lot of room. */
const neededMs = 10_000;
const extraMs = 30_000;
const pollMs = 20;
/** The same on an ordinary one: all that there is room for while the other node may come back at any moment. */
const neededAloneMs = 2000;
/** For operations under way to end, and for the acknowledgement. */
const patienceMs = 15_000;

/** Resolves when the daemon may go. Problem codes: restart-busy, restart-not-covered, restart-alone-too-short. */
export async function prepareRestart(parts: RestartParts): Promise<Result<void>> {
  const { engine, pause } = parts;
  if (!(await waitUntil(() => isIdle(engine), pause))) return failure('restart-busy', {});
  if (hasTimeToRestart(parts)) return success(undefined);
  const { deadtimeMs } = parts.configuration().timing;
  if (isAlone(engine)) return prepareAlone(parts);
  parts.advertise(deadtimeMs + extraMs);
  if (
    (await waitUntil(() => hasTimeToRestart(parts), pause)) &&
    (await waitForKeepalive(engine, pause)) &&
    isIdle(engine)
  )
    return success(undefined);
  parts.advertise(deadtimeMs);
  return failure('restart-not-covered', { deadtimeMs });
}

const isAlone = ({ node }: Engine): boolean => stageOf(node) === 'member' && node.peer.presence !== 'up';

/**
 * Nobody is there who could acknowledge a longer deadtime, or take over after the present one. A node that is switched on
 * meanwhile hears nothing and waits for initdead before it starts anything: so long may the guardian wait for us.
 */
async function prepareAlone(parts: RestartParts): Promise<Result<void>> {
  const { deadtimeMs, initdeadMs } = parts.configuration().timing;
  const extendedDeadtimeMs = Math.min(deadtimeMs + extraMs, initdeadMs);
  if (leftAfterMargin(parts, extendedDeadtimeMs) < neededAloneMs)
    return failure('restart-alone-too-short', { initdeadMs });
  parts.setGuardianDeadtime(extendedDeadtimeMs);
  if ((await waitForKeepalive(parts.engine, parts.pause)) && isIdle(parts.engine) && isAlone(parts.engine))
    return success(undefined);
  parts.setGuardianDeadtime(deadtimeMs);
  return failure('restart-busy', {});
}

function leftAfterMargin({ configuration }: RestartParts, deadtimeMs: number): number {
  const { guardianMarginMs: configured } = configuration().tuning;
  return deadtimeMs - (configured > 0 ? configured : guardianMarginMs(deadtimeMs));
}

/** The guardian counts by the longer deadtime from the first keepalive that it hears of afterwards. */
function waitForKeepalive({ transport }: Engine, pause: RestartParts['pause']): Promise<boolean> {
  const { sequence, lastKeepaliveUs } = transport;
  return waitUntil(() => transport.lastKeepaliveUs > lastKeepaliveUs && transport.sequence > sequence, pause);
}

/** Without the peer's word the guardian goes on counting by what the peer was told before. */
function hasTimeToRestart(parts: RestartParts): boolean {
  const { node, transport } = parts.engine;
  const holdsNothing = node.groups.every((group) => group.ownership === 'stopped');
  return holdsNothing || leftAfterMargin(parts, transport.ownDeadtime.deadtimeMs) >= neededMs;
}

/** An operation that is cut in two would make its group unknown, and the next daemon would stop it. */
function isIdle({ node }: Engine): boolean {
  const areGroupsIdle = node.groups.every((group) => group.inFlight === undefined && !isInTransition(group.ownership));
  return areGroupsIdle && !isHandingOver(node) && (stageOf(node) === 'member' || stageOf(node) === 'joining');
}

async function waitUntil(condition: () => boolean, pause: RestartParts['pause']): Promise<boolean> {
  for (let waitedMs = 0; !condition(); waitedMs += pollMs) {
    if (waitedMs >= patienceMs) return false;
    await pause(pollMs);
  }
  return true;
}
