/** Builds the `fencingGaps` section of the status: the losses after which the peer would wait for an operator. */
import { type FencingGap, fencingGaps, type WitnessCover } from '../../core/config/fencing/fencing-gap.ts';
import type { NodeState } from '../../core/node/state.ts';
import { witnessVerdict } from '../../core/node/status/witness-protection.ts';
import { gapText } from '../../messages/fencing-gap.ts';
import { findingCodes } from '../../protocol/readiness.ts';
import type { Protection, StatusReport } from '../../protocol/status.ts';
import type { StatusInputs } from './status-report.ts';

export function gapReport(
  { engine: { node }, configuration, readiness = [] }: StatusInputs,
  protection: Protection,
): Pick<StatusReport, 'fencingGaps'> {
  const gaps = node.peer.presence === 'up' ? fencingGaps(configuration, (lost) => coverOf(node, lost)) : [];
  if (gaps.length === 0) return {};
  const findings = readiness.flatMap((one) => one.findings).filter(({ code }) => code === findingCodes.acceptedGaps);
  // A witness that has failed is news, whatever was accepted before.
  const isAcceptable = ({ witness }: FencingGap): boolean => witness !== 'away';
  const isAccepted = (gap: FencingGap): boolean =>
    isAcceptable(gap) && findings.some(({ subject }) => subject === gap.name);
  const losses = gaps.map((gap) => ({
    node: gap.node,
    name: gap.name,
    isAccepted: isAccepted(gap),
    text: gapText([gap], configuration),
  }));
  const open = gaps.filter((gap) => !isAccepted(gap));
  if (open.length === 0 || protection !== 'PROTECTED') return { fencingGaps: { losses } };
  const names = [...new Set(open.filter(isAcceptable).map(({ name }) => name))].join(' ');
  const accept = names && ` To accept this, run "pairbeat readiness accept --always ${names}".`;
  return { fencingGaps: { losses, warning: gapText(open, configuration) + accept } };
}

/** If the witness keeps the survivor from taking over at all, the verdict says so, and the devices do not matter. */
function coverOf(node: NodeState, lost: string): WitnessCover {
  const { self, peer, witness } = node.options;
  const verdict = witnessVerdict(node, lost === self ? peer : self);
  if (verdict === undefined) return witness === undefined ? 'none' : 'away';
  return verdict === 'needsDevice' ? 'unenforced' : 'covers';
}
