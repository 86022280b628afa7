/** Shows each wait of the arbiter, with its end and the command that ends it. */

import type { Problem } from '../../core/base/result.ts';
import { usPerSecond } from '../../core/base/types.ts';
import type { Placement } from '../../core/node/crm-plan.ts';
import { entryOf, nextFailbackUs, nextMoveUs } from '../../core/node/recovery/ledger.ts';
import { placementsIn } from '../../core/node/recovery/placement.ts';
import { otherSide, type Service, sides } from '../../core/node/recovery/recovery-state.ts';
import { serviceOf, servicesOf } from '../../core/node/recovery/services.ts';
import type { NodeState } from '../../core/node/state.ts';
import { describeWithAdvice } from '../../messages/catalogue.ts';
import type { GroupReport, StatusReport } from '../../protocol/status.ts';

const notesMax = 4;

const minutesUntil = (endUs: number, nowUs: number): number =>
  Math.max(1, Math.ceil((endUs - nowUs) / (60 * usPerSecond)));

const pauseOf = (node: NodeState, { id, ledgerKey }: Service, nowUs: number): Problem['fields'] => ({
  group: id,
  count: entryOf(node, ledgerKey)?.count ?? 0,
  minutes: minutesUntil(nextMoveUs(node, ledgerKey), nowUs),
  failbackMinutes: minutesUntil(nextFailbackUs(node, ledgerKey), nowUs),
});

/** Of the services that share an entry of the ledger, an administrator knows a group better than a role. */
const serviceWith = (node: NodeState, key: string): Service | undefined =>
  servicesOf(node).find(({ ledgerKey, isRole }) => ledgerKey === key && !isRole) ?? serviceOf(node, key);

/** Returns the waits that are reasons of the verdict. */
export function recoveryProblems(node: NodeState, nowUs: number): Problem[] {
  const { recovery, options } = node;
  if (recovery === undefined) return [];
  const waits = [...recovery.cases.values()].flatMap(({ side, reason, cause, moving }) => {
    const service = serviceWith(node, serviceOf(node, moving[0] ?? '')?.ledgerKey ?? '');
    if (reason !== 'moved-too-often' || service === undefined) return [];
    return [
      { code: 'recovery-waits', fields: { ...pauseOf(node, service, nowUs), cause, node: options[otherSide(side)] } },
    ];
  });
  const left = [...recovery.ledger].flatMap(([key, { left }]) => {
    const group = serviceWith(node, key)?.id;
    return left && group ? [{ code: 'recovery-left', fields: { group, node: left.node, cause: left.cause } }] : [];
  });
  return [...waits, ...left];
}

/** Returns the waits during which everything works. */
export function recoveryNotes(node: NodeState, nowUs: number): Pick<StatusReport, 'recoveryNotes'> {
  if (node.recovery === undefined) return {};
  const shown = recoveryProblems(node, nowUs).flatMap(({ code, fields }) =>
    code === 'recovery-waits' ? fields['group'] : [],
  );
  const paused = [...node.recovery.ledger.keys()]
    .flatMap((key) => (nowUs < nextFailbackUs(node, key) && serviceWith(node, key)) || [])
    .filter(({ id }) => !shown.includes(id))
    .map((service) => ({
      code: nowUs < nextMoveUs(node, service.ledgerKey) ? 'recovery-paused' : 'recovery-stays',
      fields: pauseOf(node, service, nowUs),
    }));
  const placementOf = placementsIn(node);
  const isHeldOff = (placement?: Placement): boolean => placement?.kind === 'hold' && placement.source === 'host';
  const held = sides
    .filter(
      (side) => node.peer.presence === 'up' && servicesOf(node).some((one) => isHeldOff(placementOf?.(one, side))),
    )
    .map((side) => ({ code: 'recovery-held', fields: { node: node.options[side] } }));
  const notes = [...held, ...paused].slice(0, notesMax).map(describeWithAdvice);
  return notes.length === 0 ? {} : { recoveryNotes: notes };
}

/** Says for a line of haresources what speaks against each node. In crm mode the planner explains that instead. */
export function checkTroubles(node: NodeState): (key: string) => Pick<GroupReport, 'checks'> {
  const placementOf = node.crm === undefined ? placementsIn(node) : undefined;
  return (key) => {
    const service = placementOf && serviceOf(node, key);
    const causes = sides.flatMap((side) => {
      const cause = service && placementOf(service, side)?.cause;
      return cause === undefined ? [] : [[node.options[side], cause]];
    });
    return causes.length === 0 ? {} : { checks: Object.fromEntries(causes) };
  };
}
