/**
 * A model of two nodes and up to two Promoted roles that exclude each other. It tries every order of promotions,
 * offers, probes and elections, while reports arrive late or never. The gate and the bookkeeping of report versions are
 * the real code. No scheduler restrains the nodes: each takes whatever the gate permits, and every probe finds the role.
 */
import { groupKey, nodeName } from '../../../../../src/core/base/types.ts';
import {
  type OwnershipFacts,
  permitKeep,
  permitStart,
  type StartFacts,
} from '../../../../../src/core/node/ownership/gate.ts';
import {
  changeOwnership,
  createOwnershipRecord,
  type OwnershipRecord,
  unpublished,
} from '../../../../../src/core/node/ownership/ownership-record.ts';
import type { OwnershipState } from '../../../../../src/core/node/ownership/ownership-state.ts';
import { facts, startFacts } from './gate-facts.ts';

type Role = Pick<OwnershipRecord, 'ownership' | 'withdrawnAtVersion' | 'heldAtVersion'>;

interface Report {
  readonly version: number;
  readonly ack: number;
  readonly coordinator: number;
  readonly states: readonly OwnershipState[];
}

interface Side {
  readonly version: number;
  readonly coordinator: number;
  readonly roles: readonly Role[];
  readonly view: Report | undefined;
  /** The reports that the peer may still read, oldest first. */
  readonly sent: readonly Report[];
}

type World = readonly [Side, Side];

export interface PromotionSearch {
  readonly roles: 1 | 2;
  /** The number of changes that both nodes make together. */
  readonly changes: number;
  /** With `unknown`, both daemons have just started, and probe every role. */
  readonly initial: 'stopped' | 'unknown';
  readonly events: readonly ('offers' | 'probes' | 'elections')[];
  /** Falsifies the gate's facts, to show that a rule is needed. */
  readonly falsify?: (facts: StartFacts) => StartFacts;
}

export interface PromotionResult {
  /** Every step that was possible, such as `node2 keeps 0`. */
  readonly steps: ReadonlySet<string>;
  /** The steps after which the gate has permitted two primaries, if there are any. */
  readonly twoPrimaries: readonly string[] | undefined;
}

const names = [nodeName('node1'), nodeName('node2')] as const;

export function explorePromotions(search: PromotionSearch): PromotionResult {
  const roles = Array.from({ length: search.roles }, () => ({
    ownership: search.initial,
    withdrawnAtVersion: 0,
    heldAtVersion: 0,
  }));
  const first = send({ version: 1, coordinator: 0, roles, view: undefined, sent: [] });
  const queue: { world: World; path: readonly string[] }[] = [{ world: [first, first], path: [] }];
  const seen = new Set<string>();
  const steps = new Set<string>();
  for (const { world, path } of queue) {
    for (const [step, after] of successors(world, search)) {
      steps.add(step);
      const primaries = after.flatMap((side) => side.roles).filter(({ ownership }) => ownership === 'running');
      if (primaries.length > 1) return { steps, twoPrimaries: [...path, step] };
      if (after[0].version + after[1].version - 2 >= search.changes) continue;
      const key = after.map(keyOf).join('|');
      if (!seen.has(key)) queue.push({ world: after, path: [...path, step] });
      seen.add(key);
    }
  }
  return { steps, twoPrimaries: undefined };
}

function* successors(world: World, search: PromotionSearch): Generator<[string, World]> {
  for (const index of [0, 1] as const) {
    const [side, other] = index === 0 ? world : [world[1], world[0]];
    const become = (here: Side, there: Side): World => (index === 0 ? [here, there] : [there, here]);
    // A report that was overtaken is ignored, so reading one discards those before it.
    for (const [at, view] of other.sent.entries()) {
      const reader = view.version === side.view?.version ? { ...side, view } : send({ ...side, view });
      yield [
        `${names[index]} reads version ${view.version}`,
        become(reader, { ...other, sent: other.sent.slice(at + 1) }),
      ];
    }
    for (const [step, changed] of changes(side, index, search))
      yield [`${names[index]} ${step}`, become(changed, other)];
  }
}

function* changes(
  side: Side,
  index: 0 | 1,
  { events, falsify = (same) => same }: PromotionSearch,
): Generator<[string, Side]> {
  const all = side.roles.map((role, at) => factsOf(side, index, role, at));
  for (const [at, { ownership, heldAtVersion }] of side.roles.entries()) {
    const known = falsify(startFacts({ group: all[at]!, heldAtVersion, exclusiveRoles: all.toSpliced(at, 1) }));
    const to = (state: OwnershipState): Side => change(side, at, state);
    if (permitStart(known).ok) yield [`promotes ${at}`, to('running')];
    if (ownership === 'unknown' && permitKeep(known, true).ok) yield [`keeps ${at}`, to('running')];
    if (ownership !== 'stopped') yield [`gives up ${at}`, to('stopped')];
    if (events.includes('offers') && ownership === 'stopped') yield [`offers ${at}`, to('offered')];
    if (events.includes('probes') && (ownership === 'stopped' || ownership === 'running'))
      yield [`probes ${at}`, to('unknown')];
  }
  if (!events.includes('elections')) return;
  const version = side.version + 1;
  const roles = side.roles.map((role) => ({ ...role, withdrawnAtVersion: version }));
  yield ['names the other coordinator', send({ ...side, version, roles, coordinator: 1 - side.coordinator })];
}

function change(side: Side, at: number, ownership: OwnershipState): Side {
  const record = { ...createOwnershipRecord(groupKey('role'), names[0]), ...side.roles[at] };
  changeOwnership(record, ownership);
  const version = side.version + 1;
  const published = (since: number): number => (since === unpublished ? version : since);
  const role = {
    ownership,
    withdrawnAtVersion: published(record.withdrawnAtVersion),
    heldAtVersion: published(record.heldAtVersion),
  };
  return send({ ...side, version, roles: side.roles.with(at, role) });
}

function send(side: Side): Side {
  const { version, coordinator, roles, view } = side;
  const report = { version, ack: view?.version ?? 0, coordinator, states: roles.map(({ ownership }) => ownership) };
  // Of two reports with one version, the later acknowledges more. It permits all that the earlier one does.
  return { ...side, sent: [...side.sent.filter((earlier) => earlier.version !== version), report] };
}

function factsOf({ view, coordinator }: Side, index: 0 | 1, role: Role, at: number): OwnershipFacts {
  const { ownership: ownState, withdrawnAtVersion } = role;
  const statement = view && { ownership: view.states[at]!, owner: names[view.coordinator]! };
  return facts(
    { ownState, withdrawnAtVersion, self: names[index], ownerByUs: names[coordinator]! },
    { fresh: view !== undefined, ack: view?.ack ?? 0, statement },
  );
}

function keyOf({ version, coordinator, roles, view, sent }: Side): string {
  return [version, coordinator, ...[...roles, view ?? {}, ...sent].map(Object.values)].join(' ');
}
