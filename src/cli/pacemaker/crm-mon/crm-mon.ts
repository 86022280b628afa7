/** `crm_mon`: the status of the cluster, once or again and again, for people, scripts, monitoring and web pages. */
import { spawn } from 'node:child_process';
import { existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import type { Result } from '../../../core/base/result.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { describeLine } from '../../../messages/catalogue.ts';
import { exitCodeOf, exitCodes } from '../../../protocol/exit-codes.ts';
import { readCluster } from '../commands/cluster-view.ts';
import { apiVersion, Call, type CrmCommand, millisecondsIn, pacemakerVersion } from '../commands/command.ts';
import { wordsOfExit } from '../commands/exit-words.ts';
import type { Grammar } from '../commands/options.ts';
import { element } from '../crm-simulate/element.ts';
import { primitivesIn } from '../crm-simulate/status-view.ts';
import { newSince, type Seen, tellAgent } from './external-agent.ts';
import { htmlOfStatus } from './html.ts';
import { afterKey, Keyboard, keysText } from './keys.ts';
import { type Shown, sectionsAsked } from './sections.ts';
import { type Snapshot, snapshotOf } from './snapshot.ts';
import { type TextShow, textOfStatus } from './text.ts';
import { elementsOfStatus } from './xml.ts';

const grammar: Grammar = [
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
  { long: 'web-cgi', short: 'w', also: ['html-cgi'], help: 'HTML with the header of a CGI' },
  { long: 'external-agent', short: 'E', value: 'PROGRAM', help: 'run for each operation of a resource' },
  { long: 'external-recipient', short: 'e', value: 'WORDS', help: 'handed to it' },
  { long: 'disable-ncurses', short: 'N', help: 'no keys, and no clearing of the screen' },
  { long: 'watch-fencing', short: 'W', help: 'accepted' },
  { long: 'quiet', short: 'Q', help: 'accepted' },
  { long: 'help', short: '?', also: ['help-all'], help: 'this text' },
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
  grammar,
  framesItself: true,
  async run(call) {
    const { given } = call;
    if (given.has('simple-status')) return sayInOneLine(call);
    const format = formatOf(call);
    const shown = sectionsAsked(given, format === 'xml' || format === 'old-xml' || format === 'json');
    if (!shown.ok) {
      call.terminal.error(`crm_mon: ${shown.problem.fields['reason']}\n`);
      return exitCodes.usage;
    }
    if (given.has('daemonize')) return inBackground(call);
    const isRepeated = !given.has('one-shot') && (format === 'text' || format === 'html') && isWatched(call);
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
  const isAtScreen = outputFile(call) === undefined && terminal.interactive && !call.given.has('disable-ncurses');
  const keyboard = isAtScreen && process.stdin.isTTY ? new Keyboard(process.stdin) : undefined;
  const agent = call.given.get('external-agent');
  let seen: Seen | undefined;
  for (let now = call; ; ) {
    const snapshot = await snapshotNow(now);
    const shown = sectionsAsked(now.given, false);
    if (snapshot.ok && shown.ok) {
      write(now, textOf(now, format, snapshot.value, shown.value));
      const { fresh, ...news } = newSince(seen ?? new Map(), snapshot.value.histories);
      // What was there before is no news.
      if (agent !== undefined && seen !== undefined)
        tellAgent(agent, call.given.get('external-recipient') ?? '', fresh);
      seen = news.now;
    }
    let key: string | undefined;
    if (keyboard === undefined) await pause(intervalMs(now), undefined, { signal: interrupted }).catch(() => undefined);
    else key = await keyboard.next(intervalMs(now), interrupted);
    if (key === '?') {
      write(now, keysText(now.given));
      key = await keyboard?.next(helpMs, interrupted);
    }
    const given = key === undefined ? now.given : afterKey(now.given, key);
    if (interrupted.aborted || given === undefined) {
      keyboard?.close();
      return exitCodes.ok;
    }
    now = new Call(name, argv, given, terminal, request);
  }
}

/** For reading it. */
const helpMs = 3_600_000;

type Format = 'text' | 'xml' | 'old-xml' | 'html' | 'json';

function formatOf({ given }: Call): Format {
  if (given.has('as-xml')) return 'old-xml';
  if (given.has('as-html', 'web-cgi')) return 'html';
  const format = given.get('output-as');
  return format === 'xml' || format === 'html' || format === 'json' ? format : 'text';
}

const outputFile = ({ given }: Call): string | undefined => {
  const file = given.get('as-html') ?? given.get('output-to');
  return file === '-' ? undefined : file;
};

/** Again and again for a person, and into a file that somebody reads. */
const isWatched = (call: Call): boolean => call.terminal.interactive || outputFile(call) !== undefined;

const intervalMs = ({ given }: Call): number => Math.max(1000, millisecondsIn(given.get('interval') ?? '5') ?? 5000);

async function snapshotNow(call: Call): Promise<Result<Snapshot>> {
  const source = await call.openRunning();
  const cluster = source.ok ? await readCluster(source.value) : source;
  if (!cluster.ok) return cluster;
  const [node, resource] = [call.given.get('node'), call.given.get('resource')];
  return { ok: true, value: narrowed(snapshotOf(cluster.value), node, resource) };
}

function textOf(call: Call, format: Format, snapshot: Snapshot, shown: Shown): string {
  const { given } = call;
  const show: TextShow = {
    ...shown,
    byNode: given.has('group-by-node'),
    inactive: given.has('inactive'),
    brief: given.has('brief'),
    detailed: given.has('show-detail'),
    timing: given.has('timing-details'),
  };
  const refreshS = given.has('one-shot') && !given.has('as-html') ? undefined : intervalMs(call) / 1000;
  const value =
    format === 'text'
      ? textOfStatus(snapshot, show)
      : format === 'html'
        ? htmlOfStatus(snapshot, show, refreshS)
        : format === 'json'
          ? jsonOf(call, snapshot, shown)
          : xmlOf(call, format, snapshot, shown);
  return given.has('web-cgi') ? `Content-Type: text/html\n\n${value}` : value;
}

/** The XML output with the same names: attributes are fields, children are lists by their name. */
function jsonOf(call: Call, snapshot: Snapshot, shown: Shown): string {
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

function xmlOf(call: Call, format: Format, snapshot: Snapshot, shown: Shown): string {
  const elements = elementsOfStatus(snapshot, shown, call.given.has('group-by-node'));
  if (format === 'old-xml') return writeXml(element('crm_mon', { version: pacemakerVersion }, elements));
  const status = element('status', { code: 0, message: 'OK' });
  return writeXml(
    element('pacemaker-result', { 'api-version': apiVersion, request: call.request }, [...elements, status]),
  );
}

function narrowed(snapshot: Snapshot, node: string | undefined, resource: string | undefined): Snapshot {
  const { view, histories, failures, bans } = snapshot;
  const isNode = (name: string): boolean => node === undefined || name === node;
  const isResource = (id: string): boolean => resource === undefined || id === resource;
  return {
    ...snapshot,
    view: {
      ...view,
      nodes: view.nodes.filter(({ name }) => isNode(name)),
      resources: view.resources.flatMap((each) => {
        const onNode = node === undefined ? each : placedOn(each, node);
        if (isResource(each.id) || (each.kind === 'clone' && isResource(each.child))) return [onNode];
        if (onNode.kind !== 'group' || !onNode.members.some(({ id }) => isResource(id))) return [];
        return [{ ...onNode, members: onNode.members.filter(({ id }) => isResource(id)) }];
      }),
    },
    histories: histories
      .filter((each) => isNode(each.node))
      .map((each) => ({ ...each, resources: each.resources.filter(({ id }) => isResource(id)) }))
      .filter(({ resources }) => resource === undefined || resources.length > 0),
    bans: bans.filter((each) => isResource(each.resource)),
    failures: failures.filter((each) => isNode(each.node) && isResource(each.resource)),
  };
}

type AnyResource = Snapshot['view']['resources'][number];

/** What runs elsewhere counts as not running. */
function placedOn<View extends AnyResource>(view: View, node: string): View {
  if (view.kind === 'primitive') {
    const nodes = view.nodes.filter(({ name }) => name === node);
    return { ...view, nodes, active: nodes.length > 0 };
  }
  if (view.kind === 'group') return { ...view, members: view.members.map((each) => placedOn(each, node)) };
  const instances = view.instances.map((each) => placedOn(each, node));
  return { ...view, instances: instances.filter((each) => primitivesIn(each).some(({ active }) => active)) };
}

function write(call: Call, text: string): void {
  const file = outputFile(call);
  if (file === undefined) {
    const isWatching = call.terminal.interactive && !call.given.has('one-shot');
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
    const status = element('status', { code, message: wordsOfExit(code) }, [errors]);
    const head = { 'api-version': apiVersion, request: call.request };
    call.terminal.out(writeXml(element('pacemaker-result', head, [status])));
  }
  return code;
}

/** `CLUSTER OK: ...` with the exit codes of a monitoring plugin. */
async function sayInOneLine(call: Call): Promise<number> {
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

const beginMs = 5000;

/** Starts itself again without a terminal; done when the new process has written its id. */
async function inBackground(call: Call): Promise<number> {
  const { given, terminal } = call;
  const file = outputFile(call);
  const pidFile = given.get('pid-file');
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
  const untilMs = Date.now() + beginMs;
  while (!existsSync(file) && child.exitCode === null && Date.now() < untilMs && !terminal.interrupted.aborted)
    await pause(20);
  if (child.exitCode === null) return exitCodes.ok;
  if (pidFile !== undefined) rmSync(pidFile, { force: true });
  return child.exitCode;
}
