/**
 * Verifies that each file is read for the node that it belongs to. With swapped names the import would prefer the wrong
 * node, and its steps would stop keepalived on the node that has the addresses.
 */
import type { MachineFacts } from './commands.ts';
import type { KeepalivedFiles } from './lines.ts';
import type { KeepalivedNode } from './node.ts';
import type { Both } from './pair.ts';
import type { Report } from './report.ts';

const installedFile = '/etc/keepalived/keepalived.conf';

/** `sources` has one entry if only one file was given. */
export function verifyFileOwners(
  sources: readonly [KeepalivedFiles, KeepalivedFiles?],
  nodes: Both<KeepalivedNode>,
  machine: MachineFacts,
  report: Report,
): void {
  const host = machine.hostName;
  const isNode = nodes.some(({ name }) => name === host);
  if (!isNode && sources.some((files) => files?.main === installedFile))
    report.remark('keepalived-host-unnamed', undefined, { host, first: nodes[0].name, second: nodes[1].name });
  // A file with conditions describes both nodes, so it belongs to neither.
  if (nodes.some(({ conditions }) => conditions.size > 0)) return;
  if (sources[0].main === sources[1]?.main) {
    report.remark('keepalived-same-file', undefined, { file: sources[0].main });
    return;
  }
  const isOfHost = (side: number): boolean =>
    sources[side] !== undefined && (sources[side].main === installedFile || sendsFromHere(nodes[side]!, machine));
  const peer = nodes[0].name === host ? 1 : 0;
  if (isNode && isOfHost(peer) && !isOfHost(1 - peer))
    report.refuse('keepalived-names-swapped', { file: sources[peer]!.main, line: 1 }, { host, peer: nodes[peer].name });
}

const sendsFromHere = ({ groups }: KeepalivedNode, machine: MachineFacts): boolean =>
  groups.some(({ links }) =>
    links.some(({ device, source }) => source !== undefined && machine.addressesOf(device).includes(source)),
  );
