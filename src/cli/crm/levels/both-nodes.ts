/**
 * `crm cluster run`, `copy` and `diff`, which run a command, copy a file or compare a file across the two nodes. They
 * reach the peer over the user's own ssh. A command is split into a program and its arguments: no local shell
 * interprets it, and each word is quoted for the remote shell.
 *
 * `call.answer` prints a result, `call.refuse` a failure and `call.misuse` a usage error. Each returns the exit code.
 */

import { statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { readBounded } from '../../../client/bounded-input.ts';
import { maskXmlText } from '../../../core/cib/secret.ts';
import { maskFileLine } from '../../../core/config/unparsed-secrets.ts';
import { remoteReplace } from '../../../durable/remote-files.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { shellQuote } from '../../common/shell-quote.ts';
import { splitWords } from '../configure/tokenize.ts';
import type { Call, Command } from '../context/command.ts';
import { flagsWithoutEffect } from '../context/syntax.ts';
import { localNodeOf, nodesOfPair, runOverSsh } from './pair-nodes.ts';

const copiedBytesMax = 64 << 20;

export const bothNodes: readonly Command[] = [
  {
    keyword: 'run',
    usage: '"COMMAND" [NODE ...]',
    summary: 'run a command on both nodes, or on the named ones',
    examples: ['run "uptime"', 'run "systemctl status nginx" beta'],
    run: runOnNodes,
  },
  {
    keyword: 'copy',
    usage: 'FILE [NODE]',
    summary: 'copy a file to the same path on the peer',
    examples: ['copy /etc/nginx/nginx.conf'],
    run: copyFile,
  },
  {
    keyword: 'diff',
    usage: '[FILE] [NODE]',
    syntax: { options: flagsWithoutEffect('--checksum') },
    summary: "compare a file with the peer's copy; without a file, compare the cluster's configuration files",
    examples: ['diff', 'diff /etc/nginx/nginx.conf'],
    run: diffFile,
  },
];

async function runOnNodes(call: Call): Promise<number> {
  const [command = '', ...others] = call.words;
  const named = others.map((name) => name.toLowerCase());
  const words = splitWords(command)?.map(({ text }) => text) ?? [];
  const [program, ...argv] = words;
  if (program === undefined) return call.misuse('A command is missing');
  // The names come from the daemon, or from ha.cf if it is not running.
  const pair = await nodesOfPair(call);
  const unknownNode = named.find((name) => !pair.includes(name));
  if (unknownNode !== undefined)
    return call.misuse(`${unknownNode} is not a node of this pair. Put a command with arguments in quotation marks`);
  const localNode = localNodeOf(call);
  const nodes = named.length > 0 ? named : pair;
  if (call.context.options.dryRun) return call.answer({ nodes }, `Would run on ${nodes.join(' and ')}: ${command}\n`);
  const answers = await Promise.all(
    nodes.map(async (node) => {
      const { code, output } =
        node === localNode
          ? await call.context.system.programOutput(program, argv, '')
          : await runOverSsh(call, node, words.map(shellQuote).join(' '));
      return { node, code, output };
    }),
  );
  const text = answers.map(({ node, code, output }) => {
    const exitText = code === exitCodes.ok ? '' : ` exited with ${code}`;
    return `${node}:${exitText}\n${output === '' || output.endsWith('\n') ? output : `${output}\n`}`;
  });
  const isDone = answers.every(({ code }) => code === exitCodes.ok);
  return call.answer({ nodes: answers }, text.join(''), isDone ? exitCodes.ok : exitCodes.error);
}

/** Returns the peer's name. It is undefined if no peer is known, or if `named` is given and is not the peer. */
async function findPeer(call: Call, named: string | undefined): Promise<string | undefined> {
  const localNode = localNodeOf(call);
  const others = (await nodesOfPair(call)).filter((name) => name !== localNode);
  return named === undefined ? others[0] : others.find((name) => name === named.toLowerCase());
}

async function copyFile(call: Call): Promise<number> {
  const [file = '', named] = call.words;
  const node = await findPeer(call, named);
  if (node === undefined)
    return call.refuse({ code: 'crm-no-such-object', fields: { id: named ?? 'to copy to', kind: 'node' } });
  const path = resolve(file);
  let bytes: Uint8Array;
  let mode: number;
  try {
    const { size, mode: bits } = statSync(path);
    if (size > copiedBytesMax)
      return call.misuse(`${path} is larger than ${copiedBytesMax >> 20} MiB. Use rsync instead`);
    bytes = readBounded(path, copiedBytesMax);
    mode = bits & 0o777;
  } catch (error) {
    return call.refuse({ code: 'file-not-readable', fields: { path, error: (error as Error).message } });
  }
  if (call.context.options.dryRun) return call.answer({ node, path }, `Would copy ${path} to ${node}.\n`);
  const { code } = await runOverSsh(call, node, remoteReplace(path, mode, bytes.length), bytes);
  if (code !== exitCodes.ok) return call.refuse({ code: 'crm-not-copied', fields: { path, node } });
  return call.answer({ node, path, bytes: bytes.length }, `${path} was copied to ${node}.\n`);
}

async function diffFile(call: Call): Promise<number> {
  const { system } = call.context;
  const [file, named] = call.words;
  // `pairbeat check --peer` compares this node's configuration files with the peer's active settings. It asks the
  // daemon, and does not use ssh.
  if (file === undefined)
    return system.runProgram('pairbeat', ['check', '--peer', ...(call.context.options.json ? ['--json'] : [])]);
  const node = await findPeer(call, named);
  if (node === undefined)
    return call.refuse({ code: 'crm-no-such-object', fields: { id: named ?? 'to compare with', kind: 'node' } });
  const path = resolve(file);
  const remoteCopy = await runOverSsh(call, node, `cat ${shellQuote(path)}`);
  if (remoteCopy.code !== exitCodes.ok) return call.refuse({ code: 'crm-not-fetched', fields: { path, node } });
  const labels = ['--label', `${node}:${path}`, '--label', `${system.localNode}:${path}`];
  const { code, output } = await system.programOutput('diff', ['-u', ...labels, '--', '-', path], remoteCopy.output);
  // `diff` exits with 1 if the files differ, and with more if it has failed.
  if (code > 1) return code;
  // The first two lines name the files. Each line of their content follows a sign or a space.
  const difference = output
    .split('\n')
    .map((line, at) =>
      at < 2 || !/^[-+ ]/.test(line) ? line : line[0] + maskFileLine(basename(path), maskXmlText(line.slice(1))),
    )
    .join('\n');
  return call.answer({ node, path, isSame: code === 0, difference }, difference, code);
}
