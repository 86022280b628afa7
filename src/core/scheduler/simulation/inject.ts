/**
 * Changes the status of a CIB as if something had happened: a node joins, leaves or fails, quorum or a ticket changes,
 * or an operation returns a result. What-if commands, such as `crm_simulate --node-fail`, call this before they run the
 * scheduler.
 */

import { failure, type Result, success } from '../../base/result.ts';
import { primitivesIn } from '../../cib/ignored-settings.ts';
import type { Attributes, Cib, ResourceDefinition } from '../../cib/model.ts';
import { parseBoolean } from '../../cib/values.ts';
import type { OperationSpec } from './operation-spec.ts';
import { type OperationResult, StatusEditor } from './status-editor.ts';

export type Injection =
  | { readonly kind: 'node'; readonly node: string; readonly state: 'up' | 'down' | 'failed' }
  | { readonly kind: 'quorum'; readonly have: boolean }
  | { readonly kind: 'ticket'; readonly ticket: string; readonly attributes: Attributes }
  | { readonly kind: 'operation'; readonly operation: OperationSpec };

/** Returns the changed CIB, or the problem `simulate-no-such-node` or `simulate-no-such-resource`. */
export function inject(cib: Cib, injections: readonly Injection[], nowS: number): Result<Cib> {
  const status = new StatusEditor(cib, nowS);
  const known = nodeNames(cib);
  let { attributes } = cib;
  let { tickets } = cib.status;
  for (const injection of injections) {
    const subject = injection.kind === 'operation' ? injection.operation : injection;
    const node = 'node' in subject ? subject.node : undefined;
    if (node !== undefined && !known.includes(node))
      return failure('simulate-no-such-node', { node, known: known.join(' ') });
    if (injection.kind === 'node') injectNodeState(status, injection.node, injection.state);
    else if (injection.kind === 'quorum') attributes = { ...attributes, 'have-quorum': injection.have ? '1' : '0' };
    else if (injection.kind === 'ticket') {
      const { ticket, attributes: injected } = injection;
      const before = tickets.find(({ id }) => id === ticket) ?? { id: ticket, attributes: {} };
      const after = { ...before, attributes: { ...before.attributes, ...injected } };
      tickets = [...tickets.filter((candidate) => candidate !== before), after];
    } else {
      const injected = injectOperation(cib, status, injection.operation);
      if (!injected.ok) return injected;
    }
  }
  const after = status.finish();
  return success({ ...after, attributes, status: { ...after.status, tickets } });
}

function nodeNames({ configuration, status }: Cib): string[] {
  const names = [...configuration.nodes.map(({ uname }) => uname), ...status.nodes.flatMap(({ uname }) => uname ?? [])];
  return [...new Set(names)];
}

function injectNodeState(status: StatusEditor, node: string, state: 'up' | 'down' | 'failed'): void {
  // A node that left cleanly has stopped its resources. A failed node keeps its last recorded history.
  if (state === 'down') status.nodeDown(node);
  else
    status.setNodeAttributes(node, {
      // A failed node is no longer a member (`in_ccm`) but is still `expected` to be one, which makes it unclean.
      in_ccm: String(state === 'up'),
      crmd: 'online',
      join: 'member',
      expected: 'member',
    });
}

function injectOperation(cib: Cib, status: StatusEditor, operation: OperationSpec): Result<void> {
  const { resource, node, task, intervalMs, rc } = operation;
  const found = definitionOf(cib, resource);
  if (found === undefined) return failure('simulate-no-such-resource', { resource });
  const event = { node, resource: found.recordedAs, task, intervalMs };
  status.record({ ...event, rc, agent: found.agent });
  // "Not running" is no failure for a non-recurring operation, such as a probe or a stop.
  if (rc !== 0 && !(rc === 7 && intervalMs === 0)) status.countFailure(event);
  return success(undefined);
}

interface Definition {
  readonly recordedAs: string;
  readonly agent: OperationResult['agent'];
}

/** Finds a primitive by its ID, or by `ID:0` if it is cloned. Only unique instances are recorded with their number. */
function definitionOf({ configuration }: Cib, name: string): Definition | undefined {
  const id = name.replace(/:\d+$/, '');
  for (const resource of configuration.resources) {
    const primitive = primitivesIn(resource).find((candidate) => candidate.id === id || candidate.id === name);
    if (primitive === undefined) continue;
    // A primitive that refers to a template takes its class, provider and type from there.
    const template = configuration.templates.find((candidate) => candidate.id === primitive.template);
    return { recordedAs: isUnique(resource) ? name : primitive.id, agent: template ?? primitive };
  }
  return undefined;
}

function isUnique(resource: ResourceDefinition): boolean {
  const pairs = resource.kind === 'clone' ? resource.meta.flatMap((set) => set.pairs) : [];
  return pairs.some(
    ({ name, value }) => name?.replaceAll('_', '-') === 'globally-unique' && parseBoolean(value) === true,
  );
}
