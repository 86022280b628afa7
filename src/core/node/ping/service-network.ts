/**
 * Finds out which node still reaches a service network whose device has a carrier. While a heartbeat link on that
 * device works in both directions, nothing is sent. Otherwise both nodes ping its gateway or ping nodes, and report the
 * result. A node that gets no reply while its peer does has lost the network, which then counts as a lost carrier.
 */
import { arm, disarm } from '../../base/timers.ts';
import { type LinkId, usPerMs, usPerSecond } from '../../base/types.ts';
import type { ServiceNetwork } from '../../network/view.ts';
import { endAlarm, raiseAlarm } from '../alarms.ts';
import { type NetworkStatement, networksMax } from '../ownership/network-report.ts';
import type { NodeState } from '../state.ts';
import type { NetworkCheck } from './carrier-state.ts';
import type { PingNode, PingNodeOptions } from './ping-nodes.ts';

const intervalUs = usPerSecond / 2;
const silentUs = 4 * intervalUs;
/** When the gateway itself fails, the nodes notice that up to one interval apart. */
const confirmUs = 2 * intervalUs;
/** Pings continue after a link has returned, because the peer's report may still ask for the result. */
const lingerUs = 2 * usPerSecond;
const timerName = 'service network';
const code = 'service-network-lost';

export function noteLinkState({ carrier }: NodeState, link: LinkId, isUp: boolean): void {
  if (isUp) carrier.networks?.linksUp.add(link);
  else carrier.networks?.linksUp.delete(link);
}

/** Starts, judges and ends the checks. It runs once in each full step, before the rules that move groups. */
export function settleServiceNetworks(state: NodeState): void {
  const { networks, reachability } = state.carrier;
  if (networks === undefined) return;
  const before = networks.checks;
  networks.checks = (reachability?.networks ?? [])
    // ipfail already compares the ping nodes, with its own delays.
    .filter(({ hasPingNodes }) => !(hasPingNodes && state.options.reach.ipfail))
    .flatMap((network) => nextCheck(state, network, checkOn(before, network)) ?? [])
    .slice(0, networksMax);
  if (before.length === 0 && networks.checks.length === 0) return;
  const { nodes } = state.reach;
  const pinged = networks.checks.map(({ network }) => pingNodeFor(state, network));
  nodes.splice(0, nodes.length, ...nodes.filter(({ options }) => options.device === undefined), ...pinged);
  reportChanges(state, before, networks.checks);
  const times = networks.checks.flatMap(({ phase }) => ('untilUs' in phase ? [phase.untilUs] : []));
  if (times.length === 0) disarm(state.timers, timerName);
  else arm(state.timers, timerName, Math.min(...times));
}

function nextCheck(state: NodeState, present: ServiceNetwork, before?: NetworkCheck): NetworkCheck | undefined {
  // A route from DHCP or a router advertisement expires behind a dead port, which is no sign of recovery.
  const keepsTargets = present.targets.length === 0 && before?.phase.kind === 'lost';
  const network = keepsTargets ? { ...present, targets: before.network.targets } : present;
  const phase = network.targets.length === 0 ? undefined : nextPhase(state, network, before?.phase);
  return phase && { network, phase };
}

type Phase = NetworkCheck['phase'];

function nextPhase(state: NodeState, network: ServiceNetwork, before?: Phase): Phase | undefined {
  const { nowUs } = state;
  const theirs = peerStatementOn(state, network);
  if (hasLink(state, network) && theirs?.hasLink !== false) {
    if (before?.kind === 'ending') return nowUs < before.untilUs ? before : undefined;
    return before && { kind: 'ending', untilUs: nowUs + lingerUs };
  }
  const { status } = pingNodeFor(state, network);
  // The verdict outlasts the peer's replies. Otherwise a failure of the gateway would cause a failback to a dead port.
  if (before?.kind === 'lost' && status !== 'ping') return before;
  if (status !== 'dead' || theirs?.status !== 'ping') return { kind: 'comparing' };
  if (before?.kind !== 'behind') return { kind: 'behind', untilUs: nowUs + confirmUs };
  return nowUs < before.untilUs ? before : { kind: 'lost' };
}

const checkOn = (checks: readonly NetworkCheck[], { device }: ServiceNetwork): NetworkCheck | undefined =>
  checks.find(({ network }) => network.device === device);

const hasLink = ({ carrier }: NodeState, { links }: ServiceNetwork): boolean =>
  links.some((link) => carrier.networks?.linksUp.has(link));

function peerStatementOn({ peer }: NodeState, { name }: ServiceNetwork): NetworkStatement | undefined {
  return peer.presence === 'up' && peer.fresh ? peer.report?.networks?.find((one) => one.name === name) : undefined;
}

/** Returns the ping node that stands for the network's targets. It keeps its state if they change. */
function pingNodeFor(state: NodeState, { device, targets, links }: ServiceNetwork): PingNode {
  const { nowUs } = state;
  // A link that is down has already been silent for the deadtime.
  const deadUs = links.length > 0 ? silentUs : Math.max(silentUs, state.options.deadtimeMs * usPerMs);
  const name = `network of ${device}`;
  const options: PingNodeOptions = { name, kind: 'ping_group', targets, intervalUs, deadUs, listed: false, device };
  const known = state.reach.nodes.find((node) => node.options.device === device);
  return { status: 'init', heardUs: nowUs, answered: false, nextAskUs: nowUs, ...known, options };
}

function reportChanges(state: NodeState, before: readonly NetworkCheck[], now: readonly NetworkCheck[]): void {
  const lostOnlyIn = (these: readonly NetworkCheck[], others: readonly NetworkCheck[]): ServiceNetwork[] =>
    these
      .filter(({ network, phase }) => phase.kind === 'lost' && checkOn(others, network)?.phase.kind !== 'lost')
      .map(({ network }) => network);
  for (const { device } of lostOnlyIn(before, now)) {
    endAlarm(state, code, device);
    state.effects.push({ type: 'log', level: 'notice', message: { code: 'service-network-back', fields: { device } } });
  }
  for (const { device, targets } of lostOnlyIn(now, before)) {
    const { self: node, peer } = state.options;
    const problem = { code, fields: { node, peer, device, targets: targets.map(({ address }) => address).join(' ') } };
    raiseAlarm(state, problem, device);
    state.effects.push({ type: 'log', level: 'error', message: problem });
  }
}

/** Returns this node's results for its report. */
export function networkReport(state: NodeState): readonly NetworkStatement[] {
  return (state.carrier.networks?.checks ?? []).map(({ network }) => ({
    name: network.name,
    status: pingNodeFor(state, network).status,
    hasLink: hasLink(state, network),
  }));
}

/**
 * Returns whether that node has no reply on a network of the group while the other has. Before the verdict, this
 * already keeps a running group from moving there, as in the failback to a node that boots behind a dead port.
 */
export function lacksReply(state: NodeState, key: string, node: 'self' | 'peer'): boolean {
  return (state.carrier.networks?.checks ?? []).some(({ network, phase }) => {
    if (phase.kind === 'ending' || !network.groups.includes(key)) return false;
    const [ours, theirs] = [pingNodeFor(state, network).status, peerStatementOn(state, network)?.status];
    if (theirs === undefined || ours === theirs) return false;
    return (node === 'self' ? theirs : ours) === 'ping';
  });
}
