/**
 * S6: nobody fences himself, nor a peer that has said goodbye, nor one that he has heard within its deadtime, unless that one
 * says itself that a stop has failed there. What the node believes of its peer is compared with what its sockets and its
 * transport know.
 */
import { usPerMs } from '../../core/base/types.ts';
import { hasLeftResourcesRunning } from '../../core/node/fencing/maintenance.ts';
import { saysThatStopFailed } from '../failed-stop.ts';
import type { Checker } from './checker.ts';

export function createOnlyTheGone(): Checker {
  return {
    effect(world, { machine, engine }, effect) {
      if (effect.type !== 'fence') return;
      const { peer } = engine.transport;
      const object = (why: string): void => world.violate('S6', `${machine.name}: fences ${effect.target}, ${why}`);
      if (effect.target !== machine.other.name) object('which is not its peer');
      if (engine.node.options.fencing?.devices.every(({ name }) => name !== effect.device))
        object(`with ${effect.device}, which is not its device`);
      // An administrator may insist on the end of a node that has left unmanaged resources running.
      const { word, ordered } = engine.node.fencing;
      if ((word ?? ordered) !== undefined && hasLeftResourcesRunning(engine.node)) return;
      if (engine.node.peer.presence === 'left') object('which has said goodbye');
      if (peer === undefined || peer.heard === 'never') return;
      if (saysThatStopFailed(engine.node)) return;
      const silentMs = (machine.clock() - peer.lastStatusUs) / usPerMs;
      if (peer.heard === 'up' || silentMs < peer.deadtimeMs) object(`which it heard ${silentMs} ms ago`);
    },
  };
}
