/** Explains which resources restart with a new service, because the order of a group is also a chain of dependencies. */
import { findDefinition } from '../../resources.ts';
import type { Addition } from './place.ts';
import { type Situation, stateOf } from './situation.ts';

export function restartLines({ cib, cluster }: Situation, { primitive: { id }, place }: Addition): string[] {
  const group = findDefinition(cib, place.name);
  if (group?.kind !== 'group')
    return [`${id} restarts when ${place.name} fails. A restart of ${id} affects nothing else.`];
  const members = group.members.map((member) => member.id);
  const at = members.indexOf(place.anchor) + (place.kind === 'group' && place.side === 'before' ? 0 : 1);
  const [earlier, later] = [members.slice(0, at), place.kind === 'group' ? members.slice(at) : []];
  const services = earlier.filter((member) => stateOf(cluster, member)?.address === undefined);
  const sentences = [
    ...(earlier.length > 0 ? [`When ${earlier.join(' or ')} fails, ${id} restarts too.`] : []),
    `When ${id} fails, ${later.length > 0 ? `the cluster also restarts ${later.join(', ')}` : 'no other service restarts'}.`,
    `If it keeps failing, it moves to the other node with the whole group ${place.name}.`,
  ];
  const isAvoidable = place.kind === 'group' && place.side === 'after' && services.length > 0;
  const hint = `If ${id} does not need ${services.join(' or ')}, use --beside, or --address IP for a group of its own.`;
  return [sentences.join(' '), ...(isAvoidable ? [hint] : [])];
}
