/**
 * The simulator's checker for S6 (no needless fencing). A node must never fence itself or a peer that has shut down
 * cleanly. It must not fence a peer whose deadtime has not expired, unless that peer reports a failed stop. The checker
 * compares each fence request with the state of the node's transport.
 *
 * The transport is the part of the daemon that receives packets; `heard` is `never`, `up` or `silent`, and
 * `lastStatusUs` is the arrival of the last keepalive.
 */

import { usPerMs } from '../../core/base/types.ts';
import { peerReportsFailure, peerReportsSickness } from '../failed-stop.ts';
import { mayFenceOneWayPeer } from '../one-way-peer.ts';
import { presentCore } from '../world/versions.ts';
import type { Checker } from './checker.ts';
import { isExcused } from './exceptions.ts';
import { hasFencingDisabled } from './fencing-disabled.ts';

export function createNeedlessFencingChecker(): Checker {
  return {
    effect(world, daemon, effect) {
      if (effect.type !== 'fence') return;
      const { machine, engine } = daemon;
      const { peer } = engine.transport;
      const reportViolation = (why: string): void =>
        world.violate('S6', `${machine.name}: fences ${effect.target}, ${why}`);
      if (effect.target !== machine.other.name) reportViolation('which is not its peer');
      if (engine.node.options.fencing?.devices.every(({ name }) => name !== effect.device))
        reportViolation(`with ${effect.device}, which is not its device`);
      // These unmanaged resources have outlived the peer's daemon, and this node has accepted no later daemon.
      const { groups = [], generation = 0 } = machine.other.history.leftRunning ?? {};
      const hasLeftSome = groups.length > 0 && generation >= (peer?.generation ?? 0);
      const isOrdered = machine.history.ofDaemon.openOrders.size > 0;
      // Earlier releases fence whenever they have a device.
      if (hasFencingDisabled(daemon) && !isOrdered && daemon.core === presentCore)
        reportViolation('although stonith-enabled is false');
      if (isExcused('S6: an operator fences a peer that left resources running', hasLeftSome && isOrdered)) return;
      if (isExcused('S6: an operator has ordered the fencing', machine.history.ofDaemon.openFenceOrders.size > 0))
        return;
      // `presence` is the membership logic's view of the peer, which unlike `heard` knows of a clean shutdown.
      if (engine.node.peer.presence === 'left') reportViolation('which has shut down cleanly');
      const unmanaged = machine.files.maintenance?.[machine.other.name]?.unmanaged ?? [];
      const isManagedAgain = hasLeftSome && groups.some((key) => !unmanaged.includes(key));
      if (isExcused("S6: a resource that the peer's guardian left is managed again", isManagedAgain)) return;
      // A peer that was never heard has no deadtime to wait for. The S7 checker (wait for all) covers that case.
      if (peer === undefined || isExcused('S6: the peer was never heard', peer.heard === 'never')) return;
      // A live peer may be fenced while its keepalives report a failed stop or, in crm mode, another resource failure
      // to which `on-fail=fence` could apply.
      if (isExcused('S6: the peer reports a failure', peerReportsFailure(daemon))) return;
      if (isExcused('S6: the peer reports itself sick', peerReportsSickness(daemon))) return;
      if (isExcused('S6: an outvoted peer without a watchdog does not respond', mayFenceOneWayPeer(daemon))) return;
      const silentMs = (machine.clock() - peer.lastStatusUs) / usPerMs;
      if (peer.heard === 'up' || silentMs < peer.deadtimeMs)
        reportViolation(`whose last keepalive arrived ${silentMs} ms ago`);
    },
  };
}
