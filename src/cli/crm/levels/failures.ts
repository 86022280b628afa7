/**
 * `crm resource cleanup`, `refresh` and `failcount`. On a running cluster they send a request to the daemon. On a CIB
 * file they edit the status section. `src/admin/failures.ts` does both.
 *
 * `isLive` means that the CIB comes from the running cluster, and not from a file. With `reprobe`, the cluster also
 * checks again where the resource runs.
 *
 * `withSnapshot` reads the CIB and passes it to its callback. `commitChange` applies an edit to the CIB and commits it.
 * `requestFromDaemon` calls `send`, or with --dry-run only prints "Would" and the `intent`. Each of them prints its own
 * errors and returns the exit code.
 */
import {
  parseFailCount,
  readFailCount,
  requestCleanup,
  requestFailCount,
  withFailCount,
  withoutFailures,
} from '../../../admin/failures.ts';
import { requireNode } from '../../../admin/nodes.ts';
import { descendantsOf, isOperationName, resourcesNamed, withoutInstanceNumber } from '../../../admin/resources.ts';
import { ask } from '../../../client/connection.ts';
import { success } from '../../../core/base/result.ts';
import { printScore } from '../../../core/cib/values.ts';
import type { Call, Command } from '../context/command.ts';
import { printWarning } from '../context/output.ts';
import { forceOption } from '../context/syntax.ts';
import { cleanupLines } from '../preview/cleanup-assurance.ts';
import { commitChange, requestFromDaemon, withSnapshot } from './commit-change.ts';

/** In crmsh, `force` limits a cleanup to the named member of a group. Pairbeat always does that. */
const cleanupSyntax = { options: [forceOption] };

export const failureCommands: readonly Command[] = [
  {
    keyword: 'cleanup',
    usage: '[RESOURCE] [NODE]',
    syntax: cleanupSyntax,
    summary: 'clear failures, so that a resource may run again where it has failed',
    examples: ['cleanup web'],
    run: (call) => cleanUp(call, call.words[0], call.words[1], { reprobe: false }),
  },
  {
    keyword: 'refresh',
    aliases: ['reprobe'],
    usage: '[RESOURCE] [NODE]',
    syntax: cleanupSyntax,
    summary: "clear a resource's failures and probe it again",
    examples: ['refresh web'],
    run: (call) => cleanUp(call, call.words[0], call.words[1], { reprobe: true }),
  },
  {
    keyword: 'failcount',
    usage: 'RESOURCE set|delete|show NODE [VALUE]',
    syntax: { forms: ['RESOURCE show|delete NODE', 'RESOURCE set NODE VALUE [OPERATION] [INTERVAL]'] },
    summary: 'show, set or clear how often a resource has failed on a node',
    examples: ['failcount web show alpha'],
    run: failcount,
  },
];

function cleanUp(
  call: Call,
  resource: string | undefined,
  nodeName: string | undefined,
  options: { readonly reprobe: boolean },
): Promise<number> {
  return withSnapshot(call, async ({ cib }, source) => {
    // This only checks that the ID names a resource, a tag of resources, or a deleted resource that may still run.
    const known = resource === undefined ? undefined : resourcesNamed(cib, resource);
    const hasHistory = cib.status.nodes.some(({ history }) => history.some(({ id }) => id === resource));
    if (known?.ok === false && !hasHistory) return call.refuse(known.problem);
    const node = nodeName === undefined ? undefined : requireNode(cib, nodeName);
    if (node?.ok === false) return call.refuse(node.problem);
    const parts = known?.ok === true ? known.value.flatMap((each) => [each, ...descendantsOf(each)]) : [];
    const ids = resource === undefined ? undefined : [resource, ...parts.map(({ id }) => id)];
    const selection = { resource, node: node?.value };
    const subject = `the failures of ${resource ?? 'all resources'}${node === undefined ? '' : ` on ${node.value.uname}`}`;
    const isProbing = options.reprobe && source.isLive;
    const message = `Cleared ${subject}${isProbing ? ', and requested a new probe' : ''}.\n`;
    if (!source.isLive)
      return commitChange(call, (current) => success({ cib: withoutFailures(current, selection), message }));
    return requestFromDaemon(call, {
      intent: `clear ${subject}${isProbing ? ', and request a new probe' : ''}`,
      dryRunNote: call.context.options.dryRun ? await failedStopsText(call, ids, node?.value.uname) : '',
      send: (runDir) => requestCleanup(runDir, cib, selection, options),
      message,
      data: { resource: resource ?? 'all' },
    });
  });
}

/** Returns the warning about the failed stops that a cleanup would clear. Without `ids`, it covers all. */
async function failedStopsText(
  { context }: Call,
  ids: readonly string[] | undefined,
  node: string | undefined,
): Promise<string> {
  const status = await ask(context.system.directories.runDir, 'status', {});
  if (!status.ok) return 'After a failed stop, a cleanup is your assurance that the resource has stopped.\n';
  // `roleOf` is set for the promoted role of an instance.
  const groups = status.value.groups.filter(
    ({ key, roleOf = key }) => ids?.includes(withoutInstanceNumber(roleOf)) ?? true,
  );
  const nodes = node === undefined ? status.value.nodes.map(({ name }) => name) : [node.toLowerCase()];
  return cleanupLines(groups, nodes)
    .map((line) => `${line}\n`)
    .join('');
}

function failcount(call: Call): Promise<number> {
  const [resource = '', verb, nodeName = '', value = '', operation] = call.words;
  if (verb === 'delete') return cleanUp(call, resource, nodeName, { reprobe: false });
  return withSnapshot(call, ({ cib }, source) => {
    const known = resourcesNamed(cib, resource);
    if (!known.ok) return call.refuse(known.problem);
    const node = requireNode(cib, nodeName);
    if (!node.ok) return call.refuse(node.problem);
    if (verb === 'show') {
      const shown = printScore(readFailCount(cib, resource, node.value));
      return call.answer({ failcount: shown }, `scope=status name=fail-count-${resource} value=${shown}\n`);
    }
    const count = parseFailCount(value);
    if (count === undefined) return call.misuse(`"${value}" is not a fail count. Give a number or INFINITY`);
    if (operation !== undefined) {
      if (!isOperationName(operation)) return call.misuse(`Unexpected argument "${operation}"`);
      printWarning(call.context, 'The operation and interval have no effect: the count is set for the whole resource.');
    }
    if (!source.isLive)
      return commitChange(call, (current) =>
        success({ cib: withFailCount(current, resource, node.value, count), message: '' }),
      );
    return requestFromDaemon(call, {
      intent: `set the fail count of ${resource} on ${node.value.uname} to ${value}`,
      send: (runDir) => requestFailCount(runDir, resource, node.value, count),
      message: '',
      data: { failcount: value },
    });
  });
}
