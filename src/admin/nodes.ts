/**
 * Finds nodes by name, and removes former nodes for `crm node delete`, `crm cluster remove` and `crm_node -R`. A former
 * node is one that the CIB still contains but that ha.cf no longer names. Node names are host names, so case does not
 * matter.
 */

import { join } from 'node:path';
import { ask } from '../client/connection.ts';
import { failure, type Result, success } from '../core/base/result.ts';
import type { Cib } from '../core/cib/model.ts';
import { formerNodeAttribute } from '../core/scheduler/cluster-state/nodes.ts';
import type { Directories } from '../protocol/directories.ts';
import { readSettingsText } from './input-text.ts';
import { noSuchObject } from './resources.ts';

/** A node's ID and name, spelled as in the CIB. */
export interface CibNode {
  readonly id: string;
  readonly uname: string;
}

export const isSameNodeName = (left: string, right: string): boolean => left.toLowerCase() === right.toLowerCase();

/** Finds a node by its name, in the configuration or else in the status section. An exact match is preferred. */
export function findNode({ configuration, status }: Cib, name: string): CibNode | undefined {
  const inStatus = status.nodes.flatMap(({ id, uname }) => (uname === undefined ? [] : [{ id, uname }]));
  const nodes: readonly CibNode[] = [...configuration.nodes, ...inStatus];
  return nodes.find(({ uname }) => uname === name) ?? nodes.find(({ uname }) => isSameNodeName(uname, name));
}

/** Finds a node by its name or, as crmsh also allows, by its ID. */
export function requireNode(cib: Cib, nameOrId: string): Result<CibNode> {
  const node = findNode(cib, nameOrId) ?? cib.configuration.nodes.find(({ id }) => id === nameOrId);
  return node === undefined ? noSuchObject(nameOrId, 'node') : success(node);
}

/**
 * The names of the cluster's members, in lower case. The two lists differ if ha.cf was edited after the daemon started.
 */
export interface MemberNames {
  /** Empty if the daemon is not running. */
  readonly running: readonly string[];
  /** Empty if ha.cf cannot be read. */
  readonly configured: readonly string[];
}

export async function readMemberNames({ haDir, runDir }: Pick<Directories, 'haDir' | 'runDir'>): Promise<MemberNames> {
  const status = await ask(runDir, 'status', {});
  const running = status.ok ? status.value.nodes.map(({ name }) => name) : [];
  try {
    return { running, configured: nodesInHaCf(readSettingsText(join(haDir, 'ha.cf'))) };
  } catch {
    return { running, configured: [] };
  }
}

/** Returns the names in the `node` lines of an ha.cf, in lower case. */
export function nodesInHaCf(text: string): readonly string[] {
  const lines = text.matchAll(/^\s*node\s+([^#\r\n]+)/gim);
  return [...lines].flatMap(([, names = '']) => names.trim().toLowerCase().split(/\s+/));
}

export const isNamedMember = ({ running, configured }: MemberNames, name: string): boolean =>
  [...running, ...configured].includes(name.toLowerCase());

/** Returns the nodes that a running cluster has flagged as former nodes. A CIB without a status section has none. */
export function formerNodesOf({ status }: Cib): readonly string[] {
  return status.nodes
    .filter(({ transientAttributes }) =>
      transientAttributes.some(({ pairs }) => pairs.some(({ name }) => name === formerNodeAttribute)),
    )
    .map(({ id, uname }) => uname ?? id);
}

/** Returns the names of the nodes in the CIB that can run resources. */
export function pairNodesOf(cib: Cib): readonly string[] {
  const former = formerNodesOf(cib);
  return cib.configuration.nodes.map(({ uname }) => uname).filter((name) => !former.includes(name));
}

export interface NodeRemoved {
  readonly cib: Cib;
  readonly node: string;
  /**
   * The IDs of location constraints that name the node. They are kept, because they may be wanted for its successor.
   */
  readonly constraints: readonly string[];
}

/**
 * Removes a node from the configuration and the status section.
 *
 * @param members - must not be removed. It is `undefined` for a CIB in a file, to which this machine's ha.cf does not
 * apply.
 */
export function removeFormerNode(cib: Cib, nameOrId: string, members: MemberNames | undefined): Result<NodeRemoved> {
  const found = requireNode(cib, nameOrId);
  const node = found.ok ? found.value.uname : nameOrId;
  // A cluster always has two members, so a current one cannot be removed, even if the CIB does not contain it.
  if (members !== undefined && isNamedMember(members, node)) return failure('crm-pair-has-two', { node });
  if (!found.ok) return found;
  const isOtherNode = ({ id, uname }: { readonly id: string; readonly uname?: string }): boolean =>
    id !== found.value.id && uname !== node;
  const configuration = { ...cib.configuration, nodes: cib.configuration.nodes.filter(isOtherNode) };
  const status = { ...cib.status, nodes: cib.status.nodes.filter(isOtherNode) };
  const constraints = configuration.constraints
    .filter((constraint) => constraint.kind === 'location' && isSameNodeName(constraint.node ?? '', node))
    .map(({ id }) => id);
  return success({ cib: { ...cib, configuration, status }, node, constraints });
}
