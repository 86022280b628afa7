/** `crm_mon`: the status of the cluster, once or again and again, for people, scripts, monitoring and web pages. */
import { spawn } from 'node:child_process';
import { existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { readCluster } from '../../../admin/cluster-view.ts';
import { primitivesIn } from '../../../admin/status-view.ts';
import type { Result } from '../../../core/base/result.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { describeLine } from '../../../messages/catalogue.ts';
import { exitCodeOf, exitCodes } from '../../../protocol/exit-codes.ts';
import { htmlOfStatus } from '../../common/cluster-status/html.ts';
import { type SelectedSections, selectSections } from '../../common/cluster-status/sections.ts';
import { type Snapshot, snapshotOf } from '../../common/cluster-status/snapshot.ts';
import { type TextOptions, textOfStatus } from '../../common/cluster-status/text.ts';
import { elementsOfStatus } from '../../common/cluster-status/xml.ts';
import type { OptionTable } from '../../common/options.ts';
import {
  apiVersion,
  Call,
  type CrmCommand,
  pacemakerVersion,
  parseMilliseconds,
} from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import { exitCodeText } from '../../common/pacemaker/exit-code-texts.ts';
import { newOperationsSince, notifyAgent, type SeenOperations } from './external-agent.ts';
import { applyKey, Keyboard, keysText } from './keys.ts';

const optionTable: OptionTable = [
  { long: 'one-shot', short: '1', help: 'once, then end' },
  { long: 'simple-status', short: 's', help: 'one line and an exit code for monitoring: 0, 1 warning, 2 critical' },
  { long: 'group-by-node', short: 'n', help: 'resources below their nodes' },
  { long: 'inactive', short: 'r', help: 'also what does not run' },
  { long: 'failcounts', short: 'f', help: 'how often resources have failed' },
  { long: 'operations', short: 'o', help: 'what was done with each resource' },
  { long: 'timing-details', short: 't', help: 'the same with times' },
  { long: 'show-node-attributes', short: 'A', help: 'attributes of the nodes' },
  { long: 'tickets', short: 'c', help: 'tickets' },
  { long: 'neg-locations', short: 'L', value: 'PREFIX', valueIsOptional: true, help: 'where resources may not run' },
  { long: 'fence-history', short: 'm', value: 'LEVEL', valueIsOptional: true, help: 'who was fenced (0 to 3)' },
  { long: 'brief', short: 'b', help: 'resources of one agent in one line' },
  { long: 'show-detail', short: 'R', help: 'ids, and each instance of a clone' },
  { long: 'hide-headers', short: 'D', help: 'no summary' },
  { long: 'include', short: 'I', value: 'SECTION,...', help: 'also these parts (all, none, default, nodes, bans ...)' },
  { long: 'exclude', short: 'U', value: 'SECTION,...', help: 'not these parts' },
  { long: 'node', value: 'NODE', help: 'only this node' },
  { long: 'resource', value: 'RESOURCE', help: 'only this resource' },
  { long: 'interval', short: 'i', value: 'TIME', help: 'how often (5s)' },
  { long: 'daemonize', short: 'd', help: 'in the background, with --output-to' },
  { long: 'pid-file', short: 'p', value: 'FILE', help: 'with -d: where its process id is written' },
  { long: 'as-xml', short: 'X', help: 'XML as of Pacemaker 1.1' },
  { long: 'as-html', short: 'h', value: 'FILE', help: 'HTML into this file' },
  { long: 'web-cgi', short: 'w', aliases: ['html-cgi'], help: 'HTML with the header of a CGI' },
  { long: 'external-agent', short: 'E', value: 'PROGRAM', help: 'run for each operation of a resource' },
  { long: 'external-recipient', short: 'e', value: 'WORDS', help: 'handed to it' },
  { long: 'disable-ncurses', short: 'N', help: 'no keys, and no clearing of the screen' },
  { long: 'watch-fencing', short: 'W', help: 'accepted' },
  { long: 'quiet', short: 'Q', help: 'accepted' },
  { long: 'help', short: '?', aliases: ['help-all'], help: 'this text' },
  { long: 'output-as', value: 'FORMAT', help: 'text, xml, html, json' },
  { long: 'output-to', value: 'FILE', help: 'there instead of standard output' },
];

export const crmMon: CrmCommand = {
  summary: 'Shows the nodes, what runs on them, and what has failed.',
  synopsis: '[-1] [-rnfAotcLRb] [-s] [--output-as=FORMAT]',
  examples: [
    ['Once, with what does not run, fail counts and attributes:', 'crm_mon -1rfA'],
    ['For monitoring:', 'crm_mon -s'],
  ],
  optionTable,
  writesOwnOutput: true,
  async run(call) {
    const { options } = call;
    if (options.has('simple-status')) return printSimpleStatus(call);
    const format = formatOf(call);
    const shown = selectSections(options, format === 'xml' || format === 'old-xml' || format === 'json');
    if (!shown.ok) {
      call.terminal.error(`crm_mon: ${shown.problem.fields['reason']}\n`);
      return exitCodes.usage;
    }
    if (options.has('daemonize')) return inBackground(call);
    const isRepeated = !options.has('one-shot') && (format === 'text' || format === 'html') && isWatched(call);
    if (isRepeated) return watch(call, format);
    const snapshot = await snapshotNow(call);
    if (!snapshot.ok) return notConnected(call, format, snapshot);
    write(call, textOf(call, format, snapshot.value, shown.value));
    return exitCodes.ok;
  },
};

/** Until somebody ends it. A cluster that is away for a while comes back. */
async function watch(call: Call, format: Format): Promise<number> {
  const { terminal, name, argv, request } = call;
  const { interrupted } = terminal;
  const isAtScreen = outputFile(call) === undefined && terminal.interactive && !call.options.has('disable-ncurses');
  const keyboard = isAtScreen && process.stdin.isTTY ? new Keyboard(process.stdin) : undefined;
  const agent = call.options.get('external-agent');
  let seen: SeenOperations | undefined;
  for (let now = call; ; ) {
    const snapshot = await snapshotNow(now);
    const shown = selectSections(now.options, false);
    if (snapshot.ok && shown.ok) {
      write(now, textOf(now, format, snapshot.value, shown.value));
      const { fresh, ...news } = newOperationsSince(seen ?? new Map(), snapshot.value.histories);
      // What was there before is no news.
      if (agent !== undefined && seen !== undefined)
        notifyAgent(agent, call.options.get('external-recipient') ?? '', fresh);
      seen = news.now;
    }
    let key: string | undefined;
    if (keyboard === undefined) await pause(intervalMs(now), undefined, { signal: interrupted }).catch(() => undefined);
    else key = await keyboard.next(intervalMs(now), interrupted);
    if (key === '?') {
      write(now, keysText(now.options));
      key = await keyboard?.next(helpMs, interrupted);
    }
    const options = key === undefined ? now.options : applyKey(now.options, key);
    if (interrupted.aborted || options === undefined) {
      keyboard?.close();
      return exitCodes.ok;
    }
    now = new Call(name, argv, options, terminal, request);
  }
}

/** For reading it. */
const helpMs = 3_600_000;

type Format = 'text' | 'xml' | 'old-xml' | 'html' | 'json';

function formatOf({ options }: Call): Format {
  if (options.has('as-xml')) return 'old-xml';
  if (options.has('as-html', 'web-cgi')) return 'html';
  const format = options.get('output-as');
  return format === 'xml' || format === 'html' || format === 'json' ? format : 'text';
}

const outputFile = ({ options }: Call): string | undefined => {
  const file = options.get('as-html') ?? options.get('output-to');
  return file === '-' ? undefined : file;
};

/** Again and again for a person, and into a file that somebody reads. */
const isWatched = (call: Call): boolean => call.terminal.interactive || outputFile(call) !== undefined;

const intervalMs = ({ options }: Call): number =>
  Math.max(1000, parseMilliseconds(options.get('interval') ?? '5') ?? 5000);

async function snapshotNow(call: Call): Promise<Result<Snapshot>> {
  const source = await call.openRunning();
  const cluster = source.ok ? await readCluster(source.value) : source;
  if (!cluster.ok) return cluster;
  const [node, resource] = [call.options.get('node'), call.options.get('resource')];
  return { ok: true, value: filterSnapshot(snapshotOf(cluster.value), node, resource) };
}

function textOf(call: Call, format: Format, snapshot: Snapshot, shown: SelectedSections): string {
  const { options } = call;
  const show: TextOptions = {
    ...shown,
    byNode: options.has('group-by-node'),
    inactive: options.has('inactive'),
    brief: options.has('brief'),
    detailed: options.has('show-detail'),
    timing: options.has('timing-details'),
  };
  const refreshS = options.has('one-shot') && !options.has('as-html') ? undefined : intervalMs(call) / 1000;
  const value =
    format === 'text'
      ? textOfStatus(snapshot, show)
      : format === 'html'
        ? htmlOfStatus(snapshot, show, refreshS)
        : format === 'json'
          ? jsonOf(call, snapshot, shown)
          : xmlOf(call, format, snapshot, shown);
  return options.has('web-cgi') ? `Content-Type: text/html\n\n${value}` : value;
}

/** The XML output with the same names: attributes are fields, children are lists by their name. */
function jsonOf(call: Call, snapshot: Snapshot, shown: SelectedSections): string {
  const parts = elementsOfStatus(snapshot, shown, false).map((part) => [part.name, fieldsOf(part)]);
  const status = { code: 0, message: 'OK' };
  return `${JSON.stringify({ apiVersion: '1', request: call.request, ...Object.fromEntries(parts), status }, undefined, 2)}\n`;
}

function fieldsOf({ attributes, children }: RawElement): object {
  const fields: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(attributes))
    fields[name] = value === 'true' || value === 'false' ? value === 'true' : value;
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

function filterSnapshot(snapshot: Snapshot, node: string | undefined, resource: string | undefined): Snapshot {
  const { view, histories, failures, bans } = snapshot;
  const isNode = (name: string): boolean => node === undefined || name === node;
  const isResource = (id: string): boolean => resource === undefined || id === resource;
  return {
    ...snapshot,
    view: {
      ...view,
      nodes: view.nodes.filter(({ name }) => isNode(name)),
      resources: view.resources.flatMap((entry) => {
        const onNode = node === undefined ? entry : placedOn(entry, node);
        if (isResource(entry.id) || (entry.kind === 'clone' && isResource(entry.child))) return [onNode];
        if (onNode.kind !== 'group' || !onNode.members.some(({ id }) => isResource(id))) return [];
        return [{ ...onNode, members: onNode.members.filter(({ id }) => isResource(id)) }];
      }),
    },
    histories: histories
      .filter((entry) => isNode(entry.node))
      .map((entry) => ({ ...entry, resources: entry.resources.filter(({ id }) => isResource(id)) }))
      .filter(({ resources }) => resource === undefined || resources.length > 0),
    bans: bans.filter((entry) => isResource(entry.resource)),
    failures: failures.filter((entry) => isNode(entry.node) && isResource(entry.resource)),
  };
}

type AnyResource = Snapshot['view']['resources'][number];

/** What runs elsewhere counts as not running. */
function placedOn<View extends AnyResource>(view: View, node: string): View {
  if (view.kind === 'primitive') {
    const nodes = view.nodes.filter(({ name }) => name === node);
    return { ...view, nodes, active: nodes.length > 0 };
  }
  if (view.kind === 'group') return { ...view, members: view.members.map((entry) => placedOn(entry, node)) };
  const instances = view.instances.map((entry) => placedOn(entry, node));
  return { ...view, instances: instances.filter((entry) => primitivesIn(entry).some(({ active }) => active)) };
}

function write(call: Call, text: string): void {
  const file = outputFile(call);
  if (file === undefined) {
    const isWatching = call.terminal.interactive && !call.options.has('one-shot');
    // Clears the screen first, so that the picture stands still.
    call.terminal.out(isWatching ? `\u001b[H\u001b[2J${text}` : text);
    return;
  }
  writeFileSync(`${file}.new`, text);
  renameSync(`${file}.new`, file);
}

const refused = 'Connection to cluster failed: Connection refused';

function notConnected(call: Call, format: Format, { problem }: Extract<Result<never>, { ok: false }>): number {
  const isThere = problem.code !== 'daemon-not-running';
  const text = isThere ? describeLine(problem) : refused;
  const code = isThere ? exitCodeOf(problem) : exitCodes.disconnected;
  if (format !== 'xml') call.terminal.error(`crm_mon: ${text}\n`);
  else {
    const errors = element('errors', {}, [{ name: 'error', attributes: {}, children: [], text: `crm_mon: ${text}` }]);
    const status = element('status', { code, message: exitCodeText(code) }, [errors]);
    const head = { 'api-version': apiVersion, request: call.request };
    call.terminal.out(writeXml(element('pacemaker-result', head, [status])));
  }
  return code;
}

/** `CLUSTER OK: ...` with the exit codes of a monitoring plugin. */
async function printSimpleStatus(call: Call): Promise<number> {
  const snapshot = await snapshotNow(call);
  if (!snapshot.ok) {
    const { problem } = snapshot;
    call.terminal.out(`CLUSTER CRIT: ${problem.code === 'daemon-not-running' ? refused : describeLine(problem)}\n`);
    return 2;
  }
  const { view, dc } = snapshot.value;
  const online = view.nodes.filter((node) => node.online && !node.standby && !node.maintenance);
  const warnings = [
    ...(dc === undefined ? ['No DC'] : []),
    ...view.nodes.flatMap((node) => {
      if (!node.online) return [`offline node: ${node.name}`];
      if (node.standby) return [`standby node: ${node.name}`];
      return node.maintenance ? [`maintenance node: ${node.name}`] : [];
    }),
  ];
  if (warnings.length > 0) {
    call.terminal.out(`CLUSTER WARN: ${warnings.join(', ')}\n`);
    return 1;
  }
  const [nodes, instances] = [online.length, view.counts.instances];
  const plural = (count: number): string => (count === 1 ? '' : 's');
  call.terminal.out(
    `CLUSTER OK: ${nodes} node${plural(nodes)} online, ${instances} resource instance${plural(instances)} configured\n`,
  );
  return exitCodes.ok;
}

const startTimeoutMs = 5000;

/** Starts itself again without a terminal; done when the new process has written its id. */
async function inBackground(call: Call): Promise<number> {
  const { options, terminal } = call;
  const file = outputFile(call);
  const pidFile = options.get('pid-file');
  if (file === undefined) {
    call.terminal.error('crm_mon: --daemonize needs --output-to or --as-html with a file\n');
    return exitCodes.usage;
  }
  const argv = call.argv
    .filter((word) => word !== '-d' && word !== '--daemonize')
    .map((word) => word.replace(/^-d(?=\w)/, '-'));
  const child = spawn(process.execPath, [process.argv[1]!, ...argv], { detached: true, stdio: 'ignore', cwd: '/' });
  child.unref();
  if (pidFile !== undefined) writeFileSync(pidFile, `${child.pid}\n`);
  const untilMs = Date.now() + startTimeoutMs;
  while (!existsSync(file) && child.exitCode === null && Date.now() < untilMs && !terminal.interrupted.aborted)
    await pause(20);
  if (child.exitCode === null) return exitCodes.ok;
  if (pidFile !== undefined) rmSync(pidFile, { force: true });
  return child.exitCode;
}
