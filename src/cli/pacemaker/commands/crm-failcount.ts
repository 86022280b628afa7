/**
 * `crm_failcount`, which prints, sets or clears how often a resource has failed on a node. The scheduler moves a
 * resource away when that count reaches its `migration-threshold`. `src/admin/failures.ts` does the work.
 *
 * `isLive` means that the CIB comes from the running cluster, and not from a file. A running cluster is changed by a
 * request to its daemon, and a file by editing its status section. With `reprobe`, the cluster also checks again where
 * the resource runs.
 */
import { type OpenTree, readTree } from '../../../admin/cib-session.ts';
import {
  type FailureSelection,
  parseFailCount,
  readFailCount,
  requestCleanup,
  requestFailCount,
  selectedIntervalMs,
  withFailCount,
  withoutFailures,
} from '../../../admin/failures.ts';
import type { CibNode } from '../../../admin/nodes.ts';
import { resourcesNamed, withoutInstanceNumber } from '../../../admin/resources.ts';
import { printScore } from '../../../core/cib/values.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { OptionTable } from '../../common/options.ts';
import type { Call, CrmCommand } from '../../common/pacemaker/command.ts';
import { commitEditedCib } from '../../common/pacemaker/commit.ts';
import { element } from '../../common/pacemaker/element.ts';
import { exclusiveOptions, repeatedOption } from './argument-checks.ts';
import { resolveNode } from './attribute-request.ts';

const optionTable: OptionTable = [
  { long: 'query', short: 'G', aliases: ['get-value'], help: 'print the fail count' },
  { long: 'delete', short: 'D', help: 'clear the failures, on both nodes unless -N is given' },
  { long: 'resource', short: 'r', aliases: ['resource-id'], value: 'RESOURCE', help: 'the resource (required)' },
  { long: 'operation', short: 'n', value: 'OPERATION', help: 'with -G: count only failures of this operation' },
  { long: 'interval', short: 'I', value: 'TIME', help: 'with -n: the interval of that operation' },
  { long: 'node', short: 'NU', aliases: ['uname'], value: 'NODE', help: 'use this node instead of the local one' },
  { long: 'update', short: 'v', aliases: ['value'], value: 'VALUE', help: 'set the fail count; 0 is the same as -D' },
  { long: 'quiet', short: 'qQ', help: 'print only the value' },
];

export const crmFailcount: CrmCommand = {
  summary: 'Query, set or clear the fail count of a resource on a node.',
  synopsis: '-r RESOURCE [-N NODE] -G | -v COUNT | -D [-n OPERATION -I TIME]',
  examples: [['Print how often a resource has failed on a node:', 'crm_failcount -r web -N node1 -G']],
  optionTable,
  async run(call) {
    const { options } = call;
    const mistake = mistakeIn(call);
    if (mistake !== undefined) {
      call.printError(`error: ${mistake}`);
      return exitCodes.usage;
    }
    const resource = options.get('resource')!;
    // While the daemon is not running, `open` reads the CIB that it has stored. `openRunning` fails instead, unless
    // CIB_file names a file, because fail counts cannot be changed in the stored CIB.
    const source = await (options.has('query') ? call.open() : call.openRunning());
    const tree = source.ok ? await readTree(source.value) : source;
    if (!tree.ok) return call.failWithProblem(tree.problem);
    const count = parseFailCount(options.get('update') ?? '0')!;
    const clearsBothNodes = !options.has('query', 'node') && count === 0;
    const node = clearsBothNodes ? undefined : await resolveNode(call, tree.value.cib, options.get('node'));
    // A number is the exit code for an unknown node, whose error is already printed.
    if (typeof node === 'number') return node;
    if (options.has('query')) return printFailCount(call, tree.value, resource, node!);
    if (options.has('operation')) call.warn('--operation has no effect on a change, which applies to all operations');
    // A running daemon checks the ID itself, because it also knows the failures of deleted resources.
    const known = resourcesNamed(tree.value.cib, withoutInstanceNumber(resource));
    if (!known.ok && !tree.value.source.isLive) return call.failWithProblem(known.problem);
    if (count === 0) return cleanUpFailures(call, tree.value, { resource, node }, { reprobe: false });
    return setFailCount(call, tree.value, resource, node!, count);
  },
};

/** Returns why the command line must be refused, if it must. */
function mistakeIn(call: Call): string | undefined {
  const { options } = call;
  const [count, interval] = [options.get('update'), options.get('interval')];
  if (!options.has('resource')) return 'resource name required';
  if (!options.has('query', 'update', 'delete')) return 'Choose one of --query, --update and --delete';
  if (count !== undefined && parseFailCount(count) === undefined)
    return `"${count}" is not a fail count. Give a number or INFINITY`;
  if (interval !== undefined && selectedIntervalMs(interval) === undefined)
    return `"${interval}" is not an interval. Give a time such as 10s`;
  if (interval !== undefined && !options.has('operation')) return '--interval requires --operation';
  return (
    exclusiveOptions(call, ['query', 'update', 'delete']) ??
    repeatedOption(call, ['resource', 'node', 'update', 'operation', 'interval'])
  );
}

function printFailCount(call: Call, { cib }: OpenTree, resource: string, node: CibNode): number {
  const { options } = call;
  const hasFailed = (ms: number): boolean =>
    readFailCount(cib, resource, node, `${options.get('operation')}_${ms}`) > 0;
  const intervalMs = selectedIntervalMs(options.get('interval'), hasFailed);
  const operation = options.has('operation') ? `${options.get('operation')}_${intervalMs}` : undefined;
  const name = operation === undefined ? `fail-count-${resource}` : `fail-count-${resource}#${operation}`;
  const value = printScore(readFailCount(cib, resource, node, operation));
  call.print(
    options.has('quiet') ? value : `scope=status  name=${name} value=${value}`,
    element('attribute', { name, value, scope: 'status' }),
  );
  return exitCodes.ok;
}

async function setFailCount(
  call: Call,
  tree: OpenTree,
  resource: string,
  node: CibNode,
  count: number,
): Promise<number> {
  // `status` marks the commit as a change of the status section, and not of the configuration.
  if (!tree.source.isLive) return commitEditedCib(call, tree, withFailCount(tree.cib, resource, node, count), 'status');
  const done = await requestFailCount(call.runDir, resource, node, count);
  return done.ok ? exitCodes.ok : call.failWithProblem(done.problem);
}

/** Clears failures in the running cluster or in a CIB file. `crm_resource --cleanup` and `--refresh` use this too. */
export async function cleanUpFailures(
  call: Call,
  tree: OpenTree,
  selection: FailureSelection,
  options: { readonly reprobe: boolean },
): Promise<number> {
  if (!tree.source.isLive) return commitEditedCib(call, tree, withoutFailures(tree.cib, selection), 'status');
  const done = await requestCleanup(call.runDir, tree.cib, selection, options);
  return done.ok ? exitCodes.ok : call.failWithProblem(done.problem);
}
