/**
 * Tells `crm what-if` what the witness means for the loss of a node, of all links, or of the witness itself. The
 * scheduler knows nothing of votes and leases, so the answers come from the daemon's status.
 */
import type { StatusReport } from '../../../protocol/status.ts';
import { isPeerEnforced, type WitnessReport } from '../../../protocol/witness-status.ts';

export interface Outcome {
  /** The node whose loss the scheduler should preview. Without it, the scheduler's answer does not apply. */
  readonly lostNode?: string;
  /** The resources that would then run nowhere, if there is no `lostNode`. */
  readonly down?: readonly string[];
  readonly lines: readonly string[];
  /** The cases in which the answer does not hold. They are printed last. */
  readonly gaps?: readonly string[];
}

export const nowhereLines = (ids: readonly string[]): string[] =>
  ids.length === 0
    ? []
    : [`These resources would not run anywhere: ${ids.join(', ')}. Nobody would serve their clients.`];

export const noFencingWarning =
  'Fencing is off: if the node is only cut off and not down, its resources run on both nodes until the link is back.';

/** An accepted gap is named too, because it still decides the outcome. */
export const gapLines = ({ fencingGaps }: StatusReport, lost: string): string[] =>
  fencingGaps?.losses.flatMap(({ node, text }) => (node === lost.toLowerCase() ? text : [])) ?? [];

export function nodeDownOutcome(status: StatusReport, witness: WitnessReport, lost: string): Outcome {
  const node = witness.nodes.find(({ name }) => name.toLowerCase() === lost.toLowerCase());
  const survivor = witness.nodes.find((other) => other !== node)?.name ?? '';
  if (node === undefined || !status.cluster?.nodes.every(({ online }) => online)) return { lostNode: lost, lines: [] };
  const losses = serving(status).flatMap(({ id, survivesLossOf }) => {
    const survival = survivesLossOf[node.name];
    return survival?.answer === 'no' ? [{ id, reason: survival.reason }] : [];
  });
  const hasDevice = survivor === status.node ? hasWorkingDevice(status) : status.fencing?.peer?.state === 'works';
  const isEnforced = isPeerEnforced(witness, survivor);
  const hasNoVote = witness.cededBy === survivor || !(witness.cededBy === node.name || reaches(witness, survivor));
  const hasNoProof = !hasDevice && !isEnforced && status.protection.state === 'CANNOT FAIL OVER';
  if (losses.length > 0 && (hasNoVote || hasNoProof || !node.bound))
    return { down: losses.map(({ id }) => id), lines: [...new Set(losses.map(({ reason }) => reason))] };
  const seconds = Math.ceil((node.failoverMs ?? 0) / 100) / 10;
  const wait = `until the lease of ${node.name} has ended, at most ${seconds} s after the failure`;
  const otherwise = node.skipsFenceWait ? 'If that fails or is slow, it waits only' : 'If that fails, it waits';
  const lines = [
    hasDevice
      ? `${survivor} has the deciding vote and fences ${node.name}.${isEnforced ? ` ${otherwise} ${wait}.` : ''}`
      : `${survivor} has the deciding vote, and waits ${wait}.`,
    ...(hasDevice && isEnforced && witness.fenceWaitMs !== undefined && node.skipsFenceWait !== true
      ? [`A device that is still working delays that by up to ${witness.fenceWaitMs / 1000} s (fence_wait).`]
      : []),
    ...(hasDevice || isEnforced
      ? []
      : [`Nothing enforces that lease: if ${node.name} only hangs, its resources run on both nodes.`]),
  ];
  return { lostNode: lost, lines };
}

export function splitOutcome(status: StatusReport): Outcome {
  const { witness, protection, cluster, fencing } = status;
  if (cluster?.nodes.some(({ online }) => !online)) return { lines: ['The nodes are already apart.'] };
  if (witness === undefined || !witness.nodes.every(({ bound }) => bound)) {
    const withFencing =
      'Each node would try to fence the other, and the first to succeed would continue: see "crm what-if node-down NODE".';
    const without =
      'Each node would declare the other dead, and the resources would run on both. A witness or a fence device prevents that.';
    const obstacle = protection.state === 'CANNOT FAIL OVER' ? [protection.reason] : [];
    const hasNone = fencing?.devices.length === 0 && fencing.peer?.state === 'none';
    const fenced = hasNone ? 'Neither node could fence the other, so neither would take over.' : withFencing;
    return { lines: [fencing === undefined ? without : fenced, ...obstacle] };
  }
  const { splitSurvivor } = witness;
  if (splitSurvivor === undefined)
    return {
      down: managedIds(status),
      lines: ['Neither node would get the vote, so both would stop their resources.'],
    };
  const loser = witness.nodes.find(({ name }) => name !== splitSurvivor)!.name;
  const outcome = nodeDownOutcome(status, witness, loser);
  const head = `${splitSurvivor} would continue, and ${loser} would stop its resources when its lease ends.`;
  return { ...outcome, lines: [head, ...outcome.lines] };
}

export function witnessDownOutcome(status: StatusReport, witness: WitnessReport): Outcome {
  const { node, cluster, fencing } = status;
  const unchanged = 'Nothing would be started, stopped or moved';
  if (witness.fallback === 'active') return { lines: [`${unchanged}. The pair already relies on its fence devices.`] };
  if (witness.fallback === 'available') {
    const next =
      'They would agree to rely on their fence devices until the witness is back. If a node failed before that agreement, the service could stay down.';
    return { lines: [`${unchanged} while the nodes hear each other.`, next] };
  }
  if (cluster?.nodes.every(({ online }) => online)) {
    const active = witness.splitSurvivor ?? node;
    const other = witness.nodes.find(({ name }) => name !== active)!.name;
    const next = `${other} would cede its vote, so ${active} would survive the loss of ${other}. If ${active} failed, nothing would take over.`;
    return { lines: [`${unchanged} while the nodes hear each other.`, next] };
  }
  const isIndependent = witness.kind === 'etcd' || witness.cededBy !== undefined || fencing?.confirmedBy === 'operator';
  if (isIndependent || witness.voteHolder !== node) return { lines: [`${unchanged}.`] };
  const why = `${node} is alone and needs qnetd to renew its lease. If its peer is off, "pairbeat confirm-off" ends that need.`;
  return { down: managedIds(status), lines: [why] };
}

const serving = ({ cluster }: StatusReport) => cluster?.resources.filter(({ servingOn }) => servingOn.length > 0) ?? [];

const managedIds = (status: StatusReport): string[] =>
  serving(status).flatMap(({ id, managed }) => (managed ? [id] : []));

const hasWorkingDevice = ({ fencing }: StatusReport): boolean =>
  fencing?.devices.some(({ state }) => state === 'ok') === true;

const reaches = ({ nodes }: WitnessReport, node: string): boolean =>
  nodes.some(({ name, reachesWitness }) => name === node && reachesWitness === true);
