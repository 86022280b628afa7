/**
 * The simulator's checker for S6 (no needless fencing). A node must never fence itself or a peer that has shut down
 * cleanly. It must not fence a peer whose deadtime has not expired, unless that peer reports a failed stop. The checker
 * compares each fence request with the state of the node's transport.
 *
 * The transport is the part of the daemon that receives packets; `heard` is `never`, `up` or `silent`, and
 * `lastStatusUs` is the arrival of the last keepalive.
 */

import { usPerMs } from '../../core/base/types.ts';
import { hasLeftResourcesRunning } from '../../core/node/fencing/maintenance.ts';
import { managedAgainAtPeer } from '../../core/node/ownership/unmanaged-at-peer.ts';
import { peerReportsFailure } from '../failed-stop.ts';
import type { Checker } from './checker.ts';

export function createNeedlessFencingChecker(): Checker {
  return {
    effect(world, { machine, engine }, effect) {
      if (effect.type !== 'fence') return;
      const { peer } = engine.transport;
      const reportViolation = (why: string): void =>
        world.violate('S6', `${machine.name}: fences ${effect.target}, ${why}`);
      if (effect.target !== machine.other.name) reportViolation('which is not its peer');
      if (engine.node.options.fencing?.devices.every(({ name }) => name !== effect.device))
        reportViolation(`with ${effect.device}, which is not its device`);
      // An administrator may fence a stopped node that has left unmanaged resources running, by ordering it (`ordered`)
      // or by declaring the node off (`confirmation`).
      const { confirmation, ordered } = engine.node.fencing;
      if ((confirmation ?? ordered) !== undefined && hasLeftResourcesRunning(engine.node)) return;
      // `presence` is the membership logic's view of the peer, which unlike `heard` knows of a clean shutdown.
      if (engine.node.peer.presence === 'left') reportViolation('which has shut down cleanly');
      // The peer's guardian has reported that its daemon is gone, and a resource that it has left running is managed again.
      if (hasLeftResourcesRunning(engine.node) && managedAgainAtPeer(engine.node).length > 0) return;
      // A peer that was never heard has no deadtime to wait for. The S7 checker (wait for all) covers that case.
      if (peer === undefined || peer.heard === 'never') return;
      // A live peer may be fenced while its keepalives report a failed stop or, in crm mode, another resource failure
      // to which `on-fail=fence` could apply.
      if (peerReportsFailure(engine.node)) return;
      const silentMs = (machine.clock() - peer.lastStatusUs) / usPerMs;
      if (peer.heard === 'up' || silentMs < peer.deadtimeMs)
        reportViolation(`whose last keepalive arrived ${silentMs} ms ago`);
    },
  };
}
