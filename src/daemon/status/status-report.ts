/**
 * Builds the status that the daemon returns to `pairbeat status`, `cl_status` and other commands, from the state of the
 * transport and the node machine. The other files in this folder build single sections. Times are given as ages, and
 * anything that is not currently known is reported as `unknown` (S20, honest status).
 *
 * The transport (packets) and the node machine (membership, fencing and resources) are the daemon's pure state
 * machines. A group is a line of haresources, or one resource or promoted role in crm mode. `hostPid` is the process
 * that runs the agents, and a generation is the increasing number of one run of a daemon.
 */

import type { Problem } from '../../core/base/result.ts';
import { usPerMs } from '../../core/base/types.ts';
import { isInternalCheckAttribute } from '../../core/checks/report.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import { instanceOf } from '../../core/config/crm-configuration.ts';
import { describeAlertTarget } from '../../core/config/messages/effective-values.ts';
import type { Engine } from '../../core/engine.ts';
import { isHealthFailoverOn } from '../../core/health/report.ts';
import { ownStatus, peerStatus } from '../../core/node/cluster-events.ts';
import type { GroupState } from '../../core/node/groups/group-state.ts';
import { runsUnconfirmed } from '../../core/node/groups/maintenance.ts';
import { areAllAddresses } from '../../core/node/lease-facts.ts';
import { peerStatementOf } from '../../core/node/ownership/facts.ts';
import { isHeld, type OwnershipState } from '../../core/node/ownership/ownership-state.ts';
import { unmanagedAtPeer } from '../../core/node/ownership/unmanaged-at-peer.ts';
import { peerReach, reachReport } from '../../core/node/ping/reach.ts';
import { resourceClass } from '../../core/node/publish.ts';
import type { NodeState } from '../../core/node/state.ts';
import { whyIdle } from '../../core/node/status/condition.ts';
import { waitOf } from '../../core/node/status/waits.ts';
import { transportView } from '../../core/transport/view.ts';
import { describe } from '../../messages/catalogue.ts';
import type { Outline, Outlook } from '../../ports/outlook.ts';
import type { Directories } from '../../protocol/directories.ts';
import type { ConfigurationReport } from '../../protocol/schemas.ts';
import type { FailoverReport, GroupReport, NodeReport, PingNodeReport, StatusReport } from '../../protocol/status.ts';
import { type DigestedFiles, shownDigest, shownPeerDigest } from '../configuration/shown-digest.ts';
import type { DaemonAlarm } from '../daemon-alarms.ts';
import { defaultWeightAndSite, type WeightAndSite } from '../state/host-cache.ts';
import type { MachineSupervision } from '../supervision/machine-supervision.ts';
import { absenceProof, fencingReport } from './fencing-report.ts';
import { gapReport } from './gap-report.ts';
import type { Mask } from './model-replication.ts';
import { wantedRoleOf } from './model-resources.ts';
import { monitoringReport, unmanagedReport } from './monitoring-report.ts';
import { peerWaitReport } from './peer-wait-report.ts';
import { bothModels } from './public-model.ts';
import { quorumReport } from './quorum-report.ts';
import { checkTroubles, recoveryNotes } from './recovery-report.ts';
import { processGroupsIn, slowOperationReport } from './slow-operation-report.ts';
import type { Troubles } from './trouble-watch.ts';
import { upgradeReport } from './upgrade-report.ts';
import { witnessReport } from './witness-report.ts';

export interface StatusInputs {
  readonly engine: Engine;
  readonly configuration: Configuration;
  readonly nowUs: number;
  readonly maskOutput?: Mask;
  readonly version: string;
  readonly pid: number;
  readonly hostPid: number;
  /** The links whose local socket currently does not work. */
  readonly failedLinks: ReadonlySet<string>;
  readonly lastFailover: FailoverReport | undefined;
  readonly lastDrill?: StatusReport['lastDrill'];
  readonly readiness?: StatusReport['readiness'];
  readonly rehearsal?: StatusReport['rehearsal'];
  readonly requests?: StatusReport['requests'];
  readonly unitGuard?: StatusReport['unitGuard'];
  readonly isWitnessOpen?: boolean;
  readonly counters: Readonly<Record<string, number>>;
  readonly weightAndSiteOf: (node: string) => WeightAndSite;
  /** The state of the respawn programs and the watchdog, and the daemon's own alarms. */
  readonly supervision?: ReturnType<MachineSupervision['report']>;
  /** The planner's contributions in crm mode. */
  readonly crm?:
    | {
        readonly outline: Outline | undefined;
        readonly outlook: Outlook | undefined;
        readonly alarms?: readonly DaemonAlarm[];
      }
    | undefined;
  /** The troubles that only one of the nodes can see. */
  readonly troubles?: Troubles;
  readonly directories?: Pick<Directories, 'runDir'>;
}

export function buildStatus(inputs: StatusInputs): StatusReport {
  const { engine, configuration, nowUs } = inputs;
  const { node } = engine;
  const { outline, outlook } = inputs.crm ?? {};
  const nodes = nodeReports(inputs);
  const witnessTroubles = inputs.troubles?.witness;
  const checksOf = checkTroubles(node);
  const alarms = [
    ...node.alarms.values(),
    ...(inputs.supervision?.alarms ?? []),
    ...(inputs.crm?.alarms ?? []),
    ...(witnessTroubles?.alarms ?? []),
  ];
  const witness = witnessReport(engine, configuration.witness, nowUs, witnessTroubles);
  const groups = node.groups.map((group) => ({
    ...groupReport(node, group, nowUs),
    ...checksOf(group.key),
    ...idleReport(node, group, outline, outlook),
    // Names a start or stop that is taking long, and the process group of its agent, which an operator could kill.
    ...slowOperationReport(group, nowUs, processGroupsIn(inputs.directories?.runDir)),
  }));
  const recipients = configuration.alerting.targets.map((target) => describeAlertTarget(target).replace('alert_', ''));
  // The model with its verdict, and `condition` and `protection`, which follow from it.
  const models = bothModels({
    engine,
    nodes,
    alarms: alarms.map(({ problem }) => problem),
    groups,
    outline,
    outlook,
    troubles: inputs.troubles,
    readiness: inputs.readiness,
    mask: inputs.maskOutput,
    nowUs,
  });
  return {
    apiVersion: '1',
    product: { name: 'pairbeat', version: inputs.version },
    node: node.options.self,
    generation: node.generation,
    // `bootUs` is the start of the node machine in this daemon, not the boot of the computer.
    uptimeMs: ms(nowUs - node.bootUs),
    pid: inputs.pid,
    hostPid: inputs.hostPid,
    configuration: {
      directory: configuration.directory,
      digest: shownDigest(digestedFiles(inputs)),
      keepaliveMs: configuration.timing.keepaliveMs,
      deadtimeMs: configuration.timing.deadtimeMs,
      autoFailback: configuration.autoFailback,
      // With `status_exit_code zero`, `pairbeat status` exits with 0 whatever the health of the pair.
      ...(configuration.tuning.statusExitCode === 'zero' ? { statusExitCode: 'zero' } : {}),
    },
    ...models,
    ...gapReport(inputs, models.protection.state),
    resourceManager: configuration.resourceManager,
    // What `cl_status rscstatus` prints: local, foreign, all, none or transition.
    resourceStatus: resourceClass(node),
    nodes,
    ...pingNodeReports(node, nowUs),
    groups,
    ...(groups.length > 0 && areAllAddresses(node) && { hasOnlyAddresses: true }),
    // The reasons why the keys in authkeys count as weak. The list is empty if they do not.
    weakAuthentication: engine.transport.authentication.weaknesses,
    ...fencingReport(node, nowUs),
    quorum: quorumReport(node, witness),
    ...(witness && { witness }),
    // Present while a newly started node has not seen its peer. It says what will happen next.
    ...peerWaitReport(node, nowUs),
    ...supervisionReport(inputs.supervision),
    ...differenceReport(node),
    alarms: alarms.map(({ problem, sinceUs }) => alarmReport(problem, ms(nowUs - sinceUs))),
    counters: { ...transportView(engine.transport).counters, ...inputs.counters },
    ...(node.split === undefined ? {} : { split: splitReport(node, nowUs) }),
    ...(inputs.troubles?.failures?.length ? { earlierFailures: inputs.troubles.failures } : {}),
    ...(inputs.lastFailover === undefined ? {} : { lastFailover: inputs.lastFailover }),
    ...(inputs.lastDrill === undefined ? {} : { lastDrill: inputs.lastDrill }),
    ...(inputs.readiness === undefined ? {} : { readiness: inputs.readiness }),
    ...(inputs.rehearsal === undefined ? {} : { rehearsal: inputs.rehearsal }),
    ...(inputs.unitGuard === undefined ? {} : { unitGuard: inputs.unitGuard }),
    ...(inputs.requests?.length ? { requests: inputs.requests } : {}),
    ...(recipients.length > 0 && { alertRecipients: recipients }),
    healthFailover: { isOn: isHealthFailoverOn(inputs.engine.node.attributes.hidden) },
    ...recoveryNotes(node, nowUs, outlook),
    ...upgradeReport(node, { ...inputs, transport: engine.transport }),
  };
}

function supervisionReport(supervision: StatusInputs['supervision']): Pick<StatusReport, 'services' | 'watchdog'> {
  const { services = [], watchdog } = supervision ?? {};
  return { ...(services.length === 0 ? {} : { services }), ...(watchdog === undefined ? {} : { watchdog }) };
}

function nodeReports({ engine, configuration, nowUs, failedLinks, weightAndSiteOf }: StatusInputs): NodeReport[] {
  const { node, transport } = engine;
  const { peer } = node;
  const view = transportView(transport);
  const links = configuration.links.map((link) => {
    const seen = view.links.find((candidate) => candidate.link === link.id);
    const lastReceived = seen?.lastHeardUs === undefined ? {} : { lastHeardMs: ms(nowUs - seen.lastHeardUs) };
    return { link: link.id, device: link.device, up: seen?.up ?? false, ...lastReceived };
  });
  const files = digestedFiles({ engine, configuration });
  const self: NodeReport = {
    name: node.options.self,
    self: true,
    uuid: node.options.uuid,
    status: ownStatus(node),
    generation: node.generation,
    deadtimeMs: configuration.timing.deadtimeMs,
    product: 'pairbeat',
    configurationDigest: shownDigest(files).slice(0, 16),
    // The numbers in authkeys of the key that signs outgoing packets and of the keys accepted on incoming ones.
    keys: {
      signsWith: transport.authentication.sendIndex,
      accepts: transport.authentication.keys.map(({ index, method }) => ({ index, method })),
    },
    ...nonDefaultWeightAndSite(weightAndSiteOf(node.options.self)),
    ...reachOf(reachReport(node)?.live),
    ...attributesOf(node.attributes.own),
    links: configuration.links.map((link) => ({ link: link.id, device: link.device, up: !failedLinks.has(link.id) })),
  };
  // For the peer's times and its deadtime, 0 means that nothing has been received yet.
  const lastReceived = peer.lastHeardUs === 0 ? {} : { lastHeardMs: ms(nowUs - peer.lastHeardUs) };
  const digest =
    peer.configurationDigest === undefined
      ? {}
      : { configurationDigest: shownPeerDigest(files, peer.configurationDigest, node.exchange.theirs) };
  const other: NodeReport = {
    name: node.options.peer,
    self: false,
    uuid: peer.uuid,
    status: peerStatus(node),
    generation: peer.generation,
    ...lastReceived,
    ...(peer.deadtimeMs === 0 ? {} : { deadtimeMs: peer.deadtimeMs }),
    ...(peer.presence === 'up' ? {} : { absence: { uuid: view.peer?.uuid ?? '', ...absenceProof(node) } }),
    product: peer.product,
    ...digest,
    ...(view.peer?.keys === undefined ? {} : { keys: view.peer.keys }),
    ...nonDefaultWeightAndSite(weightAndSiteOf(node.options.peer)),
    ...reachOf(peerReach(node)),
    ...(peer.presence === 'up' ? attributesOf(node.attributes.peer) : {}),
    links,
  };
  return [self, other];
}

/**
 * Returns only the values that differ from the defaults. Heartbeat's node weight and site are kept for scripts that
 * query them, and affect no decision.
 */
function nonDefaultWeightAndSite({ weight, site }: WeightAndSite): Partial<WeightAndSite> {
  return {
    ...(weight === defaultWeightAndSite.weight ? {} : { weight }),
    ...(site === defaultWeightAndSite.site ? {} : { site }),
  };
}

function groupReport(node: NodeState, group: GroupState, nowUs: number): GroupReport {
  // The evidence is the reason why it was safe to start the group here.
  const { evidence } = group;
  const lastFailure = group.lastFailure ?? failedStartOf(node, group);
  const because =
    evidence === undefined
      ? {}
      : {
          because: describe({
            code: `evidence-${evidence.kind}`,
            fields: { peer: node.options.peer, ...flat(evidence) },
          }).what,
        };
  return {
    key: group.configuration.key,
    // The preferred node, which is not necessarily the one that runs the group.
    owner: group.configuration.owner,
    resources: group.configuration.resources.map((resource) => resource.written),
    // Crm mode: `shared` marks a clone instance that may run on both nodes, and `roleOf` the promoted role of an
    // instance.
    ...(group.isShared ? { shared: true } : {}),
    ...(group.configuration.roleOf === undefined ? {} : { roleOf: group.configuration.roleOf }),
    // The group's state on each node. An unmanaged resource that a probe found running is shown as running.
    holdings: {
      [node.options.self]: statusNameOf(runsUnconfirmed(node, group) ? 'running' : group.ownership),
      [node.options.peer]: peerGroupStatus(node, group),
    },
    ...(node.peer.reportUs === 0 ? {} : { peerStatementMs: ms(nowUs - node.peer.reportUs) }),
    ...because,
    ...(lastFailure === undefined ? {} : { lastFailure }),
    ...unmanagedReport(node, group),
    ...monitoringReport(node, group, nowUs),
  };
}

/** In crm mode the stop after a failed start clears `lastFailure`, but the failure counts until a cleanup. */
function failedStartOf({ crm }: NodeState, { key }: GroupState): string | undefined {
  const failure = crm?.failures.findLast(({ resource, task }) => resource === key && task === 'start');
  // The exit code 0 marks a count that an administrator has set.
  if (failure === undefined || failure.exitCode === 0) return undefined;
  return `start of ${key}: failed (${failure.reason ?? `exit code ${failure.exitCode}`})`;
}

/** Returns the state of a group on the peer, or `unknown` if there is no current report from the peer. */
function peerGroupStatus(node: NodeState, group: GroupState): GroupReport['holdings'][string] {
  // A peer that has left cleanly has stopped all its groups, except the unmanaged ones.
  if (node.peer.presence === 'left' && !unmanagedAtPeer(node).includes(group.key)) return 'stopped';
  // The statement is what the peer's last report says about this group, and `fresh` means that this report is up to
  // date.
  const statement = peerStatementOf(node, group);
  const isCurrent = node.peer.presence === 'up' && node.peer.fresh;
  return isCurrent && statement !== undefined ? statusNameOf(statement.ownership) : 'unknown';
}

/** Returns why a resource is not running. The last plan also explains a missing clone instance and a wanted stop. */
function idleReport(
  state: NodeState,
  group: GroupState,
  outline?: Outline,
  outlook?: Outlook,
): Pick<GroupReport, 'idle'> {
  const { key } = group;
  const obstacle = outlook?.idle[key];
  const why = obstacle === undefined ? whyIdle(state, key) : `${obstacle.text}.`;
  if (why === undefined) return {};
  // The scheduler knows neither the witness nor the state of the fencing.
  const isMissing = !isHeld(group.ownership) && wantedRoleOf(state, outline, instanceOf(key)) !== 'stopped';
  const wait = isMissing ? waitOf(state, group) : undefined;
  return { idle: wait === undefined ? why : `${wait.reason}.` };
}

function pingNodeReports({ reach }: NodeState, nowUs: number): { readonly pingNodes?: readonly PingNodeReport[] } {
  // Hosts that only pingd watches are not listed.
  const listed = reach.nodes.filter((pingNode) => pingNode.options.listed);
  if (listed.length === 0) return {};
  return {
    pingNodes: listed.map(({ options, status, answered, heardUs }) => ({
      name: options.name,
      kind: options.kind,
      addresses: options.targets.map((target) => target.address),
      status,
      ...(answered ? { lastHeardMs: ms(nowUs - heardUs) } : {}),
    })),
  };
}

/** Returns the number of ping nodes that a node reaches, as an optional field. */
const reachOf = (livePingNodes: number | undefined): { readonly livePingNodes?: number } =>
  livePingNodes === undefined ? {} : { livePingNodes };

/** The internal attributes of checks are left out, because they hold output that is not for every user. */
function attributesOf(attributes: ReadonlyMap<string, string>): Pick<NodeReport, 'attributes'> {
  const shown = [...attributes].filter(([name]) => !isInternalCheckAttribute(name));
  return shown.length === 0 ? {} : { attributes: Object.fromEntries(shown) };
}

/** Drops the nested objects of the evidence, because the fields of a message can only be simple values. */
function flat(evidence: object): Record<string, string | number | boolean> {
  return Object.fromEntries(Object.entries(evidence).filter(([, value]) => typeof value !== 'object')) as Record<
    string,
    string | number | boolean
  >;
}

function alarmReport(problem: Problem, ageMs: number): { code: string; text: string; ageMs: number } {
  const text = describe(problem);
  return { code: problem.code, text: `${text.what} ${text.advice}`.trim(), ageMs };
}

/** The record may span several splits, or begin at an earlier silence of the peer. Its length then means nothing. */
function isOnePartition({ peer }: NodeState, { sinceUs, healedUs }: NonNullable<NodeState['split']>): boolean {
  if (peer.silentSinceUs === 0) return true;
  return peer.silentSinceUs === sinceUs && healedUs - (peer.returnedUs ?? sinceUs) < splitFoundWithinMs * usPerMs;
}

/** A split brain is found as soon as the returning peer has reported its groups. */
const splitFoundWithinMs = 10_000;

/** Describes a past split brain. It lasted from `sinceUs` to `healedUs`, and the reported age counts from its end. */
function splitReport(node: NodeState, nowUs: number): { sinceMs: number; groups: readonly string[]; text: string } {
  const split = node.split!;
  const text = describe({
    code: 'split-record',
    fields: {
      groups: split.groups.join(' '),
      ...(split.healedUs > split.sinceUs && isOnePartition(node, split)
        ? { forMs: ms(split.healedUs - split.sinceUs) }
        : {}),
    },
  });
  return { sinceMs: ms(nowUs - split.healedUs), groups: split.groups, text: `${text.what} ${text.advice}`.trim() };
}

/**
 * Returns the configuration digests and lines of both nodes, for `pairbeat check --peer`. If the digests match, the
 * peer's lines are this node's own.
 */
export function configurationReport({ options, peer, exchange }: NodeState): ConfigurationReport {
  const { self, configurationDigest: digest, configurationMeaning: meaning } = options;
  const { configurationDigest: theirs } = peer;
  const own = { node: self, digest, meaning };
  if (theirs === undefined) return own;
  // `meaning` holds the normalized lines behind a digest. The peer sends only the first part of its digest.
  const peerLines = digest.startsWith(theirs) ? meaning : exchange.theirs;
  return {
    ...own,
    peer: { node: options.peer, digest: theirs, ...(peerLines === undefined ? {} : { meaning: peerLines }) },
  };
}

/** The report for users other than root, who must not get the real digests. */
export function shownConfigurationReport({ node, transport }: StatusInputs['engine']): ConfigurationReport {
  const { peer, ...own } = configurationReport(node);
  const files = { digest: own.digest, digestLines: own.meaning, authentication: transport.authentication };
  return {
    ...own,
    digest: shownDigest(files),
    ...(peer && { peer: { ...peer, digest: shownPeerDigest(files, peer.digest, peer.meaning) } }),
  };
}

/** The keys are those in use, which can change without a reload of the other files. */
function digestedFiles({ engine, configuration }: Pick<StatusInputs, 'engine' | 'configuration'>): DigestedFiles {
  const { digest, digestLines } = configuration;
  return { digest, digestLines, authentication: engine.transport.authentication };
}

const differenceLinesMax = 100;

/** Lists the configuration lines that only one node has. `exchange` holds the comparison with the peer's files. */
function differenceReport({ exchange }: NodeState): Pick<StatusReport, 'configurationDifference'> {
  if (exchange.difference === undefined) return {};
  const { onlyHere, onlyThere } = exchange.difference;
  const [here, there] = [onlyHere.slice(0, differenceLinesMax), onlyThere.slice(0, differenceLinesMax)];
  const omitted = onlyHere.length + onlyThere.length - here.length - there.length;
  return { configurationDifference: { onlyHere: here, onlyThere: there, omitted } };
}

const ms = (us: number): number => Math.round(us / usPerMs);

/** Returns an ownership state as `status` and its JSON spell it. */
function statusNameOf(ownership: OwnershipState): string {
  if (ownership === 'startFailed') return 'start-failed';
  return ownership === 'stopFailed' ? 'stop-failed' : ownership;
}
