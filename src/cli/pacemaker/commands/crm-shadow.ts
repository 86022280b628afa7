/**
 * `crm_shadow`: manages shadow CIBs, which are named copies of the CIB for experiments. While the variable `CIB_shadow`
 * names one, the other commands work on it instead of the cluster. The files are those of `crm cib`.
 */

import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { cibFile } from '../../../admin/cib-file.ts';
import { ensureSection, type OpenTree, readTree } from '../../../admin/cib-session.ts';
import { openCib } from '../../../admin/open-cib.ts';
import { rewriteFile } from '../../../admin/rewrite-file.ts';
import { invalidShadowNameReason, isShadowName, shadowFile } from '../../../admin/shadows.ts';
import { failure, type Result } from '../../../core/base/result.ts';
import { emptyCib } from '../../../core/cib/empty.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { createPatch } from '../../../core/cib/patch/create-patch.ts';
import { patchLines } from '../../../core/cib/patch/patch-lines.ts';
import { latestSchema } from '../../../core/cib/schema-version.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { makeDirectoryDurably, removeDurably } from '../../../durable/files.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call, CrmCommand } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import { commitValidTree, schemaName } from './cibadmin.ts';

const action = { exclusive: 'action' } as const;
const named = { ...action, value: 'NAME' } as const;

export const crmShadow: CrmCommand = {
  summary: 'Manages shadow CIBs: copies of the configuration on which the commands work while CIB_shadow names one.',
  synopsis: '-c NAME | -e NAME | -s NAME | -r NAME | -C NAME | -D NAME | -w | -p | -d | -F | -E',
  examples: [
    [
      'Prepare a change, review it, and commit it:',
      'crm_shadow --batch --create test\nexport CIB_shadow=test\ncrm_resource --move --resource web --node node2\ncrm_shadow --diff\ncrm_shadow --commit test --force',
    ],
  ],
  optionTable: [
    { long: 'create', short: 'c', ...named, help: 'create a shadow from the active configuration' },
    { long: 'create-empty', short: 'e', ...named, help: 'create a shadow with an empty configuration' },
    { long: 'switch', short: 's', ...named, help: 'start a shell that works on the shadow' },
    { long: 'reset', short: 'r', ...named, help: 'overwrite the shadow with the active configuration; needs --force' },
    { long: 'commit', short: 'C', ...named, help: 'make the shadow the active configuration; needs --force' },
    { long: 'delete', short: 'D', ...named, help: 'delete the shadow; needs --force' },
    { long: 'which', short: 'w', ...action, help: 'print the name of the shadow in use' },
    { long: 'display', short: 'p', ...action, help: 'print the shadow in use' },
    { long: 'diff', short: 'd', ...action, help: 'print how the shadow in use differs; exits with 1 if it does' },
    { long: 'file', short: 'F', ...action, help: 'print the path of the shadow in use' },
    { long: 'edit', short: 'E', ...action, help: 'open the shadow in use with $EDITOR' },
    {
      long: 'force',
      short: 'f',
      help: 'confirm a command that overwrites or deletes; twice, also a move that loses data',
    },
    { long: 'batch', short: 'b', help: 'print how to select the shadow, instead of starting a shell' },
    {
      long: 'all',
      short: 'a',
      onlyWith: ['commit'],
      help: 'also commit the status; a running cluster takes only its tickets',
    },
    {
      long: 'validate-with',
      short: 'v',
      value: 'SCHEMA',
      check: schemaName,
      onlyWith: ['create-empty'],
      help: 'the schema that the empty shadow names',
    },
  ],
  async run(call) {
    const { options, terminal } = call;
    const chosen = Object.keys(actions).find((name) => options.has(name));
    if (chosen === undefined) return refuse(call, exitCodes.usage, 'No action was given. See crm_shadow --help.');
    const inUse = terminal.environment['CIB_shadow'] || undefined;
    const takesName = crmShadow.optionTable.some(({ long, value }) => long === chosen && value !== undefined);
    const name = takesName ? options.get(chosen) : inUse;
    if (name === undefined)
      return refuse(call, exitCodes['no-such-object'], 'No shadow is in use: CIB_shadow is not set');
    if (!isShadowName(name)) return refuse(call, exitCodes.usage, invalidShadowNameReason);
    if (['commit', 'reset', 'delete'].includes(chosen) && !options.has('force'))
      return refuse(call, exitCodes.usage, `--${chosen} cannot be undone, so it needs --force`);
    const path = shadowFile(terminal.environment, name);
    if (['switch', 'commit', 'display', 'diff', 'edit'].includes(chosen) && !existsSync(path))
      return refuse(
        call,
        exitCodes['no-such-object'],
        `The shadow '${name}' cannot be read: No such file or directory`,
      );
    if (chosen.startsWith('create') && existsSync(path) && !options.has('force'))
      return refuse(
        call,
        exitCodes['cannot-create'],
        `A shadow instance '${name}' already exists. --force overwrites it.`,
      );
    return actions[chosen]!(call, { name, path });
  },
};

interface Shadow {
  readonly name: string;
  readonly path: string;
}

const actions: Readonly<Record<string, (call: Call, shadow: Shadow) => number | Promise<number>>> = {
  create: copyActive,
  reset: copyActive,
  'create-empty': (call, shadow) =>
    write(call, shadow, emptyCib(call.options.get('validate-with') ?? latestSchema, '0')),
  switch: enter,
  commit,
  delete: remove,
  which: (call, { name }) => print(call, name, { instance: name }),
  file: (call, { name, path }) => print(call, path, { instance: name, file: path }),
  async display(call, { name, path }) {
    const shadow = await readTree(cibFile(path));
    if (!shadow.ok) return call.failWithProblem(shadow.problem);
    const text = writeXml(shadow.value.root);
    return print(call, text.trimEnd(), { instance: name }, [{ ...element('content', {}), text }]);
  },
  diff,
  edit(call, { path }) {
    const [editor, ...words] = (call.terminal.environment['EDITOR'] ?? '').split(/\s+/).filter((word) => word !== '');
    if (editor === undefined) return refuse(call, exitCodes['not-configured'], 'Set EDITOR to the editor to use');
    return runProgram(call, editor, [...words, path]);
  },
};

function refuse(call: Call, code: number, reason: string): number {
  call.printError(`crm_shadow: ${reason}`);
  return code;
}

function print(call: Call, text: string, attributes: Record<string, string>, children: RawElement[] = []): number {
  call.print(text, element('shadow', attributes, children));
  return exitCodes.ok;
}

function instruct(call: Call, text: string): number {
  call.print(text, { ...element('instruction', {}), text });
  return exitCodes.ok;
}

/** Reads the CIB of the cluster or of `CIB_file`, whichever shadow is in use. */
async function readActive({ terminal }: Call): Promise<Result<OpenTree>> {
  const path = terminal.environment['CIB_file'];
  if (path && !existsSync(path)) return failure('cib-file-missing', { path });
  const source = await openCib({ environment: { ...terminal.environment, CIB_shadow: undefined } });
  return source.ok ? readTree(source.value) : source;
}

async function copyActive(call: Call, shadow: Shadow): Promise<number> {
  const active = await readActive(call);
  return active.ok ? write(call, shadow, active.value.root) : call.failWithProblem(active.problem);
}

function write(call: Call, shadow: Shadow, root: RawElement): number | Promise<number> {
  const { path } = shadow;
  try {
    makeDirectoryDurably(dirname(path), 0o700);
  } catch (error) {
    return call.failWithProblem({ code: 'crm-shadow-unwritable', fields: { path, error: (error as Error).message } });
  }
  // A CIB may contain passwords.
  const written = rewriteFile(path, writeXml(root), 0o600);
  return written.ok ? enter(call, shadow) : call.failWithProblem(written.problem);
}

/** Starts a shell with `CIB_shadow` set. A script gets the line that sets it instead. */
function enter(call: Call, { name }: Shadow): number | Promise<number> {
  const shell = call.terminal.environment['SHELL'];
  if (call.options.has('batch') || call.isXml || !shell || !process.stdin.isTTY)
    return instruct(call, `To work on the shadow, enter this in your shell:\n\texport CIB_shadow=${name}`);
  call.print(`This shell works on the shadow ${name}. Leave it with Ctrl-D.`);
  // Bash's startup files would replace the prompt.
  const words = /(^|\/)bash$/.test(shell) ? ['--norc', '--noprofile'] : [];
  return runProgram(call, shell, words, { CIB_shadow: name, PS1: `shadow[${name}] # ` });
}

async function runProgram(
  call: Call,
  program: string,
  words: string[],
  env: Record<string, string> = {},
): Promise<number> {
  const { execa } = await import('execa');
  // Ctrl-C is meant for the child.
  const ignore = (): void => undefined;
  process.on('SIGINT', ignore);
  const { exitCode, code } = await execa(program, words, { stdio: 'inherit', env, reject: false, cleanup: false });
  process.off('SIGINT', ignore);
  return (
    exitCode ?? refuse(call, exitCodes['os-file'], `${program} did not run to its end: ${code ?? 'it was killed'}`)
  );
}

function remove(call: Call, { name, path }: Shadow): number {
  try {
    removeDurably(path);
  } catch (error) {
    return refuse(call, exitCodes['io-error'], `The shadow '${name}' was not deleted: ${(error as Error).message}`);
  }
  return call.terminal.environment['CIB_shadow'] === name
    ? instruct(call, 'To work on the cluster again, enter this in your shell:\n\tunset CIB_shadow')
    : exitCodes.ok;
}

async function commit(call: Call, { path }: Shadow): Promise<number> {
  const shadow = await readTree(cibFile(path));
  if (!shadow.ok) return call.failWithProblem(shadow.problem);
  const active = await readActive(call);
  if (!active.ok) return call.failWithProblem(active.problem);
  for (const section of call.options.has('all') ? ['configuration', 'status'] : ['configuration'])
    Object.assign(ensureSection(active.value.root, section), ensureSection(shadow.value.root, section));
  return commitValidTree(call, active.value);
}

async function diff(call: Call, { name, path }: Shadow): Promise<number> {
  const shadow = await readTree(cibFile(path));
  if (!shadow.ok) return call.failWithProblem(shadow.problem);
  const active = await readActive(call);
  if (!active.ok) return call.failWithProblem(active.problem);
  const patch = createPatch(active.value.root, shadow.value.root, { ignoresAttributeOrder: true });
  if (patch === undefined) return exitCodes.ok;
  print(call, patchLines(patch).join('\n'), { instance: name }, [
    { ...element('xml-patchset', {}), text: writeXml(patch) },
  ]);
  return exitCodes.error;
}
