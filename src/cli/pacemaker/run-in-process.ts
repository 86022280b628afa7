/**
 * Runs a read-only command line of `crm_mon`, `cibadmin`, `crm_resource` or `crm_node` inside the planner, which already
 * has the CIB (`planner/query-server.ts`). It runs the same code as the full program. The result is undefined whenever
 * the full program could behave differently, and the client then starts that.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler.
 */
import type { CibSource } from '../../client/cib-source.ts';
import { hasControls } from '../../core/base/control-characters.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { checkCharacters } from '../../core/cib/characters.ts';
import { parseLimitedCib } from '../../core/cib/limits/limits.ts';
import type { RawElement } from '../../core/cib/model.ts';
import { cibToTree } from '../../core/cib/xml.ts';
import { readText } from '../../core/config/syntax/decode-text.ts';
import { exitCodes } from '../../protocol/exit-codes.ts';
import type { Query, QueryContext, QueryReply } from '../../protocol/query-messages.ts';
import { askContactCause } from '../common/contact-cause.ts';
import { mentionsCommand } from '../common/crm-command-path.ts';
import type { ParsedOptions } from '../common/options.ts';
import { type CrmCommand, parseCommandLine, runCrmCommand } from '../common/pacemaker/command.ts';
import type { Terminal } from '../common/terminal.ts';

interface ReadOnlyUse {
  /** Each command is loaded on first use, because its code stays in the planner's memory. */
  readonly load: () => Promise<CrmCommand>;
  /** The long names of the permitted options. None of them changes anything, names a file, or waits. */
  readonly options: string;
  /** The command reads only the configuration from the CIB. */
  readonly withoutStatus?: true;
  readonly accepts?: (options: ParsedOptions, query: Query) => boolean;
}

const readOnlyUses: ReadonlyMap<string, ReadOnlyUse> = new Map<string, ReadOnlyUse>([
  [
    'crm_mon',
    {
      load: async () => (await import('./crm-mon/crm-mon.ts')).crmMon,
      options: `one-shot simple-status group-by-node inactive failcounts operations timing-details show-node-attributes
        tickets neg-locations fence-history brief show-detail hide-headers include exclude node resource as-xml`,
      // On a terminal, the command keeps running without `--one-shot`, and warns of an unknown node or resource.
      accepts: (options, { isOnTerminal }) =>
        !isOnTerminal || (options.has('one-shot', 'simple-status') && !options.has('node', 'resource')),
    },
  ],
  [
    'cibadmin',
    {
      load: async () => (await import('./commands/cibadmin.ts')).cibadmin,
      options: 'query local sync-call scope xpath node-path no-children',
      accepts: (options) => options.all('xpath').every(isSimpleXpath),
    },
  ],
  [
    'crm_resource',
    {
      load: async () => (await import('./commands/crm-resource.ts')).crmResource,
      options: `locate list list-raw list-operations list-all-operations query-xml query-xml-raw get-parameter resource
        node meta utilization quiet`,
    },
  ],
  [
    'crm_node',
    {
      load: async () => (await import('./commands/crm-node.ts')).crmNode,
      options: 'name cluster-id list partition quorum name-for-id quiet',
      withoutStatus: true,
    },
  ],
]);

/** Accepts a short path whose predicates only compare attributes. The cost of other expressions has no bound. */
const isSimpleXpath = (xpath: string): boolean =>
  xpath.length <= 256 && /^(?:\/\/?[\w*-]+(?:\[[\w@=! -]+\])?){1,8}$/.test(xpath.replace(/'[^']*'|"[^"]*"/g, '0'));

/** The exit code of `crm_mon --simple-status` while a node is offline or in standby. */
const monitoringWarning = 1;

export async function runInProcess(query: Query, context: QueryContext): Promise<QueryReply | undefined> {
  const use = readOnlyUses.get(query.name);
  if (use === undefined) return undefined;
  const command = await use.load();
  const parsed = parseCommandLine(command, query.argv);
  if (!parsed.ok || !isReadOnly(use, parsed.value) || use.accepts?.(parsed.value, query) === false) return undefined;
  // The time zone matters only for the times of fencing, and for the date rules of a CIB.
  if (!context.hasSameTimeZone && parsed.value.has('fence-history', 'include')) return undefined;
  // Only the full program tells a terminal why the nodes have not met.
  if (query.name === 'crm_mon' && query.isOnTerminal && (await askContactCause(context.runDir))) return undefined;
  let isDeclined = false;
  const decline = (): Result<never> => {
    isDeclined = true;
    return failure('usage', { reason: 'this needs the full program' });
  };
  const cluster: CibSource = {
    name: 'the cluster',
    isLive: query.file === undefined,
    async readRoot() {
      const root = await readRoot(query, context, use.withoutStatus !== true);
      // Printing the CIB for the full program would replace the characters that XML cannot hold.
      if (!root.ok || !checkCharacters(root.value).ok || (!context.hasSameTimeZone && hasDateRule(root.value)))
        decline();
      return root;
    },
    read: async () => decline(),
    commit: async () => decline(),
  };
  const printed = { out: '', error: '' };
  const terminal: Terminal = {
    out(text) {
      printed.out += text;
    },
    error(text) {
      printed.error += text;
    },
    // None of the permitted command lines uses colour or wraps its lines.
    interactive: false,
    columns: 80,
    environment: { PAIRBEAT_RUN_DIR: context.runDir },
    interrupted: new AbortController().signal,
    cluster,
  };
  const code = await runCrmCommand(query.name, command, query.argv, terminal);
  // Other failures may be due to this process, or may have to name `CIB_file`.
  const otherAnswer = parsed.value.has('simple-status') ? monitoringWarning : exitCodes['no-such-object'];
  if (isDeclined || (code !== exitCodes.ok && code !== otherAnswer)) return undefined;
  // Only the full program knows whether it writes to a terminal.
  if (hasControls(printed.out + printed.error)) return undefined;
  if (printed.error === '') return { code, stream: 'out', text: printed.out };
  // A reply has one stream, and the full program completes the name of a command according to the caller's PATH.
  if (printed.out !== '' || query.file !== undefined || mentionsCommand(printed.error)) return undefined;
  return { code, stream: 'error', text: printed.error };
}

async function readRoot({ file }: Query, context: QueryContext, withStatus: boolean): Promise<Result<RawElement>> {
  if (file !== undefined) {
    const parsed = parseLimitedCib(readText(file));
    return parsed.ok ? success(parsed.value.positions.root) : parsed;
  }
  const cib = await context.read(withStatus);
  return cib.ok ? success(cibToTree(cib.value)) : cib;
}

const hasDateRule = ({ name, children }: RawElement): boolean =>
  name === 'date_expression' || children.some(hasDateRule);

function isReadOnly(use: ReadOnlyUse, { order, words }: ParsedOptions): boolean {
  const permitted = ['output-as', 'help', 'version', ...use.options.split(/\s+/)];
  return words.length === 0 && order.every(({ long }) => permitted.includes(long));
}
