/**
 * `crm cluster init` and `crm cluster join`, which turn two machines into a pair in crm mode. `init` writes ha.cf and
 * creates the key on the first machine. `join` copies both files to the second machine over ssh. Neither starts the
 * cluster.
 *
 * `call.answer` prints a result, `call.refuse` a failure and `call.misuse` a usage error. Each returns the exit code.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { withAttributeChanges } from '../../../admin/attributes.ts';
import { authkeysText } from '../../../admin/keygen.ts';
import { nodesInHaCf } from '../../../admin/nodes.ts';
import { haCfText, type Timers } from '../../../admin/setup-files.ts';
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { failure, type Problem, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { copyDurably, makeDirectoryDurably, removeDurably, renameDurably } from '../../../durable/files.ts';
import { describeWithAdvice } from '../../../messages/catalogue.ts';
import { isForced } from '../context/check-call.ts';
import type { Call, Command } from '../context/command.ts';
import { printWarning } from '../context/output.ts';
import { commitShellEdit } from '../context/shell-context.ts';
import { flagsWithoutEffect, forceOption, type OptionSyntax } from '../context/syntax.ts';
import { localNodeOf, runOverSsh } from './pair-nodes.ts';

/**
 * `-y` tells crmsh not to ask questions, and these commands never ask any. It does not overwrite files as `--force`
 * does.
 */
const commonOptions: readonly OptionSyntax[] = [forceOption, { names: ['-y'] }, ...flagsWithoutEffect('-q', '--quiet')];

const unicastOption: OptionSyntax = { names: ['--unicast', '-u'] };

/** These commands test no link, so their timers are more cautious than those of `pairbeat init`. */
const timers: Timers = { keepaliveMs: 500, warntimeMs: 3000, deadtimeMs: 10_000 };

const initHint =
  'On two new hosts, "pairbeat init" does all of this in one command, and tests the links and a switchover.\n';

/** `forms: ['']` declares that a command takes only options, and no other arguments. */
export const setupCommands: readonly Command[] = [
  {
    keyword: 'init',
    usage: '-N PEER [-i INTERFACE ...] [--unicast] [--name NAME] [--force]',
    syntax: {
      forms: [''],
      options: [
        { names: ['--node', '-N', '--nodes'], takesValue: true, isRepeatable: true },
        { names: ['--interface', '-i'], takesValue: true, isRepeatable: true },
        { names: ['--name', '-n'], takesValue: true },
        unicastOption,
        // These select Corosync's transport.
        ...flagsWithoutEffect('-U', '--multicast', '-M', '--multi-heartbeats', '-I', '--ipv6'),
        ...commonOptions,
      ],
    },
    summary: 'make this machine the first node of a pair: write ha.cf and create a key',
    examples: ['init -N beta', 'init -N beta --unicast', 'init -N beta -i eth0 -i eth1'],
    run: initCluster,
  },
  {
    keyword: 'join',
    usage: '-c NODE [--force]',
    syntax: {
      forms: [''],
      options: [
        { names: ['--cluster-node', '-c'], takesValue: true },
        // The interfaces are those in the ha.cf of the first node.
        { names: ['--interface', '-i'], takesValue: true, isRepeatable: true, hasNoEffect: true },
        unicastOption,
        ...commonOptions,
      ],
    },
    summary: 'make this machine the second node: copy ha.cf and the key from the first, over ssh',
    examples: ['join -c alpha'],
    run: joinCluster,
  },
];

/** Matches `HOST` or `USER@HOST`. */
const isSshDestination = (text: string): boolean =>
  /^([A-Za-z0-9_][\w.-]*@)?[A-Za-z0-9][A-Za-z0-9.-]{0,252}$/.test(text);

/** Matches the name of a node or a network interface. */
const isPlainName = (text: string): boolean => /^[A-Za-z0-9][A-Za-z0-9.-]{0,63}$/.test(text);

async function initCluster(call: Call): Promise<number> {
  const { context, options } = call;
  const { system } = context;
  const localNode = localNodeOf(call);
  // crmsh accepts a list that includes the local node, and a user name in front of each node.
  const nodes = (options.get('--node') ?? []).flatMap((list) => list.toLowerCase().split(/[\s,]+/));
  const hosts = new Set(nodes.map((name) => name.replace(/^.*@/, '')));
  const [peer, thirdNode] = [...hosts].filter((name) => name !== '' && name !== localNode);
  if (peer === undefined) return call.misuse('The peer is missing. Name it with -N');
  if (thirdNode !== undefined)
    return call.misuse(`A pair has two nodes, but ${localNode}, ${peer} and ${thirdNode} were named`);
  const isUnicast = options.has('--unicast');
  const devices = options.get('--interface') ?? (isUnicast ? [] : await system.interfaces());
  if (devices.length === 0 && !isUnicast)
    return call.misuse('No interface of this machine has an address. Name one, such as -i eth0');
  const invalidName = [peer, ...devices].find((name) => !isPlainName(name));
  if (invalidName !== undefined) return call.misuse(`"${invalidName}" is not a valid name for a node or interface`);

  const { haDir } = system.directories;
  const path = join(haDir, 'ha.cf');
  if (existsSync(path) && !isForced(call)) return call.refuse({ code: 'crm-pair-there', fields: { path } });
  const login = nodes.find((name) => name.endsWith(`@${peer}`)) ?? peer;
  const lines = isUnicast
    ? await unicastLines(call, login, devices)
    : success(devices.map((device) => `bcast ${device}`));
  if (!lines.ok) return call.refuse(lines.problem);
  const linkLines = lines.value;
  // A unicast link has two lines, of which the second names this machine's device.
  const used = linkLines.filter((_line, at) => !isUnicast || at % 2 === 1).map((line) => line.split(' ')[1]);
  const text = haCfText({ command: 'crm cluster init', nodes: [localNode, peer], linkLines, timers, mode: 'crm' });
  if (context.options.dryRun) return call.answer({ haCf: text }, text);
  const [clusterName] = options.get('--name') ?? [];
  const named = clusterName === undefined ? undefined : await storeClusterName(call, clusterName);
  if (named?.ok === false) return call.refuse(named.problem);
  const keys = join(haDir, 'authkeys');
  const files = new Map([[path, text]]);
  // An existing key is kept, even with --force.
  if (!existsSync(keys)) files.set(keys, authkeysText());
  const written = replaceWithBackups(call, files);
  if (!written.ok) return call.refuse(written.problem);
  await warnOfFirewall(call, text, peer);
  const singleLinkWarning = 'A single link is a single point of failure. Name a second interface with another -i.\n';
  const broadcastWarning = 'The links use broadcasts. On a cloud network, repeat this with --unicast --force.\n';
  const nextSteps = `${path} and ${keys} are written. The nodes communicate over ${used.join(' and ')}. Next:
  crm cluster join -c ${localNode}     on ${peer}
  crm cluster start                 on both
${used.length === 1 ? singleLinkWarning : ''}${isUnicast ? '' : broadcastWarning}${initHint}`;
  return call.answer({ path, keys }, nextSteps);
}

/** Returns the CIB with the cluster option `cluster-name` set. `crm cluster rename` uses it too. */
export const withClusterName = (cib: Cib, name: string): Cib =>
  withAttributeChanges(cib, [{ location: { scope: 'crm_config' }, name: 'cluster-name', value: name }]);

/**
 * The name is a cluster option. While the daemon is not running, this writes the CIB that it will start with. `request`
 * is the command's name, which is recorded with the commit.
 */
async function storeClusterName({ context, request }: Call, name: string): Promise<Result<unknown>> {
  const snapshot = await context.read();
  return snapshot.ok
    ? commitShellEdit(context, snapshot.value, (cib) => withClusterName(cib, name), request)
    : snapshot;
}

/**
 * Keeps an existing file as `FILE.before`, because `--force` is easy to type and an ha.cf can be hard to reconstruct.
 * If one file cannot be written, the earlier ones are restored.
 */
function replaceWithBackups({ context: { system } }: Call, files: ReadonlyMap<string, string>): Result<void> {
  makeDirectoryDurably(system.directories.haDir);
  const existing = [...files.keys()].filter((path) => existsSync(path));
  for (const path of existing) copyDurably(path, `${path}.before`);
  const undos: (() => void)[] = [];
  for (const [path, text] of files) {
    const written = system.replaceFile(path, text);
    if (!written.ok) {
      for (const undo of undos) undo();
      return written;
    }
    undos.push(() => (existing.includes(path) ? renameDurably(`${path}.before`, path) : removeDurably(path)));
  }
  return success(undefined);
}

async function warnOfFirewall(call: Call, haCf: string, peer: string): Promise<void> {
  const { firewallHere } = await import('../../../admin/firewall.ts');
  const port = Number(/^\s*udpport\s+(\d+)/m.exec(haCf)?.[1] ?? 694);
  const words = (haCf.match(/^\s*[bmu]cast6?\s.*/gm) ?? []).flatMap((line) => line.split(/\s+/));
  const devices = (await call.context.system.interfaces()).filter((device) => words.includes(device));
  const block = await firewallHere(devices.map((device) => ({ device, port })));
  if (block !== undefined)
    printWarning(
      call.context,
      describeWithAdvice({ code: 'contact-firewall', fields: { ...block, node: localNodeOf(call), peer } }),
    );
}

/** Without a login to this machine, `init --unicast` has assumed that its devices have the names of the first node's. */
async function withOwnDevices(call: Call, haCf: string, login: string): Promise<string> {
  if (!haCf.startsWith('# Written by "crm cluster init"') || !/^ucast/m.test(haCf)) return haCf;
  const lines = await unicastLines(call, login, []);
  const own = lines.ok ? lines.value.filter((_line, at) => at % 2 === 1) : [];
  return haCf.replace(
    /^ucast6? \S+( \S+)$/gm,
    (line, address: string) => own.find((one) => one.endsWith(address)) ?? line,
  );
}

const parseLinks: JsonParser<{ readonly lines: string[] } | { readonly problem: Problem }> = jsonParser({
  type: 'object',
  properties: { lines: { type: 'array', items: { type: 'string' } }, problem: { type: 'object' } },
  anyOf: [{ required: ['lines'] }, { required: ['problem'] }],
});

/** `pairbeat init` finds the networks that this machine shares with the peer. */
async function unicastLines({ context }: Call, login: string, names: readonly string[]): Promise<Result<string[]>> {
  const devices = names.flatMap((device) => ['--interface', device]);
  const { output } = await context.system.programOutput('pairbeat', [
    'init',
    '--print-links',
    '--json',
    ...devices,
    '--',
    login,
  ]);
  const answer = parseLinks(output);
  if (!answer.ok) return failure('init-peer-address-unknown', { host: login });
  return 'lines' in answer.value ? success(answer.value.lines) : { ok: false, problem: answer.value.problem };
}

async function joinCluster(call: Call): Promise<number> {
  const { system, options } = call.context;
  const { haDir } = system.directories;
  const [host] = call.options.get('--cluster-node') ?? [];
  if (host === undefined) return call.misuse('The first node is missing. Name it with -c');
  if (!isSshDestination(host)) return call.misuse(`"${host}" is not a valid host name`);
  const haCfPath = join(haDir, 'ha.cf');
  if (existsSync(haCfPath) && !isForced(call))
    return call.refuse({ code: 'crm-pair-there', fields: { path: haCfPath } });
  const contents = new Map<string, string>();
  for (const name of ['ha.cf', 'authkeys']) {
    const { code, output } = await runOverSsh(call, host, `cat /etc/ha.d/${name}`);
    if (code !== 0) return call.refuse({ code: 'crm-join-failed', fields: { host, name } });
    contents.set(join(haDir, name), output);
  }
  if (!nodesInHaCf(contents.get(haCfPath) ?? '').includes(localNodeOf(call)))
    return call.refuse({ code: 'crm-join-not-named', fields: { host, node: system.localNode } });
  if (call.options.has('--unicast') && !/^\s*ucast/m.test(contents.get(haCfPath) ?? ''))
    printWarning(call.context, `The ha.cf of ${host} has no unicast link. Give --unicast to "crm cluster init" there.`);
  const files = [...contents.keys()];
  if (options.dryRun) return call.answer({ files }, 'The files can be fetched. Nothing was written.\n');
  const fetched = contents.get(haCfPath) ?? '';
  const haCf = await withOwnDevices(call, fetched, host);
  const written = replaceWithBackups(call, contents.set(haCfPath, haCf));
  if (!written.ok) return call.refuse(written.problem);
  await warnOfFirewall(call, haCf, host.replace(/^.*@/, ''));
  const corrected =
    haCf === fetched
      ? ''
      : `ha.cf now has this machine's device names. When both nodes run, copy it back with "pairbeat push-config" here.\n`;
  return call.answer(
    { files },
    `This machine now belongs to the pair. Start it with "crm cluster start".\n${corrected}${initHint}`,
  );
}
