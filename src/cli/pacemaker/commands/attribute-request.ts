/**
 * Queries, sets or deletes attributes for `crm_attribute`, `crm_standby` and `crm_master`, and prints Pacemaker's
 * messages. Each of those commands translates its options into an `AttributeRequest`. `src/admin/attributes.ts` makes
 * the change.
 */

import { applyAttributeChange, checkAttributeValue, setTransientAttribute } from '../../../admin/attributes.ts';
import { type OpenTree, readTree } from '../../../admin/cib-session.ts';
import { type CibNode, findNode } from '../../../admin/nodes.ts';
import { unknownOptionWarning } from '../../../admin/option-warnings.ts';
import { keeping, keptByAttribute } from '../../../admin/temporary-change.ts';
import { escapeLine } from '../../../core/base/control-characters.ts';
import type { Pattern } from '../../../core/base/posix-pattern.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { type PairLocation, pairsIn, type Scope } from '../../../core/cib/nvpairs.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';
import { checkMoves, commitEditedTree } from '../../common/pacemaker/commit.ts';
import { element } from '../../common/pacemaker/element.ts';
import { exclusiveOptions, repeatedOption, usageError } from './argument-checks.ts';
import { localNode } from './local-node.ts';

export type AttributeAction =
  | { readonly kind: 'query'; readonly defaultValue?: string | undefined }
  | { readonly kind: 'update'; readonly value: string }
  | { readonly kind: 'delete' };

export interface AttributeRequest {
  readonly action: AttributeAction;
  /**
   * The section of the CIB: `nodes` for permanent node attributes, `status` for transient ones, or another such as
   * `crm_config`.
   */
  readonly scope: Scope;
  /** For the scopes `nodes` and `status`. `undefined` is the local node. */
  readonly node: string | undefined;
  /** A query without a name, pattern or ID lists all attributes. */
  readonly name: string | undefined;
  readonly pattern?: Pattern | undefined;
  /** Selects only the `<nvpair>` with this XML ID. */
  readonly pairId?: string | undefined;
  /** Selects only the attribute set with this XML ID. */
  readonly setId?: string | undefined;
  readonly isUtilization?: boolean;
}

/** The XML attributes of an `<nvpair>`: `id`, `name` and `value`. */
type Pair = Readonly<Record<string, string>>;

/** Returns the action that the options select. Of `--update` and `--delete` the last one counts, as in Pacemaker. */
export function actionOf({ options }: Call, defaultValue?: string): AttributeAction {
  const last = options.order.findLast(({ long }) => long === 'update' || long === 'delete');
  if (last === undefined) return { kind: 'query', defaultValue };
  return last.long === 'update' ? { kind: 'update', value: last.value } : { kind: 'delete' };
}

/** Returns why the options that the three commands have in common must be refused, if they must. */
export function mistakeInAttributeOptions(call: Call): string | undefined {
  const lifetime = call.options.get('lifetime');
  if (lifetime !== undefined && scopeOfLifetime(lifetime) === undefined)
    return `the lifetime must be reboot or forever, not "${lifetime}"`;
  return (
    repeatedOption(call, [
      'name',
      'pattern',
      'promotion',
      'resource',
      'node',
      'update',
      'lifetime',
      'type',
      'id',
      'set-name',
    ]) ??
    exclusiveOptions(call, ['query', 'update']) ??
    exclusiveOptions(call, ['query', 'delete'])
  );
}

export function scopeOfLifetime(lifetime: string | undefined): 'status' | 'nodes' | undefined {
  if (lifetime?.toLowerCase() === 'reboot') return 'status';
  return lifetime?.toLowerCase() === 'forever' ? 'nodes' : undefined;
}

/** The transient or permanent node attribute in which an agent stores its promotion score. */
export const promotionAttribute = (resource: string): string => `master-${resource}`;

export const isNodeScope = (scope: Scope): boolean => scope === 'nodes' || scope === 'status';

/** Returns the named node or the local one. If the CIB has no such node, prints an error and returns the exit code. */
export async function resolveNode(call: Call, cib: Cib, name: string | undefined): Promise<CibNode | number> {
  const wanted = name ?? (await localNode(call));
  const node = findNode(cib, wanted);
  if (node !== undefined) return node;
  call.printError(`${call.name}: The configuration has no node named ${wanted}`);
  return exitCodes['no-such-object'];
}

export async function runAttributeRequest(call: Call, request: AttributeRequest): Promise<number> {
  const { action, scope, setId, isUtilization = false } = request;
  // Transient attributes exist only in a running cluster or in a named file, not in a stopped node's stored CIB.
  const source = await (scope === 'status' ? call.openRunning() : call.open());
  const tree = source.ok ? await readTree(source.value) : source;
  if (!tree.ok) return call.failWithProblem(tree.problem);
  const node = isNodeScope(scope) ? await resolveNode(call, tree.value.cib, request.node) : undefined;
  if (typeof node === 'number') return node;
  const location = { scope, set: setId, ...(node === undefined ? {} : { nodeId: node.id, isUtilization }) };
  const pairs = pairsIn(tree.value.root, location)
    .map(({ pair }) => pair.attributes)
    .filter((pair) => isSelected(pair, request));
  if (action.kind === 'query') return printPairs(call, request, pairs, action.defaultValue);
  return change(call, request, { tree: tree.value, location, node, pairs });
}

function isSelected(pair: Pair, { name, pattern, pairId }: AttributeRequest): boolean {
  if (pairId !== undefined && pair['id'] !== pairId) return false;
  if (pattern !== undefined) return pattern.test(pair['name'] ?? '');
  return name === undefined || pair['name'] === name;
}

const failNotFound = (call: Call): number => call.fail(exitCodes['no-such-object'], 'No such device or address');

function printPairs(
  call: Call,
  request: AttributeRequest,
  pairs: readonly Pair[],
  defaultValue: string | undefined,
): number {
  const { scope } = request;
  if (pairs.length === 0 && defaultValue === undefined) return failNotFound(call);
  const shown = pairs.length > 0 ? pairs : [{ name: request.name ?? '', value: defaultValue }];
  for (const { name = '', value = '' } of shown) {
    const xml = element('attribute', { name, value, scope });
    if (call.options.has('quiet')) call.printValue(value, xml);
    else call.print(escapeLine(`scope=${scope}  name=${name} value=${value}`), xml);
  }
  return exitCodes.ok;
}

interface Target {
  readonly tree: OpenTree;
  readonly location: PairLocation;
  readonly node: CibNode | undefined;
  /** The existing pairs that the request selects. */
  readonly pairs: readonly Pair[];
}

async function change(call: Call, request: AttributeRequest, { tree, location, node, pairs }: Target): Promise<number> {
  const { action, scope, name, pattern, pairId } = request;
  if (!name && pattern === undefined && pairId === undefined)
    return usageError(call, `--${action.kind} needs --name or --pattern`);
  // From here on, an undefined value means a deletion.
  const value = action.kind === 'update' ? action.value : undefined;
  const existingNames = [...new Set(pairs.map((pair) => pair['name'] ?? ''))];
  const names = name && value !== undefined ? [name] : existingNames;
  if (names.length === 0 && value !== undefined && pattern !== undefined) call.warn('no attribute matches the pattern');
  // An attribute that does not exist is already deleted, and a pattern may match nothing. An ID must exist.
  if (names.length === 0) return value === undefined || pattern !== undefined ? exitCodes.ok : failNotFound(call);
  if (name && value !== undefined && pairs.length > 1) {
    const ids = pairs.map((pair) => pair['id']).join(', ');
    call.printError(`${call.name}: ${name} is set more than once (${ids}). Choose one with --id or --set-name.`);
    return call.fail(exitCodes.multiple);
  }
  const changes = names.map((attribute) => ({ location, name: attribute, value, pairId }));
  const invalid = changes.map(checkAttributeValue).find((checked) => !checked.ok);
  if (invalid !== undefined) return call.failWithProblem(invalid.problem);
  // A name that is not a known option may be a typing mistake. It is stored anyway.
  const warning = name && value !== undefined ? unknownOptionWarning(location, name) : undefined;
  if (warning !== undefined) call.warn(warning);

  // A running cluster (`isLive`) keeps transient attributes in its daemon, so they are set by request and not by a
  // commit.
  if (tree.source.isLive && scope === 'status' && node !== undefined) {
    // Agents set their other attributes in every monitor, which must stay cheap.
    const losing = name === 'standby' && applyAttributeChange(tree.root, changes[0]!) && (await checkMoves(call, tree));
    if (losing) return call.failWithProblem(losing);
    for (const attribute of names) {
      const done = await setTransientAttribute(call.runDir, node.uname, attribute, value);
      if (done.ok) continue;
      if (pattern === undefined || done.problem.code !== 'attribute-reserved')
        return call.failWithProblem(done.problem);
      call.warn(`${attribute} was skipped, because the cluster maintains it`);
    }
    return exitCodes.ok;
  }

  // `applyAttributeChange` edits the tree in place, and returns whether that changed anything.
  const applied = changes.filter((attributeChange) => applyAttributeChange(tree.root, attributeChange));
  const keeps = changes.flatMap(keptByAttribute);
  // Agents set the same value in every monitor. That must not create a new version of the configuration each time.
  if (applied.length === 0 && tree.source.isLive && keeping(tree, keeps) === undefined) return exitCodes.ok;
  // The third argument selects the version number to raise: `num_updates` for the status, and otherwise `epoch`.
  const code = await commitEditedTree(call, tree, scope === 'status' ? 'status' : 'configuration', keeps);
  if (code === exitCodes.ok && value === undefined && !call.options.has('quiet')) {
    const noun = isNodeScope(scope) ? 'attribute' : 'option';
    for (const pair of pairs) call.print(`Deleted ${scope} ${noun}: id=${pair['id']} name=${pair['name']}`);
  }
  return code;
}
