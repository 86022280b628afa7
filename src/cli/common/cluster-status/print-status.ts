/**
 * Prints the cluster status once, as text, XML, HTML, JSON or a single line for monitoring. `crm status` runs
 * `statusCommand`, and `crm_mon` adds repeated and background operation to it. The options, layouts and exit codes are
 * those of Pacemaker's `crm_mon`.
 *
 * In the option table, options with the same `exclusive` label cannot be combined. A `Snapshot` has everything that the
 * status shows, and its `view` has the nodes and resources.
 */

import { lstatSync } from 'node:fs';
import { readCluster } from '../../../admin/cluster-view.ts';
import { ask } from '../../../client/connection.ts';
import { statusInHaresourcesMode } from '../../../client/haresources-status.ts';
import { parseMilliseconds } from '../../../core/base/duration.ts';
import type { Result } from '../../../core/base/result.ts';
import { maskValue } from '../../../core/base/secret.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { hasWitness } from '../../../core/scheduler/cluster-state/nodes.ts';
import { createDurably, outputDurably, removeDurably, renameDurably } from '../../../durable/files.ts';
import { describeLine } from '../../../messages/catalogue.ts';
import { exitCodeOf, exitCodes } from '../../../protocol/exit-codes.ts';
import { askContactCause, contactCauseText } from '../contact-cause.ts';
import type { OptionTable } from '../options.ts';
import { oneOf, wholeNumberBetween } from '../options.ts';
import {
  apiVersion,
  type Call,
  type CrmCommand,
  cannotCreateExitCode,
  pacemakerVersion,
  writeOutputFile,
} from '../pacemaker/command.ts';
import { element } from '../pacemaker/element.ts';
import { exitCodeText } from '../pacemaker/exit-code-texts.ts';
import { fenceEventsOf } from '../pacemaker/fence-history.ts';
import { filterSnapshot, selectionOf } from './filter.ts';
import { htmlOfStatus } from './html.ts';
import { type SelectedSections, selectSections } from './sections.ts';
import { type Snapshot, snapshotOf } from './snapshot.ts';
import { type TextOptions, textOfStatus } from './text.ts';
import { elementsOfStatus } from './xml.ts';

export const statusOptions: OptionTable = [
  { long: 'one-shot', short: '1', help: 'print the status once and exit' },
  {
    long: 'simple-status',
    short: 's',
    exclusive: 'format',
    help: 'print one line for monitoring; exit with 0 (OK), 1 (warning) or 2 (critical)',
  },
  { long: 'group-by-node', short: 'n', help: 'list resources under their nodes' },
  { long: 'inactive', short: 'r', help: 'also show resources that are not running' },
  { long: 'failcounts', short: 'f', help: 'show fail counts' },
  { long: 'operations', short: 'o', help: 'show the operation history of each resource' },
  { long: 'timing-details', short: 't', help: 'show the operation history with times' },
  { long: 'show-node-attributes', short: 'A', help: 'show node attributes' },
  { long: 'tickets', short: 'c', help: 'show tickets' },
  {
    long: 'neg-locations',
    short: 'L',
    value: 'PREFIX',
    valueIsOptional: true,
    help: 'show negative location constraints, optionally only IDs that begin with PREFIX',
  },
  {
    long: 'fence-history',
    short: 'm',
    value: 'LEVEL',
    valueIsOptional: true,
    check: wholeNumberBetween(0, 3),
    help: "show this node's attempts to fence its peer: 0 none, 1 failed ones, 2 or 3 all",
  },
  { long: 'brief', short: 'b', help: 'show one line for all resources of the same agent' },
  { long: 'show-detail', short: 'R', help: 'show node IDs and each clone instance' },
  { long: 'hide-headers', short: 'D', help: 'hide the cluster summary' },
  {
    long: 'include',
    short: 'I',
    value: 'SECTION,...',
    isRepeatable: true,
    help: 'show these sections (all, none, default, nodes, bans ...)',
  },
  { long: 'exclude', short: 'U', value: 'SECTION,...', isRepeatable: true, help: 'hide these sections' },
  { long: 'node', value: 'NODE', help: 'show only this node' },
  { long: 'resource', value: 'RESOURCE', help: 'show only this resource' },
  { long: 'as-xml', short: 'X', exclusive: 'format', help: 'print XML in the format of Pacemaker 1.1' },
  { long: 'as-html', short: 'h', value: 'FILE', exclusive: 'format', help: 'write HTML to FILE' },
  { long: 'web-cgi', short: 'w', aliases: ['html-cgi'], help: 'print HTML with a CGI header' },
  {
    long: 'output-as',
    value: 'FORMAT',
    check: oneOf('text', 'console', 'xml', 'html', 'json', 'none'),
    help: 'output format: text, xml, html, json or none',
  },
  { long: 'output-to', value: 'FILE', help: 'write the output to FILE instead of standard output' },
];

export const statusCommand: CrmCommand = {
  summary: 'Shows the nodes, the resources that run on them, and failed actions.',
  synopsis: '[-1] [-rnfAotcLRb] [-s] [--output-as=FORMAT]',
  examples: [
    ['Print the status once, with stopped resources, fail counts and node attributes:', 'crm_mon -1rfA'],
    ['Print one line for a monitoring system:', 'crm_mon -s'],
  ],
  optionTable: statusOptions,
  writesOwnOutput: true,
  async run(call) {
    if (call.options.has('simple-status')) return printSimpleStatus(call);
    const format = formatOf(call);
    // The formats that programs read include all sections by default. Text and HTML include only the usual ones.
    const shown = selectSections(call.options, format === 'xml' || format === 'old-xml' || format === 'json');
    if (!shown.ok) {
      call.terminal.error(`crm_mon: ${shown.problem.fields['reason']}\n`);
      return exitCodes.usage;
    }
    const snapshot = await readSnapshot(call);
    if (!snapshot.ok) return notConnected(call, format, snapshot);
    warnOfUnknownNames(call, snapshot.value);
    const isWritten = writeStatusOutput(call, renderStatus(call, format, snapshot.value, shown.value));
    return isWritten ? exitCodes.ok : cannotCreateExitCode;
  },
};

/**
 * Pacemaker prints an empty status and no error for an unknown name, and scripts get exactly that. A person also gets
 * the reason.
 */
function warnOfUnknownNames(call: Call, { view }: Snapshot): void {
  if (!call.terminal.interactive) return;
  const [node, resource] = [call.options.get('node'), call.options.get('resource')];
  if (node !== undefined && view.nodes.length === 0) call.warn(`there is no node "${node}"`);
  if (resource !== undefined && view.resources.length === 0) call.warn(`there is no resource "${resource}"`);
}

export type Format = 'text' | 'xml' | 'old-xml' | 'html' | 'json';

export function formatOf({ options }: Call): Format {
  if (options.has('as-xml')) return 'old-xml';
  if (options.has('as-html', 'web-cgi')) return 'html';
  const format = options.get('output-as');
  return format === 'xml' || format === 'html' || format === 'json' ? format : 'text';
}

export const outputFile = ({ options }: Call): string | undefined => {
  const file = options.get('as-html') ?? options.get('output-to');
  return file === '-' ? undefined : file;
};

/** Returns the time between two updates. `--interval` is an option that `crm_mon` adds to the table above. */
export const intervalMs = ({ options }: Call): number =>
  Math.max(1000, parseMilliseconds(options.get('interval') ?? '5') ?? 5000);

/** Reads the CIB of the running cluster or of `CIB_file`, and keeps only what `--node` and `--resource` select. */
export async function readSnapshot(call: Call): Promise<Result<Snapshot>> {
  // This fails if the cluster is stopped, because its stored CIB does not describe the present status.
  const source = await call.openRunning();
  const cluster = source.ok ? await readCluster(source.value) : source;
  if (!cluster.ok) return cluster;
  const [node, resource] = [call.options.get('node'), call.options.get('resource')];
  const {
    cib,
    source: { isLive },
  } = cluster.value.tree;
  // The CIB shows only that there is a witness. Its state and the fencing history come from the daemon.
  const wantsFencing =
    call.options.has('fence-history') || call.options.all('include').some((list) => /fencing|all/.test(list));
  const answer = isLive && (hasWitness(cib) || wantsFencing) ? await ask(call.runDir, 'status', {}) : undefined;
  const status = answer?.ok === true ? answer.value : undefined;
  // Agents and scripts parse this output, so only a terminal gets the diagnosis.
  const wantsCause =
    isLive &&
    call.terminal.interactive &&
    formatOf(call) === 'text' &&
    cluster.value.view.nodes.filter(({ online }) => online).length < 2;
  const snapshot = {
    ...(wantsCause && { noContact: await askContactCause(call.runDir) }),
    ...snapshotOf(cluster.value),
    ...(status?.witness && { witness: status.witness }),
    ...(status && wantsFencing && { fenceEvents: fenceEventsOf(call.runDir, status) }),
  };
  return {
    ok: true,
    value: filterSnapshot(snapshot, node, resource === undefined ? undefined : selectionOf(cib, resource)),
  };
}

export function renderStatus(call: Call, format: Format, snapshot: Snapshot, shown: SelectedSections): string {
  const { options } = call;
  const show: TextOptions = {
    ...shown,
    byNode: options.has('group-by-node'),
    inactive: options.has('inactive'),
    brief: options.has('brief'),
    detailed: options.has('show-detail'),
    timing: options.has('timing-details'),
  };
  // The time after which a browser reloads the HTML page. A one-shot page has none, except with `--as-html`.
  const refreshS = options.has('one-shot') && !options.has('as-html') ? undefined : intervalMs(call) / 1000;
  if (format === 'text')
    return textOfStatus(snapshot, show) + contactCauseText(snapshot.noContact, call.terminal.columns);
  if (format === 'json') return jsonOf(call, snapshot, shown);
  if (format !== 'html') return xmlOf(call, format, snapshot, shown);
  const value = htmlOfStatus(snapshot, show, refreshS);
  return options.has('web-cgi') ? `Content-Type: text/html\n\n${value}` : value;
}

/**
 * Converts the XML output to JSON with the same names. Attributes become fields, and child elements become lists under
 * their name.
 */
function jsonOf(call: Call, snapshot: Snapshot, shown: SelectedSections): string {
  // `false` means that resources are not grouped by node, so JSON has the same shape with and without `-n`.
  const parts = elementsOfStatus(snapshot, shown, false).map((part) => [part.name, fieldsOf(part)]);
  const status = { code: 0, message: 'OK' };
  return `${JSON.stringify({ apiVersion: '1', request: call.request, ...Object.fromEntries(parts), status }, undefined, 2)}\n`;
}

function fieldsOf({ name: kind, attributes, children }: RawElement): object {
  const fields: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(attributes))
    fields[name] = value === 'true' || value === 'false' ? value === 'true' : value;
  if (kind === 'attribute' && typeof fields['value'] === 'string')
    fields['value'] = maskValue(attributes['name'], fields['value']);
  for (const child of children) fields[child.name] = [...((fields[child.name] as object[]) ?? []), fieldsOf(child)];
  return fields;
}

function xmlOf(call: Call, format: Format, snapshot: Snapshot, shown: SelectedSections): string {
  const elements = elementsOfStatus(snapshot, shown, call.options.has('group-by-node'));
  if (format === 'old-xml') return writeXml(element('crm_mon', { version: pacemakerVersion }, elements));
  const status = element('status', { code: 0, message: 'OK' });
  return writeXml(
    element('pacemaker-result', { 'api-version': apiVersion, request: call.request }, [...elements, status]),
  );
}

/**
 * Writes to standard output, or replaces the output file atomically. Returns false, after an error message, if the file
 * cannot be written.
 */
export function writeStatusOutput(call: Call, text: string): boolean {
  if (call.options.get('output-as') === 'none') return true;
  const file = outputFile(call);
  if (file === undefined) {
    call.terminal.out(text, 'redraw');
    return true;
  }
  return writeOutputFile('crm_mon', call.terminal, () => {
    // Renaming would replace a device such as /dev/null or /dev/stdout with a regular file.
    const found = lstatSync(file, { throwIfNoEntry: false });
    const isSpecial = found !== undefined && !found.isFile() && !found.isSymbolicLink();
    if (isSpecial || /^\/(?:dev\/(?!shm\/)|proc\/)/.test(file)) return outputDurably(file, text);
    // The directory may be that of a web server's user. A new file does not follow a link that this user has put there.
    removeDurably(`${file}.new`);
    createDurably(`${file}.new`, text, 0o666);
    renameDurably(`${file}.new`, file);
  });
}

const refused = 'Connection to cluster failed: Connection refused';

/** Reports why the status could not be read. A stopped daemon gets Pacemaker's wording, which scripts look for. */
async function notConnected(
  call: Call,
  format: Format,
  { problem }: Extract<Result<never>, { ok: false }>,
): Promise<number> {
  const isOtherProblem = problem.code !== 'daemon-not-running';
  const text = isOtherProblem ? describeLine(problem) : refused;
  const code = isOtherProblem ? exitCodeOf(problem) : exitCodes.disconnected;
  if (format !== 'xml') {
    call.terminal.error(`crm_mon: ${text}\n`);
    if (!isOtherProblem && (await statusInHaresourcesMode(call.runDir)) !== undefined)
      call.terminal.error('  -> This pair runs in haresources mode, which has no CIB. Use "pairbeat status".\n');
  } else {
    const errors = element('errors', {}, [{ name: 'error', attributes: {}, children: [], text: `crm_mon: ${text}` }]);
    const status = element('status', { code, message: exitCodeText(code) }, [errors]);
    const head = { 'api-version': apiVersion, request: call.request };
    call.terminal.out(writeXml(element('pacemaker-result', head, [status])));
  }
  return code;
}

/** Prints one line such as `CLUSTER OK: ...`, and returns the exit code of a monitoring plugin. */
async function printSimpleStatus(call: Call): Promise<number> {
  const used = ['simple-status', 'one-shot', 'node', 'resource', 'output-to'];
  for (const { long } of statusOptions)
    if (call.options.has(long) && !used.includes(long)) call.warn(`--${long} has no effect with --simple-status`);
  const snapshot = await readSnapshot(call);
  if (!snapshot.ok) {
    const { problem } = snapshot;
    writeStatusOutput(
      call,
      `CLUSTER CRIT: ${problem.code === 'daemon-not-running' ? refused : describeLine(problem)}\n`,
    );
    return 2;
  }
  const { view, dc, witness } = snapshot.value;
  const online = view.nodes.filter((node) => node.online && !node.standby && !node.maintenance);
  const warnings = [
    ...(dc === undefined ? ['No DC'] : []),
    ...(witness?.nodes.some(({ reachesWitness }) => reachesWitness === false) ? ['witness unreachable'] : []),
    ...view.nodes.flatMap((node) => {
      if (!node.online) return [`offline node: ${node.name}`];
      if (node.standby) return [`standby node: ${node.name}`];
      return node.maintenance ? [`maintenance node: ${node.name}`] : [];
    }),
  ];
  if (warnings.length > 0) {
    writeStatusOutput(call, `CLUSTER WARN: ${warnings.join(', ')}\n`);
    return 1;
  }
  const [nodes, instances] = [online.length, view.counts.instances];
  const plural = (count: number): string => (count === 1 ? '' : 's');
  writeStatusOutput(
    call,
    `CLUSTER OK: ${nodes} node${plural(nodes)} online, ${instances} resource instance${plural(instances)} configured\n`,
  );
  return exitCodes.ok;
}
