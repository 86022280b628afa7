/** Tests the claim "can fail over" while the faults of an event still last: it cuts the power of the node that serves. */
import { readdirSync } from 'node:fs';
import { Scene } from './scene.ts';

/** Returns whether a failover was seen. It throws Overdue if the other node does not take over. */
export async function tryFailover(event: Scene): Promise<boolean> {
  const { pair } = event;
  // No daemon can know of a fault that is still waiting for the next call of an agent.
  const hasHiddenFault = readdirSync(pair.site.shared).some((file) => /^(fail|hang)-/.test(file));
  if (hasHiddenFault || (await pair.missingService()) !== undefined) return false;
  const claims = await pair.claims();
  if (claims.length < 2 || !claims.some(({ canFailOver }) => canFailOver)) return false;

  // In a scene of its own, a stall of the survivor counts as an overload, even if the event has struck that node.
  const trial = new Scene(pair, 'primary');
  const { target, other } = trial;
  pair.observer.note(target, 'trial of the failover');
  trial.struck.add(target);
  pair.unplugged.add(target);
  event.repairLater(() => pair.unplugged.delete(target) && target.powerOn());
  // The last step of an earlier reset can switch the node on again before its peer has missed it.
  const { orders } = pair.site.strip;
  const firstOrder = orders.length;
  const wasUndone = (): boolean =>
    orders.slice(firstOrder).find((order) => order.target === target.name)?.order === 'on';
  await target.powerOff();
  await trial.expect(async () => {
    const missing = await pair.missingService(wasUndone() ? undefined : other);
    return missing && `the pair said that it could fail over, but after a power cut of ${target.name}, ${missing}`;
  }, 'claim');
  return !wasUndone();
}
