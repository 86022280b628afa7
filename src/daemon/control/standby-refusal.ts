/** Refuses a lasting standby beside an earlier release, which would give a failing group up and never retry it. */
import type { Problem } from '../../core/base/result.ts';
import type { Engine } from '../../core/engine.ts';
import { standbyCapability } from '../../core/node/ownership/report.ts';
import { isInStandby } from '../../core/node/standby-state.ts';
import { traitsOf } from '../../core/node/traits.ts';

export function standbyRefusal({ node, transport }: Engine): Problem | undefined {
  if (!traitsOf(node).storesOwnStandby || isInStandby(node) || node.peer.product !== 'pairbeat') return undefined;
  const announced = transport.peer?.capabilities ?? '';
  if (announced === '' || announced.includes(standbyCapability)) return undefined;
  return { code: 'peer-ignores-standby', fields: { peer: node.options.peer } };
}
