/** `crm_standby`, `crm_failcount` and `crm_master`: single attributes under names of their own. */

import { readTree } from '../../../admin/cib-session.ts';
import { ask } from '../../../client/connection.ts';
import { pairsIn } from '../../../core/cib/nvpairs.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { OptionTable } from '../../common/options.ts';
import type { Call, CrmCommand } from '../../common/pacemaker/command.ts';
import { parseMilliseconds } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import { placeOf, promotionAttribute, runAttributeRequest } from './crm-attribute.ts';
import { localNode } from './local-node.ts';

const node = { long: 'node', short: 'NU', also: ['uname'], value: 'NODE', help: 'that node instead of this one' };
const query = { long: 'query', short: 'G', also: ['get-value'], help: 'print it' };
const remove = { long: 'delete', short: 'D', help: 'take it away' };
const lifetime = { long: 'lifetime', short: 'l', value: 'LIFETIME', help: 'reboot or forever' };

const standbyGrammar: OptionTable = [
  query,
  { long: 'update', short: 'v', aliases: ['attr-value'], value: 'VALUE', help: 'on or off' },
  remove,
  node,
  lifetime,
  { long: 'id', short: 'i', value: 'ID', help: 'only the pair with this XML id' },
  { long: 'quiet', short: 'qQ', help: 'print the value alone' },
];

export const crmStandby: CrmCommand = {
  summary: 'Whether a node may run resources.',
  synopsis: '[-N NODE] [-G | -v on|off | -D] [-l reboot|forever]',
  examples: [['Empty a node, and use it again:', 'crm_standby -N node1 -v on\ncrm_standby -N node1 -D']],
  optionTable: standbyGrammar,
  reportsAs: 'crm_attribute',
  async run(call) {
    const { options } = call;
    const isQuiet = options.has('quiet');
    const request = { node: options.get('node'), name: 'standby', pairId: options.get('id'), isQuiet };
    const [value, isDeleted] = [options.get('update'), options.has('delete')];
    if (value !== undefined || isDeleted || options.has('lifetime')) {
      const scope = options.get('lifetime') === 'reboot' ? 'status' : 'nodes';
      return runAttributeRequest(call, {
        ...request,
        scope,
        value,
        isDeleted,
        ...(isDeleted ? {} : { fallback: 'off' }),
      });
    }
    // What ends with the next start goes before what stays.
    const isSet = await hasAttribute(call, request.node, 'standby', 'nodes');
    const isPassing = await hasAttribute(call, request.node, 'standby', 'status');
    return runAttributeRequest(call, { ...request, scope: isPassing || !isSet ? 'status' : 'nodes', fallback: 'off' });
  },
};

async function hasAttribute(call: Call, of: string | undefined, name: string, scope: 'nodes' | 'status') {
  const source = await call.open();
  const tree = source.ok ? await readTree(source.value) : source;
  if (!tree.ok) return false;
  const named = of ?? (await localNode(call));
  if (!tree.value.cib.configuration.nodes.some(({ uname }) => uname === named)) return false;
  const place = await placeOf(call, { scope, node: named, name }, tree.value.cib);
  return (
    typeof place === 'object' && pairsIn(tree.value.root, place).some(({ pair }) => pair.attributes['name'] === name)
  );
}

const failcountGrammar: OptionTable = [
  query,
  remove,
  { long: 'resource', short: 'r', aliases: ['resource-id'], value: 'RESOURCE', help: 'the resource (needed)' },
  { long: 'operation', short: 'n', value: 'OPERATION', help: 'only failures of this operation' },
  { long: 'interval', short: 'I', value: 'TIME', help: 'with this interval' },
  node,
  {
    long: 'update',
    short: 'v',
    aliases: ['value'],
    value: 'VALUE',
    help: 'let it count as having failed so often; 0 is the same as -D',
  },
  { long: 'quiet', short: 'qQ', help: 'print the value alone' },
];

export const crmFailcount: CrmCommand = {
  summary: 'How often a resource has failed on a node.',
  synopsis: '-r RESOURCE [-N NODE] -G | -v COUNT | -D [-n OPERATION -I TIME]',
  examples: [['How often has it failed there?', 'crm_failcount -r web -N node1 -G']],
  optionTable: failcountGrammar,
  async run(call) {
    const { options } = call;
    const resource = options.get('resource');
    const usage = (reason: string): number => {
      call.printError(`error: ${reason}`);
      return exitCodes.usage;
    };
    if (resource === undefined) return usage('resource name required');
    if (options.has('delete') || options.get('update') === '0') return forgetFailures(call, resource);
    const count = countIn(options.get('update'));
    if (count !== undefined) return setFailures(call, resource, count);
    if (!options.has('query')) return usage('must specify a command');
    return tellFailures(call, resource);
  },
};

const infinity = 1_000_000;

function countIn(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (/^\+?INFINITY$/i.test(text)) return infinity;
  return /^\d{1,7}$/.test(text) ? Math.min(Number(text), infinity) : undefined;
}

async function setFailures(call: Call, resource: string, count: number): Promise<number> {
  const node = call.options.get('node');
  const done = await ask(call.runDir, 'failures', { resource, count, ...(node === undefined ? {} : { node }) });
  return done.ok ? exitCodes.ok : call.failWithProblem(done.problem);
}

async function tellFailures(call: Call, resource: string): Promise<number> {
  const { options } = call;
  const source = await call.open();
  const tree = source.ok ? await readTree(source.value) : source;
  if (!tree.ok) return call.failWithProblem(tree.problem);
  const place = await placeOf(call, { scope: 'status', node: options.get('node'), name: undefined }, tree.value.cib);
  if (typeof place === 'number') return place;
  const operation = options.get('operation');
  const intervalMs = parseMilliseconds(options.get('interval') ?? '0') ?? 0;
  const asked = `fail-count-${resource}${operation === undefined ? '' : `#${operation}_${intervalMs}`}`;
  const counts = pairsIn(tree.value.root, place)
    .map(({ pair }) => pair.attributes)
    .filter(({ name = '' }) => name === asked || (operation === undefined && name.startsWith(`${asked}#`)))
    .map(({ value = '0' }) => (value === 'INFINITY' ? Number.POSITIVE_INFINITY : Number(value)));
  const sum = counts.reduce((one, other) => one + other, 0);
  const value = sum >= 1_000_000 ? 'INFINITY' : String(sum);
  call.print(
    options.has('quiet') ? value : `scope=status  name=${asked} value=${value}`,
    element('attribute', { name: asked, value, scope: 'status' }),
  );
  return exitCodes.ok;
}

export async function forgetFailures(call: Call, resource: string | undefined, looks = false): Promise<number> {
  const source = await call.open();
  if (!source.ok) return call.failWithProblem(source.problem);
  if (!source.value.isLive) {
    call.printError(`${call.name}: Failures are kept by a running cluster; ${source.value.name} was not changed`);
    return exitCodes.disconnected;
  }
  const node = call.options.get('node');
  const done = await ask(call.runDir, 'cleanup', {
    ...(resource === undefined ? {} : { group: resource }),
    ...(node === undefined ? {} : { node }),
    ...(looks ? { looks } : {}),
  });
  return done.ok ? exitCodes.ok : call.failWithProblem(done.problem);
}

const masterGrammar: OptionTable = [
  query,
  { long: 'update', short: 'v', aliases: ['attr-value'], value: 'SCORE', help: 'set it' },
  remove,
  { long: 'resource', short: 'r', value: 'RESOURCE', help: 'the resource; else the one whose agent calls' },
  node,
  lifetime,
  { long: 'quiet', short: 'qQ', help: 'print the value alone' },
];

export const crmMaster: CrmCommand = {
  summary: 'How much a resource would like to be promoted on a node.',
  synopsis: '[-r RESOURCE] [-N NODE] [-l reboot|forever] -G | -v SCORE | -D',
  examples: [['In an agent, after looking at the data:', 'crm_master -l reboot -v 10']],
  optionTable: masterGrammar,
  reportsAs: 'crm_attribute',
  run(call) {
    const { options, terminal } = call;
    const resource = options.get('resource') ?? terminal.environment['OCF_RESOURCE_INSTANCE'];
    if (!resource) {
      call.printError('error: No resource specified');
      return Promise.resolve(exitCodes.error);
    }
    return runAttributeRequest(call, {
      scope: options.get('lifetime') === 'reboot' ? 'status' : 'nodes',
      node: options.get('node'),
      name: promotionAttribute(resource),
      value: options.get('update'),
      isDeleted: options.has('delete'),
      isQuiet: options.has('quiet'),
    });
  },
};
