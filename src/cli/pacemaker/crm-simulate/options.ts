/** The option table of `crm_simulate`, which follows Pacemaker 2.1, and its conversion into `CrmSimulateOptions`. */

import { failure, type Result, success } from '../../../core/base/result.ts';
import { type OptionTable, optionWarnings, parseOptions } from '../../common/options.ts';
import { withoutEffect } from '../../common/pacemaker/command.ts';
import { helpText } from '../../common/pacemaker/help.ts';

export interface CrmSimulateOptions {
  readonly input: { readonly kind: 'file'; readonly file: string } | { readonly kind: 'live' } | undefined;
  /** `show` prints only the status, `run` also lists the actions, and `simulate` also applies them. */
  readonly task: 'show' | 'run' | 'simulate';
  /** The resulting CIB replaces the input file. */
  readonly inPlace: boolean;
  readonly quiet: boolean;
  readonly xml: boolean;
  /** The output file, or undefined for standard output. */
  readonly outputTo: string | undefined;
  readonly show: {
    readonly attributes: boolean;
    readonly failcounts: boolean;
    readonly scores: boolean;
    readonly utilization: boolean;
  };
  readonly nodesUp: readonly string[];
  readonly nodesDown: readonly string[];
  readonly nodesFailed: readonly string[];
  /** The operation results to begin with (`--op-inject`), such as `web_monitor_10000@node1=7`. */
  readonly operations: readonly string[];
  /** The operations that fail during the transition (`--op-fail`). */
  readonly failures: readonly string[];
  readonly now: string | undefined;
  readonly quorum: string | undefined;
  readonly watchdog: string | undefined;
  readonly tickets: {
    readonly grant: readonly string[];
    readonly revoke: readonly string[];
    readonly standby: readonly string[];
    readonly activate: readonly string[];
  };
  readonly save: {
    readonly input: string | undefined;
    readonly output: string | undefined;
    readonly graph: string | undefined;
    readonly dot: string | undefined;
  };

  /** Set if only the help or the version is to be printed. */
  readonly ask: 'help' | 'version' | undefined;
}

const node = { value: 'NODE', isRepeatable: true } as const;
const operation = { value: 'OPSPEC', isRepeatable: true } as const;
const ticket = { value: 'TICKET', isRepeatable: true } as const;

/**
 * Options with the same `exclusive` label exclude each other. `withoutEffect` accepts an option of Pacemaker with a
 * warning.
 */
const optionTable: OptionTable = [
  {
    long: 'xml-file',
    short: 'x',
    value: 'FILE',
    exclusive: 'input',
    help: 'read the CIB, with its status section, from FILE',
  },
  { long: 'xml-pipe', short: 'p', exclusive: 'input', help: 'read the CIB from standard input' },
  { long: 'live-check', short: 'L', help: 'read the CIB from the running cluster, or from $CIB_file' },
  { long: 'run', short: 'R', help: 'list the actions that the scheduler would take' },
  { long: 'simulate', short: 'S', help: 'also simulate them, and show the resulting status' },
  { long: 'in-place', short: 'X', help: 'like -S, and store the result in the input file' },
  { long: 'show-attrs', short: 'A', help: 'show node attributes' },
  { long: 'show-failcounts', short: 'c', help: 'show fail counts' },
  { long: 'show-scores', short: 's', help: 'show scores' },
  { long: 'show-utilization', short: 'U', help: 'show utilization' },
  { long: 'quiet', short: 'Q', help: 'print only the scores and utilization' },
  { long: 'node-up', short: 'u', ...node, help: 'begin with NODE online' },
  { long: 'node-down', short: 'd', ...node, help: 'begin with NODE shut down' },
  { long: 'node-fail', short: 'f', ...node, help: 'begin with NODE failed' },
  { long: 'op-inject', short: 'i', ...operation, help: 'begin with this operation result: web_monitor_10000@node1=7' },
  {
    long: 'op-fail',
    short: 'F',
    ...operation,
    help: 'make this operation fail during the transition: web_start_0@node1=1',
  },
  { long: 'set-datetime', short: 't', value: 'TIME', help: 'set the current time (ISO 8601)' },
  { long: 'quorum', short: 'q', value: 'BOOL', help: 'set whether the cluster has quorum' },
  { long: 'watchdog', short: 'w', value: 'BOOL', help: 'set whether the cluster has a watchdog' },
  { long: 'ticket-grant', short: 'g', ...ticket, help: 'grant a ticket' },
  { long: 'ticket-revoke', short: 'r', ...ticket, help: 'revoke a ticket' },
  { long: 'ticket-standby', short: 'b', ...ticket, help: 'put a ticket in standby' },
  { long: 'ticket-activate', short: 'e', ...ticket, help: 'activate a ticket' },
  { long: 'save-input', short: 'I', value: 'FILE', help: 'save the CIB with the requested changes' },
  { long: 'save-output', short: 'O', value: 'FILE', help: 'save the CIB after the transition' },
  { long: 'save-graph', short: 'G', value: 'FILE', help: 'save the transition graph as XML' },
  { long: 'save-dotfile', short: 'D', value: 'FILE', help: 'save the transition graph for Graphviz' },
  { long: 'all-actions', short: 'a', ...withoutEffect },
  { long: 'verbose', short: 'V', ...withoutEffect },
  { long: 'output-as', value: 'FORMAT', help: 'output format: text or xml' },
  { long: 'output-to', value: 'FILE', help: 'write the output to FILE instead of standard output' },
  { long: 'version', short: '$', help: 'print the version' },
  { long: 'help', short: 'h', aliases: ['help-all'], help: 'print this help' },
];

export const usage = (): string =>
  helpText(
    'crm_simulate',
    '-x FILE | -p | -L [-R | -S | -X] [OPTION...]',
    'Shows what the scheduler would do with a CIB, and the status that would result. The cluster is not changed.',
    optionTable,
  );

/** The long names of all options, for shell completion. */
export const crmSimulateOptions: readonly string[] = optionTable.map(({ long }) => `--${long}`);

/** Options that change the cluster before the simulation. They imply `-S`. */
const eventOptions = [
  'node-up',
  'node-down',
  'node-fail',
  'op-inject',
  'op-fail',
  'quorum',
  'watchdog',
  'ticket-grant',
  'ticket-revoke',
  'ticket-standby',
  'ticket-activate',
];

/** Options that need a decision of the scheduler. They imply `-R`. */
const decisionOptions = ['save-input', 'save-output', 'save-graph', 'save-dotfile', 'show-scores', 'show-utilization'];

/**
 * Parses the command line, and calls `warn` for each option without effect. Problem codes: `usage`,
 * `crm-simulate-output-format`. `cibFile` is the file of `CIB_file` or `CIB_shadow`, which replaces the cluster.
 */
export function readOptions(
  argv: readonly string[],
  warn: (warning: string) => void,
  cibFile?: string,
): Result<CrmSimulateOptions> {
  // With `equalsAfterLetter`, `-x=FILE` means `-x FILE`, as in Pacemaker's tools.
  const parsed = parseOptions(argv, optionTable, { equalsAfterLetter: true });
  if (!parsed.ok) return parsed;
  const options = parsed.value;
  if (options.words.length > 0)
    return failure('usage', { reason: `Unexpected argument "${options.words[0]}". To read a file, use -x FILE.` });
  const format = options.get('output-as') ?? 'text';
  if (format !== 'text' && format !== 'xml') return failure('crm-simulate-output-format', { format });
  for (const warning of optionWarnings(optionTable, options)) warn(warning);

  // The file name `-` stands for standard input.
  const file = options.has('xml-pipe') ? '-' : options.get('xml-file');
  let input: CrmSimulateOptions['input'] = options.has('live-check') ? { kind: 'live' } : undefined;
  if (file !== undefined) {
    if (input !== undefined) warn('--live-check has no effect, because the CIB is read from a file');
    input = { kind: 'file', file };
  } else if (input !== undefined && cibFile) input = { kind: 'file', file: cibFile };
  let task: CrmSimulateOptions['task'] = 'show';
  if (options.has('run', ...decisionOptions)) task = 'run';
  if (options.has('simulate', 'in-place', ...eventOptions)) task = 'simulate';
  const outputTo = options.get('output-to');
  return success({
    input,
    task,
    inPlace: options.has('in-place'),
    quiet: options.has('quiet'),
    xml: format === 'xml',
    outputTo: outputTo === '-' ? undefined : outputTo,
    show: {
      attributes: options.has('show-attrs'),
      failcounts: options.has('show-failcounts'),
      scores: options.has('show-scores'),
      utilization: options.has('show-utilization'),
    },
    nodesUp: options.all('node-up'),
    nodesDown: options.all('node-down'),
    nodesFailed: options.all('node-fail'),
    operations: options.all('op-inject'),
    failures: options.all('op-fail'),
    now: options.get('set-datetime'),
    quorum: options.get('quorum'),
    watchdog: options.get('watchdog'),
    tickets: {
      grant: options.all('ticket-grant'),
      revoke: options.all('ticket-revoke'),
      standby: options.all('ticket-standby'),
      activate: options.all('ticket-activate'),
    },
    save: {
      input: options.get('save-input'),
      output: options.get('save-output'),
      graph: options.get('save-graph'),
      dot: options.get('save-dotfile'),
    },
    ask: (['help', 'version'] as const).find((name) => options.has(name)),
  });
}
