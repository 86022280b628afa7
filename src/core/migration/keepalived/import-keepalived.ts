/**
 * Converts the keepalived configuration of a pair to Pairbeat's files for haresources mode. This is the entry point of
 * the folder, for `pairbeat import keepalived`. It names the nodes, reads each one (node.ts), matches their instances
 * (pair.ts), writes the texts (files.ts), and passes those through Pairbeat's own parser.
 */
import { failure, type Problem, type Result, success } from '../../base/result.ts';
import { renderFinding } from '../../config/messages/render-finding.ts';
import { parseConfiguration } from '../../config/parse-configuration.ts';
import { type MachineFacts, printCommand } from './commands.ts';
import { verifyFileOwners } from './file-owners.ts';
import { haCfText, haresourcesText, pairbeatConfText } from './files.ts';
import { isConditionFor, type KeepalivedFiles } from './lines.ts';
import { linkLines } from './links.ts';
import { type KeepalivedNode, readNode } from './node.ts';
import { assumePeer, type Both, type PairedGroup, pairGroups } from './pair.ts';
import { Report } from './report.ts';

export interface ImportedKeepalived {
  readonly nodes: Both<string>;
  readonly groups: readonly PairedGroup[];
  /** The ha.cf of each node. */
  readonly haCf: Both<string>;
  readonly haresources: string;
  readonly pairbeatConf: string;
  readonly needsCleanStop: boolean;
  readonly remarks: readonly Problem[];
}

type Sources = readonly [KeepalivedFiles, KeepalivedFiles?];

export const isNodeName = (name: string): boolean => /^[a-z0-9][a-z0-9._-]{0,63}$/.test(name);

/** `givenNames` are the nodes in the order of `sources`. */
export function importKeepalived(
  sources: Sources,
  givenNames: Both<string> | undefined,
  machine: MachineFacts,
): Result<ImportedKeepalived> {
  const report = new Report();
  const names = givenNames ?? guessNames(sources, machine);
  if (givenNames === undefined)
    report.remark('keepalived-names-assumed', undefined, { first: names[0], second: names[1] });
  const first = readNode(sources[0], names[0], machine, report);
  const describesBoth = sources[1] !== undefined || first.conditions.size > 0;
  const second = describesBoth
    ? readNode(sources[1] ?? sources[0], names[1], machine, report)
    : assumePeer(first, names[1], report);
  const nodes: Both<KeepalivedNode> = [first, second];
  // A condition for another node explains most other refusals, such as an instance without an interface.
  for (const [name, place] of nodes.flatMap(({ conditions }) => [...conditions])) {
    if (!names.some((node) => isConditionFor(name, node)))
      return failure('keepalived-condition', { ...place, name, nodes: names.join(' and ') });
  }
  if (report.refusal !== undefined) return { ok: false, problem: report.refusal };

  verifyFileOwners(sources, nodes, machine, report);
  const groups = pairGroups(nodes, report);
  const links = linkLines(groups, names, machine, report);
  if (report.refusal !== undefined) return { ok: false, problem: report.refusal };
  const haCf: Both<string> = [haCfText(groups, names, links[0], report), haCfText(groups, names, links[1], report)];
  const texts = { haresources: haresourcesText(groups, names), pairbeatConf: pairbeatConfText(groups, nodes, report) };
  for (const side of [0, 1] as const) {
    const host = { nodeName: names[side], directory: '/etc/ha.d', sha256: () => '' };
    const { findings } = parseConfiguration({ ...texts, haCf: haCf[side], authkeys: '' }, host);
    const error = findings.find(
      ({ severity, code, file }) => (severity === 'error' || code === 'groups-too-many') && file !== 'authkeys',
    );
    if (error !== undefined) {
      const written = error.file === 'pairbeat.conf' ? texts.pairbeatConf.split('\n')[error.line - 1] : undefined;
      const origin = nodes
        .flatMap((node) => node.groups.flatMap(({ checks, notifications }) => [...checks, ...notifications]))
        .find(({ command }) => command.length > 0 && written?.endsWith(printCommand(command)));
      const { file, line } = origin ?? first.groups[0]!;
      return failure('keepalived-result-invalid', { file, line, finding: renderFinding(error).split('\n')[0]! });
    }
  }
  const needsCleanStop = first.needsCleanStop || second.needsCleanStop;
  return success({ nodes: names, groups, haCf, ...texts, needsCleanStop, remarks: report.remarks });
}

/**
 * keepalived.conf names no nodes, but `@node` conditions do, and `router_id` often does. It is trusted if one of the two
 * is this machine's name. Otherwise the first file is taken to be this machine's, and the peer's name is invented.
 */
function guessNames(sources: Sources, machine: MachineFacts): Both<string> {
  const { hostName } = machine;
  const [first, second] = sources.map((files) => files && readNode(files, hostName, machine, new Report()));
  const isHost = (name: string): boolean => isConditionFor(name, hostName);
  const ids = [first?.routerId ?? '', second?.routerId ?? ''] as const;
  if (ids.every(isNodeName) && isHost(ids[0]) !== isHost(ids[1]))
    return isHost(ids[0]) ? [hostName, ids[1]] : [ids[0], hostName];
  const conditions = [...first!.conditions.keys()].filter(isNodeName);
  const others = conditions.filter((name) => !isHost(name));
  if (others.length >= 2 && others.length === conditions.length) return [others[0]!, others[1]!];
  return [hostName, others[0] ?? (hostName === 'node2' ? 'node1' : 'node2')];
}
