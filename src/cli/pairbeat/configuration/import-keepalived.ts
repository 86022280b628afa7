/**
 * `pairbeat import keepalived [FILE [PEER_FILE]]`: converts the keepalived.conf of both nodes to ha.cf, haresources,
 * pairbeat.conf and a new authkeys. It prints remarks with file and line, and the commands that switch the pair over. It
 * starts and stops nothing, and writes nothing if it refuses.
 */

import { lstatSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { keepalivedDirectory, keepalivedFiles, machineFacts } from '../../../admin/keepalived-files.ts';
import { authkeysText } from '../../../admin/keygen.ts';
import { replaceFile } from '../../../admin/replace-file.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { maskData } from '../../../core/base/secret.ts';
import {
  type ImportedKeepalived,
  importKeepalived,
  isNodeName,
} from '../../../core/migration/keepalived/import-keepalived.ts';
import { type Step, switchSteps, wayBack } from '../../../core/migration/keepalived/steps.ts';
import { makeDirectoryDurably } from '../../../durable/files.ts';
import { describe } from '../../../messages/catalogue.ts';
import { fail, succeed } from '../../common/report.ts';
import type { Terminal } from '../../common/terminal.ts';
import { wrap } from '../../common/text.ts';
import { directoriesOf, invocationOf, type Session } from '../session.ts';
import { type ImportOptions, type ImportSource, remarkText } from './import-source.ts';

interface KeepalivedOptions extends ImportOptions {
  readonly nodes?: string;
}

interface NewFile {
  readonly path: string;
  readonly text: string;
  readonly mode: number;
}

export const keepalivedSource: ImportSource = {
  name: 'keepalived',
  help: {
    operands: '<file> [peer-file]',
    summary: 'convert the keepalived.conf of one node or of both',
    example: 'a.conf b.conf --nodes node1,node2 --output draft',
  },
  // A third file gets a better answer than "too many arguments".
  maxPaths: Number.POSITIVE_INFINITY,
  options: [['--nodes <first,second>', 'keepalived: the names of the nodes (uname -n), in the order of the files']],
  run,
};

async function run(session: Session, paths: readonly string[], options: KeepalivedOptions): Promise<number> {
  const invocation = invocationOf(session, 'import', options);
  const usage = (reason: string): number => fail(invocation, { code: 'usage', fields: { reason } });
  const names = options.nodes
    ?.toLowerCase()
    .split(',')
    .map((name) => name.trim());
  if (paths.length > 2 || (names?.length ?? 0) > 2)
    return usage('A Pairbeat cluster has two nodes. Name only the two that stay.');
  if (names !== undefined && (names.length < 2 || names[0] === names[1] || !names.every(isNodeName)))
    return usage('--nodes takes two different host names, such as --nodes lb1,lb2.');
  if (options.output === '-' || options.output === '')
    return usage('The import writes four files, so --output must name a directory.');

  const own = keepalivedFiles(paths[0] ?? keepalivedDirectory);
  const { whyNotRun } = await import('../../../admin/local/program-refusal.ts');
  const { addressesOn } = await import('../../../admin/local/device-addresses.ts');
  const machine = { ...machineFacts(), whyNotRun, addressesOf: addressesOn };
  const peer = paths[1] === undefined ? undefined : keepalivedFiles(paths[1]);
  const result = importKeepalived(peer === undefined ? [own] : [own, peer], names && [names[0]!, names[1]!], machine);
  if (!result.ok) return fail(invocation, result.problem);
  const imported = result.value;
  const { nodes, groups, needsCleanStop } = imported;
  const local = nodes[1] === machine.hostName ? 1 : 0;

  const directory = resolve(options.output ?? directoriesOf(session, options).haDir);
  // A command may have a password among its arguments, so pairbeat.conf is private if any input was.
  const isPrivate = [own, peer].some((source) => source?.hasReadPrivateFile());
  const files = filesOf(imported, directory, local, isPrivate);
  const written = write(files, directory, options.replace === true);
  if (!written.ok) return fail(invocation, written.problem);

  const writtenPaths = files.map(({ path }) => path);
  const isInPlace = directory === '/etc/ha.d' && nodes[local] === machine.hostName;
  const plan = {
    nodes,
    groups,
    local,
    files: writtenPaths.slice(0, 4),
    peerHaCf: writtenPaths[4],
    isInPlace,
    needsCleanStop,
  } as const;
  const data = {
    files: writtenPaths,
    nodes,
    groups: groups.map(({ sides, preferred, resources }) => ({
      name: sides[0].name,
      node: nodes[preferred],
      resources,
    })),
    remarks: maskData(imported.remarks).map((remark) => ({ ...remark, ...describe(remark) })),
    steps: switchSteps(plan),
    wayBack: wayBack(plan),
  };
  const { terminal } = session;
  return succeed(invocation, data, () =>
    [
      `Written to ${directory}: ${writtenPaths.map((path) => path.slice(path.lastIndexOf('/') + 1)).join(', ')}\n`,
      ...data.groups.map(({ name, node, resources }) => `  ${name}, prefers ${node}: ${resources.join(' ')}\n`),
      '\n',
      ...imported.remarks.map((remark) => remarkText(terminal, remark)),
      '\nTo switch, deal with the remarks above, and run these commands. Do not go on after one that fails.\n',
      ...data.steps.map((step, at) => stepText(terminal, step, `${at + 1}. `)),
      `\n${stepText(terminal, data.wayBack, '')}\n`,
      wrap(
        'The pair will run in haresources mode. To go on to crm mode later, run "pairbeat import haresources", and put the IDs that it prints into for= and the priority lines of pairbeat.conf.',
        terminal.columns,
        '',
        '',
      ),
    ].join(''),
  );
}

function filesOf(
  { haCf, haresources, pairbeatConf, nodes }: ImportedKeepalived,
  directory: string,
  local: 0 | 1,
  isPrivate: boolean,
): NewFile[] {
  const file = (name: string, text: string, mode = 0o644): NewFile => ({ path: join(directory, name), text, mode });
  return [
    file('ha.cf', haCf[local]),
    file('haresources', haresources),
    file('pairbeat.conf', pairbeatConf, isPrivate ? 0o600 : 0o644),
    file('authkeys', authkeysText(), 0o600),
    ...(haCf[0] === haCf[1] ? [] : [file(`ha.cf.${nodes[1 - local]}`, haCf[1 - local]!)]),
  ];
}

function write(files: readonly NewFile[], directory: string, mayReplace: boolean): Result<void> {
  try {
    for (const { path } of files) {
      const entry = lstatSync(path, { throwIfNoEntry: false });
      if (entry !== undefined && !mayReplace) return failure('keepalived-file-there', { path });
      if (entry?.isDirectory() === true) return failure('file-not-writable', { path, error: 'EISDIR' });
    }
    makeDirectoryDurably(directory);
  } catch (error) {
    return failure('file-not-writable', {
      path: directory,
      error: (error as NodeJS.ErrnoException).code ?? String(error),
    });
  }
  // ha.cf comes last, because the service does not start without it.
  for (const { path, text, mode } of files.toReversed()) {
    const written = replaceFile(path, text, mode);
    if (!written.ok) return written;
  }
  return success(undefined);
}

function stepText(terminal: Terminal, { text, commands }: Step, number: string): string {
  const lines = commands.map(({ node, command }) => `     ${node}# ${command}\n`);
  return wrap(`${number}${text}`, terminal.columns, ' '.repeat(number.length), '') + lines.join('');
}
