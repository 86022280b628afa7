/**
 * The crm shell's `cib` level, which manages shadow CIBs. A shadow is a named copy of the CIB in a file. While one is
 * in use, all commands read and change it instead of the cluster, until `cib commit` makes its configuration the real
 * one.
 *
 * A command with `hasNoDryRun` writes or deletes a file directly, so the shell does not run it under `--dry-run`.
 *
 * The shell checks a command's arguments against its `syntax`, or else its `usage`, before it calls `run`.
 * `call.answer` prints a result (its data with `--json`, otherwise its text), and `call.refuse` prints a failure. Both
 * return the exit code.
 */

import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { invalidShadowNameReason, isShadowName } from '../../../admin/shadows.ts';
import { configurationDifferences, differenceLines } from '../../../core/cib/difference.ts';
import { emptyCib } from '../../../core/cib/empty.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { latestSchema } from '../../../core/cib/schema-version.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { parseCib } from '../../../core/cib/xml.ts';
import { makeDirectoryDurably, removeDurably } from '../../../durable/files.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { isForced } from '../context/check-call.ts';
import type { Call, Level } from '../context/command.ts';
import { printWarning } from '../context/output.ts';
import { commitShellEdit, type ShellContext, shadowPath } from '../context/shell-context.ts';
import { forceOption } from '../context/syntax.ts';
import { dryRunText, withSnapshot } from './commit-change.ts';
import { answerAfterWaiting } from './wait.ts';

export const cib: Level = {
  name: 'cib',
  summary: 'manage shadow CIBs: copies of the configuration to experiment on',
  commands: [
    {
      keyword: 'new',
      usage: 'NAME [empty] [--force]',
      // A shadow always includes the status section, which crmsh copies only for `withstatus`.
      syntax: { forms: ['NAME'], options: [forceOption, { names: ['empty'] }, { names: ['withstatus'] }] },
      hasNoDryRun: true,
      summary: 'create a shadow from the active configuration, or an empty one, and switch to it',
      examples: ['new test'],
      run: create,
    },
    {
      keyword: 'use',
      usage: '[NAME]',
      syntax: { options: [{ names: ['withstatus'] }] },
      summary: 'switch to a shadow; without a name, switch back to the cluster',
      examples: ['use test', 'use'],
      run: (call) => {
        const [name] = call.words;
        const isLive = name === undefined || name === 'live';
        if (!isLive && !shadowExists(call, name)) return refuseUnknownShadow(call, name);
        switchTo(call.context, isLive ? undefined : name);
        return call.answer({ shadow: isLive ? null : name }, '');
      },
    },
    {
      keyword: 'list',
      usage: '',
      summary: 'list the shadows',
      examples: ['list'],
      run: (call) => {
        // All shadows are in one directory, so any name leads to it.
        const folder = dirname(shadowPath(call.context.system, 'x'));
        const names = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.xml')) : [];
        const shadows = names.map((name) => name.slice(0, -'.xml'.length)).sort();
        return call.answer({ shadows }, shadows.map((name) => `${name}\n`).join(''));
      },
    },
    {
      keyword: 'diff',
      usage: '[NAME]',
      summary: 'show how a shadow differs from the active configuration',
      examples: ['diff'],
      run: diff,
    },
    {
      keyword: 'commit',
      usage: '[NAME]',
      // This command never asks, so `force` needs no effect.
      syntax: { options: [forceOption] },
      summary: 'make a shadow the configuration of the cluster',
      examples: ['commit test'],
      run: commit,
    },
    {
      keyword: 'import',
      usage: 'FILE [NAME]',
      hasNoDryRun: true,
      summary: 'create a shadow from a CIB file, and switch to it',
      examples: ['import /var/lib/pacemaker/cib/cib.xml old'],
      run: importFile,
    },
    {
      keyword: 'reset',
      usage: '[NAME]',
      hasNoDryRun: true,
      summary: 'overwrite a shadow with the active configuration',
      examples: ['reset test'],
      run: (call) => {
        const name = call.words[0] ?? call.context.shadow;
        if (name === undefined) return call.misuse('Name a shadow, because none is in use');
        return shadowExists(call, name) ? copyLive(call, name) : refuseUnknownShadow(call, name);
      },
    },
    {
      keyword: 'delete',
      usage: 'NAME',
      hasNoDryRun: true,
      summary: 'delete a shadow',
      examples: ['delete test'],
      run: (call) => {
        const [name = ''] = call.words;
        if (!shadowExists(call, name)) return refuseUnknownShadow(call, name);
        removeDurably(shadowPath(call.context.system, name));
        if (call.context.shadow === name) switchTo(call.context, undefined);
        return call.answer({ deleted: name }, '');
      },
    },
  ],
};

/**
 * Returns whether a shadow exists. The name is checked first, so that `../other` cannot reach a file outside the
 * directory.
 */
const shadowExists = ({ context }: Call, name: string): boolean =>
  isShadowName(name) && existsSync(shadowPath(context.system, name));

const refuseUnknownShadow = (call: Call, id: string): number =>
  call.refuse({ code: 'crm-no-such-object', fields: { id, kind: 'shadow' } });

/**
 * Selects a shadow, or the cluster for `undefined`. It discards the draft of `configure`, which belongs to the previous
 * CIB.
 */
function switchTo(context: ShellContext, name: string | undefined): void {
  context.shadow = name;
  context.editing = undefined;
}

async function create(call: Call): Promise<number> {
  const [name = ''] = call.words;
  if (!isShadowName(name)) return call.misuse(invalidShadowNameReason);
  if (existsSync(shadowPath(call.context.system, name)) && !isForced(call))
    return call.refuse({ code: 'crm-shadow-there', fields: { name } });
  const code = call.options.has('empty')
    ? writeShadow(call, name, writeXml(emptyCib(latestSchema, '0')))
    : await copyLive(call, name);
  if (code === exitCodes.ok) switchTo(call.context, name);
  return code;
}

function writeShadow(call: Call, name: string, text: string): number {
  const path = shadowPath(call.context.system, name);
  try {
    makeDirectoryDurably(dirname(path), 0o700);
  } catch (error) {
    return call.refuse({ code: 'crm-shadow-unwritable', fields: { path, error: (error as Error).message } });
  }
  const written = call.context.system.replaceFile(path, text);
  return written.ok ? call.answer({ shadow: name }, '') : call.refuse(written.problem);
}

/** Also reads `.bz2` files, because Pacemaker compresses the CIBs that it saves. */
async function importFile(call: Call): Promise<number> {
  const [file = '', named] = call.words;
  const name = named ?? basename(file).replace(/\.(xml|bz2|gz)\b/g, '');
  if (!isShadowName(name)) return call.misuse(invalidShadowNameReason);
  if (!existsSync(file))
    return call.refuse({ code: 'file-not-readable', fields: { path: file, error: 'there is no such file' } });
  const isCompressed = file.endsWith('.bz2');
  const source = isCompressed ? undefined : await call.context.system.openCib(file);
  const snapshot = source?.ok === true ? await source.value.read() : source;
  if (snapshot?.ok === false) return call.refuse(snapshot.problem);
  const text = snapshot?.value.text ?? (await call.context.system.programOutput('bzip2', ['-dc', '--', file])).output;
  const parsed = parseCib(text);
  if (!parsed.ok) return call.refuse(parsed.problem);
  const code = writeShadow(call, name, text);
  if (code === exitCodes.ok) switchTo(call.context, name);
  return code;
}

async function copyLive(call: Call, name: string): Promise<number> {
  const text = await liveText(call);
  return typeof text === 'number' ? text : writeShadow(call, name, text);
}

/**
 * Returns the XML of the real CIB, ignoring any shadow. If that fails, it reports the problem and returns the exit
 * code.
 */
async function liveText({ context, refuse }: Call): Promise<string | number> {
  // `options.file` is the file that `-c` or `CIB_file` puts in place of the cluster. It is normally undefined.
  const source = await context.system.openCib(context.options.file);
  const snapshot = source.ok ? await source.value.read() : source;
  return snapshot.ok ? snapshot.value.text : refuse(snapshot.problem);
}

async function shadowText(call: Call, name: string): Promise<string | number> {
  if (!shadowExists(call, name)) return refuseUnknownShadow(call, name);
  const source = await call.context.system.openCib(shadowPath(call.context.system, name));
  const snapshot = source.ok ? await source.value.read() : source;
  return snapshot.ok ? snapshot.value.text : call.refuse(snapshot.problem);
}

async function diff(call: Call): Promise<number> {
  const name = call.words[0] ?? call.context.shadow;
  if (name === undefined) return call.misuse('Name a shadow, because none is in use');
  const [live, shadow] = [await liveText(call), await shadowText(call, name)];
  if (typeof live === 'number' || typeof shadow === 'number') return exitCodes.error;
  const [before, after] = [parseCib(live), parseCib(shadow)];
  if (!before.ok) return call.refuse(before.problem);
  if (!after.ok) return call.refuse(after.problem);
  const difference = differenceLines(configurationDifferences(before.value.cib, after.value.cib));
  return call.answer({ difference }, difference.map((line) => `${line}\n`).join(''));
}

async function commit(call: Call): Promise<number> {
  const { context } = call;
  const name = call.words[0] ?? context.shadow;
  if (name === undefined) return call.misuse('Name a shadow, because none is in use');
  const shadow = await shadowText(call, name);
  if (typeof shadow === 'number') return shadow;
  const parsed = parseCib(shadow);
  if (!parsed.ok) return call.refuse(parsed.problem);
  // The commit and the wait are for the cluster, although the shell may still be working on the shadow.
  const shadowInUse = context.shadow;
  context.shadow = undefined;
  try {
    return await replaceConfiguration(call, name, parsed.value.cib);
  } finally {
    context.shadow = shadowInUse;
  }
}

function replaceConfiguration(call: Call, name: string, { configuration }: Cib): Promise<number> {
  const { context, request } = call;
  // `withSnapshot` reads the current CIB. Only its configuration is replaced, and its status stays.
  return withSnapshot(call, async (snapshot) => {
    const committed = await commitShellEdit(context, snapshot, (current) => ({ ...current, configuration }), request);
    if (!committed.ok) return call.refuse(committed.problem);
    const { difference, notice } = committed.value;
    // `notice` is a warning that the commit is stored on this node only.
    printWarning(context, notice);
    const text = context.options.dryRun ? dryRunText(difference) : `The shadow ${name} is now the configuration.\n`;
    // With `--wait`, this also waits for the cluster to act. The outcome is passed twice: as the commit to wait for,
    // and as the data for `--json`.
    return answerAfterWaiting(call, committed.value, committed.value, text);
  });
}
