import { type Result, success } from '../../../core/base/result.ts';
import type { Cib, NodeDefinition } from '../../../core/cib/model.ts';
import { noSuchObject } from '../context/shell-context.ts';

/** The node that is named, or the one on which we are. */
export function nodeMeant(cib: Cib, name: string | undefined, own: string): Result<NodeDefinition> {
  const wanted = name ?? own;
  const found = cib.configuration.nodes.find(({ uname, id }) => uname === wanted || id === wanted);
  return found === undefined ? noSuchObject(wanted, 'node') : success(found);
}
