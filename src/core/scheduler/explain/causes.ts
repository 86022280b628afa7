/**
 * Traces three questions to their root cause, for `explain.ts`: why a primitive runs nowhere, why it is not on a given
 * node, and why it is not promoted. Each answer may lead to another resource, through an order, a colocation, a group or
 * a node attribute, and the trace then continues with that resource. For example:
 *
 *     it needs db running (db-before-web), but db's target-role is Stopped
 *
 * A cause is either a `Dependency` on other actions, which has a `kind`, or a final `Reason`, which names a `rule`. A
 * ban is a score that makes a node ineligible. In a colocation, the dependent is placed relative to the primary.
 */

import { infinity, printScore } from '../../cib/values.ts';
import { agentPromotionScore } from '../cluster-state/promotion-score.ts';
import {
  type Decision,
  type Node,
  type Primitive,
  promoted,
  type Reason,
  type Resource,
  type ScoreEntry,
  stopped,
} from '../model.ts';
import { enclosingClone, primitivesOf, topLevelOf, withParents } from '../resource-queries.ts';
import { type Account, about, accountOf, acrossNodes, behind } from './account.ts';
import { banAccount, decidingBan } from './bans.ts';
import { blockedChainOf } from './blocked-chain.ts';
import { type DecisionIndex, indexOf } from './decision-index.ts';
import { influencesOn, preferenceAccount } from './preference.ts';

/** Reasons that state only that no node is left, or name just one of the bans. The scores have the actual causes. */
const rulesFromScores: ReadonlySet<string> = new Set(['no-node', 'placement', 'clone-node-max', 'colocation']);

/**
 * The most steps of one trace. The planner explains stopped resources in every plan, and a dense web of constraints must
 * neither delay that plan nor overflow the stack. At the limit, the explanation ends with the resource it has reached.
 */
const questionsMax = 200;

export class CauseTracer {
  readonly #index: DecisionIndex;
  readonly #decision: Decision;
  readonly #onlyNode: Node | undefined;
  /** The questions that are being answered. Constraints can form a cycle, which would repeat one. */
  readonly #open = new Set<string>();
  #questionCount = 0;

  /** `onlyNode` leaves out the reasons why a resource cannot run on the other node. */
  constructor(decision: Decision, onlyNode?: Node) {
    this.#onlyNode = onlyNode;
    this.#decision = decision;
    this.#index = indexOf(decision);
  }

  /** Returns why a primitive does not run, is not acted on, or is not promoted. Undefined if none of these applies. */
  whyLimited(primitive: Primitive): Account | undefined {
    const { cause, to, untouchable } = this.#index.outcomeOf(primitive);
    if (cause === undefined) return undefined;
    return this.#once(`limited ${primitive.id}`, () => {
      if (!('kind' in cause)) {
        if (untouchable) return accountOf(cause, unmanagedAs(primitive, cause));
        return to === undefined ? this.#whyStopped(primitive, cause) : this.#whyUnpromoted(primitive, to, cause);
      }
      const { steps, root = { rule: 'order-cycle' }, waitsFor } = blockedChainOf(this.#decision, cause);
      let account = accountOf(root, (waitsFor ?? primitive).name);
      if (waitsFor !== undefined && waitsFor !== primitive)
        account = about(waitsFor.name, this.#whyAwaitedIsLimited(waitsFor) ?? account);
      return steps.reduceRight((rest, step) => behind(step, rest), account);
    });
  }

  /** Returns why a primitive that is not placed on `node` is not. */
  whyNotOn(primitive: Primitive, node: Node): Account | undefined {
    return this.#once(`not on ${node.name} ${primitive.id}`, () => {
      const ban = this.#ownBan(primitive, node) ?? this.#colocationBan(primitive, node);
      const chosen = this.#index.nodeOf(primitive);
      if (ban !== undefined || chosen === undefined) return ban;
      return this.#dependentBan(primitive, node) ?? preferenceAccount(this.#index, primitive, chosen, node);
    });
  }

  /** Returns why a resource of any kind will not run on `node`, or undefined if it will. */
  whyAbsent(primitives: readonly Primitive[], node: Node): Account | undefined {
    const outcomes = primitives.map((primitive) => this.#index.outcomeOf(primitive));
    // A clone has several instances of each primitive, and one of them on the node is enough.
    const present = new Set(outcomes.filter(({ to }) => to === node).map(({ primitive }) => primitive.name));
    const missing = outcomes.filter(({ primitive }) => !present.has(primitive.name));
    const outcome = missing.find(({ to }) => to === undefined) ?? missing[0];
    if (outcome === undefined) return undefined;
    const { primitive, to, untouchable } = outcome;
    const isDueToScores = to === undefined ? this.#isUnplacedByScores(primitive) : !untouchable;
    const account = (isDueToScores ? this.whyNotOn(primitive, node) : undefined) ?? this.whyLimited(primitive);
    const isOneOfSeveral = primitives.some(({ name }) => name !== primitive.name);
    return account !== undefined && isOneOfSeveral ? about(primitive.name, account) : account;
  }

  /** Returns why no instance of a promotable clone is promoted on `node`. */
  whyNotPromotedOn(clone: Resource, node: Node): Account | undefined {
    const instance = primitivesOf(clone).find((primitive) => this.#index.outcomeOf(primitive).to === node);
    return instance === undefined ? this.whyAbsent(primitivesOf(clone), node) : this.whyLimited(instance);
  }

  /** Returns why a promotable clone is promoted on no node. */
  whyPromotedNowhere(clone: Resource): Account | undefined {
    return this.#onEachNode(this.#decision.cluster.nodes, (node) => this.whyNotPromotedOn(clone, node));
  }

  #once(question: string, answer: () => Account | undefined): Account | undefined {
    if (this.#open.has(question) || this.#questionCount >= questionsMax) return undefined;
    this.#questionCount += 1;
    this.#open.add(question);
    const account = answer();
    this.#open.delete(question);
    return account;
  }

  #onEachNode(nodes: readonly Node[], answer: (node: Node) => Account | undefined): Account | undefined {
    const accounts = nodes
      .filter((node) => node === (this.#onlyNode ?? node))
      .map((node) => [node.name, answer(node)] as const);
    return acrossNodes(new Map(accounts.filter((pair): pair is [string, Account] => pair[1] !== undefined)));
  }

  /** An order that waits for the promotion of a clone names one instance, but any of them would do. */
  #whyAwaitedIsLimited(awaited: Primitive): Account | undefined {
    const clone = enclosingClone(awaited);
    const outcomes = primitivesOf(clone ?? awaited).map((primitive) => this.#index.outcomeOf(primitive));
    const lacksOnlyPromotion = outcomes.some(({ to }) => to !== undefined) && !outcomes.some((other) => other.promoted);
    return clone?.promotable && lacksOnlyPromotion ? this.whyPromotedNowhere(clone) : this.whyLimited(awaited);
  }

  /** Returns whether a primitive has no node because of its scores, and not because of a setting such as `target-role`. */
  #isUnplacedByScores(primitive: Primitive): boolean {
    const { node, why } = this.#decision.placement.assignments.get(primitive) ?? {};
    if (node !== undefined || why === undefined || this.#index.outcomeOf(primitive).untouchable) return false;
    const isBan = (candidate: Node): boolean =>
      this.#index.entriesOn(primitive, candidate).some((entry) => entry.why === why);
    return rulesFromScores.has(why.rule) || this.#decision.cluster.nodes.some(isBan);
  }

  #whyStopped(primitive: Primitive, reason: Reason): Account {
    if (reason.rule === 'target-role') {
      // Starting a member does not help while its group or clone is stopped.
      const outermost = withParents(primitive).findLast(({ options }) => options.targetRole === stopped) ?? primitive;
      return accountOf({ ...reason, by: outermost.name }, outermost.name);
    }
    if (!this.#isUnplacedByScores(primitive)) return accountOf(reason, primitive.name);

    // A node that has another instance of the same clone needs no explanation.
    const instances = primitivesOf(topLevelOf(primitive)).filter(({ name }) => name === primitive.name);
    const nodes = this.#decision.cluster.nodes.filter(
      (node) => !instances.some((instance) => this.#index.nodeOf(instance) === node),
    );
    // A primary that runs nowhere decides alone, unless the primitive has no node of its own accord either.
    const openNode = nodes.find((node) => node.unavailable === undefined && !this.#ownBanEntry(primitive, node));
    const isPrimaryStopped = (ban: ScoreEntry): boolean => this.#runsNowhere(this.#primaryOf(ban));
    const account =
      openNode !== undefined && this.#colocationBans(primitive, openNode).some(isPrimaryStopped)
        ? this.#colocationBan(primitive, openNode)
        : this.#onEachNode(nodes, (node) => this.whyNotOn(primitive, node));
    return account ?? accountOf(reason, primitive.name);
  }

  #ownBanEntry(primitive: Primitive, node: Node): ScoreEntry | undefined {
    const isOwn = ({ promotedOnly, why, score }: ScoreEntry): boolean =>
      promotedOnly !== true && (why.rule !== 'colocation' || score > -infinity);
    const ban = decidingBan(this.#index.entriesOn(primitive, node).filter(isOwn));
    // The scores of dependents have no entries, and can make up for a finite negative score.
    const finalScore = this.#decision.placement.scores.get(primitive)?.get(node) ?? -infinity;
    return finalScore < 0 ? ban : undefined;
  }

  #ownBan(primitive: Primitive, node: Node): Account | undefined {
    if (node.unavailable !== undefined) return accountOf(node.unavailable, node.name);
    const ban = this.#ownBanEntry(primitive, node);
    return ban && this.#banAccount(primitive, ban);
  }

  #banAccount(primitive: Primitive, ban: ScoreEntry): Account {
    const { cluster } = this.#decision;
    const instancesOf = (name: string): Primitive[] => cluster.primitives.filter((other) => other.name === name);
    return banAccount(cluster, primitive, ban, (name, node) => this.whyAbsent(instancesOf(name), node));
  }

  /** The reason of a colocation has the ID of its primary in the field `with`. */
  #primaryOf({ why }: ScoreEntry): Resource {
    return this.#decision.cluster.resourceById.get(String(why.fields?.['with']))!;
  }

  #runsNowhere(resource: Resource): boolean {
    return primitivesOf(resource).every((primitive) => this.#index.nodeOf(primitive) === undefined);
  }

  #colocationBans(primitive: Primitive, node: Node): readonly ScoreEntry[] {
    return this.#index
      .entriesOn(primitive, node)
      .filter(({ why, score }) => why.rule === 'colocation' && score <= -infinity);
  }

  /** Follows the mandatory colocation, or the group, that keeps a primitive off a node. */
  #colocationBan(primitive: Primitive, node: Node): Account | undefined {
    const bans = this.#colocationBans(primitive, node);
    const stoppedPrimary = bans.find((ban) => this.#runsNowhere(this.#primaryOf(ban)));
    let preference: Account | undefined;
    for (const ban of stoppedPrimary === undefined ? bans : [stoppedPrimary]) {
      const primary = this.#primaryOf(ban);
      const colocation = this.#index
        .primariesOf(primitive)
        .find(({ id, primary: written }) => id === ban.why.by && topLevelOf(written) === topLevelOf(primary));
      // The colocations between the members of a group are not in that list.
      const { score = infinity, primaryRole } = colocation ?? {};
      const account = this.#followColocation(ban.why.by ?? '', primary, score, primaryRole === promoted, node);
      if (!account.isPreference) return account;
      preference ??= account;
    }
    return preference;
  }

  #followColocation(id: string, primary: Resource, score: number, needsPromoted: boolean, node: Node): Account {
    if (score < 0) {
      const state = needsPromoted ? 'is promoted' : 'runs';
      return { steps: [], root: `it must not be with ${primary.name} (${id}), which ${state} on ${node.name}` };
    }
    const continued = (resource: Resource, state: string, account: Account | undefined): Account => {
      const step = `it must be with ${resource.name} (${id}), which ${state}`;
      return account === undefined ? { steps: [], root: step } : behind(`${step}: `, account);
    };
    const members = primitivesOf(primary);
    if (this.#runsNowhere(primary)) {
      // In a group, the first member that does not run stops all later ones.
      const candidates = primary.parent?.kind === 'group' ? primary.parent.members : members;
      const first = candidates.find((member) => this.#runsNowhere(member));
      // A pinned resource keeps running although it is assigned to no node.
      const staysOn = first && this.#index.outcomeOf(first).to;
      return continued(
        primary.kind === 'clone' ? primary : (first ?? primary),
        staysOn === undefined ? 'does not run' : `cannot leave ${staysOn.name}`,
        first && this.whyLimited(first),
      );
    }
    if (needsPromoted) {
      const clone = topLevelOf(primary);
      return primitivesOf(clone).some((member) => this.#index.outcomeOf(member).promoted)
        ? continued(clone, `is not promoted on ${node.name}`, this.whyNotPromotedOn(clone, node))
        : continued(clone, 'is not promoted', this.whyPromotedNowhere(clone));
    }
    // A group is placed by its first member, unless one of the members up to the primary is banned itself.
    const group = primary.parent?.kind === 'group' ? primary.parent.members : [];
    const earlier = group.slice(0, group.indexOf(primary as Primitive) + 1);
    const decisive = earlier.find((member) => this.#ownBanEntry(member, node)) ?? earlier[0] ?? primary;
    return continued(decisive, `is not on ${node.name}`, this.whyAbsent(primitivesOf(decisive), node));
  }

  /** Finds a later member of the group, or a mandatory dependent, that cannot run on the node and takes the primitive along. */
  #dependentBan(primitive: Primitive, node: Node): Account | undefined {
    if ((this.#decision.placement.scores.get(primitive)?.get(node) ?? 0) >= 0) return undefined;
    for (const [other, weight] of influencesOn(this.#index, primitive)) {
      const ban = other === primitive || weight < 1 ? undefined : this.#ownBan(other, node);
      if (ban === undefined) continue;
      const isInGroup = other.parent !== undefined && other.parent === primitive.parent;
      const step = `it has to stay with ${other.name}${isInGroup ? '' : ', which depends on it'}, and `;
      return { ...behind(step, about(other.name, ban)), isPreference: true };
    }
    return undefined;
  }

  #whyUnpromoted(primitive: Primitive, node: Node, reason: Reason): Account {
    const { placement } = this.#decision;
    const clone = topLevelOf(primitive);
    if (reason.rule === 'promoted-max') {
      const winner = primitivesOf(clone).find((other) => placement.assignments.get(other)?.role === promoted);
      const [own, best] = [primitive, winner].map((other) => printScore(placement.promotionScores.get(other!) ?? 0));
      const root = `its promotion score is ${own} on ${node.name}, and ${best} on ${winner && this.#index.nodeOf(winner)?.name}`;
      return winner === undefined ? accountOf(reason, clone.name) : { steps: [], root, isPreference: true };
    }
    if (reason.rule !== 'promotion-score') return accountOf(reason, clone.name);

    const hasFailedPromotion =
      primitive.records.get(node)?.promotionFailed ||
      primitive.active.some(({ failure }) => failure?.operation === 'promote');
    if (hasFailedPromotion)
      return accountOf({ rule: 'failure', fields: { operation: 'promotion', node: node.name } }, primitive.name);
    const agentScore = agentPromotionScore(primitive, node);
    const ban = decidingBan(this.#index.entriesOn(primitive, node).filter(({ promotedOnly }) => promotedOnly));
    if (ban !== undefined && (ban.score <= -infinity || (agentScore ?? -1) >= 0))
      return this.#banAccount(primitive, ban);
    for (const { id, dependentRole, primary, primaryRole, score } of this.#index.primariesOf(clone)) {
      if (dependentRole !== promoted || Math.abs(score) < infinity) continue;
      const isWithPrimary = primitivesOf(primary).some((other) => {
        const assignment = placement.assignments.get(other);
        return assignment?.node === node && (primaryRole === undefined || assignment.role === primaryRole);
      });
      if (isWithPrimary !== score > 0)
        return this.#followColocation(id, primary, score, primaryRole === promoted, node);
    }
    if (agentScore === undefined) return accountOf(reason, clone.name);
    const rule = agentScore < 0 ? 'negative-promotion-score' : 'not-promoted';
    return accountOf({ rule, fields: { score: printScore(agentScore) } }, clone.name);
  }
}

/** Returns the outermost resource that is unmanaged for this reason, so that one command covers all its members. */
const unmanagedAs = (primitive: Primitive, { rule }: Reason): string =>
  (withParents(primitive).findLast(({ options }) => options.unmanaged?.rule === rule) ?? primitive).name;
