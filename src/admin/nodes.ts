/** Nodes that the CIB still has and ha.cf no longer names, and their removal by `crm node delete`, `crm cluster remove` and `crm_node -R`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ask } from '../client/connection.ts';
import { failure, type Result, success } from '../core/base/result.ts';
import type { Cib } from '../core/cib/model.ts';
import { readText } from '../core/config/syntax/decode-text.ts';
import { formerNodeAttribute } from '../core/scheduler/cluster-state/nodes.ts';
import type { Directories } from '../protocol/directories.ts';

export interface NodeRemoved {
  readonly cib: Cib;
  readonly node: string;
  /** IDs of location constraints that name the node. They are kept, because the administrator may want them for its successor. */
  readonly constraints: readonly string[];
}

/** The nodes that ha.cf names, and those of the running daemon, which may have read an earlier ha.cf. */
export async function namedNodes({ haDir, runDir }: Pick<Directories, 'haDir' | 'runDir'>): Promise<readonly string[]> {
  const status = await ask(runDir, 'status', {});
  return [...(status.ok ? status.value.nodes.map(({ name }) => name) : []), ...nodesOfHaCf(haDir)];
}

export function nodesOfHaCf(haDir: string): readonly string[] {
  try {
    const lines = readText(readFileSync(join(haDir, 'ha.cf'))).matchAll(/^\s*node\s+([^#\r\n]+)/gm);
    return [...lines].flatMap(([, names = '']) => names.trim().toLowerCase().split(/\s+/));
  } catch {
    return [];
  }
}

/** The nodes of the CIB that a running cluster has marked as not named by ha.cf. Without a status section there are none. */
export function formerNodesOf({ status }: Cib): readonly string[] {
  return status.nodes
    .filter(({ transientAttributes }) =>
      transientAttributes.some(({ pairs }) => pairs.some(({ name }) => name === formerNodeAttribute)),
    )
    .map(({ id, uname }) => uname ?? id);
}

/** The names of the nodes of the CIB that can run resources. */
export function pairNodesOf(cib: Cib): readonly string[] {
  const former = formerNodesOf(cib);
  return cib.configuration.nodes.map(({ uname }) => uname).filter((name) => !former.includes(name));
}

/** @param wanted - a name or an ID. @param named - the nodes that must stay. */
export function removeFormerNode(cib: Cib, wanted: string, named: readonly string[]): Result<NodeRemoved> {
  const { nodes, constraints } = cib.configuration;
  const found = nodes.find(({ uname }) => uname === wanted) ?? nodes.find(({ id }) => id === wanted);
  const node = found?.uname ?? wanted;
  if (named.includes(node)) return failure('crm-pair-has-two', { node });
  if (found === undefined) return failure('crm-no-such-object', { id: wanted, kind: 'node' });
  const configuration = { ...cib.configuration, nodes: nodes.filter((each) => each !== found) };
  const status = {
    ...cib.status,
    nodes: cib.status.nodes.filter(({ id, uname }) => id !== found.id && uname !== node),
  };
  const naming = constraints.filter((each) => each.kind === 'location' && each.node === node).map(({ id }) => id);
  return success({ cib: { ...cib, configuration, status }, node, constraints: naming });
}
