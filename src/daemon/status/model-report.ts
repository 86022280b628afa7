/**
 * Builds the model of the cluster (protocol/cluster-model.ts) and its one verdict. The `condition` and `protection`
 * sections of the status are two views of that verdict. An alarm is a lasting problem, such as a full disk. The outline
 * and the outlook are the planner's contributions in crm mode (ports/outlook.ts).
 */

import type { Problem } from '../../core/base/result.ts';
import { instanceOf } from '../../core/config/crm-configuration.ts';
import { dependenciesOf } from '../../core/config/resources/dependencies.ts';
import type { Engine } from '../../core/engine.ts';
import type { GroupState } from '../../core/node/groups/group-state.ts';
import { unclearMonitors } from '../../core/node/groups/unclear-monitor.ts';
import { protectionOf, takeoverObstacle } from '../../core/node/status/protection.ts';
import { holdsWritesAlone } from '../../core/protection/last-protection.ts';
import { describe } from '../../messages/catalogue.ts';
import type { Outline, Outlook } from '../../ports/outlook.ts';
import type { Survival, VerdictReason } from '../../protocol/cluster-model.ts';
import type { GroupReport, NodeReport, Protection, StatusReport } from '../../protocol/status.ts';
import { latePeer, presentTroubles } from './condition-report.ts';
import { limitedReasons } from './limited-reasons.ts';
import { earlierFailureReasons } from './model-failures.ts';
import { startingUnits, withFindings } from './model-findings.ts';
import { findingReasons, verdictFindings, withUnloggedData, withUnready } from './model-readiness.ts';
import { type Mask, missingPrimaries, withReplication, withReplicationObstacle } from './model-replication.ts';
import { alternativesOf, type ListedResource, modelNodes, modelResources } from './model-resources.ts';
import { followsFromSickness, sickHostProblem, sicknessBlockers, sicknessOn } from './model-sickness.ts';
import { withDataBlockers, withheldOutages, withRecord } from './model-withheld.ts';
import { clauseOf, type NodeTrouble } from './peer-troubles.ts';
import { failedPeerChecks, knownFault, recoveryProblems, withWaits } from './recovery-report.ts';
import { obstacleToSurvival, type SurvivalFacts, unknownSurvival } from './survival.ts';
import type { Troubles } from './trouble-watch.ts';

export interface ModelInputs {
  readonly engine: Pick<Engine, 'node' | 'transport'>;
  readonly nodes: readonly NodeReport[];
  readonly groups: readonly GroupReport[];
  readonly alarms: readonly Problem[];
  readonly outline: Outline | undefined;
  readonly troubles: Troubles | undefined;
  readonly outlook: Outlook | undefined;
  readonly readiness?: StatusReport['readiness'];
  readonly nowUs: number;
  readonly mask?: Mask | undefined;
}

/** The alarms which mean that clients cannot reach a service. */
const outageAlarms: ReadonlySet<string> = new Set(['address-unreachable', 'no-carrier']);

export function modelReport(inputs: ModelInputs): Required<Pick<StatusReport, 'cluster' | 'condition' | 'protection'>> {
  const { engine, groups, alarms, outline, outlook, troubles } = inputs;
  const { node } = engine;
  const configured = modelResources(node, groups, outline).map((resource) =>
    withUnloggedData(withRecord(node, resource), inputs.readiness),
  );
  const replicated = withReplication(node, configured, inputs.mask);
  const reported = withFindings(node, replicated, inputs.mask);
  const checked = verdictFindings(reported, inputs.readiness ?? []).filter(
    (finding) => finding.level === 'outage' || sicknessOn(node, finding.node) === undefined,
  );
  const withData = withDataBlockers(checked, reported);
  const findings = withData.filter((finding) => checked.includes(finding));
  const listed = withUnready(reported, [...sicknessBlockers(node), ...withData]);
  const withheld = withheldOutages(node, listed);
  const isWithheld = ({ code, fields }: Problem): boolean =>
    code === 'condition-nowhere' && [...withheld.keys()].some(({ key }) => key === fields['group']);
  const { self, peer } = node.options;
  const takeoverObstacles = new Map(
    [self, peer].map((name) => [name, sickHostProblem(node, name, listed) ?? takeoverObstacle(node, name)]),
  );
  const losses = lossesOf({ node, outline, outlook, troubles, takeoverObstacles }, listed);
  const problems = problemsOf(losses, node);
  // Failed starts and stops are left out here, because they count for each resource.
  const pair = protectionOf(node, []);
  const isPairReady = pair.state !== 'CANNOT FAIL OVER' && node.peer.presence === 'up';
  const obstacles = [...latePeer(node, inputs.nowUs), ...causesFirst([...new Set(problems.values())])];
  const blockers = (isPairReady ? obstacles : [withManageCommand(pair, inputs)]).map((problem) =>
    reasonOf('degraded', problem),
  );
  const split =
    node.split === undefined ? [] : [{ code: 'split-record', fields: { groups: node.split.groups.join(' ') } }];
  const earlier = earlierFailureReasons(troubles?.failures ?? [], listed, (resource, name) =>
    losses.get(resource)!.some(({ lost, obstacle }) => lost !== name && obstacle !== undefined),
  );
  const unpromoted = missingPrimaries(listed, outlook).map((problem) => reasonOf('down', problem));
  const ofPair = withWaiting(reasonOf('degraded', withFittingAdvice(pair, inputs)), pair.state, listed);
  const found = [
    ...unpromoted,
    ...[...withheld.values()].map((problem) => reasonOf('down', problem)),
    ...presentTroubles({ ...inputs, resources: listed })
      .filter(({ problem }) => !isWithheld(problem))
      .map(({ state, problem }) => withCause(reasonOf(state, problem), unpromoted, node)),
    ...startingUnits(node, listed).map((problem) => reasonOf('degraded', problem)),
    ...(troubles?.contact === undefined ? [] : [reasonOf('degraded', troubles.contact)]),
    ...blockers.map((reason) => ({ ...reason, blocksFailover: true as const })),
    ...recoveryProblems(node).map((problem) => reasonOf('degraded', problem)),
    ...unprotectedVolumes(pair, listed).map((problem) => reasonOf('degraded', problem)),
    ...[self, peer]
      .sort()
      .flatMap((name) => sickHostProblem(node, name, listed) ?? [])
      .map((problem) => reasonOf(problem.fields['affected'] ? 'down' : 'degraded', problem)),
    ...(blockers.length > 0 ? [] : unmanagedOf(listed)).map((problem) => reasonOf('degraded', problem)),
    ...findingReasons(findings, isPairReady ? [...problems.values()] : [], [self, peer]).map(({ state, problem }) =>
      reasonOf(state, problem),
    ),
    ...[...earlier, ...uncheckedOf(listed)].map((problem) => reasonOf('degraded', problem)),
    ...(troubles?.witness?.warnings ?? []).map((problem) => reasonOf('degraded', problem)),
    ...[...split, ...alarms, ...failedPeerChecks(node), ...unclearMonitors(node)]
      .filter((alarm) => !followsFromSickness(node, self, alarm))
      .map((alarm) => reasonOf(outageAlarms.has(alarm.code) ? 'down' : 'degraded', alarm)),
    // The word of the protection shows only one state, and a blocker takes its place.
    ...(isPairReady && pair.state === 'UNPROTECTED' && blockers.length > 0
      ? [{ ...ofPair, text: `The pair is UNPROTECTED. ${ofPair.text}` }]
      : []),
  ];
  // A move needs no fencing, so the obstacles to a takeover must not hide the others.
  const obstaclesToMove = (keys: readonly string[], from: string): (Problem | undefined)[] =>
    [...lossesOf({ node, outline, outlook, troubles, takeoverObstacles: new Map() }, listed)]
      .filter(([{ key }]) => keys.map(instanceOf).includes(key))
      .map(([{ data }, ofResource]) =>
        data?.node === from
          ? { code: 'move-lacks-data', fields: { node: from, reason: data.folder } }
          : ofResource.find(({ lost }) => lost === from)?.obstacle,
      );
  const reasons = limitedReasons(
    withWaits(node, inputs.nowUs, mostSeriousFirst([...found, ...nodeTroubles(inputs, found)]), obstaclesToMove),
  );
  const resources = listed.map((resource) => ({
    ...resource,
    survivesLossOf: Object.fromEntries(
      losses.get(resource)!.map((loss) => [loss.lost, survivalOf(problems.get(loss))]),
    ),
  }));
  const { text, advice } = blockers[0] ?? ofPair;
  return {
    cluster: {
      nodes: modelNodes(node, outline, outlook),
      resources,
      verdict: { state: reasons[0]?.state ?? 'ok', canFailOver: blockers.length === 0, reasons },
    },
    condition: {
      state: reasons[0]?.state ?? 'healthy',
      troubles: reasons.map(({ blocksFailover: _, ...trouble }) => trouble),
    },
    protection: { state: isPairReady && blockers.length > 0 ? 'CANNOT FAIL OVER' : pair.state, reason: text, advice },
  };
}

function withWaiting(reason: VerdictReason, state: Protection, resources: readonly ListedResource[]): VerdictReason {
  const ids = resources.flatMap(({ id, shouldRun, awaitsProtection }) => (shouldRun && awaitsProtection ? id : []));
  if (state !== 'UNPROTECTED' || ids.length === 0) return reason;
  const { what } = describe({ code: 'protection-units-wait', fields: { resources: namesOf([...new Set(ids)]) } });
  return { ...reason, text: `${reason.text} ${what}` };
}

/** Marks a resource that runs nowhere because it is, or needs, a resource without a primary. */
function withCause(reason: VerdictReason, causes: readonly VerdictReason[], node: Engine['node']): VerdictReason {
  const { code, subject = '' } = reason;
  if (code !== 'condition-nowhere' || causes.length === 0) return reason;
  const needed = [subject, ...dependenciesOf([subject], node.options.crm?.stopOrder, 'anyNode').keys()].map(instanceOf);
  const followsFrom = needed.find((key) => causes.some((cause) => cause.subject === key));
  return followsFrom === undefined ? reason : { ...reason, followsFrom };
}

/** These reasons mean that the configuration lacks a protection, and not that one has failed. */
const withoutProtection =
  /^protection-(none|rule-remains|witness-unenforced|fencing-disabled|fence-(none|unconfigured))/;

const unprotectedVolumes = ({ code }: Problem, resources: readonly ListedResource[]): Problem[] =>
  (withoutProtection.test(code) ? resources.filter(holdsWritesAlone) : [])
    .slice(0, 1)
    .map(({ key }) => ({ code: 'protection-lost-for-volume', fields: { volume: key } }));

/** A replica that is behind also explains why the resources that depend on it cannot fail over. */
function causesFirst(problems: readonly Problem[]): Problem[] {
  const rank = ({ code }: Problem): number => Number(code !== 'survival-replication');
  return [...problems].sort((left, right) => rank(left) - rank(right));
}

/** If every resource is unmanaged by its own setting, the end of the maintenance mode would change nothing. */
function withManageCommand({ code, fields }: Problem, { engine, outline }: ModelInputs): Problem {
  if (code !== 'protection-maintenance') return { code, fields };
  const resources = engine.node.options.crm?.resources ?? [];
  const own = resources.map(({ id }) => outline?.resources[id]?.commandToManage).find((one) => one !== undefined);
  return { code, fields: own?.startsWith('crm resource manage') ? { ...fields, command: own } : fields };
}

/** Leaves out the advice that the pair has followed, or will follow by itself. */
function withFittingAdvice({ code, fields }: Problem, { engine, nodes }: ModelInputs): Problem {
  if (code === 'protection-fencing-disabled' && engine.node.options.crm?.awaitsFencing)
    return { code: 'protection-fencing-awaited', fields };
  const links = nodes.find(({ name }) => name === engine.node.options.peer)?.links ?? [];
  const hasTwoLinks = new Set(links.map(({ device }) => device)).size > 1;
  return { code: code === 'protection-none' && hasTwoLinks ? 'protection-links-only' : code, fields };
}

/** Returns the troubles of single nodes that no reason covers yet. An alarm that both nodes have is listed once. */
function nodeTroubles({ engine, troubles }: ModelInputs, found: readonly VerdictReason[]): VerdictReason[] {
  const { self, peer } = engine.node.options;
  const { own = [], peer: theirs = [] } = troubles ?? {};
  const isNew = ({ state, code, text }: NodeTrouble): boolean =>
    ['files-not-applied', 'files-invalid'].includes(code) ||
    !found.some((reason) => reason.text === text || (reason.code === code && reason.state === state));
  const reasonFor = (node: string, trouble: NodeTrouble): VerdictReason =>
    reasonOf(trouble.state, {
      code: trouble.blocks === undefined ? 'condition-peer-trouble' : 'survival-node-trouble',
      fields: { node, text: clauseOf(trouble) },
    });
  return [
    ...own
      .filter((trouble) => trouble.blocks !== undefined && isNew(trouble))
      .map((trouble) => reasonFor(self, trouble)),
    ...theirs.filter(isNew).map((trouble) => reasonFor(peer, trouble)),
  ];
}

/** What the loss of one node means for one resource. */
interface Loss {
  readonly lost: string;
  readonly obstacle: Problem | undefined;
}

type Losses = ReadonlyMap<ListedResource, readonly Loss[]>;

function lossesOf(facts: SurvivalFacts, resources: readonly ListedResource[]): Losses {
  const { groups, options } = facts.node;
  const entries = new Map<string, GroupState[]>();
  for (const group of groups)
    entries.set(instanceOf(group.key), [...(entries.get(instanceOf(group.key)) ?? []), group]);
  const alternatives = alternativesOf(facts.node, resources);
  const lossOf = (resource: ListedResource, lost: string): Loss => {
    const obstacles = alternatives(resource).map((one) =>
      obstacleToSurvival(facts, one, entries.get(one.key) ?? [], lost),
    );
    const obstacle = obstacles.includes(undefined) ? undefined : obstacles[0];
    return { lost, obstacle: withReplicationObstacle(resource, lost, obstacle) };
  };
  const names = [options.self, options.peer].sort();
  return new Map(resources.map((one) => [one, one.shouldRun ? names.map((lost) => lossOf(one, lost)) : []]));
}

function survivalOf(obstacle: Problem | undefined): Survival {
  if (obstacle === undefined) return { answer: 'yes' };
  const { code, text } = reasonOf('degraded', obstacle);
  return { answer: code === unknownSurvival.code ? 'unknown' : 'no', code, reason: text };
}

/**
 * Returns the problem for each loss that is not survived. Losses with the same obstacle share one problem, which names
 * all their resources. The members of a group share the obstacle of the first such member, because they follow from it.
 * The loss of a node that serves a resource comes before that of an idle one.
 */
function problemsOf(losses: Losses, node: Engine['node']): ReadonlyMap<Loss, Problem> {
  const all = [...losses].flatMap(([resource, ofResource]) =>
    ofResource.map((loss) => ({ loss, resource, rank: Number(!resource.servingOn.includes(loss.lost)) })),
  );
  const obstacles = new Map(all.map(({ resource, loss }) => [`${resource.key} ${loss.lost}`, loss.obstacle]));
  // The scheduler refuses a dependent, such as a database's address, because of the resource that it needs.
  const causeOf = ({ key }: ListedResource, { lost, obstacle }: Loss): Problem | undefined =>
    [
      ...dependenciesOf(
        obstacle?.code === 'survival-refused' ? [key] : [],
        node.options.crm?.stopOrder,
        'sameNode',
      ).keys(),
    ]
      .map((needed) => obstacles.get(`${instanceOf(needed)} ${lost}`))
      .findLast((cause) => cause !== undefined);
  const firstOfUnit = new Map<string, Problem>();
  const merged = new Map<string, { readonly obstacle: Problem; readonly keys: Set<string>; readonly of: Loss[] }>();
  for (const { resource, loss } of all.sort((left, right) => left.rank - right.rank)) {
    if (loss.obstacle === undefined) continue;
    const unit = `${resource.group ?? resource.key} ${loss.lost}`;
    const obstacle = firstOfUnit.get(unit) ?? causeOf(resource, loss) ?? loss.obstacle;
    obstacles.set(`${resource.key} ${loss.lost}`, obstacle);
    firstOfUnit.set(unit, obstacle);
    const text = JSON.stringify(obstacle);
    const entry = merged.get(text) ?? { obstacle, keys: new Set<string>(), of: [] };
    entry.keys.add(resource.data ? resource.id : resource.key);
    entry.of.push(loss);
    merged.set(text, entry);
  }
  const problems = new Map(
    [...merged.values()].flatMap(({ obstacle, keys, of }) => {
      const problem = withResources(obstacle, [...keys]);
      return of.map((loss) => [loss, problem] as const);
    }),
  );
  // These come last, because they must not hide an obstacle that refuses a rescue or a planned move.
  for (const { resource, loss } of all.filter(({ loss }) => loss.obstacle === undefined)) {
    const survivor = loss.lost === node.options.self ? node.options.peer : node.options.self;
    const fault = resource.servingOn.includes(survivor) ? undefined : knownFault(node, resource.key, survivor);
    if (fault !== undefined) problems.set(loss, fault);
  }
  return problems;
}

/** Without this reason, a reader would take the `running` of a resource in maintenance for a fact. */
function uncheckedOf(resources: readonly ListedResource[]): Problem[] {
  const keys = new Set(resources.filter(({ unchecked }) => unchecked).map(({ key }) => key));
  return keys.size === 0 ? [] : [{ code: 'condition-unchecked', fields: { resources: namesOf([...keys]) } }];
}

/** An unmanaged clone that runs on both nodes would survive a loss, but nothing looks after it. */
function unmanagedOf(resources: readonly ListedResource[]): Problem[] {
  const keys = resources.filter(({ shouldRun, managed }) => shouldRun && !managed).map(({ key }) => key);
  return keys.length === 0 ? [] : [{ code: 'condition-unmanaged', fields: { resources: namesOf(keys) } }];
}

const namesShown = 4;

function namesOf(keys: readonly string[]): string {
  const more = keys.length > namesShown ? ` and ${keys.length - namesShown} more` : '';
  return keys.slice(0, namesShown).join(', ') + more;
}

function withResources({ code, fields }: Problem, keys: readonly string[]): Problem {
  return { code, fields: { ...fields, subject: keys[0]!, resources: namesOf(keys) } };
}

/** Keeps the order within each state, and drops a reason that repeats an earlier text. */
function mostSeriousFirst(reasons: readonly VerdictReason[]): VerdictReason[] {
  const sorted = [...reasons].sort((left, right) => Number(right.state === 'down') - Number(left.state === 'down'));
  const seen = new Set<string>();
  return sorted.filter(({ text }) => !seen.has(text) && seen.add(text));
}

function reasonOf(state: VerdictReason['state'], problem: Problem): VerdictReason {
  const { what, advice } = describe(problem);
  const { subject, resource, group = '', check, node } = problem.fields;
  const about = String(subject || resource || (check ? `${check} on ${node}` : instanceOf(String(group))));
  return { state, code: problem.code, ...(about && { subject: about }), text: what, advice };
}
