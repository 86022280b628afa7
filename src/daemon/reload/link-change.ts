/** Decides whether a reload would interrupt the contact with the peer. Only links that work now can be lost. */
import { usPerMs } from '../../core/base/types.ts';
import type { LinkConfiguration } from '../../core/config/configuration.ts';
import { keepsALink } from '../../core/config/configuration-changes.ts';
import type { Engine } from '../../core/engine.ts';
import { isHeld } from '../../core/node/ownership/ownership-state.ts';

export function cutsContact(
  { node, transport }: Pick<Engine, 'node' | 'transport'>,
  before: readonly LinkConfiguration[],
  after: readonly LinkConfiguration[],
  nowUs: number,
): boolean {
  const { peer, detour, startedUs } = transport;
  const deadtimeUs = node.options.deadtimeMs * usPerMs;
  if (peer?.heard !== 'up') {
    // A daemon that has just been restarted in place does not know yet which links work.
    const isRestarted = nowUs - startedUs < deadtimeUs && node.groups.some(({ ownership }) => isHeld(ownership));
    return isRestarted && !keepsALink(before, after);
  }
  const working = before.filter(({ id }) => peer.links.get(id)?.up === true);
  if (working.length === 0 || keepsALink(working, after)) return false;
  // If no link reaches the peer, as after it was corrected first, it is enough that this node still receives.
  const isPeerOnDetour =
    detour.answered.generation === peer.generation && detour.answered.sequence >= peer.lastStatusSequence;
  const reachesPeer = node.peer.notReceivingSinceUs === undefined && !isPeerOnDetour;
  return reachesPeer || !working.some((link) => after.some((other) => socketOf(other) === socketOf(link)));
}

/** `bcast` and `ucast` links receive every datagram for their device and port (io/udp/plan.ts). */
function socketOf(link: LinkConfiguration): string {
  if (link.kind === 'serial') return `${link.device} ${link.baud}`;
  return `${link.device} ${link.port} ${'group' in link ? link.group : link.kind === 'ucast6' ? '::' : '0.0.0.0'}`;
}
