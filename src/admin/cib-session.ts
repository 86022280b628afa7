/** A configuration as a tree that a command changes in place, and how it goes back to where it came from. */

import type { Terminal } from '../cli/common/terminal.ts';
import type { CibCommitted, CibSource } from '../client/cib-source.ts';
import { type Result, success } from '../core/base/result.ts';
import type { Cib } from '../core/cib/model.ts';
import {
  ensureChild,
  ensureSection,
  findId,
  type MutableElement,
  toMutableTree,
  walk,
} from '../core/cib/mutable-tree.ts';
import { writeXml } from '../core/cib/xml/write.ts';
import { parseCib } from '../core/cib/xml.ts';

export { ensureChild, ensureSection, findId, type MutableElement, toMutableTree, walk };

export interface OpenTree {
  readonly cib: Cib;
  readonly root: MutableElement;
  readonly base: string;
  readonly source: CibSource;
}

export async function readTree(source: CibSource): Promise<Result<OpenTree>> {
  const reading = await source.read();
  if (!reading.ok) return reading;
  const parsed = parseCib(reading.value.text);
  if (!parsed.ok) return parsed;
  const { cib, positions } = parsed.value;
  // As it was written, down to the order of attributes.
  return success({ cib, root: toMutableTree(positions.root), base: reading.value.base, source });
}

/**
 * Commits, and prints the warning if the change is stored on one node only. A change of the status alone counts as an update, any other
 * one as a new epoch; a running cluster numbers by itself.
 */
export async function commitTree(
  { root, base, source }: OpenTree,
  { name, terminal }: { readonly name: string; readonly terminal: Pick<Terminal, 'error'> },
  kind: 'configuration' | 'status' = 'configuration',
): Promise<Result<CibCommitted>> {
  const { attributes } = root;
  const next = (name: string): string => String((Number.parseInt(attributes[name] ?? '0', 10) || 0) + 1);
  if (kind === 'status') attributes['num_updates'] = next('num_updates');
  else {
    attributes['epoch'] = next('epoch');
    attributes['num_updates'] = '0';
  }
  const committed = await source.commit(writeXml(root), base, name);
  if (committed.ok && committed.value.notice !== undefined) terminal.error(`${name}: ${committed.value.notice}\n`);
  return committed;
}
