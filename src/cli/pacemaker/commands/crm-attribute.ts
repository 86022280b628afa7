/** `crm_attribute`: attributes of nodes and options of the cluster, for agents and scripts. */

import { commitTree, type OpenTree, readTree } from '../../../admin/cib-session.ts';
import { ask } from '../../../client/connection.ts';
import type { Cib } from '../../../core/cib/model.ts';
import {
  type FoundPair,
  nodeIdOf,
  type PairLocation,
  pairsIn,
  removePair,
  type Scope,
  setPair,
} from '../../../core/cib/nvpairs.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { OptionTable } from '../../common/options.ts';
import type { Call, CrmCommand } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import { localNode } from './local-node.ts';

const optionTable: OptionTable = [
  { long: 'name', short: 'n', aliases: ['attr-name'], value: 'NAME', help: 'the attribute or option' },
  { long: 'pattern', short: 'P', value: 'PATTERN', help: 'all attributes that match this regular expression' },
  {
    long: 'promotion',
    short: 'p',
    value: 'RESOURCE',
    valueIsOptional: true,
    help: 'the promotion score of RESOURCE, or of the one whose agent calls; -l is reboot then',
  },
  { long: 'id', short: 'i', value: 'ID', help: 'only the pair with this XML id' },
  { long: 'set-name', short: 's', value: 'ID', help: 'only in the set with this XML id' },
  { long: 'query', short: 'G', aliases: ['get-value'], help: 'print the value (unless told otherwise)' },
  { long: 'update', short: 'v', aliases: ['attr-value'], value: 'VALUE', help: 'set it; NAME++ and NAME+=5 count on' },
  { long: 'delete', short: 'D', aliases: ['delete-attr'], help: 'take it away' },
  { long: 'default', short: 'd', value: 'VALUE', help: 'what to print where there is none' },
  { long: 'lifetime', short: 'l', value: 'LIFETIME', help: 'reboot: until the node leaves the cluster; or forever' },
  { long: 'node', short: 'NU', aliases: ['uname', 'node-uname'], value: 'NODE', help: 'an attribute of this node' },
  {
    long: 'type',
    short: 't',
    value: 'SECTION',
    help: 'crm_config, rsc_defaults, op_defaults, tickets, nodes or status',
  },
  { long: 'utilization', short: 'z', help: 'what the node can carry' },
  { long: 'quiet', short: 'qQ', help: 'print the value alone' },
];

export const crmAttribute: CrmCommand = {
  summary: 'Asks for and changes attributes of nodes and options of the cluster.',
  synopsis: '[-N NODE] [-l reboot|forever] -n NAME [-G | -v VALUE | -D] [-q]',
  examples: [
    ['May resources start without fencing?', 'crm_attribute -n stonith-enabled -G -q'],
    ['A word for the place of a node, for rules of location constraints:', 'crm_attribute -N node1 -n site -v cellar'],
  ],
  optionTable,
  run: (call) => {
    const { options } = call;
    const promoted = options.get('promotion');
    const resource = promoted || call.terminal.environment['OCF_RESOURCE_INSTANCE'];
    if (promoted !== undefined && !resource) {
      call.printError(
        `${call.name}: -p/--promotion must be called from an OCF resource agent or with a resource ID specified`,
      );
      return Promise.resolve(exitCodes.usage);
    }
    const lifetime = options.get('lifetime') ?? (promoted === undefined ? undefined : 'reboot');
    if (lifetime !== undefined && lifetime !== 'reboot' && lifetime !== 'forever') {
      call.printError(`${call.name}: a lifetime is reboot or forever, not ${lifetime}`);
      return Promise.resolve(exitCodes.usage);
    }
    const type = options.get('type');
    const name = promoted === undefined ? options.get('name') : promotionAttribute(resource!);
    return runAttributeRequest(call, {
      scope: scopeOf(type, lifetime, options.has('node')),
      node: options.get('node'),
      name,
      pattern: options.get('pattern'),
      pairId: options.get('id'),
      set: options.get('set-name'),
      isUtilization: options.has('utilization'),
      value: options.get('update'),
      isDeleted: options.has('delete'),
      fallback: options.get('default'),
      isQuiet: options.has('quiet'),
    });
  },
};

export const promotionAttribute = (resource: string): string => `master-${resource}`;

export interface AttributeRequest {
  readonly scope: Scope;
  readonly node: string | undefined;
  readonly name: string | undefined;
  readonly pattern?: string | undefined;
  readonly pairId?: string | undefined;
  readonly set?: string | undefined;
  readonly isUtilization?: boolean;
  readonly value?: string | undefined;
  readonly isDeleted?: boolean;
  readonly fallback?: string | undefined;
  readonly isQuiet?: boolean;
}

const scopes: Readonly<Record<string, Scope>> = {
  crm_config: 'crm_config',
  rsc_defaults: 'rsc_defaults',
  op_defaults: 'op_defaults',
  tickets: 'tickets',
  nodes: 'nodes',
  status: 'status',
};

function scopeOf(type: string | undefined, lifetime: string | undefined, isOfNode: boolean): Scope {
  if (lifetime === 'reboot') return 'status';
  if (lifetime === 'forever') return 'nodes';
  return scopes[type ?? ''] ?? (isOfNode ? 'nodes' : 'crm_config');
}

const isOfNode = (scope: Scope): scope is 'nodes' | 'status' => scope === 'nodes' || scope === 'status';

export async function runAttributeRequest(call: Call, request: AttributeRequest): Promise<number> {
  const source = await (request.scope === 'status' ? call.openRunning() : call.open());
  if (!source.ok) return call.failWithProblem(source.problem);
  const tree = await readTree(source.value);
  if (!tree.ok) return call.failWithProblem(tree.problem);
  const place = await placeOf(call, request, tree.value.cib);
  if (typeof place === 'number') return place;
  const found = pairsIn(tree.value.root, place).filter(({ pair }) => isAsked(pair.attributes, request));
  if (request.isDeleted) return remove(call, request, { tree: tree.value, place, found });
  if (request.value !== undefined) return change(call, request, { tree: tree.value, place, found });
  return tell(call, request, found);
}

export async function placeOf(call: Call, request: AttributeRequest, cib: Cib): Promise<PairLocation | number> {
  const { scope, set, isUtilization = false } = request;
  if (!isOfNode(scope)) return { scope, set };
  const name = request.node ?? (await localNode(call));
  const nodeId = nodeIdOf(cib, name);
  if (nodeId !== undefined) return { scope, nodeId, set, isUtilization };
  call.printError(`${call.name}: Could not map name=${name} to a UUID`);
  return exitCodes['no-such-object'];
}

function isAsked(attributes: Readonly<Record<string, string>>, { name, pattern, pairId }: AttributeRequest): boolean {
  if (pairId !== undefined && attributes['id'] !== pairId) return false;
  if (pattern !== undefined) return new RegExp(pattern).test(attributes['name'] ?? '');
  return name === undefined || attributes['name'] === name;
}

interface Found {
  readonly tree: OpenTree;
  readonly place: PairLocation;
  readonly found: readonly FoundPair[];
}

function tell(call: Call, { scope, name, fallback, isQuiet }: AttributeRequest, found: readonly FoundPair[]): number {
  const pairs = found.map(({ pair }) => pair.attributes);
  if (pairs.length === 0 && fallback !== undefined) pairs.push({ name: name ?? '', value: fallback });
  if (pairs.length === 0) return call.fail(exitCodes['no-such-object'], 'No such device or address');
  for (const { name: known = '', value = '' } of pairs)
    call.print(
      isQuiet ? value : `scope=${scope}  name=${known} value=${value}`,
      element('attribute', { name: known, value, scope }),
    );
  return exitCodes.ok;
}

async function remove(call: Call, request: AttributeRequest, { tree, place, found }: Found): Promise<number> {
  if (found.length === 0) return exitCodes.ok;
  if (isLiveStatus(tree, place)) return tellDaemon(call, tree, place, found.map(nameOfPair), undefined);
  for (const each of found) removePair(each);
  const committed = await commitTree(tree, call, place.scope === 'status' ? 'status' : 'configuration');
  if (!committed.ok) return call.failWithProblem(committed.problem);
  const kind = isOfNode(request.scope) ? 'attribute' : 'option';
  if (!request.isQuiet)
    for (const { pair } of found)
      call.print(`Deleted ${request.scope} ${kind}: id=${pair.attributes['id']} name=${pair.attributes['name']}`);
  return exitCodes.ok;
}

async function change(call: Call, request: AttributeRequest, { tree, place, found }: Found): Promise<number> {
  const { value = '', name, pattern } = request;
  const names = pattern === undefined ? [name ?? ''] : found.map(nameOfPair);
  if (names.includes('')) {
    call.printError(`${call.name}: must specify attribute name or pattern to delete`);
    return exitCodes.usage;
  }
  if (isLiveStatus(tree, place)) return tellDaemon(call, tree, place, names, value);
  // Agents say the same again and again: that is no new configuration.
  const isSo = names.every((each) =>
    found.some((known) => nameOfPair(known) === each && known.pair.attributes['value'] === value),
  );
  if (isSo && tree.source.isLive) return exitCodes.ok;
  for (const each of names) setPair(tree.root, place, each, value);
  const committed = await commitTree(tree, call, place.scope === 'status' ? 'status' : 'configuration');
  return committed.ok ? exitCodes.ok : call.failWithProblem(committed.problem);
}

const nameOfPair = ({ pair }: FoundPair): string => pair.attributes['name'] ?? '';

/** Of a running cluster: each node writes its own. */
const isLiveStatus = ({ source }: OpenTree, { scope }: PairLocation): boolean => source.isLive && scope === 'status';

async function tellDaemon(
  call: Call,
  { cib }: OpenTree,
  { nodeId }: PairLocation,
  names: readonly string[],
  value: string | undefined,
): Promise<number> {
  const node = cib.configuration.nodes.find(({ id }) => id === nodeId)?.uname ?? nodeId ?? '';
  for (const name of names) {
    const done = await ask(call.runDir, 'attribute', { node, name, ...(value === undefined ? {} : { value }) });
    if (!done.ok) return call.failWithProblem(done.problem);
  }
  return exitCodes.ok;
}
